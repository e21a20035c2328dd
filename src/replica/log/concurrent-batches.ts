/**
 * Which delivered batches were written without knowing each other. A batch names its parents by
 * hash and carries no vector clock, so the clocks are computed here, and only for a window: the new
 * batches, and the older ones that some of them did not know. Those are found as git finds a merge
 * base, by walking back until everything left is a common ancestor.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Deliveries } from '../../sync/delivery-order.ts';
import { countersOf } from '../../sync/spot.ts';

const parentsOf = ({ previous, dependencies }: Batch): readonly BatchId[] =>
  previous === undefined ? dependencies : [previous, ...dependencies];

/** As in `Replica`. */
interface LogNames {
  nameOf(batch: Batch): ReplicaId;
  baseOf(name: ReplicaId): number;
}
const unforked: LogNames = { nameOf: ({ replicaId }) => replicaId, baseOf: () => 0 };

/** A state of the log. */
export interface Checkpoint {
  readonly clock: ReadonlyMap<ReplicaId, number>;
  readonly frontier: readonly BatchId[];
}

/**
 * The batches that `clock` has beyond `since`, and all that are concurrent with an edit among them,
 * in the order of delivery. Undefined if memory lacks some.
 */
export function windowOf(
  delivered: Deliveries,
  clock: Checkpoint['clock'],
  since: Checkpoint,
  names = unforked,
): readonly Batch[] | undefined {
  const fresh = newBatches(delivered, clock, since.clock, names);
  if (fresh === undefined) return undefined;
  // Every new edit knows all that one of these knows. Each gets a bit.
  const bits = new Map(firstEdits(fresh).map((id, at) => [id, 1n << BigInt(at)]));
  const all = (1n << BigInt(bits.size)) - 1n;
  if (all === 0n) return fresh;
  const unseen = new Set(fresh.map(({ id }) => id));
  /** For each batch that is still to come, the first edits that know it. */
  const knownBy = new Map<BatchId, bigint>();
  /** Those of them that may be concurrent with one. */
  const open = new Set(since.frontier);
  const window: Batch[] = [];
  for (let logIndex = delivered.length - 1; logIndex >= 0 && unseen.size + open.size > 0; logIndex--) {
    const batch = delivered.at(logIndex);
    if (batch === undefined) return undefined;
    const { id } = batch;
    const mask = (knownBy.get(id) ?? 0n) | (bits.get(id) ?? 0n);
    const isOpen = open.delete(id) && mask !== all;
    if (unseen.delete(id) || isOpen) window.push(batch);
    knownBy.delete(id);
    for (const parent of parentsOf(batch)) {
      const known = (knownBy.get(parent) ?? 0n) | mask;
      knownBy.set(parent, known);
      if (known === all) open.delete(parent);
      else if (isOpen) open.add(parent);
    }
  }
  return window.reverse();
}

/** The end of the log that is in memory. */
export function heldBatches(delivered: Deliveries): readonly Batch[] {
  const { heldFrom = 0, length } = delivered;
  return Array.from({ length: length - heldFrom }, (_, n) => delivered.at(heldFrom + n) as Batch);
}

/** Whether the author of `later` had `earlier` by then. False too if memory lacks a batch between them. */
export function hadSeen(delivered: Deliveries, later: OpId, earlier: OpId): boolean {
  const past = new Set<BatchId>();
  for (const batch of heldBatches(delivered).toReversed()) {
    const first = batch.body.type === 'operations' ? batch.body.firstCounter : Infinity;
    const holds = ({ replicaId, counter }: OpId): boolean =>
      replicaId === batch.replicaId && first <= counter && counter < first + countersOf(batch);
    if (holds(earlier)) return past.has(batch.id);
    if (holds(later) || past.has(batch.id)) for (const id of parentsOf(batch)) past.add(id);
  }
  return false;
}

function newBatches(
  delivered: Deliveries,
  clock: Checkpoint['clock'],
  before: Checkpoint['clock'],
  names: LogNames,
): Batch[] | undefined {
  const count = [...clock].reduce(
    (sum, [id, length]) => sum + Math.max(0, length - (before.get(id) ?? names.baseOf(id))),
    0,
  );
  const fresh: Batch[] = [];
  for (let logIndex = delivered.length - 1; logIndex >= 0 && fresh.length < count; logIndex--) {
    const batch = delivered.at(logIndex);
    if (batch === undefined) return undefined;
    if (batch.sequence >= (before.get(names.nameOf(batch)) ?? 0)) fresh.push(batch);
  }
  return fresh.reverse();
}

/** The batches with operations that build on no other such batch among these. */
function firstEdits(batches: readonly Batch[]): BatchId[] {
  const edited = new Set<BatchId>();
  return batches.flatMap(batch => {
    const followsEdit = parentsOf(batch).some(parent => edited.has(parent));
    const isEdit = batch.body.type === 'operations';
    if (isEdit || followsEdit) edited.add(batch.id);
    return isEdit && !followsEdit ? [batch.id] : [];
  });
}

/** A batch's position in a chain of batches, and how much of each chain it builds on. */
export interface Clock {
  readonly chain: number;
  readonly counts: readonly number[];
}

/** One for each batch. A chain is a log, or one branch of a forked log. */
export function clocksOf(window: readonly Batch[]): readonly Clock[] {
  const clocks = new Map<BatchId | undefined, Clock>();
  const tips: BatchId[] = [];
  return window.map(batch => {
    const before = clocks.get(batch.previous);
    const chain = before !== undefined && tips[before.chain] === batch.previous ? before.chain : tips.length;
    tips[chain] = batch.id;
    const counts = tips.map(() => 0);
    for (const parent of parentsOf(batch))
      for (const [at, count] of (clocks.get(parent)?.counts ?? []).entries())
        counts[at] = Math.max(counts[at] ?? 0, count);
    counts[chain] = (counts[chain] ?? 0) + 1;
    const clock = { chain, counts };
    clocks.set(batch.id, clock);
    return clock;
  });
}

/** Whether `later` is `earlier`, or builds on it. */
export const knows = (later: Clock, earlier: Clock): boolean =>
  (later.counts[earlier.chain] ?? 0) >= (earlier.counts[earlier.chain] ?? 0);
