/**
 * The client of a space's Raft group: the replicated store, locks with fencing tokens, and bookings. Answers
 * come through callbacks, since a core never waits; a caller may wrap them in promises.
 *
 * A request waits while there is no quorum, which lasts for as long as a majority is away. So people must be
 * shown what is known meanwhile (`RaftGroup.view`), and requests should be idempotent: booking requests have
 * ids, and writes compare.
 */
import { Listeners } from '../../base/listeners.ts';
import type { Clock } from '../../base/ports.ts';
import type { Outcome } from '../../consensus/driver/effects.ts';
import {
  compareAndSet,
  put,
  remove,
  transaction,
  type Command,
  type Comparison,
  type Fence,
  type KeyRange,
  type Operation,
  type Result,
  type Version,
  type WishState,
} from '../../consensus/machine/commands.ts';
import { HeldLease } from '../../consensus/machine/held-lease.ts';
import { Watch } from '../../consensus/machine/watch.ts';
import type { RaftGroupEvent } from './config.ts';
import type { RaftGroup } from './raft-group.ts';
import { heldUntilMs } from './holds.ts';

export type { Command, Comparison, Fence, Operation, WishState };

/**
 * `unavailable`: we are in no group, or too much waits. `in-doubt`: it was perhaps done, and
 * perhaps not.
 */
export interface NoAnswer {
  readonly ok: false;
  readonly reason: 'unavailable' | 'in-doubt';
}
export type Answer<T> = { readonly ok: true; readonly value: T } | NoAnswer;

export interface Written {
  readonly succeeded: boolean;
  readonly revision: number;
  readonly found: Version | undefined;
}
export type Locked =
  | { readonly type: 'acquired'; readonly lock: HeldLock }
  | { readonly type: 'held' }
  | { readonly type: 'refused'; readonly reason: string };
/** Why a booking request gets no place. */
export type RefusalReason = Extract<Command, { type: 'refuse' }>['reason'];
export type Wished =
  | { readonly type: 'decided'; readonly state: WishState }
  | { readonly type: 'refused'; readonly reason: string };

type Within = <T>(call: (group: RaftGroup) => T) => T | undefined;

/**
 * A lock of ours, for as long as its lease lasts by our own clock. Its token goes with all that is
 * written under it.
 */
export class HeldLock {
  readonly name: string;
  readonly token: number;
  readonly lease: number;
  readonly #held: HeldLease;
  readonly #client: RaftGroupClient;

  constructor(client: RaftGroupClient, name: string, token: number, lease: number, held: HeldLease) {
    this.#client = client;
    this.name = name;
    this.token = token;
    this.lease = lease;
    this.#held = held;
  }
  /**
   * False once the lease may have ended: stop then. A resource with its own fence detects a late write by the
   * token.
   */
  get holds(): boolean {
    return this.#held.holds;
  }
  /** Commits only if the lock is still held under this token; a paused holder's write is refused. */
  put(key: string, value: Uint8Array, done: (answer: Answer<Written>) => void): void {
    const holds = [{ type: 'holds', lock: this.name, token: this.token }] as const;
    this.#client.write(transaction(holds, [{ type: 'put', key, value }]), done);
  }
  renew(done: (answer: Answer<boolean>) => void): void {
    const asked = this.#held.ask();
    this.#client.ask({ type: 'renew', lease: this.lease }, answer => {
      if (!answer.ok) {
        done(answer);
        return;
      }
      if (answer.value.type === 'granted') this.#held.granted(asked);
      else this.#held.lose();
      done({ ok: true, value: this.holds });
    });
  }
  release(done: () => void = () => undefined): void {
    this.#held.lose();
    this.#client.ask({ type: 'revoke', lease: this.lease }, done);
  }
}

export class RaftGroupClient {
  readonly #within: Within;
  readonly #read: Within;
  readonly #clock: Clock;
  readonly #asked = new Map<number, (outcome: Outcome) => void>();
  readonly #reading = new Map<number, (ok: boolean) => void>();
  readonly #taking = new Map<number, (requestId: string | undefined) => void>();
  readonly #watching = new Listeners();
  #lastNumber = 0;

  /**
   * `within` runs a call and carries out its effects. `read` runs one that has none, and need not wake
   * anybody. Both return undefined while there is no group.
   */
  constructor(within: Within, clock: Clock, read = within) {
    this.#read = read;
    this.#within = within;
    this.#clock = clock;
  }

  onEvent(event: RaftGroupEvent): void {
    if (event.type === 'changed') this.#watching.notify();
    else if (event.type === 'answered') {
      const done = this.#asked.get(event.request);
      this.#asked.delete(event.request);
      done?.(event.outcome);
    } else if (event.type === 'given') {
      const done = this.#taking.get(event.take);
      this.#taking.delete(event.take);
      done?.(event.wish);
    } else {
      const done = this.#reading.get(event.read);
      this.#reading.delete(event.read);
      done?.(event.ok);
    }
  }

  ask(command: Command, done: (answer: Answer<Result>) => void): void {
    const answered = (outcome: Outcome): void =>
      done(outcome.ok ? { ok: true, value: outcome.result } : outcome);
    const request = ++this.#lastNumber;
    this.#asked.set(request, answered);
    if (this.#within(group => group.request(command, request)) === true) return;
    this.#asked.delete(request);
    done({ ok: false, reason: 'unavailable' });
  }

  // ── The store ─────────────────────────────────────────────────────────────────────────────────────────────

  /** ReadIndex: answers once the state here has all that was committed before this was called. */
  catchUp(done: (answer: Answer<undefined>) => void): void {
    const read = ++this.#lastNumber;
    // Where one member decides alone, this is answered before it returns.
    this.#reading.set(read, ok => done(ok ? { ok, value: undefined } : { ok, reason: 'in-doubt' }));
    if (this.#within(group => group.read(read)) === true) return;
    this.#reading.delete(read);
    done({ ok: false, reason: 'unavailable' });
  }
  /** A linearizable read. */
  get(key: string, done: (answer: Answer<Version | undefined>) => void): void {
    this.catchUp(answer => done(answer.ok ? { ok: true, value: this.peek(key) } : answer));
  }
  /** A local read, which may be stale. */
  peek(key: string): Version | undefined {
    return this.#read(group => group.machine?.get(key));
  }
  peekRange(range: KeyRange, limit: number): readonly Version[] {
    const read = this.#read(group => group.machine?.range(range, { limit }));
    return read?.ok === true ? read.items : [];
  }
  write(command: Command, done: (answer: Answer<Written>) => void): void {
    this.ask(command, answer => {
      if (!answer.ok) done(answer);
      else if (answer.value.type !== 'transacted') done({ ok: false, reason: 'unavailable' });
      else {
        const { succeeded, revision, read } = answer.value;
        done({ ok: true, value: { succeeded, revision, found: read[0] } });
      }
    });
  }
  put(key: string, value: Uint8Array, done: (answer: Answer<Written>) => void): void {
    this.write(put(key, value), done);
  }
  remove(key: string, done: (answer: Answer<Written>) => void): void {
    this.write(remove(key), done);
  }
  /**
   * Writes if the key was last written at `revision` (0: if it is absent). Otherwise `found` is its current
   * version.
   */
  compareAndSet(
    key: string,
    revision: number,
    value: Uint8Array,
    done: (answer: Answer<Written>) => void,
  ): void {
    this.write(compareAndSet(key, revision, value), done);
  }
  /**
   * Each change of the range from a revision on, in order; `undefined`: the history before now is
   * gone, read anew. Returns a function that stops the watch.
   */
  watch(
    range: KeyRange,
    from: number,
    notify: (changes: readonly Version[] | undefined) => void,
  ): () => void {
    const watch = new Watch(range, from);
    const poll = (): void => {
      const watched = this.#read(group => group.machine?.take(watch));
      if (watched === undefined) return;
      if (!watched.ok) {
        unsubscribe();
        notify(undefined);
      } else if (watched.changes.length > 0) notify(watched.changes);
    };
    const unsubscribe = this.#watching.subscribe(poll);
    poll();
    return unsubscribe;
  }

  // ── Locks ─────────────────────────────────────────────────────────────────────────────────────────────────

  lock(name: string, ttlMs: number, done: (answer: Answer<Locked>) => void): void {
    const held = new HeldLease(this.#clock, ttlMs);
    const asked = held.ask();
    this.ask({ type: 'grant', ttlMs }, granted => {
      if (!granted.ok || granted.value.type !== 'granted') {
        done(granted.ok ? { ok: true, value: refusedBy(granted.value) } : granted);
        return;
      }
      const { lease } = granted.value;
      this.ask({ type: 'acquire', lock: name, lease }, acquired => {
        if (acquired.ok && acquired.value.type === 'acquired') {
          held.granted(asked);
          const lock = new HeldLock(this, name, acquired.value.token, lease, held);
          done({ ok: true, value: { type: 'acquired', lock } });
          return;
        }
        this.ask({ type: 'revoke', lease }, () => undefined);
        if (!acquired.ok) done(acquired);
        else if (acquired.value.type === 'held') done({ ok: true, value: { type: 'held' } });
        else done({ ok: true, value: refusedBy(acquired.value) });
      });
    });
  }

  // ── Bookings ──────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * `place` 0: any. The resource has at least so many places from then on. With `ttlMs` for so long
   * only, unless it is confirmed before.
   */
  book(
    requestId: string,
    {
      resource,
      places,
      place,
      ttlMs,
      fence,
    }: {
      readonly resource: string;
      readonly places: number;
      readonly place: number;
      readonly ttlMs?: number | undefined;
      readonly fence?: Fence | undefined;
    },
    done: (answer: Answer<Wished>) => void,
  ): void {
    const asked = { wish: requestId, resource, place, ...(fence && { fence }) };
    const command: Command =
      ttlMs === undefined ? { type: 'book', ...asked } : { type: 'reserve', ...asked, ttlMs };
    const ask = () => this.ask(command, answer => done(wishedOf(answer)));
    if (this.offered(resource) >= places) {
      ask();
      return;
    }
    this.ask({ type: 'offer', resource, places, ...(fence && { fence }) }, offered => {
      if (!offered.ok) done(offered);
      else if (offered.value.type === 'refused') done({ ok: true, value: refusedBy(offered.value) });
      else ask();
    });
  }
  confirm(requestId: string, done: (answer: Answer<Wished>) => void): void {
    this.ask({ type: 'confirm', wish: requestId }, answer => done(wishedOf(answer)));
  }
  cancel(requestId: string, done: (answer: Answer<Wished>) => void): void {
    this.ask({ type: 'cancel', wish: requestId }, answer => done(wishedOf(answer)));
  }
  refuse(
    requestId: string,
    resource: string,
    reason: RefusalReason,
    fence: Fence | undefined,
    done: (answer: Answer<Wished>) => void,
  ): void {
    this.ask({ type: 'refuse', wish: requestId, resource, reason, ...(fence && { fence }) }, answer =>
      done(wishedOf(answer)),
    );
  }
  decisionOf(requestId: string): WishState | undefined {
    return this.#read(group => group.machine?.wish(requestId));
  }
  /**
   * Until when a request holds its place unless it is confirmed, by the leader's wall clock; undefined if it
   * holds none.
   */
  heldUntilMs(requestId: string): number | undefined {
    return this.#read(group => group.machine && heldUntilMs(group.machine, requestId));
  }

  // ── Places in hand ────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Resources with interchangeable places, and how many each has. Some of these places are booked ahead, and
   * are then **in hand**: this device can assign them offline (`places-in-hand.ts`).
   */
  setAlike(places: ReadonlyMap<string, number>): void {
    this.#read(group => group.inHand?.setAlike(places));
  }
  inHand(resource: string): number {
    return this.#read(group => group.machine && group.inHand?.count(group.machine, resource)) ?? 0;
  }
  /** How many devices may have places in hand; at least 1. */
  devices(): number {
    return this.#read(group => group.devices) ?? 1;
  }
  /**
   * The id of a request that already has a place, for the next person who books; undefined if the group must
   * be asked.
   */
  claim(resource: string, done: (requestId: string | undefined) => void): void {
    const take = ++this.#lastNumber;
    this.#taking.set(take, done);
    if (this.#within(group => (group.takeTicket(resource, take), true)) === true) return;
    this.#taking.delete(take);
    done(undefined);
  }
  /** Claimed, and perhaps in no sheet because a page was killed. Each must be settled. */
  unsettled(): readonly string[] {
    return this.#read(group => group.inHand?.unsettled) ?? [];
  }
  settle(requestId: string, isWished: boolean): void {
    this.#within(group => group.inHand?.settle(requestId, isWished));
  }

  /** False if any request for it would be refused, now and later. */
  hasRoom(resource: string): boolean {
    return this.#read(group => group.machine?.hasRoom(resource)) ?? true;
  }
  /** The most places that were ever offered of it. */
  offered(resource: string): number {
    return this.#read(group => group.machine?.places(resource)) ?? 0;
  }
  owners(resource: string): ReadonlyMap<number, string> {
    return this.#read(group => group.machine?.owners(resource)) ?? new Map<number, string>();
  }
}

function refusedBy(result: Result): { readonly type: 'refused'; readonly reason: string } {
  return { type: 'refused', reason: result.type === 'refused' ? result.reason : result.type };
}
function wishedOf(answer: Answer<Result>): Answer<Wished> {
  if (!answer.ok) return answer;
  const { value } = answer;
  if (value.type === 'wish') return { ok: true, value: { type: 'decided', state: value.state } };
  return { ok: true, value: refusedBy(value) };
}
