/**
 * Records in the page which lines a command has moved, and pairs each of their characters with its copy. A
 * move deletes the lines and inserts copies, so a merge needs this record to apply others' concurrent edits
 * to the copies.
 */
import { Annotation, type Transaction } from '@codemirror/state';
import type { OpId } from '../../../crdt/context.ts';
import type { TextChange } from '../../../crdt/text/messages.ts';
import { shownPositions } from '../../../crdt/text/shown-positions.ts';
import type { Text } from '../../../crdt/text/text.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { pagePosition } from '../../../space/codemirror/held-changes.ts';
import { extentOf, idsIn, movedUnitsMax, recordMove } from '../../../space/pages/moves.ts';
import type { Extent, MovedLine } from '../../../space/pages/moves.ts';
import { marksOf } from '../../../workspace/text/line-marks.ts';
import { isRow } from '../../../workspace/merge/markup/layout.ts';

/** The transaction deletes this range in order to move it. */
export const moveSource = Annotation.define<TextSpan>();
/** Its longest insertion is the copy of the last `moveSource`, which may be in the same transaction. */
export const moveTarget = Annotation.define<true>();

interface KnownLine {
  readonly extent: Extent;
  readonly text: string;
  readonly ids: readonly OpId[];
}

/** The lines of a range that have more than markup. */
function linesIn(text: Text, { from, to }: TextSpan): KnownLine[] {
  if (to - from > movedUnitsMax) return [];
  return [...text.slice(from, to).matchAll(/[^\n]+/g)]
    .filter(([line]) => /[^\s*_~`]/.test(line))
    .map(({ index, 0: line }) => ({
      extent: extentOf(text, from + index, from + index + line.length),
      text: line,
      ids: idsIn(text, from + index, from + index + line.length),
    }));
}

/**
 * A copy has the same text. Its number and indentation may differ, and it may gain or lose delimiters and
 * escapes.
 */
function paired(old: KnownLine, copy: KnownLine): MovedLine {
  const textStart = ({ text }: KnownLine): number => text.length - marksOf(text).content.length;
  const sources: (OpId | undefined)[] = [];
  const oldStart = textStart(old);
  let next = textStart(copy);
  for (let back = 1; back <= Math.min(oldStart, next); back++)
    sources[next - back] = old.ids[oldStart - back];
  for (let at = oldStart; at < old.text.length; at++) {
    const unit = old.text.charAt(at);
    const found = copy.text.indexOf(unit, next);
    if (found < 0 || (found > next && /[*_~`[\]\\]/.test(unit))) continue;
    sources[found] = old.ids[at];
    next = found + 1;
  }
  return {
    from: old.extent,
    to: copy.extent,
    chars: copy.ids.map((id, n) => ({ source: sources[n], copy: id })),
  };
}

const cutLines = new WeakMap<Text, readonly KnownLine[]>();

/** Call it before the page has the transaction. */
export function noteMoveSource(text: Text, transaction: Transaction): void {
  const source = transaction.annotation(moveSource);
  if (source === undefined) return;
  const from = pagePosition(transaction.startState, source.from);
  cutLines.set(text, linesIn(text, { from, to: pagePosition(transaction.startState, source.to) }));
}

/** Call it after the `changes` of a transaction with `moveTarget`. */
export function recordMoveTarget(edit: TextTransaction, changes: readonly TextChange[]): void {
  const { text } = edit;
  const lines = cutLines.get(text) ?? [];
  cutLines.delete(text);
  const [longest] = changes.toSorted((a, b) => b.insert.length - a.insert.length);
  const firsts = lines.flatMap(({ ids }) => ids.slice(0, 1).map(target => ({ target, length: 1 })));
  // After an undo of the cut, the paste is a second copy.
  if (longest === undefined || shownPositions(text, firsts).length > 0) return;
  const copies = linesIn(text, { from: longest.from, to: longest.from + longest.insert.length });
  // A cell makes one line of several.
  if (copies.length < lines.length) return;
  recordMove(
    edit,
    // Table rows are left out. CRDT marks identify their cells, and workspace/merge/tables/tidy.ts repairs them.
    lines.flatMap((line, n) => (copies[n] && !isRow(line.text) ? paired(line, copies[n]) : [])),
  );
}
