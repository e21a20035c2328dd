/**
 * All batches of a space that one replica knows, delivered in causal order (`delivery-order.ts`).
 *
 * A batch is delivered once its predecessor and all its dependencies are. One that comes early waits
 * (`waiting.ts`). One that waits too long can be dropped, because sync asks for it again. Only delivered
 * batches are stored, so the store always holds a causally closed set, and anyone can replay the order of
 * delivery.
 *
 * A log that two replicas have written has branches (`branches.ts`), each with its own name in the clock. A
 * log can fork only while memory has everything from that log index on, since the names in it are read again.
 */
import { assert } from '../base/assert.ts';
import type { BatchId, ReplicaId } from '../base/ids.ts';
import { branchesMax, clockEntriesMax } from '../base/limits.ts';
import type { Crypto } from '../base/ports.ts';
import type { ReadonlyVectorClock, VectorClock } from '../clocks/vector-clock.ts';
import type { Floor } from './access/floor.ts';
import type { Batch } from './batch.ts';
import { Branches, countOf, endOf, type Branch, type LogTail, type Numbered } from './branches.ts';
import { DeliveryOrder, type Delivered, type Known } from './delivery-order.ts';
import { HeldClock } from './held-clock.ts';
import { Pasts, type Reading } from './pasts.ts';
import { ClosedLogs } from './closed-logs.ts';
import { counterAfter, countersOf, spotOf, type Spot } from './spot.ts';
import { Waiting } from './waiting.ts';

/**
 * What happened to a batch. `fork`: its log has so many branches that no more are accepted.
 * `crowd`: it would begin one log too many.
 */
export type Admission =
  | 'delivered'
  | 'waiting'
  | 'known'
  | 'fork'
  | 'crowd'
  | 'broken-chain'
  | 'counter-jump'
  | 'overflow';

type Deliver = (batch: Batch) => void;
type Refused = (batch: Batch, admission: Admission) => void;

/** A log forks: what clocks called `log` they call `branch` from number `at` on. */
export interface Split {
  readonly author: ReplicaId;
  readonly log: ReplicaId;
  readonly at: number;
  readonly branch: ReplicaId;
}

export interface BatchLogHooks {
  /** Called before the batch that shows the fork is delivered. */
  readonly split?: (split: Split) => void;
  /**
   * Asked before a batch of others is delivered. If true, the batch waits until `release`. `forkIndex`: a log
   * would fork before the batch at this log index, and all from there on would be renamed.
   */
  readonly holdsBack?: (batch: Batch, forkIndex: number | undefined) => boolean;
  /** What this batch builds on was erased, so it waits for nothing. */
  readonly isRoot?: (batch: Batch) => boolean | undefined;
}

const nobody: readonly ReplicaId[] = [];

export class BatchLog {
  readonly closedLogs: ClosedLogs;
  readonly #hooks: BatchLogHooks;
  /** Replaying them in this order meets every dependency. */
  readonly delivered: DeliveryOrder;
  readonly #branches: Branches;
  readonly pasts: Pasts;
  /** Set on a reader: its clock counts the batches below, which have no log index. Its logs never fork. */
  floor: Floor | undefined;
  readonly #clock: VectorClock = new Map();
  readonly #frontier = new Set<BatchId>();
  readonly #waiting = new Waiting();
  #loading = false;
  #splits = 0;

  constructor(crypto: Crypto, hooks: BatchLogHooks = {}) {
    this.#hooks = hooks;
    this.#branches = new Branches(crypto, batch => this.delivered.logIndexOf(batch.id, batch));
    this.delivered = new DeliveryOrder();
    this.pasts = new Pasts(this.#branches, this.delivered, logIndex => this.branchAt(logIndex));
    this.closedLogs = new ClosedLogs({
      crypto,
      find: id => this.find(id),
      nameOf: batch => this.nameOf(batch),
    });
  }

  get clock(): ReadonlyVectorClock {
    return this.#clock;
  }
  /** How often a log has forked. */
  get splits(): number {
    return this.#splits;
  }
  branchNamed(name: ReplicaId): Branch | undefined {
    return this.#branches.named(name);
  }
  /** As `Branches.allOf`. */
  branchesOf(author: ReplicaId): Branch[] {
    return this.#branches.allOf(author);
  }
  /** The branch of the batch at this log index, which must exist. */
  branchAt(logIndex: number): Branch {
    const { replicaId, sequence } = this.at(logIndex);
    return this.branchesOf(replicaId).find(
      ({ base, logIndexes }) => logIndexes.at(sequence - base) === logIndex,
    ) as Branch;
  }
  get waitingCount(): number {
    return this.#waiting.size;
  }
  /** Some batch lacks nothing, and waits for `release`. */
  get isHoldingBack(): boolean {
    return this.#waiting.heldBack.length > 0;
  }
  /** The ids that batches wait for. */
  get awaited(): BatchId[] {
    return this.#waiting.awaited;
  }
  get waitingBytes(): number {
    return this.#waiting.bytes;
  }
  /** Replicas whose log forks somewhere, and how many branches there are. */
  get forked(): ReadonlyMap<ReplicaId, number> {
    return this.#branches.forked;
  }
  /** `batch`: as in `DeliveryOrder.logIndexOf`. */
  has(id: BatchId, batch?: Numbered): boolean {
    if (this.floor?.ids.has(id) === true || (batch && this.floor?.covers(batch))) return true;
    return !this.#waiting.has(id) && this.delivered.logIndexOf(id, batch) !== undefined;
  }
  isWaiting(id: BatchId): boolean {
    return this.#waiting.has(id);
  }
  /** Where a delivered batch stands in the order of delivery. */
  logIndexOf(id: BatchId): number | undefined {
    return this.delivered.logIndexOf(id);
  }
  /** A delivered batch, if memory has it. */
  get(id: BatchId): Batch | undefined {
    return this.delivered.get(id);
  }
  /** What is known of a delivered batch, by its id, whether it is in memory or not. */
  find(id: BatchId): Known | undefined {
    return this.delivered.find(id);
  }
  /** The same by its log index, which must exist. */
  at(logIndex: number): Delivered {
    return this.delivered.known(logIndex);
  }
  /** The clock name of the log of the batch at this log index. */
  nameAt(logIndex: number): ReplicaId {
    const { replicaId } = this.at(logIndex);
    return this.forked.has(replicaId) ? this.branchAt(logIndex).name : replicaId;
  }
  /** The end of the log or branch with this clock name. */
  tailOf(name: ReplicaId): LogTail | undefined {
    return this.#branches.named(name)?.tail;
  }
  /** The last batch under this name, if memory has it. */
  lastOf(name: ReplicaId): Batch | undefined {
    const tail = this.tailOf(name);
    return tail && this.get(tail.id);
  }
  /** The clock name of a delivered batch's log. */
  nameOf(batch: Pick<Batch, 'replicaId' | 'sequence' | 'id'>): ReplicaId {
    if (!this.forked.has(batch.replicaId)) return batch.replicaId;
    return this.#branches.of(batch)?.name ?? batch.replicaId;
  }
  /** The replica that signs the log or branch with this clock name. */
  authorOf(name: ReplicaId): ReplicaId {
    return this.#branches.named(name)?.author ?? name;
  }
  /**
   * The clock names of the segments of its log that the branch `name` continues, latest first. Empty for a
   * log without forks.
   */
  forebearsOf(name: ReplicaId): readonly ReplicaId[] {
    return this.forked.size === 0 ? nobody : this.#branches.forebearsOf(name);
  }
  /** Whether the branch with this clock name belongs to the log that ends with `tip`. */
  leadsTo(name: ReplicaId, tip: BatchId): boolean {
    const last = this.find(tip);
    let branch = last && this.#branches.of(last);
    while (branch !== undefined && branch.name !== name) branch = branch.parent;
    return branch !== undefined;
  }
  /** Whether nothing comes after this batch in its log. */
  isTip(id: BatchId): boolean {
    const batch = this.find(id);
    const branch = batch && this.#branches.of(batch);
    return branch?.logIndexes.at(-1) === this.logIndexOf(id) && branch?.children.length === 0;
  }
  /**
   * For each replica that forked, two signed batches with one number. Anyone who has them can check
   * the fork.
   */
  proofsOfForks(): (readonly [Batch, Batch])[] {
    const proofs: (readonly [Batch, Batch])[] = [];
    if (this.forked.size === 0) return proofs;
    for (const { children } of this.#branches.all()) {
      const [first, second] = children.map(({ logIndexes }) =>
        this.delivered.at(logIndexes.at(0) ?? Infinity),
      );
      if (first !== undefined && second !== undefined) proofs.push([first, second]);
    }
    return proofs;
  }

  /**
   * How to read the operations of a delivered batch; undefined if no log has forks and its names
   * hold as they stand.
   */
  readingOf(batch: Batch): Reading | undefined {
    return this.forked.size === 0 ? undefined : this.pasts.readingOf(batch);
  }

  /**
   * The index in the order of delivery of batch `number` under this clock name. If there is none, the length
   * of the order.
   */
  logIndexIn(name: ReplicaId, number: number): number {
    const branch = this.#branches.named(name);
    return branch?.logIndexes.at(Math.max(0, number - branch.base)) ?? this.delivered.length;
  }

  /**
   * The index in the order of delivery of the first batch that `clock` lacks. If it lacks nothing, the length
   * of the order.
   */
  firstBeyond(clock: ReadonlyVectorClock): number {
    let first = this.delivered.length;
    for (const { name, base, logIndexes } of this.#branches.all())
      first = Math.min(first, logIndexes.at(Math.max(0, (clock.get(name) ?? 0) - base)) ?? first);
    return first;
  }

  /** How many of our batches `clock` lacks. */
  countBeyond(clock: ReadonlyVectorClock): number {
    if (clock instanceof HeldClock) return clock.behind;
    if (clock.size === 0) return this.delivered.length;
    let count = 0;
    for (const branch of this.#branches.all())
      count += Math.max(0, countOf(branch) - Math.max(branch.base, clock.get(branch.name) ?? 0));
    return count;
  }

  /**
   * How many batches `clock` has that we lack. If a log forks here, the clock may count further, since its
   * owner knows one branch and no fork. We learn what it has there once it knows about the fork.
   */
  countLacked(clock: ReadonlyVectorClock): number {
    if (clock instanceof HeldClock) return clock.ahead;
    let count = 0;
    for (const [name, known] of clock) {
      const branch = this.#branches.named(name);
      if (branch === undefined) count += known;
      else if (branch.children.length === 0) count += Math.max(0, known - countOf(branch));
    }
    return count;
  }

  /** What a new batch of the log `name` depends on beside its own predecessor, ascending. */
  dependenciesFor(name: ReplicaId): BatchId[] {
    const own = this.tailOf(name)?.id;
    return [...this.#frontier].filter(id => id !== own).sort();
  }

  /** Whether it builds on another batch of its own log than the one that we have there. */
  isForked({ replicaId, sequence, previous }: Batch): boolean {
    if (previous === undefined || this.has(previous)) return false;
    const stem = this.#branches.stemOf(replicaId);
    if (stem === undefined) return false;
    return stem.children.length > 0 || sequence <= countOf(stem);
  }

  /** The delivered batches that nothing depends on yet. */
  get frontier(): Set<BatchId> {
    return this.#frontier;
  }

  /**
   * The batch that has waited longest for something that has not come. No clock may ever ask for
   * that: it may belong to a fork.
   */
  get longestWaiting(): BatchId | undefined {
    return this.#waiting.longest;
  }

  /**
   * Admits a batch whose form and signature were checked. `delivered` gets it and everything that waited for
   * it, in causal order, each at the moment of its delivery. `refused` gets batches that waited in vain:
   * their chains could only be judged now.
   */
  admit(batch: Batch, delivered: Deliver, refused: Refused = () => undefined): Admission {
    const spot = this.#judge(batch);
    if (spot === 'waiting') return this.#wait(batch);
    if (typeof spot === 'string') return spot;
    if (this.#holdsBack(batch, spot)) return this.#wait(batch);
    this.#deliver(batch, spot, delivered, refused);
    return 'delivered';
  }

  /** Our own next batch: nothing holds it back. */
  append(batch: Batch, delivered: Deliver): void {
    const spot = this.#judge(batch);
    const where = typeof spot === 'string' ? spot : spot.type;
    assert(typeof spot !== 'string', `own batch ${String(batch.sequence)} was ${where}`);
    this.#deliver(batch, spot, delivered, () => undefined);
  }

  /** After old ids have become known. A batch that now lacks nothing is held back until `release`. */
  recheckWaiting(): void {
    for (const awaited of this.#waiting.awaited)
      for (const id of this.#waiting.came(awaited)) {
        const batch = this.#waiting.get(id);
        if (batch === undefined) continue;
        // A checkpoint has brought it.
        if (this.delivered.logIndexOf(id, batch) !== undefined) this.#waiting.delete(batch);
        else this.#waiting.goOn(batch, this.#missing(batch));
      }
  }

  /** Judges again what was held back: there may be no reason to hold it any more, or a new one. */
  release(delivered: Deliver, refused: Refused): void {
    for (const id of this.#waiting.heldBack) {
      const batch = this.#waiting.get(id);
      if (batch === undefined) continue;
      const spot = this.#judgeWaiting(batch);
      if (typeof spot !== 'string' && this.#holdsBack(batch, spot)) continue;
      this.#waiting.delete(batch);
      if (typeof spot === 'string') refused(batch, spot);
      else this.#deliver(batch, spot, delivered, refused);
    }
  }

  /** Loads stored batches, in any order and without limits. A batch that lacks a dependency keeps waiting. */
  load(batches: readonly Batch[], delivered: Deliver): void {
    this.#loading = true;
    for (const batch of batches) this.admit(batch, delivered);
    this.#loading = false;
  }

  /** The log must be empty. */
  startAt(floor: Floor): void {
    this.floor = floor;
    for (const { name, count, id, nextCounter, isHead } of floor.fields.logs) {
      this.#branches.startAt(name, count, { id, nextCounter });
      this.#clock.set(name, count);
      if (isHead) this.#frontier.add(id);
    }
  }

  /** Adds or extends a log as a checkpoint has it, or a branch after its `parent`. */
  resume(
    name: ReplicaId,
    logIndexes: Branch['logIndexes'],
    tail: LogTail | undefined,
    parent?: ReplicaId,
  ): void {
    const branch = this.branchNamed(name) ?? this.#branches.resume(name, parent && this.branchNamed(parent));
    Object.assign(branch, { logIndexes, tail });
    if (logIndexes.length > 0) this.#clock.set(name, countOf(branch));
  }

  #holdsBack(batch: Batch, spot: Spot): boolean {
    if (this.#loading) return spot.type === 'split' && !this.delivered.isWhole;
    const forkIndex = spot.type === 'split' ? this.logIndexIn(spot.branch.name, spot.at) : undefined;
    return this.#hooks.holdsBack?.(batch, forkIndex) === true;
  }

  #judge(batch: Batch): Spot | Exclude<Admission, 'delivered' | 'overflow'> {
    if (this.has(batch.id, batch) || this.#waiting.has(batch.id)) return 'known';
    return this.#judgeWaiting(batch);
  }

  #judgeWaiting(batch: Batch): Spot | Exclude<Admission, 'delivered' | 'overflow' | 'known'> {
    if (this.#missing(batch) !== undefined) return 'waiting';
    const spot = spotOf(batch, this.#branches, this.delivered);
    if (typeof spot === 'string' || spot.type === 'end') return spot;
    if (this.#clock.size >= clockEntriesMax) return 'crowd';
    const isBranch = spot.type === 'split' || spot.parent !== undefined;
    if (isBranch && (this.floor || (this.forked.get(batch.replicaId) ?? 0) >= branchesMax)) return 'fork';
    return spot;
  }

  #missing(batch: Batch): BatchId | undefined {
    if (batch.previous !== undefined && !this.has(batch.previous)) return batch.previous;
    if (this.#hooks.isRoot?.(batch)) return undefined;
    return batch.dependencies.find(id => !this.has(id));
  }

  #wait(batch: Batch): Admission {
    if (!this.#loading && !this.#waiting.hasRoomFor(batch)) return 'overflow';
    this.#waiting.add(batch, this.#missing(batch));
    return 'waiting';
  }

  #deliver(first: Batch, spot: Spot, delivered: Deliver, refused: Refused): void {
    this.#append(first, spot);
    delivered(first);
    const done = [first];
    for (let batch = done.shift(); batch !== undefined; batch = done.shift()) {
      for (const id of this.#waiting.came(batch.id)) {
        const next = this.#waiting.get(id);
        if (next !== undefined && this.#reconsider(next, delivered, refused)) done.push(next);
      }
    }
  }

  /** Something that this batch waited for is here. Returns whether the batch was delivered. */
  #reconsider(batch: Batch, delivered: Deliver, refused: Refused): boolean {
    const missing = this.#missing(batch);
    if (missing !== undefined) {
      this.#waiting.goOn(batch, missing);
      return false;
    }
    // Its chain could not be judged while the predecessor was missing; now it can.
    const spot = this.#judgeWaiting(batch);
    if (typeof spot !== 'string' && this.#holdsBack(batch, spot)) {
      this.#waiting.goOn(batch, undefined);
      return false;
    }
    this.#waiting.delete(batch);
    if (typeof spot === 'string') {
      refused(batch, spot);
      return false;
    }
    this.#append(batch, spot);
    delivered(batch);
    return true;
  }

  #append(batch: Batch, spot: Spot): void {
    const branch = this.#branchFor(batch, spot);
    branch.tail = { id: batch.id, nextCounter: endOf(branch) + countersOf(batch) };
    branch.logIndexes.push(this.delivered.length);
    this.delivered.push(batch);
    this.#clock.set(branch.name, countOf(branch));
    if (batch.previous !== undefined) this.#frontier.delete(batch.previous);
    for (const dependency of batch.dependencies) this.#frontier.delete(dependency);
    this.#frontier.add(batch.id);
    this.closedLogs.note(batch);
  }

  #branchFor(batch: Batch, spot: Spot): Branch {
    if (spot.type === 'end') return spot.branch;
    if (spot.type === 'split' || spot.parent !== undefined) this.#splits++;
    if (spot.type === 'begin') return this.#branches.begin(batch, spot.parent);
    const { branch, at } = spot;
    const logIndex = this.logIndexIn(branch.name, at);
    assert(this.delivered.heldFrom <= logIndex, 'memory has all batches whose names change');
    const { id, previous } = this.delivered.at(logIndex) as Batch;
    const tail = previous && { id: previous, nextCounter: counterAfter(previous, this.delivered) as number };
    this.pasts.forgetFrom(logIndex);
    const rest = this.#branches.split(branch, at, id, tail);

    this.#clock.set(rest.name, countOf(rest));
    if (at > 0) this.#clock.set(branch.name, at);
    else this.#clock.delete(branch.name);
    this.#hooks.split?.({ author: branch.author, log: branch.name, at, branch: rest.name });
    return this.#branches.begin(batch, branch);
  }
}
