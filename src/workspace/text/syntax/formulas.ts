/** TeX between dollar signs. */
import type { SyntaxNode } from '@lezer/common';
import type { MarkdownConfig } from '@lezer/markdown';
import { formulaAt, formulaOfCell } from '../../../space/pages/formula-rule.ts';

const blockLinesMax = 200;

/** The formula of a `Formula` node with this text, without the marks of the quotes or the cell around it. */
export function formulaOfNode(node: SyntaxNode, stored: string): string {
  for (let around = node.parent; around !== null; around = around.parent) {
    if (around.name === 'TableCell') return formulaOfCell(stored);
    if (around.name === 'Blockquote') return stored.replace(/\n(?: *>)+/g, '\n');
  }
  return stored;
}

export const formulas: MarkdownConfig = {
  defineNodes: ['Formula'],
  parseInline: [
    {
      name: 'Formula',
      parse: (context, next, pos) => {
        if (next !== 36 /* $ */) return -1;
        const length = formulaAt(context.text, pos - context.offset);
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
      // Unless it closes a formula of the paragraph.
      endLeaf: (context, line, { content }) =>
        line.next === 36 &&
        context.depth === 1 &&
        line.text.trimEnd() === '$$' &&
        content.split('$$').length % 2 === 1,
    },
  ],
};
