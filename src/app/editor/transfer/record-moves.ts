/** Records in the page which lines a command has moved (workspace/editing/moved-lines.ts). */
import { Annotation, type Transaction } from '@codemirror/state';
import type { TextChange } from '../../../crdt/text/messages.ts';
import { shownPositions } from '../../../crdt/text/shown-positions.ts';
import type { Text } from '../../../crdt/text/text.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { pagePosition } from '../../../space/codemirror/held-changes.ts';
import { recordMove } from '../../../space/pages/moves.ts';
import { clearMovesOf, labelMovedTables } from '../../../workspace/merge/tables/moved-tables.ts';
import {
  asDrawn,
  linesIn,
  paired,
  withMarks,
  type KnownLine,
} from '../../../workspace/editing/moved-lines.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';

/** The transaction deletes this range in order to move it. */
export const moveSource = Annotation.define<TextSpan>();
/** Its longest insertion is the copy of the last `moveSource`, which may be in the same transaction. */
export const moveTarget = Annotation.define<true>();

/** `marked`: the first line with its marks, which may go with it although they were not selected. */
const cutLines = new WeakMap<
  Text,
  { readonly lines: readonly KnownLine[]; readonly marked: KnownLine | undefined }
>();

/** Call it before the page has the transaction. */
export function noteMoveSource(text: Text, transaction: Transaction): void {
  const source = transaction.annotation(moveSource);
  if (source === undefined) return;
  const from = pagePosition(transaction.startState, source.from);
  const range = { from, to: pagePosition(transaction.startState, source.to) };
  cutLines.set(text, {
    lines: asDrawn(text, linesIn(text, range)),
    marked: linesIn(text, withMarks(text, range))[0],
  });
}

/** Call it after the `changes` of a transaction with `moveTarget`. */
export function recordMoveTarget(edit: TextTransaction, changes: readonly TextChange[]): void {
  const { text } = edit;
  const { lines: selected = [], marked } = cutLines.get(text) ?? {};
  const isGone = ({ ids }: KnownLine): boolean =>
    shownPositions(
      text,
      ids.map(target => ({ target, length: 1 })),
    ).length === 0;
  const takesMarks =
    marked !== undefined &&
    selected[0] !== undefined &&
    marked.text.endsWith(selected[0].text) &&
    isGone(marked);
  const lines = takesMarks ? selected.with(0, marked) : selected;
  cutLines.delete(text);
  const [longest] = changes.toSorted((a, b) => b.insert.length - a.insert.length);
  const firsts = lines.flatMap(({ ids }) => ids.slice(0, 1).map(target => ({ target, length: 1 })));
  // After an undo of the cut, the paste is a second copy.
  if (longest === undefined || shownPositions(text, firsts).length > 0) return;
  const inserted = { from: longest.from, to: longest.from + longest.insert.length };
  // An item that is pasted into an empty one takes the marks that Enter wrote there.
  const widened = linesIn(text, withMarks(text, inserted));
  const author = widened[0]?.ids.at(-1)?.replicaId;
  const ownsMarks = widened[0]?.ids.every(({ replicaId }) => replicaId === author) === true;
  const copies =
    ownsMarks && marksOf(lines[0]?.text ?? '').content !== lines[0]?.text ? widened : linesIn(text, inserted);
  // A cell makes one line of several.
  if (copies.length < lines.length) return;
  const moved = lines.flatMap((line, n) => (copies[n] ? paired(line, copies[n]) : []));
  recordMove(edit, moved);
  clearMovesOf(edit, labelMovedTables(edit, moved));
}
