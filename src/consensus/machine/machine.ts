/**
 * The replicated state machine: what a group agrees on, one log entry after another. The same
 * entries make the same state and the same answers on every member, byte for byte. So it looks at
 * nothing else: no clock, no chance, no order of a hash table.
 *
 * Time counts here in milliseconds that leaders let pass with `advance` entries. The clocks of two
 * leaders are never compared: each tells only how much time passed while it led. Time between two
 * leaders does not count.
 */
import { assert, assertNever } from '../../base/assert.ts';
import { equalBytes } from '../../base/bytes.ts';
import { decode, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import { counterMax, snapshotBytesMax } from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import { Bookings, type Booked, type Decision } from './bookings.ts';
import {
  done,
  refused,
  type Command,
  type Comparison,
  type KeyRange,
  type Operation,
  type Result,
  type Transaction,
  type Version,
  type WishState,
} from './commands.ts';
import { decodeEntry } from './entries-codec.ts';
import { Leases } from './leases.ts';
import { Revisions, type RangeRead } from './revisions.ts';
import { Sessions, type SessionReply } from './sessions.ts';
import type { Watch } from './watch.ts';

/** The result of an entry, for anyone who waits for it. */
export type Applied =
  /**
   * An empty entry, one of a configuration, one that nobody can read, or one that tells the time.
   */
  | { readonly type: 'nothing' }
  | { readonly type: 'opened'; readonly member: MemberId; readonly nonce: number; readonly session: number }
  | {
      readonly type: 'request';
      readonly session: number;
      readonly sequence: number;
      readonly answer: SessionReply;
    };

/** @internal While this key has a value, entries change nothing and get no answer: the group has ended. */
export const sealKey = 'peerloom/sealed';

const snapshotVersion = 1;
const nothing: Applied = { type: 'nothing' };

/** The deterministic state machine that every consensus engine replicates. */
export class Machine {
  #index = 0;
  #nowMs = 0;
  #sessions = new Sessions();
  #revisions = new Revisions();
  #leases = new Leases();
  #bookings = new Bookings();

  /** The index of the last applied entry. */
  get index(): number {
    return this.#index;
  }
  get nowMs(): number {
    return this.#nowMs;
  }
  get revision(): number {
    return this.#revisions.revision;
  }
  /** The size of the store. */
  get bytes(): Revisions['bytes'] {
    return this.#revisions.bytes;
  }
  /** Whether there is a lease or a reservation. If not, time need not be told so exactly. */
  get expiresSoon(): boolean {
    return !this.#leases.isEmpty || this.#bookings.mayExpire;
  }
  get(key: string): Version | undefined {
    return this.#revisions.get(key);
  }
  /** Reads at a revision that is not compacted; by default at the latest. */
  range(range: KeyRange, options?: { readonly revision?: number; readonly limit?: number }): RangeRead {
    return this.#revisions.range(range, options);
  }
  /** A watch continues when a snapshot is restored: it keeps only a revision. */
  take(watch: Watch, atLeast?: number): ReturnType<Watch['take']> {
    return watch.take(this.#revisions, atLeast);
  }
  /** Whether the lease was granted, and has neither expired nor been revoked. */
  hasLease(lease: number): boolean {
    return this.#leases.has(lease);
  }
  /** The token of the lock's holder. */
  holder(lock: string): number | undefined {
    return this.#leases.holder(lock)?.token;
  }
  wish(wish: string): WishState | undefined {
    return this.#bookings.wish(wish);
  }
  /** Booking requests that lose their place unless they are confirmed in time. */
  reserved(): Iterable<string> {
    return this.#bookings.reserved();
  }
  /**
   * How long the request keeps its place without being confirmed, by the log's clock. Undefined if it has no
   * place, or has one for good.
   */
  reservedForMs(wish: string): number | undefined {
    const endsMs = this.#bookings.endsMs(wish);
    return endsMs === undefined ? undefined : Math.max(0, endsMs - this.#nowMs);
  }
  /** The request that has a place. */
  owner(resource: string, place: number): string | undefined {
    return this.#bookings.owner(resource, place);
  }
  places(resource: string): number {
    return this.#bookings.places(resource);
  }
  hasRoom(resource: string): boolean {
    return this.#bookings.hasRoom(resource);
  }
  owners(resource: string): ReadonlyMap<number, string> {
    return this.#bookings.owners(resource);
  }
  confirmed(): readonly Booked[] {
    return this.#bookings.confirmed();
  }
  decisions(): Iterable<Decision> {
    return this.#bookings.decisions();
  }
  /** @internal */
  decision(wish: string): Decision | undefined {
    return this.#bookings.decision(wish);
  }
  /** @internal Append-only, so a reader can continue where it stopped. */
  get changedWishes(): readonly string[] {
    return this.#bookings.changed;
  }
  /** @internal For the first state of an epoch. */
  unseal(): void {
    this.#revisions.transact([{ type: 'delete', key: sealKey }]);
  }
  /** Compacts the store outside the log, so it is only for the first state of an epoch. */
  dropRevisions(): void {
    this.#revisions.compact(this.revision);
  }
  /**
   * @internal For the first state of an epoch: takes over the revisions of `other`, which must not be used
   * again. The keys that are not `isTaken` keep the values that they have here.
   */
  takeStoreOf(other: Machine, isTaken: (key: string) => boolean): void {
    const notTakenOf = (machine: Machine): readonly Version[] => {
      const all = machine.range({ from: '' });
      return all.ok ? all.items.filter(({ key }) => !isTaken(key)) : [];
    };
    const operations = [
      ...notTakenOf(other).map(({ key }): Operation => ({ type: 'delete', key })),
      ...notTakenOf(this).flatMap(({ key, value }): Operation[] =>
        value ? [{ type: 'put', key, value }] : [],
      ),
    ];
    this.#revisions = other.#revisions;
    this.#revisions.transact(operations);
    // Values of the other may hold times by its clock.
    this.#nowMs = Math.max(this.#nowMs, other.#nowMs);
  }
  /** A first state with these outcomes. Of two on one place, the first in the list has it. */
  static inheriting(decisions: Iterable<Decision>): Machine {
    const machine = new Machine();
    for (const decision of decisions) machine.#bookings.inherit(decision);
    return machine;
  }

  /**
   * Entries come in the order of their indexes; some have no data for the machine. An entry with a
   * proven `author` is skipped if it opens or uses the session of another member.
   */
  apply(index: number, data: Uint8Array, author?: MemberId): Applied {
    assert(index > this.#index, 'an entry is applied once, in its turn');
    this.#index = index;
    if (data.length === 0 || this.#revisions.get(sealKey) !== undefined) return nothing;
    const decoded = decodeEntry(data);
    if (!decoded.ok) return nothing;
    const entry = decoded.value;
    if (author !== undefined && entry.type !== 'advance') {
      const owner = entry.type === 'request' ? this.#sessions.ownerOf(entry.session) : entry.member;
      if (owner !== undefined && owner !== author) return nothing;
    }
    switch (entry.type) {
      case 'advance':
        this.#advance(entry.byMs);
        return nothing;
      case 'open-session': {
        const { member, nonce } = entry;
        const session = this.#sessions.open(index, member, nonce, this.#nowMs);
        return { type: 'opened', member, nonce, session };
      }
      case 'request': {
        const { session, sequence, command } = entry;
        const answer = this.#sessions.request(entry, this.#nowMs, () => this.#execute(index, command));
        return { type: 'request', session, sequence, answer };
      }
      default:
        return assertNever(entry);
    }
  }
  #advance(byMs: number): void {
    this.#nowMs = Math.min(counterMax, this.#nowMs + byMs);
    this.#sessions.expire(this.#nowMs);
    this.#leases.expire(this.#nowMs);
    this.#bookings.expire(this.#nowMs);
  }
  #execute(index: number, command: Command): Result {
    if ('fence' in command && !this.#compares({ type: 'revision', ...command.fence }))
      return refused('not-holder');
    switch (command.type) {
      case 'nothing':
        return done;
      case 'transaction':
        return this.#transact(command);
      case 'compact':
        if (command.revision > this.#revisions.revision) return refused('no-such-revision');
        return this.#revisions.compact(command.revision) ? done : refused('compacted');
      case 'grant':
        return this.#leases.grant(index, command.ttlMs);
      case 'renew':
        return this.#leases.renew(command.lease);
      case 'revoke':
        return this.#leases.revoke(command.lease);
      case 'acquire':
        return this.#leases.acquire(index, command.lock, command.lease);
      case 'release':
        return this.#leases.release(command.lock, command.token);
      case 'offer':
        return this.#bookings.offer(command.resource, command.places);
      case 'book':
        return this.#bookings.want(command.wish, command.resource, command.place);
      case 'reserve': {
        const { wish, resource, place, ttlMs } = command;
        return this.#bookings.want(wish, resource, place, this.#nowMs + ttlMs);
      }
      case 'confirm':
        return this.#bookings.confirm(command.wish);
      case 'refuse':
        return this.#bookings.refuse(command);
      case 'cancel':
        return this.#bookings.cancel(command.wish);
      default:
        return assertNever(command);
    }
  }
  #transact({ comparisons, operations, otherwise }: Transaction): Result {
    const succeeded = comparisons.every(comparison => this.#compares(comparison));
    const read = this.#revisions.transact(succeeded ? operations : otherwise);
    if (typeof read === 'string') return refused(read);
    return { type: 'transacted', succeeded, revision: this.#revisions.revision, read };
  }
  #compares(comparison: Comparison): boolean {
    switch (comparison.type) {
      case 'revision':
        return (this.#revisions.get(comparison.key)?.revision ?? 0) === comparison.revision;
      case 'value': {
        const value = this.#revisions.get(comparison.key)?.value;
        return value !== undefined && equalBytes(value, comparison.value);
      }
      case 'holds':
        return this.#leases.holder(comparison.lock)?.token === comparison.token;
      default:
        return assertNever(comparison);
    }
  }

  /** The whole state. Two machines that applied the same entries give the same bytes. */
  snapshot(): Uint8Array<ArrayBuffer> {
    const writer = new Writer().byte(snapshotVersion).varUint(this.#index).varUint(this.#nowMs);
    for (const part of [this.#sessions, this.#revisions, this.#leases, this.#bookings]) part.write(writer);
    return writer.finish();
  }
  static restore(bytes: Uint8Array): Decoded<Machine> {
    if (bytes.length > snapshotBytesMax) return { ok: false, reason: 'too large' };
    return decode(bytes, reader => Machine.#read(reader));
  }
  static #read(reader: Reader): Machine {
    if (reader.byte() !== snapshotVersion) reader.fail('unknown version of a snapshot');
    const machine = new Machine();
    machine.#index = reader.varUint(counterMax);
    machine.#nowMs = reader.varUint(counterMax);
    machine.#sessions = Sessions.read(reader);
    machine.#revisions = Revisions.read(reader);
    machine.#leases = Leases.read(reader);
    machine.#bookings = Bookings.read(reader);
    return machine;
  }
}
