/** Checks the options of `openSpace` before anything is opened, so that an error names its cause. */
const isUrl = (value: unknown, scheme: RegExp): boolean =>
  typeof value === 'string' && URL.canParse(value) && scheme.test(new URL(value).protocol);

/** @internal */
export function checkOptions({
  link,
  signaling,
  appUrl,
}: Record<'link' | 'signaling' | 'appUrl', unknown>): void {
  if (link !== undefined && typeof link !== 'string')
    throw new TypeError(`link must be a string or undefined; got ${link === null ? 'null' : typeof link}`);
  if (!Array.isArray(signaling))
    throw new TypeError(
      `signaling must be an array, such as ['wss://loom.example.org/signal']; got ${typeof signaling}`,
    );
  // Browsers also open WebSockets to http: and https: addresses.
  const at = signaling.findIndex(url => !isUrl(url, /^(?:ws|http)s?:$/));
  if (at >= 0)
    throw new TypeError(
      `signaling[${String(at)}] must be an address such as wss://loom.example.org/signal; got ${JSON.stringify(signaling[at])}`,
    );
  if (appUrl !== undefined && !isUrl(appUrl, /^https?:$/))
    throw new TypeError('appUrl must be an address that begins with https:// or http://');
}
