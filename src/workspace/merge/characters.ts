/** Finds and deletes characters by their ids, which hold while edits shift the positions. */
import type { OpId } from '../../crdt/context.ts';
import { knownText, type KnownText } from '../../crdt/text/deleted-text.ts';
import { idAt, lengthOfRanges } from '../../crdt/text/id-range.ts';
import type { IdRange, RestoreOp } from '../../crdt/text/messages.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import { positionOfCharacter } from '../../space/tables/labels.ts';
import { runsOf } from './markup/roles.ts';

/** The copy that stands for a restored character. Any other character stands for itself. */
export const restoredAs = (text: Text, id: OpId): OpId => text.extras?.restores.current(id) ?? id;
export const isShown = (text: Text, id: OpId): boolean => positionOfCharacter(text, id)?.isShown === true;

export const idsOf = ({ target, length }: IdRange): OpId[] =>
  Array.from({ length }, (_, n) => idAt(target, n));
export const includes = (ranges: readonly IdRange[], { replicaId, counter }: OpId): boolean =>
  ranges.some(
    ({ target, length }) =>
      target.replicaId === replicaId && target.counter <= counter && counter < target.counter + length,
  );

/** Each character that a restore brings back, with its copy. */
export function* copiesIn({ id, ranges }: RestoreOp): Generator<readonly [original: OpId, copy: OpId]> {
  let offset = -lengthOfRanges(ranges);
  for (const { target, length } of ranges)
    for (let n = 0; n < length; n++) yield [idAt(target, n), idAt(id, offset++)];
}

/** The runs of consecutive positions, in text order. One begins at each position that `begins`. */
export function spansOf(positions: Iterable<number>, begins?: (at: number) => boolean): TextSpan[] {
  return runsOf(
    [...new Set(positions)].sort((a, b) => a - b),
    (a, b) => a + 1 === b && !begins?.(b),
  ).map(([from = 0, ...more]) => ({ from, to: from + 1 + more.length }));
}

/** Returns the text of those that were still there. */
export function deleteCharacters(
  edit: TextTransaction,
  chars: readonly { readonly id: OpId }[],
): KnownText[] {
  const found = chars.flatMap(({ id }) => positionOfCharacter(edit.text, id) ?? []);
  const spans = spansOf(found.flatMap(one => (one.isShown ? one.at : [])));
  const pieces = spans.flatMap(({ from, to }) => knownText(edit.text.tree, from, to));
  for (const { from, to } of spans.reverse()) edit.replace(from, to);
  return pieces;
}
