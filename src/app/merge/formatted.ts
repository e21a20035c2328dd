/** Pieces of a page as Review shows them: formatted, and never as Markdown. */
import { language } from '../editor/markdown.ts';
import { appendInline } from '../editor/preview/inline.ts';
import { cellsIn, isDelimiterRow, textsIn } from '../editor/table-cells.ts';

/** A full stop before a line makes it a paragraph, whatever it begins with. */
const lead = '. ';
/** Private-use characters that carry the ends of a highlight through the parser. */
const [opening, closing] = ['\ue000', '\ue001'];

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

function highlight(root: HTMLElement): HTMLElement {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const nodes: Text[] = [];
  while (walker.nextNode()) nodes.push(walker.currentNode as Text);
  let isInside = false;
  for (const node of nodes) {
    for (const [at, part] of node.data.split(/[\ue000\ue001]/).entries()) {
      if (at > 0) isInside = !isInside;
      node.before(isInside ? Object.assign(document.createElement('ins'), { textContent: part }) : part);
    }
    node.remove();
  }
  return root;
}

/** The line or table row around `[from, to)` as it would read with `version` there, which is highlighted. */
export function versionInPlace(text: string, from: number, to: number, version: string): HTMLElement {
  const above = text.slice(0, from).split('\n');
  const [before = '', after = ''] = [above.pop(), text.slice(to).split('\n', 1)[0]];
  // The highlight lies inside the version's own marks, which must stay next to what surrounds them.
  const line = before + version.replace(/^([*_~]*)([^]*?)([*_~]*)$/, `$1${opening}$2${closing}$3`) + after;
  const rows = above.slice(above.findLastIndex(one => !one.includes('|')) + 1);
  if (!isDelimiterRow(rows[1] ?? '') || cellsIn(line).length < 2) {
    // Competing addresses of a link have to be visible.
    const shown = /\]\([^)]*$/.test(before) ? line.replace(/\[([^\]]*)\]\(/g, '$1 (') : line;
    return highlight(inlineOf(withoutBlockMarks(shown)));
  }
  const table = document.createElement('table');
  for (const [tag, cells] of [
    ['th', rows[0] ?? ''],
    ['td', line],
  ] as const) {
    const row = table.insertRow();
    for (const cell of textsIn(cells)) row.appendChild(document.createElement(tag)).append(inlineOf(cell));
  }
  return highlight(table);
}
