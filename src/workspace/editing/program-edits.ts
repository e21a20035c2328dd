/**
 * Writes a program's changes of a page with what the editor records for the same changes: the rows and columns
 * of tables, and moved lines. A program passes only text, so these are read from the difference.
 */
import type { TextChange } from '../../crdt/text/messages.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { commonSubsequence } from '../../space/common-subsequence.ts';
import type { TextSession } from '../../space/document-sessions.ts';
import { recordMove } from '../../space/pages/moves.ts';
import { pipesIn, tablesIn, textsIn, type TableLine } from '../../space/tables/syntax.ts';
import { diffText } from '../../space/text-diff.ts';
import { isRow } from '../merge/markup/layout.ts';
import { labelTables } from '../merge/tables/labelling.ts';
import { marksOf } from '../text/line-marks.ts';
import { linesIn, paired, type KnownLine } from './moved-lines.ts';
import { editMarkdown, editTable, inOldText, mayTouchTable } from './tables.ts';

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

function editLines(transaction: TextTransaction, changes: readonly TextChange[]): void {
  const { text } = transaction;
  const wholeLinesIn = (from: number, to: number): KnownLine[] =>
    linesIn(text, { from, to }).filter(({ extent, text: line }) => extent.end.assoc === 1 && !isRow(line));
  const contentOf = (line: KnownLine): string => marksOf(line.text).content;
  const old = inOldText(changes);
  const deleted = new Map(
    old
      .flatMap(({ from, to }) => wholeLinesIn(from, to))
      .filter(({ extent }) => extent.start.assoc === -1)
      .map(line => [contentOf(line), line]),
  );
  const hasRows = changes.some(({ insert }) => insert.includes('|'));
  if (hasRows) labelTables(transaction, old);
  editMarkdown(transaction, changes);
  const inserted = changes.map(({ from, insert }) => ({ from, to: from + insert.length }));
  if (hasRows) labelTables(transaction, inserted);
  const copies = deleted.size === 0 ? [] : inserted.flatMap(({ from, to }) => wholeLinesIn(from, to));
  const moved = copies.flatMap(copy => {
    const line = copy.extent.start.assoc === -1 ? deleted.get(contentOf(copy)) : undefined;
    if (line === undefined) return [];
    deleted.delete(contentOf(copy));
    return paired(line, copy);
  });
  recordMove(transaction, moved);
}

/** False if the changes have nothing to record, and were not written. */
export function writeWithStructure(
  page: Pick<TextSession, 'crdt' | 'transact'>,
  changes: readonly TextChange[],
): boolean {
  const text = page.crdt();
  const mayMove = changes.length > 1 && changes.some(({ insert }) => insert.includes('\n'));
  if (!mayMove && !mayTouchTable(text, changes)) return false;
  page.transact(transaction => {
    const wanted = applied(text.toString(), changes);
    editLines(transaction, editColumns(transaction, wanted) ? diffText(text.toString(), wanted) : changes);
  });
  return true;
}
