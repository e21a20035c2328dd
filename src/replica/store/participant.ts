/**
 * A resource that takes part in try-confirm-cancel: a program's three effects behind the barrier,
 * and reservations that expire. Time is the log's, so no device's wall clock decides anything.
 */
import { advanceMsMax } from '../../base/limits.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { Value } from '../../crdt/value.ts';
import type { BarrierPhase } from './barrier.ts';
import { decodeStored, systemPrefix } from './keys.ts';
import type { Cancel } from './outcome.ts';
import type { StoreTransaction } from './transaction.ts';
import type { Transactor } from './transactor.ts';
import { runWorker } from './worker.ts';
import { DamagedRecord, damageOf, oncePerKey, type ReportDamage } from './records.ts';

/** A participant's handlers for try, confirm and cancel. */
export interface Resource<Input = Value> {
  /** Reserves. Returns false, before it writes anything, if it cannot. */
  try(tx: StoreTransaction, input: Input): boolean;
  /** Makes the reservation final. */
  confirm?(tx: StoreTransaction, input: Input): void;
  /** Gives the reservation back. */
  cancel(tx: StoreTransaction, input: Input): void;
  /** A reservation is cancelled if it is not confirmed within this time. By default it never is. */
  readonly ttlMs?: number | undefined;
}

/** Pinned: stored by field name. */
interface Reservation extends Readonly<Record<string, Value>> {
  readonly input: Value;
  readonly endsMs: number;
}

function readReservation(key: string, stored: Value | undefined): Reservation | DamagedRecord | undefined {
  if (stored === undefined) return undefined;
  return damageOf(key, stored, { input: 'value', endsMs: 'number' }) ?? (stored as Reservation);
}

/** Returns whether the resource is reserved (`try`), confirmed, or cancelled. A repeated call has no effect. */
export function participate(
  tx: StoreTransaction,
  name: string,
  resource: Resource,
  call: { readonly id: string; readonly phase: BarrierPhase; readonly input?: Value },
): boolean {
  const { id, phase, input = null } = call;
  const key = systemPrefix('reservation', name) + id;
  const pass = (through: BarrierPhase) => tx.passBarrier(systemPrefix('participant', name) + id, through);
  const reservation = readReservation(key, tx.getSystem(key));
  if (reservation instanceof DamagedRecord) throw reservation;
  const settle = (how: 'confirm' | 'cancel'): boolean => {
    const { hasEffect, isAccepted } = pass(how);
    if (hasEffect && reservation !== undefined) {
      resource[how]?.(tx, reservation.input);
      tx.putSystem(key, undefined);
    }
    return isAccepted;
  };
  if (reservation !== undefined && reservation.endsMs <= tx.logTimeMs)
    return settle('cancel') && phase === 'cancel';
  if (phase !== 'try') return settle(phase);
  const { hasEffect, state } = pass('try');
  if (!hasEffect) return state === 'tried' || state === 'confirmed';
  const { writes } = tx;
  if (!resource.try(tx, input)) {
    if (tx.writes > writes)
      throw new TypeError(`try of ${name} wrote to the store and then did not return true`);
    // The refusal is recorded, or a duplicate of this try could still succeed.
    pass('cancel');
    return false;
  }
  // The log's next step of time may include time from before this try.
  const endsMs = tx.logTimeMs + advanceMsMax + (resource.ttlMs ?? Infinity);
  tx.putSystem(key, { input, endsMs } satisfies Reservation);
  return true;
}

/** Cancels the resource's reservations whose time is over. `threw` receives what its `cancel` throws. */
export function expireReservations(
  transactor: Transactor,
  name: string,
  resource: Resource,
  {
    ttlMs,
    threw,
    damaged,
  }: { readonly ttlMs: number; readonly threw?: (error: unknown) => void; readonly damaged?: ReportDamage },
): Cancel {
  const report = oncePerKey(damaged);
  const prefix = systemPrefix('reservation', name);
  let expired: string | undefined;
  return runWorker(transactor.session, {
    lock: prefix,
    ttlMs,
    isDue({ machine }) {
      const read = machine.range(prefixRange(prefix));
      expired = (read.ok ? read.items : []).find(({ key, value }) => {
        const reservation = readReservation(key, decodeStored(value));
        if (!(reservation instanceof DamagedRecord))
          return (reservation?.endsMs ?? Infinity) <= machine.nowMs;
        report(reservation);
        return false;
      })?.key;
      return expired !== undefined;
    },
    perform(_, lock, done) {
      const id = String(expired).slice(prefix.length);
      const failed = (error: unknown): void => {
        done(false);
        threw?.(error);
      };
      transactor.transact(
        tx => participate(tx, name, resource, { id, phase: 'cancel' }),
        { lock, threw: failed },
        ({ ok }) => done(ok),
      );
    },
  });
}
