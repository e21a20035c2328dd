/** Begins the next epoch of the Raft group on this device (AGREE9, AGREE10). */
import type { RecoveryRefusal } from '../../replica/raft-group/view.ts';
import { failed, succeeded, type Cancel, type Done } from '../../replica/store/outcome.ts';
import type { StoreConnection } from './connection.ts';

/** Whether this device has taken over deciding, or why not. */
export type TakeOverResult =
  /** This device decides now. */
  | { readonly ok: true }
  /**
   * `not-needed`: a majority is reachable. `behind`: a reachable device has a longer log, so call
   * it there. `knows-nothing`: this device has no copy of the store yet. `outranked`: another
   * device took over at the same time, and decides.
   */
  | { readonly ok: false; readonly reason: 'not-needed' | 'behind' | 'knows-nothing' | 'outranked' };

/** A space that has just opened has not connected to anybody yet. Epoch records are announced every 2 s. */
const listenMs = 5000;

/** @internal */
export function takeOver(connection: StoreConnection, done: Done<TakeOverResult>): Cancel {
  const { session, runtime, joinedAtMs } = connection;
  const { driver } = runtime;
  let begunFrom: { readonly epochId: string | undefined } | undefined;
  const step = (): TakeOverResult | undefined => {
    const { group } = driver.replica;
    if (group === undefined) return undefined;
    const view = group.view();
    if (begunFrom !== undefined) {
      if (group.epochId === begunFrom.epochId || !view.decides) return undefined;
      return view.leader?.isSelf === true ? { ok: true } : { ok: false, reason: 'outranked' };
    }
    if (view.decides) return { ok: false, reason: 'not-needed' };
    if (session.clock.monotonicMs() - joinedAtMs < listenMs) return undefined;
    const { epochId } = group;
    const refusal: RecoveryRefusal | undefined = driver.withRaftGroup(() => {
      if (view.state !== 'none') return group.recover();
      // Bookings that the app has confirmed under a lost Raft group stay confirmed.
      const { decisions, epochBefore } = connection.group.decisions.record.inheritance();
      return group.restore(decisions, epochBefore);
    });
    if (refusal === undefined) begunFrom = { epochId };
    else if (refusal.reason !== 'under-way') return { ok: false, reason: refusal.reason };
    return undefined;
  };
  return session.waitFor(
    () => {
      const result = step();
      return result && succeeded(result);
    },
    outcome => done(outcome.ok || begunFrom === undefined ? outcome : failed('in-doubt')),
  );
}
