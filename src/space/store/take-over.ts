/** Begins the next epoch of the Raft group on this device (AGREE9, AGREE10, AGREE32). */
import type { RecoveryRefusal } from '../../replica/raft-group/view.ts';
import { failed, succeeded, type Cancel, type Done } from '../../replica/store/outcome.ts';
import { signOffer } from '../services/admin-offer.ts';
import { inheritanceOf } from '../services/restored-store.ts';
import type { StoreConnection } from './connection.ts';

/** Whether this device has taken over deciding, or why not. */
export type TakeOverResult =
  /** This device decides now. */
  | { readonly ok: true }
  /**
   * `not-needed`: a majority is reachable. `behind`: a reachable device has a longer log, so call
   * it there. `knows-nothing`: this device has no copy of the store yet. `not-admin`: only an admin
   * takes over. `outranked`: another device took over at the same time, and decides.
   */
  | {
      readonly ok: false;
      readonly reason: 'not-needed' | 'behind' | 'knows-nothing' | 'not-admin' | 'outranked';
    };

/** A space that has just opened has not connected to anybody yet. Epoch records are announced every 2 s. */
const listenMs = 5000;

/** @internal A device that was restored from a backup first makes itself an admin. */
export async function takeOver(
  connection: StoreConnection,
  signal: AbortSignal | undefined,
): Promise<TakeOverResult> {
  const { runtime } = connection;
  connection.check();
  await runtime.locks.load();
  const result = await connection.valueOf<TakeOverResult>(signal, done => attempt(connection, done));
  const isRestored = runtime.platform.disk.restoreMark?.isSet === true;
  if (result.ok || result.reason !== 'not-admin' || !isRestored) return result;
  if (!(await signOffer(runtime)) && !runtime.mustReopen) return result;
  const asAdmin = await connection.valueOf<TakeOverResult>(signal, done => attempt(connection, done));
  // The offer is a key rotation, whose renewal of the group may have come first.
  return runtime.replica.group?.view().leader?.isSelf === true ? { ok: true } : asAdmin;
}

function attempt(connection: StoreConnection, done: Done<TakeOverResult>): Cancel {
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
      const isRestored = runtime.platform.disk.restoreMark?.isSet === true && view.applied === 0;
      if (view.state !== 'none' && !isRestored) return group.recover();
      // Bookings that the app has confirmed under a lost Raft group stay confirmed.
      const { decisions, epochBefore, store } = inheritanceOf(runtime, connection.group.decisions.record);
      return group.restore(decisions, epochBefore, store);
    });
    if (refusal === undefined) {
      begunFrom = { epochId };
      connection.group.confirmers.replaceChosenPerson();
    } else if (refusal.reason !== 'under-way') return { ok: false, reason: refusal.reason };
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
