/**
 * Brackets in the text of a link: `[Minutes [draft]](…)`. The parser knows no definitions, so it would
 * take `[draft]` for a reference, and links do not nest.
 */
import type { MarkdownConfig } from '@lezer/markdown';

const word = String.raw`[^[\]\\\`*_~<!&^]`;
/** Plain text in brackets, and after them the end of a link's text. */
const inner = new RegExp(String.raw`^\[(?:${word}|\[${word}*\])*\](?![([])(?=(?:[^[\]]|\[[^[\]]*\])*\][([])`);
const lookaheadUnits = 500;

export const innerBrackets: MarkdownConfig = {
  parseInline: [
    {
      name: 'InnerBrackets',
      before: 'Link',
      parse: (context, next, at) => {
        if (next !== 91 || !context.hasOpenLink) return -1;
        const found = inner.exec(context.slice(at, Math.min(context.end, at + lookaheadUnits)));
        return found === null ? -1 : at + found[0].length;
      },
    },
  ],
};
