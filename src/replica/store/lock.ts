/**
 * A lock of the store: a lease that is renewed until it is released (Burrows 2006, *Chubby*).
 *
 * Log indexes order the holders within one charter. A takeover may continue from a shorter log, so
 * an index can come twice. The fencing token therefore begins with the charter's rank.
 */
import type { Comparison } from '../../consensus/machine/commands.ts';
import { HeldLease } from '../../consensus/machine/held-lease.ts';
import type { StoreState } from './backend.ts';
import { failed, succeeded, type Cancel, type Done } from './outcome.ts';
import type { StoreSession } from './session.ts';

/** Two renewals in a row may be late before the lease ends. */
const renewalsPerTtl = 3;

interface Grant {
  readonly name: string;
  readonly ttlMs: number;
  readonly state: StoreState;
  readonly lease: number;
  readonly held: HeldLease;
}

export class LockLease {
  /** Later holders have greater tokens, compared as strings. */
  readonly fencingToken: string;
  readonly comparison: Comparison;
  readonly #session: StoreSession;
  readonly #grant: Grant;
  readonly #index: number;
  readonly #stopPolling: () => void;
  readonly #onEnd: (() => void)[] = [];
  #isRenewing = false;
  #hasEnded = false;

  constructor(session: StoreSession, grant: Grant, index: number) {
    this.#session = session;
    this.#grant = grant;
    this.#index = index;
    this.fencingToken = `${grant.state.rank}-${index.toString(16).padStart(13, '0')}`;
    this.comparison = { type: 'holds', lock: grant.name, token: index };
    this.#stopPolling = session.onPoll(() => this.#renew());
  }

  get isHeld(): boolean {
    const { name, held, state } = this.#grant;
    const now = this.#session.state;
    if (now && (now.charterId !== state.charterId || now.machine.holder(name) !== this.#index)) held.lose();
    return held.holds;
  }
  /** Calls `ended` once the lock is lost or released. */
  onEnd(ended: () => void): void {
    if (this.#hasEnded) ended();
    else this.#onEnd.push(ended);
  }
  /** `done`: the group has answered, or cannot be asked now. In that case the lease expires. */
  release(done: () => void = () => undefined): void {
    if (this.#hasEnded) {
      done();
      return;
    }
    this.#hasEnded = true;
    this.#grant.held.lose();
    this.#stopPolling();
    for (const ended of this.#onEnd.splice(0)) ended();
    revoke(this.#session, this.#grant, done);
  }

  #renew(): void {
    const { held, lease, ttlMs } = this.#grant;
    if (!this.isHeld) {
      this.release();
      return;
    }
    const isDue = held.leftMs < ttlMs - ttlMs / renewalsPerTtl;
    if (!isDue || this.#isRenewing || this.#session.state === undefined) return;
    this.#isRenewing = true;
    const asked = held.ask();
    this.#session.backend.ask({ type: 'renew', lease }, answer => {
      this.#isRenewing = false;
      if (answer.ok && answer.value.type === 'granted') held.granted(asked);
    });
  }
}

function revoke(session: StoreSession, { state, lease }: Grant, done: () => void = () => undefined): void {
  // Under another charter this number may name somebody else's lease.
  if (session.state?.charterId !== state.charterId) done();
  else if (session.backend.canDecide()) session.backend.ask({ type: 'revoke', lease }, done);
  else {
    session.backend.ask({ type: 'revoke', lease }, () => undefined);
    done();
  }
}

/** Waits until the lock `name` is free, and takes it. Waiters are served in no particular order. */
export function acquireLock(
  session: StoreSession,
  name: string,
  ttlMs: number,
  done: Done<LockLease>,
): Cancel {
  const { backend } = session;
  let [isAsking, hasEnded] = [false, false];
  const end: Done<LockLease> = outcome => {
    if (hasEnded) return;
    hasEnded = true;
    stop();
    done(outcome);
  };
  const acquire = (grant: Grant): void => {
    backend.ask({ type: 'acquire', lock: name, lease: grant.lease }, answer => {
      isAsking = false;
      const result = answer.ok ? answer.value : undefined;
      if (result?.type === 'refused' && result.reason === 'full') end(failed('full'));
      const lock = result?.type === 'acquired' ? new LockLease(session, grant, result.token) : undefined;
      if (lock === undefined) revoke(session, grant);
      // The lease may have run out while the answer was on its way.
      else if (hasEnded || !lock.isHeld) lock.release();
      else end(succeeded(lock));
    });
  };
  const stop = session.onPoll(() => {
    const { state } = session;
    if (isAsking || state === undefined || state.machine.holder(name) !== undefined || !backend.canDecide())
      return;
    isAsking = true;
    const held = new HeldLease(session.clock, ttlMs);
    held.granted(held.ask());
    backend.ask({ type: 'grant', ttlMs }, answer => {
      if (answer.ok && answer.value.type !== 'granted') end(failed('full'));
      if (answer.ok && answer.value.type === 'granted' && session.state?.charterId === state.charterId)
        acquire({ name, ttlMs, state, lease: answer.value.lease, held });
      else isAsking = false;
    });
  });
  session.poll();
  return () => end(failed('unavailable'));
}
