/** Leaves closed logs (`closed-logs.ts`) out of the clocks that peers exchange. */
import type { ReadonlyVectorClock, VectorClock } from '../clocks/vector-clock.ts';
import type { BatchLog } from './batch-log.ts';

/**
 * Leaves out of `clock` the closed logs that a peer infers, if `received` shows that it has their closing
 * batches. To other peers a missing entry would mean that we know nothing of that log. If its own writer came
 * back with an old disk, it would continue it.
 */
export function foldClock(
  log: BatchLog,
  clock: ReadonlyVectorClock,
  received: ReadonlyVectorClock,
): ReadonlyVectorClock {
  if (log.closedLogs.size === 0) return clock;
  const folded = new Map(clock);
  for (const { closing: sealing, last } of log.closedLogs.all) {
    const [by, name] = [log.nameOf(sealing), log.nameOf(last)];
    const isKnown = (clock.get(by) ?? 0) > 0 && (received.get(by) ?? 0) > 0;
    if (isKnown && clock.get(name) === last.sequence + 1) folded.delete(name);
  }
  return folded;
}

/** Puts back what was folded. */
export function unfoldClock(log: BatchLog, clock: VectorClock): void {
  for (const { closing: sealing, last } of log.closedLogs.all.toReversed()) {
    if ((clock.get(log.nameOf(sealing)) ?? 0) === 0) continue;
    const name = log.nameOf(last);
    if ((clock.get(name) ?? 0) <= last.sequence) clock.set(name, last.sequence + 1);
  }
}
