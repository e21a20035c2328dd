/** Where the tab's own storage says for which space a backup waits. */
export const carriedKey = 'peerloom carried';

export function isFileCarried(): boolean {
  try {
    return sessionStorage.getItem(carriedKey) !== null;
  } catch {
    // Without storage nothing was carried.
    return false;
  }
}
