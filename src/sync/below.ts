/**
 * What lies below some batches: everything that they build on, directly or through others, and the
 * batches themselves. So a few ids stand for a whole log, however many replicas have written it.
 */
import type { BatchId } from '../base/ids.ts';
import type { VectorClock } from '../clocks/vector-clock.ts';
import type { BatchLog } from './batch-log.ts';
import type { Batch } from './batch.ts';
import type { Deliveries } from './delivery-order.ts';
import type { HeldClock } from './held-clock.ts';

/**
 * How far back we look for what a peer lacks: two days of a busy space, and some ten milliseconds.
 */
const backMax = 65_536;

interface Delivered {
  readonly delivered: Deliveries;
  has(id: BatchId): boolean;
}

/**
 * Which of our batches are missing below `heads`, latest first, if `count` batches lie below them. Undefined
 * if we cannot tell: we lack a head ourselves, or the numbers do not fit.
 *
 * In our order of delivery a batch stands after everything that it builds on. So we go back from the end, and
 * reach each batch after all those that build on it. By then we know whether it is below a head. Once we have
 * found as many as must be missing, we stop.
 */
export function missingBelow(
  log: Delivered,
  heads: readonly BatchId[],
  count: number,
): readonly Batch[] | undefined {
  const { delivered } = log;
  const lacks = delivered.length - count;
  if (heads.length === 0 || lacks < 0 || !heads.every(id => log.has(id))) return undefined;
  const below = new Set(heads);
  const missing: Batch[] = [];
  for (let at = delivered.length - 1; missing.length < lacks; at--) {
    const batch = delivered.at(at);
    if (at < 0 || batch === undefined || delivered.length - at > backMax) return undefined;
    if (!below.delete(batch.id)) {
      missing.push(batch);
      continue;
    }
    if (batch.previous !== undefined) below.add(batch.previous);
    for (const dependency of batch.dependencies) below.add(dependency);
  }
  return missing;
}

/**
 * Notes that a peer has everything in `log` except these. They come latest first, and each comes with
 * everything that builds on it.
 */
export function mergeAllBut(log: BatchLog, clock: HeldClock, missing: readonly Batch[]): void {
  const { delivered } = log;
  const lacked = new Set(missing);
  const held: VectorClock = new Map();
  let at = delivered.length;
  while (lacked.size > 0 && at > 0) {
    const batch = delivered.at(--at) as Batch;
    const name = log.nameOf(batch);
    if (!lacked.delete(batch)) held.set(name, Math.max(held.get(name) ?? 0, batch.sequence + 1));
  }
  clock.mergeFirst(at);
  clock.merge(held);
}
