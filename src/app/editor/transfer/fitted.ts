/**
 * Fits pasted Markdown into its surroundings, adding what it needs to keep its meaning. A table in the middle
 * of a line would not be a table, and a list after an item's marker would become a nested list.
 */
import type { EditorState, Text } from '@codemirror/state';
import { escapeMarks, marksOf } from '../../../workspace/text/line-marks.ts';
import { listItemAt, nextMarks } from '../../../workspace/merge/markup/list-model.ts';

const kinds = {
  picture: /^\s*!\[[^\]]*\]\([^)]*\)$/,
  table: /^\s*\|/,
  code: /^\s*(?:```|~~~)/,
  quote: /^\s*>/,
  rule: /^(?:-{3,}|\*{3,})$/,
} as const;
type Kind = keyof typeof kinds | 'heading' | 'list' | 'words';

function kindOf(line: string): Kind {
  const { sign, heading } = marksOf(line);
  const kind = (Object.keys(kinds) as (keyof typeof kinds)[]).find(one => kinds[one].test(line));
  return kind ?? (sign ? 'list' : heading ? 'heading' : 'words');
}

/** How many line breaks must separate it from text. */
const gapOf = (kind: Kind): number => (kind === 'words' ? 0 : kind === 'picture' ? 1 : 2);

/** Whether the text would run into its neighbours if it went in as it is. */
export function hasBlockAtEdge(markdown: string, isAtLineStart: boolean): boolean {
  const lines = markdown.split('\n');
  const first = kindOf(lines[0] ?? '');
  return [first, kindOf(lines.at(-1) ?? '')].includes('table') || (!isAtLineStart && gapOf(first) > 1);
}

export interface Fitted {
  readonly changes: { readonly from: number; readonly to: number; readonly insert: string };
  /** Where people go on writing. */
  readonly end: number;
}

/** Items that are pasted at either end of an item's line, or into an empty item, become its siblings. */
function fittedInList(doc: Text, at: number, markdown: string): Fitted | undefined {
  const line = doc.lineAt(at);
  const { quotes, indent, sign, content } = marksOf(line.text);
  const lines = markdown.replace(/\n$/, '').split('\n');
  const isList =
    kindOf(lines[0] ?? '') === 'list' && lines.every(text => kindOf(text) === 'list' || !/^\S/.test(text));
  if (sign === '' || !isList || (at > line.to - content.length && at < line.to)) return undefined;
  const margin = marksOf(markdown).indent.length;
  const items = lines
    .map(text => text && quotes + indent + text.slice(Math.min(margin, marksOf(text).indent.length)))
    .join('\n');
  const end = line.from + items.length;
  if (content === '') return { changes: { from: line.from, to: line.to, insert: items }, end };
  if (at < line.to) return { changes: { from: line.from, to: line.from, insert: `${items}\n` }, end };
  return { changes: { from: at, to: at, insert: `\n${items}` }, end: at + 1 + items.length };
}

/** Several plain lines that are pasted into the text of an item, as that item's text and further items. */
export function asItems(doc: Text, at: number, markdown: string): string | undefined {
  const line = doc.lineAt(at);
  const lines = markdown.split('\n').filter(text => text.trim() !== '');
  // Below a line of text only the number 1 begins a list, so "17. April" is plain text too.
  const isPlainText = (text: string, n: number): boolean =>
    kindOf(text) === 'words' || (n > 0 && (marksOf(text).number ?? 1) !== 1);
  const isPlain = lines.length > 1 && lines.every(isPlainText);
  const item =
    isPlain && at >= line.to - marksOf(line.text).content.length ? listItemAt(doc, line) : undefined;
  return (
    item &&
    lines
      .map((text, n) => (n === 0 ? text : `\n${nextMarks(item, n)}${escapeMarks(text.trimStart())}`))
      .join('')
  );
}

export function fitted(
  { doc }: EditorState,
  { from, to }: { readonly from: number; readonly to: number },
  markdown: string,
): Fitted {
  const amongItems = from === to ? fittedInList(doc, from, markdown) : undefined;
  if (amongItems) return amongItems;
  const items = asItems(doc, from, markdown);
  if (items !== undefined) return { changes: { from, to, insert: items }, end: from + items.length };
  const lines = markdown.split('\n');
  const [first, last] = [kindOf(lines[0] ?? ''), kindOf(lines.at(-1) ?? '')];
  const line = doc.lineAt(from);
  const { quotes, indent, sign, gap, box, heading, content } = marksOf(line.text.slice(0, from - line.from));
  const lead = quotes + indent;
  const mark = sign + gap + box + heading;
  // The user has already typed the marker that the pasted text begins with.
  const isBegun = content === '' && mark !== '' && kindOf(mark) === first;
  const start = isBegun ? from - mark.length : from;
  const isItem = sign !== '';
  const inset = lead + (isItem && first !== 'list' ? ' '.repeat(sign.length + gap.length) : '');

  let before = 0;
  // A task or a heading holds only inline text.
  if (content !== '' || (!isBegun && gapOf(first) > 1 && box + heading !== ''))
    before = first === 'list' && isItem ? 1 : gapOf(first);
  else if (first === 'table' && line.number > 1 && doc.line(line.number - 1).text.trim() !== '') before = 1;

  const rest = doc.sliceString(to, to + 200);
  const [there = ''] = /^(?:[^\S\n]*\n)*/.exec(rest) ?? [];
  const breaks = there.split('\n').length - 1;
  const isLast = rest.trim() === '' && to + rest.length === doc.length;
  let after = 0;
  if (breaks === 0 && !isLast) after = gapOf(last);
  else if (last === 'table') after = 2;
  else if (last === 'picture' || last === 'code') after = 1;
  else if (last === 'list' && !isLast && kindOf(rest.slice(there.length)) !== 'list') after = 2;

  const added = Math.max(0, after - breaks);
  const body = lines
    .map((text, n) => (n === 0 ? text : text === '' ? inset.trimEnd() : inset + text))
    .join('\n');
  const insert = '\n'.repeat(before) + (before > 0 ? inset : '') + body;
  // Typing continues these blocks; after the others it begins a new one.
  const isOpen = last === 'list' || last === 'heading' || last === 'words' || last === 'quote';
  return {
    changes: { from: start, to, insert: insert + '\n'.repeat(added) },
    end: start + insert.length + (isOpen ? 0 : after),
  };
}

const barsIn = (line: string): number => line.match(/(?<!\\)\|/g)?.length ?? 0;
const isDelimiter = (line: string): boolean => /^[\s|:-]*-[\s|:-]*$/.test(line);

/**
 * The same for a position in a table: rows become rows below this one, and everything else is one line, as a
 * cell is.
 */
export function fittedInTable(
  { doc }: EditorState,
  { from, to }: { readonly from: number; readonly to: number },
  markdown: string,
): Fitted {
  const here = doc.lineAt(to);
  const rows = markdown.split('\n').filter(row => !isDelimiter(row));
  const isRows = kinds.table.test(markdown) && rows.every(row => kinds.table.test(row));
  if (!isRows || barsIn(rows[0] ?? '') > barsIn(here.text)) {
    const insert = markdown
      .trim()
      .replace(/\s*\n\s*/g, ' ')
      .replace(/(?<!\\)\|/g, '\\|');
    return { changes: { from, to, insert }, end: from + insert.length };
  }
  const next = here.number < doc.lines ? doc.line(here.number + 1) : here;
  const { to: at } = isDelimiter(next.text) ? next : here;
  const insert = `\n${rows.join('\n')}`;
  return { changes: { from: at, to: at, insert }, end: at + insert.length };
}
