/**
 * Which batches a set of parts holds. A vector clock cannot say that: a lost part leaves a gap, and
 * the branches of a forked log share their numbers. So a part is described by runs, each a stretch
 * of one hash chain that is named by its last batch.
 */
import type { BatchId, ReplicaId } from '../base/ids.ts';
import type { Batch } from '../sync/batch.ts';

/** The batches of one log with `from <= sequence < to` that lead to `last`. */
export interface Run {
  readonly replicaId: ReplicaId;
  readonly from: number;
  readonly to: number;
  readonly last: BatchId;
}

/** `batches`: each after its predecessor, if that is among them. */
export function runsOf(batches: Iterable<Batch>): Run[] {
  const byLast = new Map<BatchId | undefined, Run>();
  for (const { id, replicaId, sequence, previous } of batches) {
    const from = byLast.get(previous)?.from ?? sequence;
    byLast.delete(previous);
    byLast.set(id, { replicaId, from, to: sequence + 1, last: id });
  }
  return [...byLast.values()];
}

export interface Coverage {
  /** How many different batches. */
  readonly count: number;
  has(batch: Batch): boolean;
}

/** For runs of a replica in which no log has forked: then numbers name batches. */
export function coverageByNumber(runs: readonly Run[]): Coverage {
  const ranges = new Map<ReplicaId, { from: number; to: number }[]>();
  let count = 0;
  for (const { replicaId, from, to } of runs.toSorted((a, b) => a.from - b.from)) {
    const ofLog = ranges.get(replicaId) ?? [];
    ranges.set(replicaId, ofLog);
    const last = ofLog.at(-1);
    count += Math.max(0, to - Math.max(from, last?.to ?? 0));
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else ofLog.push({ from, to });
  }
  return {
    count,
    has: ({ replicaId, sequence }) =>
      ranges.get(replicaId)?.some(({ from, to }) => from <= sequence && sequence < to) === true,
  };
}

/** For any runs: it follows each chain through `batches`. */
export function coverageByChain(runs: readonly Run[], batches: ReadonlyMap<BatchId, Batch>): Coverage {
  const ids = new Set<BatchId>();
  for (const { from, last } of runs)
    for (let batch = batches.get(last); batch !== undefined && batch.sequence >= from;) {
      ids.add(batch.id);
      batch = batch.previous && batches.get(batch.previous);
    }
  return { count: ids.size, has: ({ id }) => ids.has(id) };
}

/**
 * Those of `batches` whose dependencies are all there, each after them (Kahn's algorithm). A host may
 * list parts in any order, and a replica lets only some thousand batches wait. Two copies of a batch
 * are both returned, since the signature of either may be forged.
 */
export function inCausalOrder(
  batches: readonly Batch[],
  has: (id: BatchId) => boolean,
  isRoot?: (batch: Batch) => boolean | undefined,
): Batch[] {
  const ordered: Batch[] = [];
  const placed = new Set<BatchId>();
  const waiting = new Map<BatchId, Batch[]>();
  const isMissing = (id: BatchId | undefined): boolean => id !== undefined && !placed.has(id) && !has(id);
  const due: Batch[] = [];
  for (const first of batches) {
    due.push(first);
    // The array grows while it is read.
    for (const batch of due) {
      const missing = isMissing(batch.previous) ? batch.previous : batch.dependencies.find(isMissing);
      if (missing === undefined || isRoot?.(batch) === true) {
        ordered.push(batch);
        placed.add(batch.id);
        for (const next of waiting.get(batch.id) ?? []) due.push(next);
        waiting.delete(batch.id);
      } else if (waiting.get(missing)?.push(batch) === undefined) waiting.set(missing, [batch]);
    }
    due.length = 0;
  }
  return ordered;
}
