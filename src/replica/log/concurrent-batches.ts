/**
 * Which delivered batches were written without knowing each other. A batch names its parents by
 * hash and carries no vector clock, so the clocks are computed here, and only for the end of the
 * log: back to a batch that everything after it builds on (a critical version; Gentle and
 * Kleppmann, "Collaborative Text Editing with Eg-walker", 2025, section 3.5).
 */
import type { BatchId } from '../../base/ids.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Deliveries } from '../../sync/delivery-order.ts';

const parentsOf = ({ previous, dependencies }: Batch): readonly BatchId[] =>
  previous === undefined ? dependencies : [previous, ...dependencies];

/**
 * The last `count` batches that satisfy `isNew`, and all that may be concurrent with one of them, in
 * the order of delivery. Undefined if memory lacks some.
 */
export function windowOf(
  delivered: Deliveries,
  frontier: Iterable<BatchId>,
  count: number,
  isNew: (batch: Batch) => boolean,
): readonly Batch[] | undefined {
  const window: Batch[] = [];
  const pending = new Set(frontier);
  for (
    let place = delivered.length - 1, left = count;
    place >= 0 && (left > 0 || pending.size > 1);
    place--
  ) {
    const batch = delivered.at(place);
    if (batch === undefined) return undefined;
    if (isNew(batch)) left--;
    pending.delete(batch.id);
    for (const parent of parentsOf(batch)) pending.add(parent);
    window.push(batch);
  }
  return window.reverse();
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
