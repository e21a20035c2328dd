/** Pieces of a page as Review shows them: formatted, and never as Markdown. */
import { orderedLine } from '../../space/tables/order.ts';
import { language } from '../editor/markdown.ts';
import { appendInline } from '../editor/preview/inline.ts';
import { cellsIn, isDelimiterRow, textsIn } from '../editor/table-cells.ts';
import { highlight, highlighted } from './highlight.ts';

/** A full stop before a line makes it a paragraph, whatever it begins with. */
const lead = '. ';

export function inlineOf(markdown: string): HTMLElement {
  const span = document.createElement('span');
  for (const [at, line] of markdown.split('\n').entries()) {
    const text = lead + line;
    const node = language.parser.parse(text).topNode.firstChild;
    if (at > 0) span.append('\n');
    if (node) appendInline(span, node, { text, isInLink: true }, 0, { from: lead.length, to: text.length });
  }
  return span;
}

/** Replaces the marks of lines and tables by what they show. */
export const withoutBlockMarks = (markdown: string): string =>
  markdown
    .replace(/^(?:> ?)*(?:#{1,6} )?/gm, '')
    .replace(/^ *[-*+] (?:\[([ xX])\] )?/gm, (_, box) =>
      box === undefined ? '• ' : box === ' ' ? '☐ ' : '☑ ',
    )
    .replace(/^\|[ :|-]*-[ :|-]*$\n?|^\| | \|$/gm, '')
    .replace(/(?<!\\)\|/g, '·');

/** The line or table row around `[from, to)` as it would read with `version` there, which is highlighted. */
export function versionInPlace(
  text: string,
  from: number,
  to: number,
  version: string,
  columns: readonly number[] = [],
): HTMLElement {
  const above = text.slice(0, from).split('\n');
  const [before = '', after = ''] = [above.pop(), text.slice(to).split('\n', 1)[0]];
  const line = before + highlighted(version) + after;
  const rows = above.slice(above.findLastIndex(one => !one.includes('|')) + 1);
  if (!isDelimiterRow(rows[1] ?? '') || cellsIn(line).length < 2) {
    // Competing addresses of a link have to be visible.
    const shown = /\]\([^)]*$/.test(before) ? line.replace(/\[([^\]]*)\]\(/g, '$1 (') : line;
    return highlight(inlineOf(withoutBlockMarks(shown)), 'ins');
  }
  const table = document.createElement('table');
  for (const [tag, cells] of [
    ['th', rows[0] ?? ''],
    ['td', line],
  ] as const) {
    const row = table.insertRow();
    for (const cell of textsIn(orderedLine(cells, columns)))
      row.appendChild(document.createElement(tag)).append(inlineOf(cell));
  }
  return highlight(table, 'ins');
}
