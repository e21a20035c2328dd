/**
 * Lists of operations as a log holds them: how many counters they use, and how to join what was
 * typed or deleted in one go. So a batch of five hundred keystrokes becomes one operation.
 */
import { assertNever } from '../../base/assert.ts';
import { isChained } from './validate.ts';
import { deleteOp, insertOp } from './messages.ts';
import type { TextOp } from './messages.ts';

/** How many operation counters these operations use. */
export function countersOf(ops: readonly TextOp[]): number {
  let counters = 0;
  for (let i = 0; i < ops.length; i++) counters += lengthOf(ops[i] as TextOp);
  return counters;
}

/** How many counters an operation uses: one for each character that it inserts or deletes. */
export function lengthOf(op: TextOp): number {
  switch (op.type) {
    case 'insert':
      return op.text.length;
    case 'delete':
      return op.length;
    case 'mark':
    case 'restore':
      return 1;
    case 'unknown':
      return op.counters;
    default:
      return assertNever(op);
  }
}

/**
 * The same operations with neighbours joined: continued typing, and deleting forwards or backwards.
 */
export function mergeOps(ops: readonly TextOp[]): readonly TextOp[] {
  const merged: TextOp[] = [];
  for (let i = 0; i < ops.length; i++) {
    let op = ops[i] as TextOp;
    // An operation that has grown backwards may now touch the one before it: deleted 2, then 4,
    // then 3.
    for (let last = merged.at(-1); last !== undefined; last = merged.at(-1)) {
      const joined = join(last, op);
      if (joined === undefined) break;
      merged.pop();
      op = joined;
    }
    merged.push(op);
  }
  return merged;
}

/**
 * One operation that says the same as `first` followed by `second`; `undefined` if there is none.
 */
function join(first: TextOp, second: TextOp): TextOp | undefined {
  const { replicaId, counter } = first.id;
  if (second.id.replicaId !== replicaId || second.id.counter !== counter + lengthOf(first)) return undefined;
  if (first.type === 'insert') {
    if (second.type !== 'insert' || !isChained(second)) return undefined;
    return insertOp(first.id, first.parent, first.side, first.text + second.text);
  }
  if (first.type !== 'delete' || second.type !== 'delete') return undefined;
  const { target, length } = first;
  const other = second.target;
  if (target.replicaId !== other.replicaId) return undefined;
  const both = length + second.length;
  if (other.counter === target.counter + length) return deleteOp(first.id, target, both);
  return other.counter + second.length === target.counter ? deleteOp(first.id, other, both) : undefined;
}
