/**
 * Where a batch belongs in its log, if its predecessor is here: at an end, or where another batch follows
 * already, and then the log forks.
 */
import type { BatchId } from '../base/ids.ts';
import type { Batch } from './batch.ts';
import { endOf, type Branch, type Branches } from './branches.ts';
import type { DeliveryOrder } from './delivery-order.ts';

export type Spot =
  | { readonly type: 'end'; readonly branch: Branch }
  | { readonly type: 'begin'; readonly parent: Branch | undefined }
  | { readonly type: 'split'; readonly branch: Branch; readonly at: number };

export function spotOf(
  batch: Batch,
  branches: Branches,
  delivered: DeliveryOrder,
): Spot | 'broken-chain' | 'counter-jump' {
  const { replicaId, sequence, previous, body } = batch;
  const stem = branches.stemOf(replicaId);
  if (previous === undefined) {
    if (stem === undefined) return { type: 'begin', parent: undefined };
    return stem.logIndexes.length === 0
      ? { type: 'begin', parent: stem }
      : { type: 'split', branch: stem, at: 0 };
  }
  // A reader's log begins at a floor, and its predecessor is only the tail.
  if (stem?.base === sequence) {
    if (stem.tail?.id !== previous) return 'broken-chain';
    const jumps = body.type === 'operations' && body.firstCounter !== endOf(stem);
    return jumps ? 'counter-jump' : { type: 'end', branch: stem };
  }
  const before = delivered.find(previous);
  const branch = before && branches.of(before);
  if (before?.replicaId !== replicaId || before.sequence + 1 !== sequence || branch === undefined)
    return 'broken-chain';
  const isLast = before.sequence + 1 - branch.base === branch.logIndexes.length;
  const counter = isLast ? endOf(branch) : counterAfter(previous, delivered);
  // If memory lacks the answer, it is read back before the log forks, and this is judged again.
  const isKnown = body.type === 'operations' && counter !== undefined;
  if (isKnown && body.firstCounter !== counter) return 'counter-jump';
  if (!isLast) return { type: 'split', branch, at: sequence };
  return branch.children.length === 0 ? { type: 'end', branch } : { type: 'begin', parent: branch };
}

/**
 * The first counter that a log has not used after this batch; undefined if memory lacks the answer.
 */
export function counterAfter(id: BatchId, delivered: DeliveryOrder): number | undefined {
  for (let batch = delivered.get(id); batch !== undefined; batch = delivered.get(batch.previous)) {
    if (batch.previous === undefined) return countersOf(batch);
    if (batch.body.type === 'operations') return batch.body.firstCounter + countersOf(batch);
  }
  return undefined;
}

export function countersOf({ body }: Batch): number {
  return body.type === 'operations' ? body.sections.reduce((sum, { counters }) => sum + counters, 0) : 0;
}
