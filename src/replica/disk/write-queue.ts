/**
 * The write queue: persist before send, and acknowledge after persist. It holds the batches that are
 * delivered but not yet on disk. They are committed in the order of delivery, so the disk's contents are
 * always causally closed. Whatever arrives while one transaction is in flight shares the next (group commit).
 * Only our own batches may follow a transaction before its answer, if the port can pipeline (SYNC132).
 *
 * Our own batches are written at once with strict durability, together with all that they may depend on.
 * Another device already holds the batches of others: they wait a moment, so that a burst becomes one relaxed
 * transaction.
 *
 * The **outbox** has a row for each own batch that no other device is known to have.
 */
import { assert } from '../../base/assert.ts';
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock, VectorClock } from '../../clocks/vector-clock.ts';
import type { OutboxRow, Snapshot, StoreFailure, StoreTransaction } from '../../storage/store.ts';
import type { Split } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { MerkleTree } from '../../sync/merkle-tree.ts';
import type { Known } from '../../sync/delivery-order.ts';
import { rowRanges } from '../../storage/row-ranges.ts';
import type { History } from '../history/history.ts';

/** The longest wait of repairs and outbox rows, which share a transaction with what follows. */
export const gatherMs = 500;
/** Others' batches wait until none has come for this long, … */
const pauseMs = 250;
/** … but no longer than this. While somebody types, that is one transaction a second. */
export const coalescedMsMax = 1000;
/**
 * Outbox rows that another device has made needless go with the next transaction, or alone after
 * this time.
 */
export const settleMs = 3000;
/** We retry a full disk this often, and at every edit. */
export const retryMs = 2000;

/** Edits that come closer together than this are not a person's keystrokes, and share a batch. */
const followAfterMs = 40;
/** Transactions that may wait for their answers: several seconds of quick typing. */
const inFlightMax = 64;

interface InFlight {
  readonly batches: readonly Batch[];
  /** Our own among them. */
  readonly own: Batch | undefined;
  readonly issuedMs: number;
  readonly settled: readonly OutboxRow[];
  readonly unsettled: readonly OutboxRow[];
  readonly rewrites: ReadonlyMap<BatchId, Batch>;
  readonly headRewrite: Known | undefined;
  readonly snapshot: Snapshot | null | undefined;
}

export interface WriteQueueContext {
  /** Whether it belongs to the log that this replica writes. */
  readonly isOwn: (batch: Batch) => boolean;
  /** The clock name of its log. */
  readonly nameOf: (batch: Batch) => ReplicaId;
  /** In a long log, it replaces `merkleTree`. */
  readonly history?: () => History | undefined;
  readonly pipelines?: boolean | undefined;
}

export class WriteQueue {
  readonly #context: WriteQueueContext;
  /**
   * Differs between replicas: otherwise all that received the same batch would write and acknowledge it in
   * the same instant.
   */
  readonly #gatherMs: number;
  /** What the disk holds. We acknowledge and serve nothing else. */
  readonly durable: VectorClock = new Map();
  /** Over the ids of the stored batches. Anti-entropy compares it with a peer's (`peers/anti-entropy.ts`). */
  readonly merkleTree: MerkleTree;
  /** The stored batches that no other builds on. They stand for everything below them. */
  readonly heads = new Set<BatchId>();
  #unstored: Batch[] = [];
  #settled: OutboxRow[] = [];
  /** Outbox rows to put back. */
  #unsettled: OutboxRow[] = [];
  /** By id, what the disk has lost: written again unchanged, beside whatever goes next. */
  #rewrites = new Map<BatchId, Batch>();
  /** The last own batch, while the record that names it is damaged. */
  #headRewrite: Known | undefined;
  /** The snapshot to store, or null to delete it. */
  #snapshot: Snapshot | null | undefined;
  /** The oldest first. */
  #inFlight: InFlight[] = [];
  #dueMs: number | undefined;
  /** When the first and the last of the others' batches came that wait for a pause. */
  #burst: { readonly firstMs: number; readonly lastMs: number } | undefined;
  #failure: StoreFailure | undefined;

  /** `merkleTree`: given empty, and kept up to date here. */
  constructor(ownId: ReplicaId, merkleTree: MerkleTree, context: WriteQueueContext) {
    this.merkleTree = merkleTree;
    this.#context = context;
    this.#gatherMs = gatherMs * (1 - parseInt(ownId.slice(0, 2), 16) / 512);
  }

  get failure(): StoreFailure | undefined {
    return this.#failure;
  }
  /** Batches the disk has not confirmed. */
  get unstoredCount(): number {
    return this.#inFlight.reduce((count, { batches }) => count + batches.length, this.#unstored.length);
  }
  /** These batches, in the order of delivery. */
  get unstored(): Batch[] {
    return [...this.#inFlight.flatMap(({ batches }) => batches), ...this.#unstored];
  }
  /** Own batches the disk has not confirmed. */
  get ownUnstored(): number {
    const { isOwn } = this.#context;
    return this.#inFlight.filter(({ own }) => own && isOwn(own)).length + this.#unstored.filter(isOwn).length;
  }

  /** Our own batch in the transaction that is answered next. A transaction has at most one. */
  get ownInFlight(): Batch | undefined {
    return this.#inFlight[0]?.own;
  }
  /** The same for the transaction that was issued last. */
  get ownIssued(): Batch | undefined {
    return this.#inFlight.at(-1)?.own;
  }

  /** Whether a new batch of our edits would go to the disk at once, after those in flight. */
  canFollow(nowMs: number): boolean {
    const last = this.#inFlight.findLast(({ own }) => own !== undefined);
    const isWaiting = this.#unstored.some(batch => this.#context.isOwn(batch));
    return last !== undefined && nowMs - last.issuedMs >= followAfterMs && !isWaiting && this.#isPipeOpen;
  }
  /**
   * No batch is pipelined after an access record: once that is signed, it changes who may get the next batch.
   */
  get #isPipeOpen(): boolean {
    return (
      this.#context.pipelines === true &&
      this.#failure === undefined &&
      this.#inFlight.length < inFlightMax &&
      this.#inFlight.every(({ own }) => own === undefined || own.body.type === 'operations')
    );
  }

  add(batch: Batch, nowMs: number): void {
    this.#unstored.push(batch);
    if (this.#context.isOwn(batch)) this.#schedule(nowMs);
    else this.#burst = { firstMs: this.#burst?.firstMs ?? nowMs, lastMs: nowMs };
  }
  /** A pack (many batches in one record) is worth a transaction of its own, so it is due at once. */
  addPacked(batch: Batch): void {
    this.#unstored.push(batch);
    this.#schedule(0);
  }
  settle(row: OutboxRow, nowMs: number): void {
    this.#unsettled = this.#unsettled.filter(again => !isSame(row, again));
    this.#settled.push(row);
    this.#schedule(nowMs + settleMs);
  }
  /** Others turned out to have another batch with that number, so its row is put back. */
  unsettle(rows: readonly OutboxRow[], nowMs: number): void {
    if (rows.length === 0) return;
    this.#settled = this.#settled.filter(row => !rows.some(again => isSame(row, again)));
    this.#unsettled.push(...rows);
    this.#schedule(nowMs + this.#gatherMs);
  }
  /**
   * The record of a durable batch is damaged or gone, or was covered by an unverified checkpoint. A verifier
   * waits for the latter.
   */
  rewrite(batch: Batch, nowMs: number): void {
    this.#rewrites.set(batch.id, batch);
    this.#schedule(this.#context.history?.()?.unverified ? nowMs : nowMs + this.#gatherMs);
  }
  get isRewriting(): boolean {
    return this.#rewrites.size > 0 || this.#inFlight.some(({ rewrites }) => rewrites.size > 0);
  }
  /** The record of where our log ends is damaged: `last` is its last durable batch. */
  rewriteHead(last: Known, nowMs: number): void {
    this.#headRewrite = last;
    this.#schedule(nowMs + this.#gatherMs);
  }
  get #isIdle(): boolean {
    const count = this.#unstored.length + this.#settled.length + this.#unsettled.length + this.#rewrites.size;
    return count === 0 && this.#headRewrite === undefined && this.#snapshot === undefined;
  }
  /** The disk holds everything that is here, so a snapshot made now matches its log. */
  get isAtRest(): boolean {
    return this.#inFlight.length === 0 && this.#unstored.length === 0 && this.#failure === undefined;
  }
  /**
   * Only while at rest. The snapshot is the next transaction, and a strict one, so it never
   * outlives a batch that it contains.
   */
  storeSnapshot(snapshot: Snapshot, nowMs: number): void {
    assert(this.isAtRest, 'a snapshot never goes beyond the log on the disk');
    this.#snapshot = snapshot;
    this.#schedule(nowMs);
  }
  dropSnapshot(nowMs: number): void {
    this.#snapshot = null;
    this.#schedule(nowMs);
  }
  /** Whether a snapshot still has to be deleted. */
  get isDroppingSnapshot(): boolean {
    return this.#snapshot === null || this.#inFlight.some(({ snapshot }) => snapshot === null);
  }

  /** The person goes on typing: perhaps there is room again. */
  hurry(nowMs: number): void {
    if (this.#failure !== undefined && this.#unstored.length > 0) this.#dueMs = nowMs;
  }

  #schedule(dueMs: number): void {
    if (this.#failure === undefined) this.#dueMs = Math.min(this.#dueMs ?? Infinity, dueMs);
  }

  nextDueMs(): number | undefined {
    if (this.#inFlight.length > 0) return undefined;
    if (this.#burst === undefined || this.#failure !== undefined) return this.#dueMs;
    const { firstMs, lastMs } = this.#burst;
    return Math.min(this.#dueMs ?? Infinity, lastMs + pauseMs, firstMs + coalescedMsMax);
  }

  /** The transaction to commit now, if it is time for one. */
  drain(nowMs: number): StoreTransaction | undefined {
    const isOwn = (batch: Batch): boolean => this.#context.isOwn(batch);
    const follows = this.#inFlight.length > 0 && this.#isPipeOpen && this.#unstored.some(isOwn);
    if (!follows && (this.nextDueMs() ?? Infinity) > nowMs) return undefined;
    this.#dueMs = this.#burst = undefined;
    if (this.#isIdle) return undefined;
    // After a failure several of our own may wait, and a transaction carries one signature.
    const second = this.#unstored.filter(isOwn)[1];
    const batches = this.#unstored.splice(
      0,
      second === undefined ? Infinity : this.#unstored.indexOf(second),
    );
    const own = batches.filter(isOwn);
    const [settled, unsettled, rewrites, headRewrite, snapshot] = [
      this.#settled,
      this.#unsettled,
      this.#rewrites,
      this.#headRewrite,
      this.#snapshot,
    ];
    const contents = { batches, settled, unsettled, rewrites, headRewrite, snapshot };
    this.#inFlight.push({ ...contents, own: own[0], issuedMs: nowMs });
    this.#settled = [];
    this.#unsettled = [];
    this.#rewrites = new Map();
    this.#headRewrite = undefined;
    this.#snapshot = undefined;
    const last = own.at(-1) ?? headRewrite;
    const all = [...rewrites.values(), ...batches];
    const packs = [...new Set(all.map(({ pack }) => pack))].filter(pack => pack !== undefined);
    return {
      ...(packs.length > 0 && { packs }),
      batches: all
        .filter(({ pack }) => pack === undefined)
        .map(({ replicaId, sequence, id, bytes }) => ({
          replicaId,
          sequence,
          batchId: id,
          bytes,
        })),
      heads:
        last === undefined ? [] : [{ replicaId: last.replicaId, sequence: last.sequence, batchId: last.id }],
      // The certificate is not something a person wrote, and waits for nobody.
      outbox: [
        ...unsettled,
        // Packing leaves only the first row of a log, so the next takes the place of those that go.
        ...rowRanges(this.#context.history?.() && settled)
          .filter(({ replicaId, to }) => to < (this.durable.get(replicaId) ?? 0))
          .map(({ replicaId, to }) => ({ replicaId, sequence: to })),
        ...own
          .filter(batch => batch.sequence > 0)
          .map(({ replicaId, sequence }) => ({ replicaId, sequence })),
      ],
      settled,
      ...(snapshot === undefined ? {} : { snapshot }),
      durability: own.length > 0 || snapshot ? 'strict' : 'relaxed',
    };
  }

  /** The disk holds this one, and all before it in its log. */
  holds(batch: Batch): void {
    const name = this.#context.nameOf(batch);
    this.durable.set(name, Math.max(this.durable.get(name) ?? 0, batch.sequence + 1));
    const history = this.#context.history?.();
    if (history !== undefined) history.stored(batch);
    else if (!this.merkleTree.add(batch.id)) return;
    if (batch.previous !== undefined) this.heads.delete(batch.previous);
    for (const dependency of batch.dependencies) this.heads.delete(dependency);
    this.heads.add(batch.id);
  }

  /** Whether the disk holds this delivered batch. */
  has(id: BatchId): boolean {
    return this.#context.history?.()
      ? this.unstored.every(batch => batch.id !== id)
      : this.merkleTree.has(id);
  }

  /** The disk holds what `clock` counts; which batches those are is reported later. */
  holdsAll(clock: ReadonlyVectorClock): void {
    for (const [name, count] of clock) this.durable.set(name, count);
  }

  /** A log has forked: the stored batches after the fork get their branch's name. */
  split({ log, at, branch }: Split): void {
    const count = this.durable.get(log) ?? 0;
    if (count <= at) return;
    this.durable.set(branch, count);
    if (at > 0) this.durable.set(log, at);
    else this.durable.delete(log);
  }

  /** The oldest transaction in flight is on the disk: returns its batches, now durable. */
  committed(nowMs: number): readonly Batch[] {
    const { batches = [], rewrites } = this.#inFlight.shift() ?? {};
    for (const batch of rewrites?.values() ?? []) this.#context.history?.()?.stored(batch, true);
    this.#failure = undefined;
    for (const batch of batches) this.holds(batch);
    if (this.#unstored.some(batch => this.#context.isOwn(batch))) this.#schedule(nowMs);
    else if (this.#unstored.length > 0 && this.#burst === undefined) this.#schedule(nowMs + this.#gatherMs);
    else if (this.#rewrites.size > 0 || this.#headRewrite !== undefined || this.#snapshot !== undefined)
      this.#schedule(nowMs + this.#gatherMs);
    else if (this.#unsettled.length > 0) this.#schedule(nowMs + this.#gatherMs);
    else if (this.#settled.length > 0) this.#schedule(nowMs + settleMs);
    return batches;
  }

  /**
   * The transaction changed nothing, and nor will those that follow it: everything stays here, in
   * order, and is tried again.
   */
  failed(reason: StoreFailure, nowMs: number): void {
    this.#unstored = this.unstored;
    for (const { settled, unsettled, rewrites, headRewrite, snapshot } of this.#inFlight.toReversed()) {
      this.#settled = [...settled, ...this.#settled];
      this.#unsettled = [...unsettled, ...this.#unsettled];
      for (const [id, batch] of rewrites) this.#rewrites.set(id, batch);
      this.#headRewrite ??= headRewrite;
      // A snapshot that found no room is made again once there is some.
      if (snapshot === null) this.#snapshot = null;
    }
    this.#inFlight = [];
    // With nothing left to retry, the failure would never end, and what comes next would wait for
    // ever.
    this.#failure = this.#isIdle ? undefined : reason;
    this.#dueMs = nowMs + retryMs;
  }
}

function isSame(a: OutboxRow, b: OutboxRow): boolean {
  return a.replicaId === b.replicaId && a.sequence === b.sequence;
}
