/**
 * The display order of a text's tables in one of its past versions. Moves of rows and columns are not in the
 * Markdown, but in labels: CRDT marks beside it (labels.ts).
 */
import { lastWhere } from '../../base/search.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import type { MarkOp } from '../../crdt/text/messages.ts';
import { comparePoints, pointOf } from '../../crdt/text/points.ts';
import type { PastText } from '../../crdt/text/recent-history.ts';
import type { Text } from '../../crdt/text/text.ts';
import { decodeLabels, positionOfCharacter } from './labels.ts';
import { ordersAfter, type TableOrder } from './order.ts';

function marksThen(text: Text, { marks, laterMarks }: PastText): MarkOp[] {
  const keyOf = ({ name, start }: MarkOp): string => `${name} ${start.id ? opKey(start.id) : ''}`;
  const byKey = new Map(marks.map(op => [keyOf(op), op]));
  // Labels are flags, so one that is too old to be known was set if its next change clears it.
  for (const op of laterMarks)
    if (!byKey.has(keyOf(op))) byKey.set(keyOf(op), { ...op, value: op.value !== true });
  // The log also has marks that the text has refused.
  return [...byKey.values()].filter(({ start }) => start.id === null || positionOfCharacter(text, start.id));
}

export function pastTableOrders(text: Text, past: PastText): TableOrder[] {
  const labels = decodeLabels(text, marksThen(text, past));
  if (labels.moves.size === 0) return [];
  const ids = past.shown.flatMap(piece =>
    Array.from({ length: piece.text.length }, (_, at) => idAt(piece.id, at)),
  );
  const point = (id: OpId) => pointOf(text.tree, { id, assoc: 1 });
  const placed = labels.pipes.map(pipe => {
    const compare = (at: number): number => comparePoints(text.tree, point(ids[at] as OpId), point(pipe.id));
    const at = lastWhere(ids.length, n => compare(n) < 0) + 1;
    return { ...pipe, at, isShown: at < ids.length && compare(at) === 0 };
  });
  return ordersAfter(labels, past.shown.map(piece => piece.text).join(''), placed);
}
