/**
 * The membership table: one entry per member, and tombstones of past ones.
 *
 * Four bytes, a sum over the entries of present members, tell two tables apart. Entries are spread over 256
 * parts by the first byte of their ids, so sums also tell where tables differ. A sum of hashes is easy to
 * update with each change. Accusations are not part of the sums: they pass, and everyone times them alone.
 */
import { hexByte } from '../base/bytes.ts';
import type { ReplicaId } from '../base/ids.ts';
import { membersMax, tablePartsMax, tombstonesMax } from '../base/limits.ts';
import { reapAfterMs, tombstoneMs } from './config.ts';
import { prefixOf, type MemberRecord } from './record.ts';
import type { Suspicion } from './suspicion.ts';

/** `alive` and `suspect` are present; `left` announced that it leaves, `dead` stopped answering. */
export type MemberState = 'alive' | 'suspect' | 'left' | 'dead';

/** One row of the membership table. */
export interface Member {
  readonly replicaId: ReplicaId;
  state: MemberState;
  /** The incarnation of the last rumour about it that counted. */
  incarnation: number;
  record: MemberRecord;
  /** The signed record, to pass on. */
  bytes: Uint8Array;
  /** Over `bytes`. */
  hash: number;
  /** When it came into this state. */
  sinceMs: number;
  /** While it is suspect. */
  suspicion: Suspicion | undefined;
  /** When we noticed that nobody within reach watches it. */
  islandMs: number | undefined;
}

interface Tombstone {
  readonly incarnation: number;
  readonly diedMs: number;
}

export class Table {
  readonly #members = new Map<ReplicaId, Member>();
  readonly #tombstones = new Map<ReplicaId, Tombstone>();
  /**
   * Present members in no order, and the index of each, so that we can pick one at random in constant time.
   */
  readonly #present: ReplicaId[] = [];
  readonly #indexes = new Map<ReplicaId, number>();
  readonly #byPrefix = new Map<string, ReplicaId[]>();
  readonly #bySession = new Map<string, ReplicaId>();
  /**
   * By a neighbour's prefix: the present members whose records list it. Without this, each
   * accusation would search a thousand records, which is most of its cost.
   */
  readonly #watchers = new Map<string, Set<ReplicaId>>();
  /** Members that have gone, but whose record is kept for a while. */
  readonly #gone = new Set<ReplicaId>();
  readonly #sums = new Uint32Array(tablePartsMax);
  #sum = 0;
  /** Counts changes of who is present and healthy, and of their links. */
  changes = 0;

  get presentCount(): number {
    return this.#present.length;
  }
  present(): readonly ReplicaId[] {
    return this.#present;
  }
  /** The sum over all parts. */
  get sum(): number {
    return this.#sum;
  }
  get isFull(): boolean {
    return this.#present.length >= membersMax;
  }
  /** Whether a present member has this session. */
  hasSession(session: string): boolean {
    return this.#bySession.has(session);
  }
  get(replicaId: ReplicaId): Member | undefined {
    return this.#members.get(replicaId);
  }
  members(): Iterable<Member> {
    return this.#members.values();
  }
  isPresent(replicaId: ReplicaId): boolean {
    return this.#indexes.has(replicaId);
  }
  /**
   * The incarnation at which a member went, even if nothing more is known about it. Undefined if it
   * is present or unknown.
   */
  goneAt(replicaId: ReplicaId): number | undefined {
    if (this.isPresent(replicaId)) return undefined;
    return this.#members.get(replicaId)?.incarnation ?? this.#tombstones.get(replicaId)?.incarnation;
  }
  diedMs(replicaId: ReplicaId): number | undefined {
    return this.#tombstones.get(replicaId)?.diedMs;
  }

  /** Installs a record that supersedes what we knew. */
  install(record: MemberRecord, bytes: Uint8Array, nowMs: number): Member {
    const { replicaId, incarnation, present } = record;
    this.#remove(replicaId);
    this.#tombstones.delete(replicaId);
    const state: MemberState = present ? 'alive' : 'left';
    const hash = hashOf(bytes);
    const member: Member = {
      replicaId,
      state,
      incarnation,
      record,
      bytes,
      hash,
      sinceMs: nowMs,
      suspicion: undefined,
      islandMs: undefined,
    };
    this.#members.delete(replicaId);
    this.#members.set(replicaId, member);
    if (present) this.#add(member);
    else this.#bury(replicaId, incarnation, nowMs);
    return member;
  }

  suspect(member: Member, suspicion: Suspicion, nowMs: number): void {
    this.changes++;
    member.state = 'suspect';
    member.suspicion = suspicion;
    member.sinceMs = nowMs;
  }

  /** `diedMs`: when it died, according to those that declared it dead. */
  die(replicaId: ReplicaId, incarnation: number, diedMs: number, nowMs: number): void {
    this.#remove(replicaId);
    this.#bury(replicaId, incarnation, diedMs);
    const member = this.#members.get(replicaId);
    if (member === undefined) return;
    member.state = 'dead';
    member.incarnation = incarnation;
    member.suspicion = undefined;
    member.sinceMs = nowMs;
    // Moves it after those that went before, so the oldest are reaped first.
    this.#members.delete(replicaId);
    this.#members.set(replicaId, member);
  }

  /**
   * Removes the records of members that went some time ago, and tombstones that nobody needs any
   * more.
   */
  reap(nowMs: number): void {
    for (const replicaId of this.#gone) {
      const sinceMs = this.#members.get(replicaId)?.sinceMs ?? -Infinity;
      if (nowMs - sinceMs < reapAfterMs) continue;
      this.#gone.delete(replicaId);
      this.#members.delete(replicaId);
    }
    for (const [replicaId, { diedMs }] of this.#tombstones)
      if (nowMs - diedMs >= tombstoneMs) this.#tombstones.delete(replicaId);
  }

  /** Forgets everyone except `self`: what we know may be old. */
  forgetOthers(self: ReplicaId): void {
    for (const replicaId of [...this.#members.keys()]) {
      if (replicaId === self) continue;
      this.#remove(replicaId);
      this.#members.delete(replicaId);
    }
    this.#tombstones.clear();
  }

  // ── Comparing ─────────────────────────────────────────────────────────────────────────────────────────────

  /** Sums over `parts` parts, a power of two up to `tablePartsMax`. */
  sums(parts: number): number[] {
    const folded = new Uint32Array(parts);
    const each = tablePartsMax / parts;
    for (let part = 0; part < tablePartsMax; part++) {
      const into = Math.floor(part / each);
      folded[into] = (folded[into] as number) + (this.#sums[part] as number);
    }
    return [...folded];
  }
  /** The number of parts at which each has a few members. */
  get fittingParts(): number {
    let parts = 1;
    while (parts < tablePartsMax && parts * 4 < this.#present.length) parts *= 2;
    return parts;
  }
  /** Everything that is known about members in these of the `parts` parts. */
  *inParts(parts: number, of: ReadonlySet<number>): Iterable<Member> {
    for (const member of this.#members.values()) if (of.has(partOf(member.replicaId, parts))) yield member;
  }
  *tombstonesInParts(parts: number, of: ReadonlySet<number>): Iterable<[ReplicaId, Tombstone]> {
    for (const entry of this.#tombstones) if (of.has(partOf(entry[0], parts))) yield entry;
  }

  // ── Who watches whom ──────────────────────────────────────────────────────────────────────────────────────

  /** The present members whose record lists `replicaId`: they receive from it, or notice that they do not. */
  witnessesOf(replicaId: ReplicaId): Member[] {
    const witnesses: Member[] = [];
    for (const id of this.#watchers.get(prefixOf(replicaId)) ?? []) {
      const member = this.#members.get(id);
      if (member !== undefined && id !== replicaId) witnesses.push(member);
    }
    return witnesses;
  }

  withPrefix(prefix: string): readonly ReplicaId[] {
    return this.#byPrefix.get(prefix) ?? [];
  }

  /**
   * The present members that `self` reaches along records: those that it watches, those that these watch, and
   * so on. For each, our neighbour where the shortest route begins; ourselves, if only our own record leads
   * there.
   */
  waysFrom(self: ReplicaId, active: Iterable<ReplicaId>): Map<ReplicaId, ReplicaId> {
    const ways = new Map<ReplicaId, ReplicaId>();
    for (const neighbour of active) ways.set(neighbour, neighbour);
    ways.set(self, self);
    for (const [replicaId, through] of ways) {
      const member = this.#members.get(replicaId);
      // A suspect may no longer watch anybody.
      if (member === undefined || member.state === 'suspect') continue;
      for (const prefix of member.record.neighbours)
        for (const next of this.withPrefix(prefix)) if (!ways.has(next)) ways.set(next, through);
    }
    return ways;
  }

  // ── Inside ────────────────────────────────────────────────────────────────────────────────────────────────

  #add({ replicaId, hash, record }: Member): void {
    this.changes++;
    this.#bySession.set(record.session, replicaId);
    this.#gone.delete(replicaId);
    for (const watched of record.neighbours) {
      const watchers = this.#watchers.get(watched) ?? new Set();
      this.#watchers.set(watched, watchers.add(replicaId));
    }
    this.#indexes.set(replicaId, this.#present.push(replicaId) - 1);
    const prefix = prefixOf(replicaId);
    this.#byPrefix.set(prefix, [...this.withPrefix(prefix), replicaId]);
    this.#count(replicaId, hash);
  }
  #remove(replicaId: ReplicaId): void {
    const index = this.#indexes.get(replicaId);
    if (index === undefined) return;
    this.changes++;
    const record = this.#members.get(replicaId)?.record;
    if (record !== undefined && this.#bySession.get(record.session) === replicaId)
      this.#bySession.delete(record.session);
    for (const watched of record?.neighbours ?? []) {
      const watchers = this.#watchers.get(watched);
      watchers?.delete(replicaId);
      if (watchers?.size === 0) this.#watchers.delete(watched);
    }
    const last = this.#present.pop() as ReplicaId;
    this.#indexes.delete(replicaId);
    if (last !== replicaId) {
      this.#present[index] = last;
      this.#indexes.set(last, index);
    }
    const prefix = prefixOf(replicaId);
    const others = this.withPrefix(prefix).filter(id => id !== replicaId);
    if (others.length === 0) this.#byPrefix.delete(prefix);
    else this.#byPrefix.set(prefix, others);
    this.#count(replicaId, -(this.#members.get(replicaId)?.hash ?? 0));
  }
  #count(replicaId: ReplicaId, hash: number): void {
    const part = hexByte(replicaId, 0);
    this.#sums[part] = (this.#sums[part] as number) + hash;
    this.#sum = (this.#sum + hash) >>> 0;
  }
  #bury(replicaId: ReplicaId, incarnation: number, diedMs: number): void {
    if (this.#members.has(replicaId)) this.#gone.add(replicaId);
    this.#tombstones.delete(replicaId);
    this.#tombstones.set(replicaId, { incarnation, diedMs });
    if (this.#tombstones.size <= tombstonesMax) return;
    for (const [oldest] of this.#tombstones) {
      this.#tombstones.delete(oldest);
      return;
    }
  }
}

export function partOf(replicaId: ReplicaId, parts: number): number {
  return Math.floor((hexByte(replicaId, 0) * parts) / tablePartsMax);
}

/**
 * FNV-1a over the end of a record, which is its signature, followed by murmur3's mixer. A sum of
 * these tells tables apart.
 */
export function hashOf(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (let i = Math.max(0, bytes.length - 16); i < bytes.length; i++)
    hash = Math.imul(hash ^ (bytes[i] as number), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return (hash ^ (hash >>> 13)) >>> 0;
}
