/** Restricts links to safe URLs. */
const schemes = new Set(['http:', 'https:', 'mailto:']);

const mail = /^[\w.+-]+@[\w-]+(?:\.[\w-]+)+$/;

/** The address in `text`; undefined if it would run or read something, or is not an address. */
export function safeHref(text: string): string | undefined {
  const address = /^www\./i.test(text) ? `https://${text}` : mail.test(text) ? `mailto:${text}` : text;
  try {
    const url = new URL(address);
    return schemes.has(url.protocol) ? url.href : undefined;
  } catch {
    // It is no address. The guests' page runs on iOS 16, which cannot ask beforehand.
    return undefined;
  }
}
