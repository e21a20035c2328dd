/**
 * Undo on a page whose lines have moved (src/space/pages/moves.ts). A move deletes its lines, inserts copies,
 * and records which is which. What someone wrote is reverted where it is now. Reverting a move is a move too,
 * so that other people's edits of the line come along.
 */
import { opKey, type OpId } from '../../../crdt/context.ts';
import type { KnownText } from '../../../crdt/text/deleted-text.ts';
import { idAt, joinRanges, lengthOfRanges } from '../../../crdt/text/id-range.ts';
import type { IdRange } from '../../../crdt/text/messages.ts';
import type { Text } from '../../../crdt/text/text.ts';
import type { TextEdit } from '../../../crdt/undo/text-edit.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import { extentOf, movedUnitsMax, recentMovesOf, recordMove } from '../../../space/pages/moves.ts';
import type { Move, MovedLine } from '../../../space/pages/moves.ts';
import { positionOfCharacter } from '../../../space/tables/labels.ts';
import { idsOf, includes, isShown, restoredAs, spansOf } from '../characters.ts';

export const rangeOf = ({ id, text }: KnownText): IdRange => ({ target: id, length: text.length });

/** The edit as if it had been made where its characters have moved since. */
function followed(text: Text, moves: readonly Move[], edit: TextEdit): TextEdit {
  const copies = new Map(
    moves
      .flatMap(({ lines }) => lines.flatMap(({ chars }) => chars))
      .flatMap(({ source, copy }) => (source ? [[opKey(source), copy] as const] : [])),
  );
  const current = (id: OpId): OpId => {
    let last = restoredAs(text, id);
    // The bound ends a cycle of move records, which only a faulty writer makes.
    for (let hops = 0; hops < moves.length && !isShown(text, last); hops++) {
      const copy = copies.get(opKey(last));
      if (copy === undefined) break;
      last = restoredAs(text, copy);
    }
    return last;
  };
  const rangesOf = (range: IdRange) =>
    joinRanges(idsOf(range).map(id => ({ target: current(id), length: 1 })));
  const inserted = edit.inserted.flatMap(rangesOf);
  // Line breaks have no copies, so whole lines come back at their old position.
  if (edit.deleted.some(piece => piece.text.includes('\n'))) return { ...edit, inserted };
  const deleted = edit.deleted.flatMap(piece => {
    const [range, ...more] = rangesOf(rangeOf(piece));
    const hasMoved = range && more.length === 0 && opKey(range.target) !== opKey(restoredAs(text, piece.id));
    return hasMoved && !isShown(text, range.target) ? { id: range.target, text: piece.text } : piece;
  });
  return { ...edit, inserted, deleted };
}

function without(pieces: readonly KnownText[], keys: ReadonlySet<string>): KnownText[] {
  return pieces.flatMap(piece => {
    const offsets = idsOf(rangeOf(piece)).flatMap((id, n) => (keys.has(opKey(id)) ? [] : n));
    return spansOf(offsets).map(({ from, to }) => ({
      ...(from === 0 && piece),
      id: idAt(piece.id, from),
      text: piece.text.slice(from, to),
    }));
  });
}

export interface UndoStep {
  /** What to revert. Undefined if someone else has since deleted the moved lines, or moved them again. */
  readonly edit: TextEdit | undefined;
  /** The lines that go back, each with the characters that it has now and their former originals. */
  readonly lines: readonly MovedLine[];
}

export function undoStepOf(text: Text, edit: TextEdit): UndoStep {
  const deleted = edit.deleted.map(rangeOf);
  const moves = lengthOfRanges([...edit.inserted, ...deleted]) > 3 * movedUnitsMax ? [] : recentMovesOf(text);
  if (moves.length === 0) return { edit, lines: [] };
  const moved = moves
    .flatMap(move => move.lines)
    .filter(({ chars }) =>
      chars.some(({ source, copy }) => source && includes(deleted, source) && includes(edit.inserted, copy)),
    );
  if (moved.length === 0) return { edit: followed(text, moves, edit), lines: [] };
  const gone = new Set<string>();
  const lines = moved.map(line => ({
    ...line,
    chars: line.chars.flatMap(({ source, copy }) => {
      const current = restoredAs(text, copy);
      if (source && !isShown(text, current)) gone.add(opKey(source));
      return source && isShown(text, current) ? { source, copy: current } : [];
    }),
  }));
  if (lines.every(({ chars }) => chars.length === 0)) return { edit: undefined, lines: [] };
  return { edit: { ...edit, deleted: without(edit.deleted, gone) }, lines };
}

/** Call it after the step is reverted. */
export function recordMoveBack(transaction: TextTransaction, { lines }: UndoStep): void {
  const { text } = transaction;
  const author = transaction.ops[0]?.id.replicaId;
  const back = lines.flatMap(({ to, chars: pairs }): MovedLine[] => {
    const chars = pairs
      .flatMap(({ source, copy }) => (source ? { source: copy, copy: restoredAs(text, source) } : []))
      .filter(({ copy }) => copy.replicaId === author && isShown(text, copy));
    // The cells of a row may come back in another order.
    const positions = chars
      .flatMap(({ copy }) => positionOfCharacter(text, copy)?.at ?? [])
      .sort((a, b) => a - b);
    const [first, last] = [positions[0], positions.at(-1)];
    return first === undefined || last === undefined
      ? []
      : [{ from: to, to: extentOf(text, first, last + 1), chars }];
  });
  recordMove(transaction, back);
}
