/**
 * A lock of the store: a lease that is renewed until it is released (Burrows 2006, *Chubby*).
 *
 * Log indexes order the holders within one epoch. A takeover may continue from a shorter log, so an index can
 * come twice. The fencing token therefore begins with the epoch's rank.
 */
import { Listeners } from '../../base/listeners.ts';
import type { Command, Comparison, Result } from '../../consensus/machine/commands.ts';
import { HeldLease } from '../../consensus/machine/held-lease.ts';
import type { StoreState } from './backend.ts';
import { dequeue, enqueue, predecessorOf } from './lock-queue.ts';
import { failed, succeeded, type Cancel, type Done, type StoreOutcome } from './outcome.ts';
import type { StoreSession } from './session.ts';

/** Two renewals in a row may be late before the lease ends. */
const renewalsPerTtl = 3;

interface Grant {
  readonly name: string;
  readonly ttlMs: number;
  readonly state: StoreState;
  readonly lease: number;
  readonly held: HeldLease;
  isRenewing?: boolean;
}

export class LockLease {
  /** Later holders have greater tokens, compared as strings. */
  readonly fencingToken: string;
  readonly comparison: Comparison;
  readonly #session: StoreSession;
  readonly #grant: Grant;
  readonly #index: number;
  readonly #stopPolling: () => void;
  readonly #onEnd = new Listeners();
  #hasEnded = false;

  constructor(session: StoreSession, grant: Grant, index: number) {
    this.#session = session;
    this.#grant = grant;
    this.#index = index;
    this.fencingToken = `${grant.state.rank}-${index.toString(16).padStart(13, '0')}`;
    this.comparison = { type: 'holds', lock: grant.name, token: index };
    this.#stopPolling = session.onPoll(() => (this.isHeld ? renew(session, grant) : this.release()));
  }

  get isHeld(): boolean {
    const { name, held, state } = this.#grant;
    const now = this.#session.state;
    if (now && (now.epochId !== state.epochId || now.machine.holder(name) !== this.#index)) held.lose();
    return held.holds;
  }
  /** Calls `ended` once the lock is lost or released. Returns a function that stops this. */
  onEnd(ended: () => void): () => void {
    if (!this.#hasEnded) return this.#onEnd.subscribe(ended);
    ended();
    return () => undefined;
  }
  /** `done`: the Raft group has answered, or cannot be asked now. In that case the lease expires. */
  release(done: () => void = () => undefined): void {
    if (this.#hasEnded) {
      done();
      return;
    }
    this.#hasEnded = true;
    this.#grant.held.lose();
    this.#stopPolling();
    this.#onEnd.notify();
    revoke(this.#session, this.#grant, done);
  }
}

function renew(session: StoreSession, grant: Grant): void {
  const { held, lease, ttlMs } = grant;
  const isDue = held.leftMs < ttlMs - ttlMs / renewalsPerTtl;
  if (!isDue || grant.isRenewing === true || session.state === undefined) return;
  grant.isRenewing = true;
  const asked = held.ask();
  session.backend.ask({ type: 'renew', lease }, answer => {
    grant.isRenewing = false;
    if (answer.ok && answer.value.type === 'granted') held.granted(asked);
  });
}

function revoke(session: StoreSession, { state, lease }: Grant, done: () => void = () => undefined): void {
  // In another epoch this number may name somebody else's lease.
  if (session.state?.epochId !== state.epochId) done();
  else if (session.backend.canDecide()) session.backend.ask({ type: 'revoke', lease }, done);
  else {
    session.backend.ask({ type: 'revoke', lease }, () => undefined);
    done();
  }
}

/** Waits for its turn at the lock `name`, and takes it. */
export const acquireLock = (
  session: StoreSession,
  name: string,
  ttlMs: number,
  done: Done<LockLease>,
): Cancel => new Waiter(session, { name, ttlMs, queues: true }, done).start();

/** Takes the lock when it finds it free. For work that anybody may do: waiting costs no lease. */
export const raceForLock: typeof acquireLock = (session, name, ttlMs, done) =>
  new Waiter(session, { name, ttlMs, queues: false }, done).start();

/** Takes the lock away from its present holder, whose commits under it then fail. */
export function breakLock(session: StoreSession, lock: string, done: Done<undefined>): Cancel {
  let token: number | undefined;
  let isAsking = false;
  return session.waitFor(() => {
    const machine = session.state?.machine;
    if (machine === undefined || isAsking) return undefined;
    token ??= machine.holder(lock);
    if (token === undefined || machine.holder(lock) !== token) return succeeded(undefined);
    isAsking = true;
    session.backend.ask({ type: 'release', lock, token }, () => (isAsking = false));
    return undefined;
  }, done);
}

interface Request {
  readonly name: string;
  readonly ttlMs: number;
  readonly queues: boolean;
}
interface Ticket extends Grant {
  /** The state of its key in the queue. */
  key?: 'sent' | 'stored';
  /** The lease for whose end it waits, or 0. */
  predecessor: number;
}

class Waiter {
  readonly #session: StoreSession;
  readonly #request: Request;
  readonly #done: Done<LockLease>;
  /** Undefined once it has ended. */
  #stopPolling: (() => void) | undefined;
  #ticket: Ticket | undefined;
  #isAsking = false;

  constructor(session: StoreSession, request: Request, done: Done<LockLease>) {
    this.#session = session;
    this.#request = request;
    this.#done = done;
  }

  start(): Cancel {
    this.#stopPolling = this.#session.onPoll(() => this.#step());
    this.#session.poll();
    return () => this.#end(failed('unavailable'));
  }

  #step(): void {
    const { state, backend } = this.#session;
    if (this.#isAsking || state === undefined) return;
    const { name, queues } = this.#request;
    const { machine, epochId } = state;
    const isFree = machine.holder(name) === undefined;
    const ticket = this.#ticket;
    if (ticket === undefined) {
      if ((isFree || queues) && backend.canDecide()) this.#grant(state);
    } else if (!ticket.held.holds || ticket.state.epochId !== epochId || !(isFree || queues)) this.#giveUp();
    else {
      renew(this.#session, ticket);
      if (queues && isFree && !machine.hasLease(ticket.predecessor))
        ticket.predecessor = predecessorOf(state, name, ticket.lease);
      if (isFree && ticket.predecessor === 0) this.#acquire(ticket);
      else if (ticket.key !== 'stored') {
        ticket.key = 'sent';
        this.#ask(enqueue(state, name, ticket.lease), () => (ticket.key = 'stored'));
      }
    }
  }

  #grant(state: StoreState): void {
    const { name, ttlMs } = this.#request;
    const held = new HeldLease(this.#session.clock, ttlMs);
    held.granted(held.ask());
    this.#ask({ type: 'grant', ttlMs }, result => {
      if (result.type !== 'granted') return;
      this.#ticket = { name, ttlMs, state, lease: result.lease, held, predecessor: 0 };
      if (this.#stopPolling === undefined) this.#giveUp();
    });
  }

  #acquire(ticket: Ticket): void {
    this.#ask({ type: 'acquire', lock: ticket.name, lease: ticket.lease }, result => {
      if (result.type === 'refused') this.#giveUp();
      if (result.type !== 'acquired' || this.#ticket !== ticket) return;
      this.#leaveQueue(ticket);
      const lock = new LockLease(this.#session, ticket, result.token);
      // The lease may have run out while the answer was on its way.
      if (lock.isHeld) this.#end(succeeded(lock));
      else lock.release();
    });
  }

  #ask(command: Command, answered: (result: Result) => void): void {
    this.#isAsking = true;
    this.#session.backend.ask(command, answer => {
      this.#isAsking = false;
      if (!answer.ok) {
        // Its lease may hold the lock now.
        if (answer.reason === 'in-doubt') this.#giveUp();
        return;
      }
      if (answer.value.type === 'refused' && answer.value.reason === 'full') this.#end(failed('full'));
      else answered(answer.value);
      this.#session.poll();
    });
  }

  #leaveQueue({ name, lease, key, state: { epochId } }: Ticket): void {
    this.#ticket = undefined;
    const { state, backend } = this.#session;
    if (!this.#request.queues || state?.epochId !== epochId) return;
    const command = dequeue(state, name, key && lease);
    if (command !== undefined) backend.ask(command, () => undefined);
  }
  /** Gives up its lease and its position in the queue. Unless it has ended, the next step takes new ones. */
  #giveUp(): void {
    const ticket = this.#ticket;
    if (ticket === undefined) return;
    this.#leaveQueue(ticket);
    revoke(this.#session, ticket);
  }
  #end(outcome: StoreOutcome<LockLease>): void {
    if (this.#stopPolling === undefined) return;
    this.#stopPolling();
    this.#stopPolling = undefined;
    this.#giveUp();
    this.#done(outcome);
  }
}
