/**
 * Markdown without the addresses of its links and pictures. An export and an import rewrite those, and nothing
 * else. So this form of a text, and offsets into it, are the same before and after.
 */
const addresses = /(?<=\]\()(?:<[^<>\n]{0,2000}>|[^()\s]{1,2000})(?=\))/g;

export const withoutAddresses = (text: string): string => text.replace(addresses, '');

/** Maps an offset in `text` to one in `withoutAddresses(text)`. */
export function offsetWithout(text: string, at: number): number {
  let removed = 0;
  for (const { 0: address, index } of text.matchAll(addresses))
    removed += Math.max(0, Math.min(address.length, at - index));
  return at - removed;
}

/** The reverse of `offsetWithout`. */
export function offsetWith(text: string, at: number): number {
  let offset = at;
  for (const { 0: address, index } of text.matchAll(addresses)) if (index < offset) offset += address.length;
  return offset;
}
