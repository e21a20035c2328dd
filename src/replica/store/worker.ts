/**
 * Work that any device may do, and one at a time does: relaying an outbox, driving a saga. The lock
 * only avoids needless duplicates. A holder may be paused and wake up late, so the work itself must
 * be idempotent.
 */
import { backoffMs } from '../../base/backoff.ts';
import type { StoreState } from './backend.ts';
import { raceForLock, type LockLease } from './lock.ts';
import type { Cancel } from './outcome.ts';
import type { StoreSession } from './session.ts';

export interface Work {
  readonly lock: string;
  readonly ttlMs: number;
  isDue(state: StoreState): boolean;
  /** Does one piece. `done(false)`: it failed, so wait before the next. */
  perform(state: StoreState, lock: LockLease, done: (hasSucceeded: boolean) => void): void;
}

/** The pause after a failure that follows `failures` others. */
export const retryDelayMs = (failures: number): number =>
  backoffMs({ firstMs: 250, maxMs: 30_000 }, failures);

/** Holds the lock only while work is due: a lease makes the leader log the time four times a second. */
export function runWorker(session: StoreSession, work: Work): Cancel {
  let lock: LockLease | undefined;
  let stopAcquiring: Cancel | undefined;
  /** The lock under which a piece is under way. Once that is lost, the piece is abandoned. */
  let busyUnder: LockLease | undefined;
  let [failures, retryAtMs] = [0, -Infinity];
  const letGo = (): void => {
    stopAcquiring?.();
    lock?.release();
    lock = stopAcquiring = undefined;
  };
  const stopPolling = session.onPoll(() => {
    const { state } = session;
    if (lock?.isHeld === false) letGo();
    if (state === undefined || (lock !== undefined && busyUnder === lock)) return;
    if (session.clock.monotonicMs() < retryAtMs) return;
    if (!work.isDue(state)) letGo();
    else if (lock !== undefined) perform(state, lock);
    else
      stopAcquiring ??= raceForLock(session, work.lock, work.ttlMs, outcome => {
        if (outcome.ok) lock = outcome.value;
        else if (outcome.reason === 'full') queueRetry();
        session.poll();
      });
  });
  const queueRetry = (): void => {
    retryAtMs = session.clock.monotonicMs() + retryDelayMs(failures++);
    // Another device may succeed where this one has failed.
    letGo();
  };
  const perform = (state: StoreState, held: LockLease): void => {
    busyUnder = held;
    work.perform(state, held, hasSucceeded => {
      if (lock !== held) return;
      busyUnder = undefined;
      if (hasSucceeded) failures = 0;
      else queueRetry();
      session.poll();
    });
  };
  return () => {
    stopPolling();
    letGo();
  };
}
