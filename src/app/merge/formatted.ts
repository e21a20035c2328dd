/** Renders pieces of a page for the Review panel: formatted, and never as Markdown. */
import { orderedLine } from '../../space/tables/order.ts';
import { shownText } from '../../workspace/text/shown-text.ts';
import { language } from '../editor/markdown.ts';
import { appendInline } from '../editor/preview/inline.ts';
import { cellsIn, isDelimiterRow, textsIn } from '../editor/table-cells.ts';
import { highlight, highlighted } from './highlight.ts';
import { prefixOf } from '../../workspace/text/line-marks.ts';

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

/** Consecutive pieces of Markdown, each with what it shows when they are read together. */
export function shownPieces<Part extends { readonly text: string }>(parts: readonly Part[]): Part[] {
  const shown = shownText(parts.map(({ text }) => text).join(''), { hasMarkers: true, isExcerpt: true });
  let at = 0;
  return parts.map(part => {
    const from = shown.toShown(at);
    at += part.text.length;
    return { ...part, text: shown.text.slice(from, shown.toShown(at)).replaceAll('\t', ' · ') };
  });
}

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
    // If the conflict is in a link's address, that address has to be visible.
    const shown = /\]\([^)]*$/.test(before) ? line.replace(/\[([^\]]*)\]\(/g, '$1 (') : line;
    const prefix = prefixOf(shown);
    const marker = shownText(prefix.trimStart(), { hasMarkers: true }).text;
    return highlight(inlineOf(marker + shown.slice(prefix.length)), 'ins');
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
