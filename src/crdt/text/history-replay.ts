/**
 * The text that grows while a history is written or read, and what both sides infer from it.
 *
 * An operation names its parent or target by an id, which says little and costs much. People edit near their
 * last edit, but neighbouring characters may have been written years apart. The cursor's position takes only
 * a small number, and mostly none at all. So a history is written as positions in the text at that time, and
 * the reader infers the ids as an editor would (SPEC.md, TEXT3). The writer checks this by doing the same,
 * and writes ids only where the result differs. That happens where people wrote at one position at once.
 */
import { opId } from '../context.ts';
import type { OpId } from '../context.ts';
import type { InsertPosition } from './gap.ts';
import { ROOT } from './runs.ts';
import type { Text } from './text.ts';

/** A range of one replica's characters, with consecutive ids, that stand next to each other. */
export interface Piece {
  readonly target: OpId;
  readonly length: number;
}

/** Where an insert at `index` would hang, `0 <= index <= text.length`. */
export function positionAt(text: Text, index: number): InsertPosition {
  const { tree } = text;
  const { blocks, runs } = tree;
  const run = index === 0 ? ROOT : blocks.locate(index - 1);
  const start = runs.start[run] as number;
  const end = index === 0 ? runs.end(run) : start + index - blocks.cursorStart;
  if (end < runs.end(run)) return { parent: opId(tree.agentOf(run).replicaId, end), side: 'left' };
  const next = runs.right[run] === 0 ? -1 : blocks.nextOf(run);
  if (next >= 0)
    return { parent: opId(tree.agentOf(next).replicaId, runs.start[next] as number), side: 'left' };
  const parent = run === ROOT ? null : opId(tree.agentOf(run).replicaId, end - 1);
  return { parent, side: 'right' };
}

/** The index at which somebody would have typed what hangs there, or `undefined`. */
export function indexOfPosition(text: Text, { parent, side }: InsertPosition): number | undefined {
  const index = parent === null ? 0 : text.indexOf({ id: parent, assoc: side === 'left' ? 1 : -1 });
  return index !== undefined && samePosition(positionAt(text, index), { parent, side }) ? index : undefined;
}

function samePosition(a: InsertPosition, b: InsertPosition): boolean {
  if (a.side !== b.side || a.parent === null || b.parent === null)
    return a.parent === b.parent && a.side === b.side;
  return a.parent.counter === b.parent.counter && a.parent.replicaId === b.parent.replicaId;
}

/** The characters `[from, from + length)` of the text, in text order. */
export function piecesAt(text: Text, from: number, length: number): readonly Piece[] {
  const { blocks, runs } = text.tree;
  const pieces: Piece[] = [];
  for (let at = from; at < from + length;) {
    // Located again for each piece: there may be any number of tombstones between two shown
    // characters.
    const run = blocks.locate(at);
    const offset = at - blocks.cursorStart;
    const count = Math.min(from + length - at, (runs.visible[run] as number) - offset);
    const target = opId(text.tree.agentOf(run).replicaId, (runs.start[run] as number) + offset);
    pieces.push({ target, length: count });
    at += count;
  }
  return pieces;
}
