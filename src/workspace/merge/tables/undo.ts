/**
 * Undo on a page with tables. It never removes a cell that holds someone else's text (TABLE7). Undoing a
 * deletion restores the text: it inserts copies of the deleted characters beside their tombstones.
 */
import { opKey } from '../../../crdt/context.ts';
import { knownText, type KnownText } from '../../../crdt/text/deleted-text.ts';
import { idAt } from '../../../crdt/text/id-range.ts';
import { shownPositions } from '../../../crdt/text/shown-positions.ts';
import type { Text } from '../../../crdt/text/text.ts';
import type { TextEdit } from '../../../crdt/undo/text-edit.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import { delimiterRow, headRow, labelsOf, type Pipe } from '../../../space/tables/labels.ts';
import type { MergePage } from '../session.ts';
import { recordRestores } from './duplicates.ts';
import { LabelledTables, isClosing } from './labelled-tables.ts';
import { labelGone, labelTables, maskOf, removedPipes, spansIn, tableMargin } from './labelling.ts';
import { rangeOf, recordMoveBack, undoStepOf, type UndoStep } from './undo-moves.ts';
import { includes, restoredAs } from '../characters.ts';

/**
 * Restores each cell directly after the tombstone of its own pipe. Restored as one piece, a row would stand
 * before all its tombstones, and text typed into it meanwhile would end up after it.
 */
export function cellByCell(text: Text, deleted: readonly KnownText[]): KnownText[] {
  const { byId } = labelsOf(text);
  return deleted.flatMap(known => {
    if (known.place !== undefined && byId.size > 0 && known.text.includes('|')) return [known];
    const pieces: KnownText[] = [];
    let offset = 0;
    for (const part of known.text.split(/(?=\|)|(?=\n\|)|(?<=\|)(?=\n)/)) {
      const id = idAt(known.id, offset);
      const place = restoredAs(text, id);
      const isApart = byId.has(opKey(place)) || (part.startsWith('\n') && part !== known.text);
      pieces.push({ ...(offset === 0 && known), id, text: part, ...(isApart && { place }) });
      offset += part.length;
    }
    return pieces;
  });
}

/** Whether text would be left in the rows, columns or table that `removed` takes away. */
function holdsOtherText(
  reading: LabelledTables,
  shown: readonly Pipe[],
  removed: readonly Pipe[],
  deleted: Uint8Array,
): boolean {
  const rows = new Set(removed.filter(isClosing).map(({ row }) => row));
  const columns = new Set(removed.filter(({ row }) => row === headRow).map(({ column }) => column));
  return shown
    .filter(
      ({ row, column }) =>
        row !== delimiterRow && (rows.has(headRow) || rows.has(row) || columns.has(column)),
    )
    .some(pipe =>
      [...reading.markdown.slice(pipe.at + 1, reading.endOf(pipe)).matchAll(/\S/g)].some(
        ({ index }) => deleted[pipe.at + 1 + index] === 0,
      ),
    );
}

/** Takes a table's pipes, padding, dashes and line breaks out of `deleted`. */
function spareStructure(reading: LabelledTables, shown: readonly Pipe[], deleted: Uint8Array): void {
  const { markdown } = reading;
  for (const pipe of shown) {
    const end = reading.endOf(pipe);
    deleted.fill(0, pipe.at, pipe.row === delimiterRow ? end : pipe.at + 1);
    for (const at of [pipe.at - 1, pipe.at + 1]) if (markdown[at] === ' ') deleted[at] = 0;
    for (let at = pipe.at - tableMargin; at <= pipe.at + tableMargin; at++)
      if (markdown[at] === '\n') deleted[at] = 0;
  }
}

/** Whether restored text would run into a word or a number. */
function wouldSplice(text: Text, piece: KnownText): boolean {
  const at = text.indexOf({ id: piece.id, assoc: 1 }) ?? 0;
  const joints = [
    text.slice(at - 1, at) + piece.text.charAt(0),
    piece.text.slice(-1) + text.slice(at, at + 1),
  ];
  return joints.some(joint => /[\p{L}\p{N}]{2}/u.test(joint));
}

/**
 * What to revert of `edit`. Undefined if others have since replaced its value, or filled the cells that it
 * added. `isMove`: it moves lines back, and others' text follows them.
 */
function adjusted(transaction: TextTransaction, edit: TextEdit, isMove = false): TextEdit | undefined {
  const { text } = transaction;
  const positions = shownPositions(text, edit.inserted);
  if (
    positions.length === 0 &&
    edit.inserted.length > 0 &&
    edit.deleted.some(piece => wouldSplice(text, piece))
  )
    return undefined;
  const structural = positions.filter(({ from, to }) => /[|\n]/.test(text.slice(from, to)));
  if (structural.length > 0) labelTables(transaction, structural);
  const { pipes } = labelsOf(text);
  if (pipes.length === 0) return edit;

  const reading = new LabelledTables(text);
  const mask = maskOf(text.length, positions);
  let { inserted, deleted } = edit;
  for (const table of reading.tables.keys()) {
    const shown = reading.shown(table);
    const removed = removedPipes(reading, table, mask);
    if (isMove || !holdsOtherText(reading, shown, removed, mask)) labelGone(transaction, removed);
    else {
      spareStructure(reading, shown, mask);
      inserted = spansIn(mask).flatMap(({ from, to }) => knownText(text.tree, from, to).map(rangeOf));
      // A new row may have replaced an empty one. If the new row stays, the empty one does not come back.
      if (deleted.every(piece => /^[\s|]*$/.test(piece.text))) deleted = [];
    }
  }
  const addedCells = pipes.some(({ id }) => includes(edit.inserted, id));
  if (addedCells && deleted.length === 0 && !mask.includes(1)) return undefined;
  return { inserted, deleted: cellByCell(text, deleted), marked: edit.marked };
}

export function revertEdit(transaction: TextTransaction, which: 'undo' | 'redo'): void {
  let step: UndoStep | undefined;
  transaction.revert(which, edit => {
    step = undoStepOf(transaction.text, edit);
    return step.edit && adjusted(transaction, step.edit, step.lines.length > 0);
  });
  if (step !== undefined) recordMoveBack(transaction, step);
  recordRestores(transaction);
}

/** As `TextTransaction.takeBack`, with the rules for tables. */
export function takeBackIn(
  transaction: TextTransaction,
  edit: TextEdit,
  isUndoable: boolean,
): TextEdit | undefined {
  const part = adjusted(transaction, edit);
  const inverse = part && transaction.takeBack(part, isUndoable);
  // A row comes back into its table, wherever that has moved.
  let tables: LabelledTables | undefined;
  recordRestores(transaction, table => (tables ??= new LabelledTables(transaction.text)).homeOf(table));
  return inverse;
}

/** As `TextSession.revertEdit`. */
export function takeBack(page: MergePage, edit: TextEdit, isUndoable: boolean): TextEdit | undefined {
  let inverse: TextEdit | undefined;
  page.transact(transaction => {
    inverse = takeBackIn(transaction, edit, isUndoable);
  });
  return inverse;
}
