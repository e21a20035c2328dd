/** Hands the browser a file to download. A page never learns whether that succeeds. */

/** By then a browser has taken the file over. */
const savingMs = 60_000;

export function startDownload(name: string, blob: Blob): void {
  const href = URL.createObjectURL(blob);
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), savingMs);
}
