/**
 * Parses bare URLs in the text. @lezer/markdown has them too, but ends an address at a `?` after the host,
 * and knows no host with other letters than English ones.
 */
import type { MarkdownConfig } from '@lezer/markdown';
import { addressAt } from '../../export/bare-address.ts';

/** The characters that cannot precede an address: it would be the middle of a word. */
const inWord = /[\p{Script=Latin}\p{N}_]/u;

export const addresses: MarkdownConfig = {
  parseInline: [
    {
      name: 'Address',
      parse: (context, next, pos) => {
        // This runs for every character, so it first rules out all but those from `+` to `z`.
        if (next < 43 || next > 122) return -1;
        const { text, offset } = context;
        const at = pos - offset;
        if (at > 0 && inWord.test(text.charAt(at - 1))) return -1;
        const { length } = addressAt(text, at);
        return length === 0 ? -1 : context.addElement(context.elt('URL', pos, pos + length));
      },
    },
  ],
};
