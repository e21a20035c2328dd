/**
 * What a page puts on the clipboard: the text as it is shown, without syntax, for other programs, and its
 * Markdown for our own paste.
 */
import type { EditorState } from '@codemirror/state';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { ordered } from '../../../space/tables/order.ts';
import { literalText } from '../../../workspace/text/stored-text.ts';
import { isVerbatim, regionAround } from '../markup/complete-edit.ts';
import { stylesOf } from '../../../workspace/merge/markup/delimiters.ts';
import { isTooLarge } from '../markup/filter.ts';
import { readRoles } from '../../../workspace/merge/markup/read.ts';
import { restoreMarkup } from '../../../workspace/merge/markup/restore.ts';
import { textOf, unitsOf } from '../../../workspace/merge/markup/roles.ts';
import { ordersField } from '../preview/tables.ts';
import { shownIn, versionsIn } from '../shown.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';
import { listItemAt } from '../../../workspace/merge/markup/list-model.ts';

export const markdownType = 'text/x-peerloom-markdown';
/**
 * This attribute of the copied HTML holds the Markdown, since phones and other browsers drop unknown
 * clipboard types.
 */
export const markdownAttribute = 'data-peerloom-markdown';

/** Undefined if it was not copied from a page. */
export function ownMarkdown(data: DataTransfer): string | undefined {
  const html = data.getData('text/html');
  if (data.types.includes(markdownType)) return data.getData(markdownType);
  const encoded = new RegExp(` ${markdownAttribute}="([^"]*)"`).exec(html)?.[1];
  return new URLSearchParams(encoded).get('text') ?? undefined;
}

export const encodeMarkdown = (text: string): string => new URLSearchParams({ text }).toString();

/** Widens the range to both delimiters of each pair that it lies in, or has a part of. */
function wholeMarkup(state: EditorState, range: TextSpan): string {
  const region = regionAround(state, range);
  const all = unitsOf(state.sliceDoc(region.from, region.to));
  const roles = readRoles(all);
  const styles = stylesOf(all, roles, () => true);
  const units = all.slice(range.from - region.from, range.to - region.from);
  const restyled = new Map(units.map(unit => [unit, styles.get(unit) ?? {}]));
  return textOf(restoreMarkup({ units, deleted: new Set(), roles, survives: () => true, restyled }));
}

/** Markdown that shows by itself what the range shows in its page. */
export function markdownIn(page: EditorState, { from, to }: TextSpan): string {
  const changes = page.changes(
    versionsIn(page, { from, to }).map(one => ({ from: one.to, insert: one.markdown })),
  );
  const { state } = page.update({ changes, filter: false });
  const range = { from, to: changes.mapPos(to, 1) };
  const stored = state.sliceDoc(from, range.to);
  if (isVerbatim(state, range)) return literalText(stored);
  const isWhole = stored.length === state.doc.length || isTooLarge(state, range);
  const markdown = isWhole ? stored : wholeMarkup(state, range);
  const firstLine = state.doc.lineAt(from).number;
  const lines = state.toText(markdown);
  // Completing the markup moves characters within their lines.
  const orders = (state.field(ordersField, false) ?? [])
    .filter(order => from <= order.from && order.from < range.to)
    .map(order => ({
      ...order,
      from: lines.line(Math.min(lines.lines, state.doc.lineAt(order.from).number - firstLine + 1)).from,
    }));
  return ordered(markdown, orders);
}

/** Items from the middle of a list are a list of their own: at the margin, and with that list's start. */
function asOwnList(state: EditorState, { from }: TextSpan, markdown: string): string {
  const { quotes, indent, number } = marksOf(markdown);
  const item = listItemAt(state.doc, state.doc.lineAt(from));
  if (item?.line.from !== from || quotes !== '') return markdown;
  const outdented = markdown.replace(new RegExp(`^[ \\t]{0,${String(indent.length)}}`, 'gm'), '');
  return number === undefined ? outdented : outdented.replace(/\d+/, String(item.list.start));
}

export function writeCopy(data: DataTransfer, state: EditorState, range: TextSpan): void {
  data.clearData();
  data.setData('text/plain', shownIn(state, range).text);
  data.setData(markdownType, asOwnList(state, range, markdownIn(state, range)));
}
