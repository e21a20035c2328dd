/**
 * TeX between dollar signs. As in Pandoc, a single `$` opens only before text and closes only after text, and
 * neither stands inside a word, so "$5 and $10" is no formula.
 */
import type { MarkdownConfig } from '@lezer/markdown';

const formula =
  /\$\$(?:\\[^]|[^\\$]){1,4000}\$\$|(?<![\p{L}\p{N}$])\$(?!\s)(?:\\.|[^\\$`\n]){1,1000}(?<!\s)\$(?![\p{L}\p{N}$])/uy;
const blockLinesMax = 200;

export const formulas: MarkdownConfig = {
  defineNodes: ['Formula'],
  parseInline: [
    {
      name: 'Formula',
      parse: (context, next, pos) => {
        if (next !== 36 /* $ */) return -1;
        formula.lastIndex = pos - context.offset;
        const length = formula.exec(context.text)?.[0].length;
        return length === undefined ? -1 : context.addElement(context.elt('Formula', pos, pos + length));
      },
    },
  ],
  // Between two lines of `$$`, a line such as `+ b` or `=` begins no block. The result is an ordinary paragraph.
  parseBlock: [
    {
      name: 'FormulaLines',
      parse: (context, line) => {
        if (context.depth > 1 || line.text.trimEnd() !== '$$') return false;
        const from = context.lineStart;
        const lines = [line.text];
        while (context.nextLine() && line.text.trim() !== '' && lines.length < blockLinesMax) {
          lines.push(line.text);
          if (!line.text.includes('$$')) continue;
          context.nextLine();
          break;
        }
        const text = lines.join('\n');
        context.addElement(
          context.elt('Paragraph', from, from + text.length, context.parser.parseInline(text, from)),
        );
        return true;
      },
    },
  ],
};
