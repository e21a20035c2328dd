/**
 * Finds where a bare URL ends in text. By GitHub's rules that is before a full stop that ends the sentence,
 * and before a bracket that was opened earlier.
 */
import { safeHref } from './safe-href.ts';

const beginning =
  /(?:https?:\/\/(?=[\p{L}\p{N}[])|www\.(?=[\p{L}\p{N}-]+\.[\p{L}\p{N}]))[^\s<]+|(?:mailto:)?[\w.+-]{1,99}@[\w-]+(?:\.[\w-]+)+/iuy;
/** Chinese and Japanese sentences go on without a blank. */
const others = /[\u3000-\u303f\uff01-\uff0f\uff1a\uff1b\uff1f]/;
const behind = '?!.,:*_~\'"';
const entity = /&(?:#\d+|#x[a-f\d]+|\w+);$/i;

/** The address that begins at `at`; empty: none does. */
export function addressAt(text: string, at: number): string {
  beginning.lastIndex = at;
  const found = beginning.exec(text)?.[0] ?? '';
  let end = found.search(others);
  if (end === -1) end = found.length;
  /** Closing brackets that nothing in the address has opened. */
  let [square, round] = [0, 0];
  for (let n = 0; n < end; n++) {
    const letter = found[n];
    if (letter === '[') square--;
    // `[https://example.org]`, and the text of a link.
    else if (letter === ']' && ++square > 0) end = n;
    else if (letter === '(') round--;
    else if (letter === ')') round++;
  }
  for (; end > 0; end--) {
    const last = found.charAt(end - 1);
    if (last === ')' && round > 0) round--;
    else if (last === ';') {
      const name = entity.exec(found.slice(Math.max(0, end - 40), end))?.[0];
      if (name === undefined) break;
      end -= name.length - 1;
    } else if (!behind.includes(last)) break;
  }
  return found.slice(0, end);
}

/** Plain text in pieces, of which the addresses have an `href`. */
export function withAddresses(text: string): { readonly text: string; readonly href?: string }[] {
  const pieces = [];
  let end = 0;
  for (const { index } of text.matchAll(/\b\w/g)) {
    const address = index < end ? '' : addressAt(text, index);
    const href = address === '' ? undefined : safeHref(address);
    if (href === undefined) continue;
    pieces.push({ text: text.slice(end, index) }, { text: address, href });
    end = index + address.length;
  }
  return [...pieces, { text: text.slice(end) }];
}
