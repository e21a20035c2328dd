/**
 * Renames the operations of a text after a log has forked: see `Names` in src/sync/pasts.ts. A range of
 * characters may lie across the fork; then it becomes one range on each side.
 */
import { assertNever } from '../../base/assert.ts';
import { opId, type OpId } from '../../crdt/context.ts';
import {
  deleteOp,
  insertOp,
  type IdRange,
  type MarkOp,
  type RelativePosition,
  type TextOp,
} from '../../crdt/text/messages.ts';
import type { Names } from '../../sync/pasts.ts';

/** Undefined if an operation names another one without saying in which branch. */
export function renamed(ops: readonly TextOp[], names: Names): TextOp[] | undefined {
  const all: TextOp[] = [];
  for (const op of ops) {
    const as = renameOne(op, names);
    if (as === undefined) return undefined;
    all.push(...as);
  }
  return all;
}

function renameOne(op: TextOp, names: Names): readonly TextOp[] | undefined {
  switch (op.type) {
    case 'insert': {
      if (op.parent === null) return [op];
      const parent = idOf(op.parent, names);
      return parent && [insertOp(op.id, parent, op.side, op.text)];
    }
    case 'delete': {
      const { replicaId, counter } = op.id;
      let done = 0;
      return rangesOf(op, names)?.map(({ target, length }) => {
        const part = deleteOp(opId(replicaId, counter + done), target, length);
        done += length;
        return part;
      });
    }
    case 'mark':
      return renameMark(op, names);
    case 'restore': {
      const ranges: IdRange[] = [];
      for (const range of op.ranges) {
        const parts = rangesOf(range, names);
        if (parts === undefined) return undefined;
        ranges.push(...parts);
      }
      return [{ ...op, ranges }];
    }
    case 'unknown':
      return [op];
    default:
      return assertNever(op);
  }
}

function renameMark(op: MarkOp, names: Names): MarkOp[] | undefined {
  const [start, end] = [positionOf(op.start, names), positionOf(op.end, names)];
  const follows = op.follows && idOf(op.follows, names);
  if (start === undefined || end === undefined || (op.follows !== undefined && follows === undefined))
    return undefined;
  return [{ ...op, start, end, ...(follows === undefined ? {} : { follows }) }];
}

export function idOf({ replicaId, counter }: OpId, names: Names): OpId | undefined {
  const meaning = names.meaningOf(replicaId, counter);
  return meaning && opId(meaning.replicaId, counter);
}

function positionOf(position: RelativePosition, names: Names): RelativePosition | undefined {
  if (position.id === null) return position;
  const id = idOf(position.id, names);
  return id && { id, assoc: position.assoc };
}

export function rangesOf({ target, length }: IdRange, names: Names): IdRange[] | undefined {
  const ranges: IdRange[] = [];
  for (let done = 0; done < length;) {
    const counter = target.counter + done;
    const meaning = names.meaningOf(target.replicaId, counter);
    if (meaning === undefined) return undefined;
    const part = Math.min(length - done, meaning.room);
    ranges.push({ target: opId(meaning.replicaId, counter), length: part });
    done += part;
  }
  return ranges;
}
