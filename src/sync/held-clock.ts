/**
 * What another disk holds, as far as it has acknowledged, and how that compares with our log. It is a vector
 * clock that knows how it differs.
 *
 * Status, requests and acknowledgements ask all the time how much a peer lacks, and how much it has that we
 * lack. Counting that over all logs costs nothing with ten logs, and more than a keystroke with ten thousand.
 * So we keep the differences. What the peer acknowledges and what we deliver change them, each at a cost in
 * proportion to its own size.
 *
 *     our order of delivery   ■■■■■■■■■■■■■■■■■■■■□□■□□
 *                             └─ the first 20: all ┘└─ beyond: by log, one entry each
 *
 * For a peer that has everything that we have, one number is enough, however many logs there are.
 */
import type { ReplicaId } from '../base/ids.ts';
import { clockEntriesMax } from '../base/limits.ts';
import type { ReadonlyVectorClock, VectorClock } from '../clocks/vector-clock.ts';
import type { Batch } from './batch.ts';
import { countOf, type Branch } from './branches.ts';
import type { Deliveries } from './delivery-order.ts';

/** The log that we compare it with. */
export interface ComparedLog {
  readonly delivered: Deliveries;
  readonly clock: ReadonlyVectorClock;
  /** How often a log has forked, since names then mean something else. */
  readonly splits: number;
  branchNamed(name: ReplicaId): Branch | undefined;
  nameOf(batch: Batch): ReplicaId;
}

export class HeldClock implements ReadonlyVectorClock {
  readonly #log: ComparedLog;
  /** It has this many of our first batches, in our order of delivery. */
  #first = 0;
  /** By log: the peer has at least this many batches, from the log's first on. */
  readonly #beyond: VectorClock = new Map();
  /** How many of our batches it has after those first ones. */
  #more = 0;
  /** How many batches it has that we lack, as far as entries show. */
  #ahead = 0;
  /** How many batches it has in all. */
  #total = 0;
  /** Up to this index in our log, `#more` and `#ahead` are right. */
  #seen = 0;
  /** The number of splits for which they are right. */
  #splits: number;

  constructor(log: ComparedLog) {
    this.#log = log;
    this.#splits = log.splits;
  }

  // ── The differences ───────────────────────────────────────────────────────────────────────────────────────

  /** How many batches of ours it is not known to have. */
  get behind(): number {
    this.#catchUp();
    return this.#log.delivered.length - this.#first - this.#more;
  }
  /** How many batches it has that we lack. */
  get ahead(): number {
    this.#catchUp();
    return Math.max(this.#ahead, this.#total - this.#log.delivered.length);
  }
  /** How many of those are named by entries. */
  get named(): number {
    this.#catchUp();
    return this.#ahead;
  }
  /** The logs of which it has more than we do, and how many batches of each. */
  *lacked(): Iterable<readonly [ReplicaId, number]> {
    if (this.named === 0) return;
    for (const [name, count] of this.#beyond) if (this.#aheadIn(name, count) > 0) yield [name, count];
  }

  #aheadIn(name: ReplicaId, count: number): number {
    const branch = this.#log.branchNamed(name);
    if (branch === undefined) return count;
    // If a log forks here, the clock may count further, since its owner knows one branch and no fork.
    return branch.children.length > 0 ? 0 : Math.max(0, count - countOf(branch));
  }
  /** How many of our batches of that log come after the first ones and before number `count`. */
  #moreIn(name: ReplicaId, count: number): number {
    const branch = this.#log.branchNamed(name);
    if (branch === undefined) return 0;
    return Math.max(0, Math.min(count - branch.base, branch.logIndexes.length) - this.#firstOf(branch));
  }
  /** How many batches of a branch are among the first ones. */
  #firstOf({ logIndexes }: Branch): number {
    return this.#first === 0 || (logIndexes.at(0) ?? Infinity) >= this.#first
      ? 0
      : logIndexes.countBelow(this.#first);
  }

  /** What we have delivered meanwhile is no news to a peer that has acknowledged it. */
  #catchUp(): void {
    const { delivered, splits } = this.#log;
    // If a log has forked, what comes may change how we read its entries.
    if (this.#splits !== splits || (splits > 0 && this.#seen < delivered.length)) {
      this.#recount();
      return;
    }
    for (; this.#seen < delivered.length; this.#seen++) {
      const batch = delivered.at(this.#seen);
      if (batch === undefined) {
        this.#recount();
        return;
      }
      if (batch.sequence >= (this.#beyond.get(this.#log.nameOf(batch)) ?? 0)) continue;
      this.#more++;
      this.#ahead--;
    }
  }
  #recount(): void {
    this.#splits = this.#log.splits;
    this.#seen = this.#log.delivered.length;
    this.#more = this.#ahead = 0;
    for (const [name, count] of this.#beyond) {
      this.#more += this.#moreIn(name, count);
      this.#ahead += this.#aheadIn(name, count);
    }
  }

  // ── Queries ───────────────────────────────────────────────────────────────────────────────────────────────

  /** It has what `clock` counts. */
  merge(clock: ReadonlyVectorClock): void {
    const isHeld = clock instanceof HeldClock && clock.#log === this.#log;
    if (isHeld) this.mergeFirst(clock.#first);
    this.#catchUp();
    for (const [name, count] of isHeld ? clock.#beyond : clock) {
      const before = this.#countOf(name);
      if (count <= before || (this.#beyond.size >= clockEntriesMax && !this.#beyond.has(name))) continue;
      this.#more += this.#moreIn(name, count) - this.#moreIn(name, before);
      this.#ahead += this.#aheadIn(name, count) - this.#aheadIn(name, before);
      this.#beyond.set(name, count);
    }
  }
  hasFirst(count: number): boolean {
    return this.#first >= count;
  }
  /** It has all of our first `count` batches, in our order of delivery. */
  mergeFirst(count: number): void {
    if (count <= this.#first) return;
    this.#first = count;
    for (const [name, known] of this.#beyond) if (known <= this.#inFirst(name)) this.#beyond.delete(name);
    this.#recount();
  }
  /** It has `count` batches in all, no matter which. */
  counts(count: number): void {
    this.#total = count;
  }
  clear(): void {
    this.#first = this.#total = 0;
    this.#beyond.clear();
    this.#recount();
  }
  /** A log forks before number `at`. What was acknowledged of the rest may be of either branch. */
  cut(name: ReplicaId, at: number): void {
    if ((this.#beyond.get(name) ?? 0) > at) this.#beyond.set(name, at);
    this.#recount();
  }

  // ── As a clock ────────────────────────────────────────────────────────────────────────────────────────────

  #inFirst(name: ReplicaId): number {
    const branch = this.#first === 0 ? undefined : this.#log.branchNamed(name);
    const count = branch === undefined ? 0 : this.#firstOf(branch);
    return branch === undefined || count === 0 ? 0 : branch.base + count;
  }
  #countOf(name: ReplicaId): number {
    return Math.max(this.#beyond.get(name) ?? 0, this.#inFirst(name));
  }
  get(name: ReplicaId): number | undefined {
    const count = this.#countOf(name);
    return count === 0 ? undefined : count;
  }
  has(name: ReplicaId): boolean {
    return this.#countOf(name) > 0;
  }
  get size(): number {
    let size = 0;
    for (const _ of this.entries()) size++;
    return size;
  }
  *entries(): MapIterator<[ReplicaId, number]> {
    for (const [name, count] of this.#beyond) if (count > 0) yield [name, this.#countOf(name)];
    if (this.#first === 0) return;
    for (const name of this.#log.clock.keys()) {
      const count = this.#beyond.has(name) ? 0 : this.#inFirst(name);
      if (count > 0) yield [name, count];
    }
  }
  *keys(): MapIterator<ReplicaId> {
    for (const [name] of this.entries()) yield name;
  }
  *values(): MapIterator<number> {
    for (const [, count] of this.entries()) yield count;
  }
  [Symbol.iterator](): MapIterator<[ReplicaId, number]> {
    return this.entries();
  }
  forEach(call: (count: number, name: ReplicaId, clock: ReadonlyVectorClock) => void): void {
    for (const [name, count] of this.entries()) call(count, name, this);
  }
}
