/**
 * Writes a program's changes of a page with what the editor records for the same changes: the rows and columns
 * of tables, and moved lines. A program passes only text, so these are read from the difference.
 */
import type { TextChange } from '../../crdt/text/messages.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { commonSubsequence } from '../../space/common-subsequence.ts';
import type { TextSession } from '../../space/document-sessions.ts';
import { movedUnitsMax, recordMove } from '../../space/pages/moves.ts';
import { pipesIn, tablesIn, textsIn, type TableLine } from '../../space/tables/syntax.ts';
import { diffText } from '../../space/text-diff.ts';
import { isRow } from '../merge/markup/layout.ts';
import { labelTables } from '../merge/tables/labelling.ts';
import { marksOf } from '../text/line-marks.ts';
import { linesIn, paired, type KnownLine } from './moved-lines.ts';
import { changesMarks, editMarkdown, editTable, inOldText, mayTouchTable } from './tables.ts';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import { labelMovedTables } from '../merge/tables/moved-tables.ts';
import { HeadingLinks, mayHaveHeading, type HeadingSession } from '../model/heading-links.ts';

const headingsOf = ([head]: readonly TableLine[]): string[] => textsIn(head?.text ?? '');

function applied(text: string, changes: readonly TextChange[]): string {
  let end = 0;
  const parts = inOldText(changes).map(({ from, to, insert }) => {
    const kept = text.slice(end, from);
    end = to;
    return kept + insert;
  });
  return parts.join('') + text.slice(end);
}

/** `count` columns from `index` on are replaced by `added` empty ones. */
interface Splice {
  readonly index: number;
  readonly count: number;
  readonly added: number;
}

/** Columns are known by their headings. As many new headings as old ones in one place are renamed columns. */
function splicesOf(old: string[], next: string[]): Splice[] {
  const splices: Splice[] = [];
  let index = 0;
  let nextIndex = 0;
  for (const [i, j] of [...commonSubsequence(old, next), [old.length, next.length] as const]) {
    if (i - index !== j - nextIndex) splices.push({ index, count: i - index, added: j - nextIndex });
    index = i + 1;
    nextIndex = j + 1;
  }
  return splices;
}

/** Adds and deletes whole columns, which a difference of words would do at any pipe that fits. */
function editColumns(transaction: TextTransaction, wanted: string): boolean {
  const tables = tablesIn(transaction.text.toString());
  const nextTables = tablesIn(wanted);
  let isEdited = false;
  for (const [n, lines] of [...tables.entries()].reverse()) {
    const old = headingsOf(lines);
    const next = headingsOf((tables.length === nextTables.length ? nextTables[n] : undefined) ?? []);
    const isRectangular = lines.every(({ text }) => pipesIn(text).length === old.length + 1);
    const splices = isRectangular && old.some(heading => next.includes(heading)) ? splicesOf(old, next) : [];
    let shift = 0;
    const changes = lines.flatMap(({ from: start, text }, row) =>
      splices.map(({ index, count, added }) => {
        const [from = 0, to = 0] = [index, index + count].map(at => start + shift + (pipesIn(text)[at] ?? 0));
        const insert = (row === 1 ? '| --- ' : '|  ').repeat(added);
        shift += insert.length - (to - from);
        return { from, to, insert };
      }),
    );
    if (changes.length === 0) continue;
    editTable(transaction, lines[0]?.from ?? 0, changes);
    isEdited = true;
  }
  return isEdited;
}

/** The lines of text. A whole table counts as one, and other rows are left out. */
function textLinesOf(markdown: string): (TextSpan & { readonly text: string; readonly content: string })[] {
  const lines = [...markdown.matchAll(/[^\n]+/g)]
    .map(({ index: from, 0: text }) => ({
      from,
      to: from + text.length,
      text,
      content: marksOf(text).content,
    }))
    .filter(({ text, content }) => /[\p{L}\p{N}]/u.test(content) && !isRow(text));
  const tables = tablesIn(markdown).map(rows => {
    const [from, to] = [rows[0]?.from ?? 0, rows.at(-1)?.to ?? 0];
    return { from, to, text: markdown.slice(from, to), content: markdown.slice(from, to) };
  });
  const isOutside = ({ from }: TextSpan): boolean =>
    tables.every(table => from < table.from || from > table.to);
  return [...lines.filter(isOutside), ...tables].sort((a, b) => a.from - b.from);
}

/** Moves the lines that `wanted` has in another order, which a difference of words would mix with their neighbours. */
function moveLines(transaction: TextTransaction, wanted: string): boolean {
  const { text } = transaction;
  const old = textLinesOf(text.toString());
  const next = textLinesOf(wanted);
  const pairs = commonSubsequence(
    old.map(({ content }) => content),
    next.map(({ content }) => content),
  );
  const staying = new Map(pairs.map(([i, j]) => [j, old[i]]));
  const stays = new Set(staying.values());
  const leaving = new Map(old.filter(line => !stays.has(line)).map(line => [line.content, line]));
  const edits: (TextChange & { readonly sources?: readonly KnownLine[] })[] = [];
  let above: TextSpan | undefined;
  for (const [j, line] of next.entries()) {
    above = staying.get(j) ?? above;
    const source = staying.has(j) ? undefined : leaving.get(line.content);
    if (source === undefined) continue;
    leaving.delete(line.content);
    // As in the editor, a line goes with the break after it, and arrives at the start of a line.
    const below = wanted.charAt(line.to + 1) === '\n' ? undefined : staying.get(j + 1);
    const at = below?.from ?? (above ? Math.min(above.to + 1, text.length) : 0);
    const insert = above?.to === at ? `\n${line.text}` : `${line.text}\n`;
    edits.push({ from: at, to: at, insert, sources: linesIn(text, source) });
    edits.push({ from: source.from, to: Math.min(source.to + 1, text.length), insert: '' });
  }
  let shift = 0;
  const changes = edits
    .sort((a, b) => a.from - b.from || a.to - b.to)
    .map(edit => {
      const change = { ...edit, from: edit.from + shift, to: edit.to + shift };
      shift += edit.insert.length - (edit.to - edit.from);
      return change;
    });
  if (changes.length === 0) return false;
  editMarkdown(transaction, changes);
  const moved = changes.flatMap(({ from, insert, sources = [] }) =>
    linesIn(text, { from, to: from + insert.length }).flatMap((copy, n) =>
      sources[n] ? paired(sources[n], copy) : [],
    ),
  );
  if (moved.reduce((units, { chars }) => units + chars.length, 0) <= movedUnitsMax)
    recordMove(transaction, moved);
  labelMovedTables(transaction, moved);
  return true;
}

/** New rows get their labels at once, so that they follow a concurrent change of the columns. */
function editRows(transaction: TextTransaction, changes: readonly TextChange[]): void {
  const rows = changes.filter(({ insert }) => insert.includes('|'));
  if (rows.length > 0) labelTables(transaction, inOldText(changes));
  editMarkdown(transaction, changes);
  if (rows.length > 0)
    labelTables(
      transaction,
      rows.map(({ from, insert }) => ({ from, to: from + insert.length })),
    );
}

/** False if the changes have nothing to record, and were not written. */
export function writeWithStructure(
  page: Pick<TextSession, 'crdt' | 'transact'>,
  changes: readonly TextChange[],
): boolean {
  const text = page.crdt();
  const mayMove = changes.length > 1 && changes.some(({ insert }) => insert !== '');
  if (!mayMove && !mayTouchTable(text, changes) && !changesMarks(text, changes)) return false;
  page.transact(transaction => {
    const wanted = applied(text.toString(), changes);
    const isRearranged = [
      editColumns(transaction, wanted),
      mayMove && moveLines(transaction, wanted),
    ].includes(true);
    editRows(transaction, isRearranged ? diffText(text.toString(), wanted) : changes);
  });
  return true;
}

/** A heading is looked for this far from a change. */
const headingUnitsMax = 300;

/** The same, and links go on leading to the headings that the changes reword, move or repeat. */
export function writeKeepingLinks(
  session: HeadingSession,
  page: TextSession,
  changes: readonly TextChange[],
): boolean {
  const text = page.crdt();
  const touchesHeading = inOldText(changes).some(({ from, to, insert }) => {
    const before = text
      .slice(Math.max(0, from - headingUnitsMax), from)
      .split('\n')
      .at(-1);
    const after = text
      .slice(to, to + headingUnitsMax)
      .split('\n', 2)
      .join('\n');
    return [text.slice(from, to), insert].some(middle => mayHaveHeading(`${before ?? ''}${middle}${after}`));
  });
  if (!touchesHeading) return writeWithStructure(page, changes);
  const headings = new HeadingLinks(session, page.documentId).all();
  if (!writeWithStructure(page, changes))
    page.transact(transaction => {
      for (const { from, to, insert } of changes) transaction.replace(from, to, insert);
    });
  new HeadingLinks(session, page.documentId).keep(headings);
  return true;
}
