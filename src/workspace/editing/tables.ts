/**
 * Local edits of a page that may change the structure of a table. They also write its labels: CRDT marks that
 * tie each pipe to its row and column, so that concurrent edits merge by cell. Rows and columns can be drawn
 * in another order than the Markdown has them.
 */
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { LabelWriter, labelsOf, originOf, type Axis, type Move } from '../../space/tables/labels.ts';
import { isDelimiterRow } from '../../space/tables/syntax.ts';
import { LabelledTables } from '../merge/tables/labelled-tables.ts';
import { labelGone, labelTables, maskOf, removedPipes, tableMargin } from '../merge/tables/labelling.ts';
import { fixesFor } from '../merge/tables/tidy.ts';
import { marksOf, prefixOf } from '../text/line-marks.ts';

/** Where a command wants a row or column drawn. Both are given by the position of their first pipe. */
export interface Placement {
  readonly axis: Axis;
  /** In the text after the edit. */
  readonly item: number;
  readonly side: Move['side'];
  /** In the text before the edit, which may delete it. */
  readonly target: number;
}

/** Changes in text order, at the positions of the text before all of them. */
export function inOldText(changes: readonly TextChange[]): TextChange[] {
  let shift = 0;
  return changes.map(({ from, to, insert }) => {
    const change = { from: from - shift, to: to - shift, insert };
    shift += insert.length - (to - from);
    return change;
  });
}

/** A quick test for each keystroke. */
export const mayTouchTable = (text: Text, changes: readonly TextChange[]): boolean =>
  inOldText(changes).some(
    ({ from, to, insert }) =>
      text.slice(from - tableMargin - 1, to + tableMargin + 1).includes('|') ||
      insert.includes(text.extras === undefined ? '\n|' : '\n'),
  );

/**
 * Deleting a list's first item also replaces the next one's number. That must stay after concurrent
 * insertions into the deleted item.
 */
const renumbersBehindDeletion = (text: Text, { from, to, insert }: TextChange): boolean =>
  /^\d+$/.test(insert) &&
  text.slice(from, to).includes('\n') &&
  marksOf(insert + text.slice(to, to + 2)).sign !== '';

const marksUnitsMax = 40;

/**
 * New marks at the start of a line. They are anchored to that line, behind the tombstones of any line that was
 * deleted above it: what others write into that one meanwhile must not come between.
 */
function marksLine(text: Text, { from, to, insert }: TextChange): boolean {
  if (
    insert === '' ||
    (from > 0 && text.slice(from - 1, from) !== '\n') ||
    text.slice(from, to).includes('\n')
  )
    return false;
  const [rest = ''] = text.slice(to, to + marksUnitsMax).split('\n');
  const old = text.slice(from, to);
  // An item that becomes a paragraph gets an empty line above it in place of its marks.
  if (insert === '\n') return rest !== '' && old !== '' && old === prefixOf(old + rest);
  return rest !== '' && insert.length <= prefixOf(insert + rest).length;
}

export const changesMarks = (text: Text, changes: readonly TextChange[]): boolean =>
  inOldText(changes).some(change => renumbersBehindDeletion(text, change) || marksLine(text, change));

/** Labels the tables that the changes touch, records which cells they delete, and applies them. */
export function applyChanges(transaction: TextTransaction, changes: readonly TextChange[]): LabelledTables {
  const { text } = transaction;
  const before = new LabelledTables(text);
  const deleted = maskOf(text.length, inOldText(changes));
  for (const table of before.tables.keys()) {
    const removed = removedPipes(before, table, deleted);
    if (removed.every(pipe => !deleted.subarray(pipe.at, before.endOf(pipe)).includes(0)))
      labelGone(transaction, removed);
  }
  for (const { from, to, insert } of changes) {
    // Concurrent insertions into the cell before it may arrive among the tombstones there.
    const isNewCell = from === to && insert.startsWith('|') && text.slice(from, from + 1) === '|';
    if (isNewCell) transaction.insertBefore(from, insert);
    else if (renumbersBehindDeletion(text, { from, to, insert })) {
      transaction.replace(from, to);
      transaction.insertBefore(from, insert);
    } else if (marksLine(text, { from, to, insert })) {
      // Among the old marks, they also stay apart from a line that someone inserts above meanwhile.
      const next = transaction.idAt(Math.max(from, to - 1));
      transaction.replace(from, to);
      transaction.insertBefore(from, insert, next);
    } else transaction.replace(from, to, insert);
  }
  return before;
}

/** An edit by a table command. `changes`: in text order, each after the one before it. */
export function editTable(
  transaction: TextTransaction,
  from: number,
  changes: readonly TextChange[],
  placement?: Placement,
): void {
  const table = [{ from, to: from }];
  labelTables(transaction, table);
  const before = applyChanges(transaction, changes);
  labelTables(transaction, table);
  if (placement === undefined) return;
  const { axis, side } = placement;
  const item = new LabelledTables(transaction.text).shownAt.get(placement.item);
  const target = before.shownAt.get(placement.target);
  if (item === undefined || target === undefined) return;
  const move = (): void =>
    new LabelWriter(transaction).move({
      table: item.table,
      axis,
      item: item[axis],
      side,
      target: target[axis],
    });
  const labels = labelsOf(transaction.text);
  const hasMoves = [...labels.moves.values()].some(
    one => originOf(labels, one.table) === originOf(labels, item.table) && one.axis === axis,
  );
  if (changes.length === 0) move();
  // A new row keeps its position even if an undo has to leave the row, because it holds someone else's text.
  else if (hasMoves) transaction.untracked(move);
}

/**
 * Any other edit. If it leaves a table out of shape, its author meant that, and no automatic repair follows.
 * `complete` makes the rest of the same edit.
 */
export function editMarkdown(
  transaction: TextTransaction,
  changes: readonly TextChange[],
  complete?: () => void,
): void {
  const { text } = transaction;
  labelTables(
    transaction,
    inOldText(changes).filter(({ from, to }) => /[|\n]/.test(text.slice(from, to))),
  );
  const untidy = (reading: LabelledTables): string[] =>
    [...reading.tables.keys()].filter(
      table => reading.isTrusted(table) && fixesFor(reading, table, text).length > 0,
    );
  const before = untidy(new LabelledTables(text));
  applyChanges(transaction, changes);
  complete?.();
  const after = new LabelledTables(text);
  for (const table of untidy(after)) {
    const [pipe] = after.shown(table);
    if (pipe !== undefined && !before.includes(table)) new LabelWriter(transaction).loose(pipe);
  }
  // What others write here meanwhile lands at either end of the insertion, and must not become a row.
  labelTables(
    transaction,
    changes
      .filter(({ insert }) => insert.split('\n').some(line => line.includes('|') && isDelimiterRow(line)))
      .flatMap(({ from, insert }) => [from, from + insert.length].map(at => ({ from: at, to: at }))),
  );
}
