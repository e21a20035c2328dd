/**
 * The hash-chained log that this replica writes: appends pending edits as batches (`own-batches.ts`), tracks
 * where it ends, and decides whether we may continue it.
 *
 * Peers may send batches of it that this disk lacks. Either the disk has lost them (`recovery.ts`), or a copy
 * of our profile writes the same log, which then forks. Neither loses anything, but the tab continues under
 * another replica id once everything is stored.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import { batchDependenciesMax, clockEntriesMax, logsWrittenMax } from '../../base/limits.ts';
import type { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import type { StoredSpace } from '../../storage/store.ts';
import type { BatchLog, Split } from '../../sync/batch-log.ts';
import type { Batch, RecordBody } from '../../sync/batch.ts';
import type { Known } from '../../sync/delivery-order.ts';
import type { PeerNetwork } from '../peers/peer-network.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Documents } from '../documents/documents.ts';
import type { WriteQueue } from '../disk/write-queue.ts';
import type { Output } from '../output.ts';
import { closeBatch } from './own-batches.ts';
import { Recovery } from '../disk/recovery.ts';

/** Whether we may continue a log. */
export type OwnLogState =
  | { readonly type: 'whole' }
  /** `beyond`: how many batches, brought by others, come after what this disk has written. */
  | { readonly type: 'lost'; readonly beyond: number }
  | { readonly type: 'forked'; readonly branch: ReplicaId };

export interface OwnLogContext {
  readonly config: ReplicaConfig;
  readonly output: Output;
  readonly log: BatchLog;
  readonly writeQueue: WriteQueue;
  readonly hybridClock: HybridLogicalClock;
  documents(): Documents;
  peerNetwork(): PeerNetwork | undefined;
  /** A log's first batch, its certificate, identifies its device. */
  certify(batch: Batch): void;
  /** As `History.prepareFork`. */
  prepareFork(logIndex: number): boolean;
}

export class OwnLog {
  readonly #context: OwnLogContext;
  readonly #replicaId: ReplicaId;
  readonly recovery: Recovery;
  /** Records that no batch holds yet. */
  readonly records: RecordBody[] = [];
  /** Dependencies of the next batch beside the frontier. */
  readonly alsoNamed: BatchId[] = [];
  /** Its clock name: ours, or that of our branch if a copy of our profile writes it too. */
  #name: ReplicaId;
  /**
   * By author: the end of each log that this device writes, as the store's heads have it. Ours
   * moves as it grows.
   */
  readonly #tips = new Map<ReplicaId, BatchId>();

  constructor(context: OwnLogContext) {
    this.#context = context;
    const { replicaId, clock } = context.config;
    this.#replicaId = replicaId;
    this.#name = replicaId;
    this.recovery = new Recovery({
      ownId: replicaId,
      clock: () => context.log.clock,
      links: () => context.peerNetwork()?.exchange.linkTable.links.values() ?? [],
      nowMs: () => clock.monotonicMs(),
      expectsLink: context.config.expectsLink,
    });
  }

  get name(): ReplicaId {
    return this.#name;
  }
  /** Its last batch that this device has written. */
  get end(): BatchId | undefined {
    return this.#tips.get(this.#replicaId);
  }

  /** Called before the batches of the store are read. */
  load(heads: StoredSpace['heads']): void {
    for (const { replicaId, batchId } of heads) this.#tips.set(replicaId, batchId);
  }
  /** Called after that. */
  loaded(): void {
    const last = this.#lastBatch;
    if (last !== undefined) this.#name = this.#context.log.nameOf(last);
  }
  get #lastBatch(): Known | undefined {
    return this.end === undefined ? undefined : this.#context.log.find(this.end);
  }

  /** The space has more logs than may write in it, so our edits stay pending. */
  get isShutOut(): boolean {
    const { clock } = this.#context.log;
    return clock.size >= logsWrittenMax && (clock.get(this.#name) ?? 0) < 2;
  }
  /** There is room for its certificate as long as others accept it. */
  get #hasRoom(): boolean {
    const { clock } = this.#context.log;
    return clock.has(this.#name) ? !this.isShutOut : clock.size < clockEntriesMax;
  }

  /** Makes the next batch of what is pending, unless it would have to wait for one that is under way. */
  appendPending(): void {
    const { config, log, writeQueue, hybridClock, output } = this.#context;
    if (config.gate?.isReader === true) return;
    const { records, alsoNamed } = this;
    const follows = records.length === 0 && writeQueue.canFollow(config.clock.monotonicMs());
    if ((writeQueue.ownUnstored > 0 && !follows) || this.recovery.isRecovering || !this.#hasRoom) return;
    const documents = this.#context.documents();
    const batch = closeBatch({ config, log, name: this.#name, hybridClock, documents, records, alsoNamed });
    if (batch === undefined) return;
    const { id: batchId, sequence, dependencies } = batch;
    const joins = dependencies.length === batchDependenciesMax ? ({ joins: true } as const) : {};
    output.trace({ type: 'batch-closed', replicaId: this.#replicaId, sequence, batchId, ...joins });
    const closed = (own: Batch): void => {
      this.#context.certify(own);
      this.#tips.set(this.#replicaId, batchId);
      writeQueue.add(own, config.clock.monotonicMs());
    };
    log.append(batch, closed);
  }

  // ── What others have of it ────────────────────────────────────────────────────────────────────────────────

  /** Whether it belongs to this log and this disk wrote it. */
  has(batch: Batch): boolean {
    return batch.pack === undefined && this.#isOurs(batch) && !this.recovery.isRecovered(batch.id);
  }
  #isOurs(batch: Batch): boolean {
    return batch.replicaId === this.#replicaId && this.#context.log.nameOf(batch) === this.#name;
  }
  /** A batch has come from outside. If it belongs to this log, this disk had lost it. */
  came(batch: Batch): void {
    if (this.#isOurs(batch)) this.recovery.noteRecovered(batch.id);
  }

  /**
   * Whether our store has outbox rows for the log with this clock name. It has none for what a copy
   * of our profile has written.
   */
  isWrittenHere(name: ReplicaId): boolean {
    const { log } = this.#context;
    const author = log.authorOf(name);
    const tip = this.#tips.get(author);
    return !log.forked.has(author) || (tip !== undefined && log.leadsTo(name, tip));
  }

  /**
   * A batch of our own log may come from outside: our disk lost it, or a copy of our profile wrote it. We
   * accept it as our next batch only while nothing of ours waits for that sequence number. And we rename
   * nothing under operations that no batch holds yet.
   */
  holdsBack({ replicaId, previous }: Batch, forkIndex: number | undefined): boolean {
    const { log, writeQueue } = this.#context;
    const { hasPending } = this.#context.documents();
    // Nor before the documents can be rebuilt under the new names.
    if (forkIndex !== undefined && (hasPending || !this.#context.prepareFork(forkIndex))) return true;
    const goesOnOurs = replicaId === this.#replicaId && previous === log.tailOf(this.#name)?.id;
    return goesOnOurs && (hasPending || writeQueue.ownUnstored > 0);
  }

  /** A log has forked. If it is ours, what was written here takes the name of the branch. */
  split({ author, log, at, branch }: Split): void {
    if (log !== this.#name || author !== this.#replicaId) return;
    this.#name = branch;
    const { writeQueue, config } = this.#context;
    // Peers that acknowledged these batches may have those of the other branch. Until they acknowledge again,
    // no other device counts as having them.
    const [from, count] = [Math.max(1, at), writeQueue.durable.get(branch) ?? 0];
    const rows = Array.from({ length: Math.max(0, count - from) }, (_, n) => ({
      replicaId: author,
      sequence: from + n,
    }));
    writeQueue.unsettle(rows, config.clock.monotonicMs());
  }

  // ── Whether it may be gone on with ────────────────────────────────────────────────────────────────────────

  /** As `Replica.ownLog`. */
  stateAt(head: BatchId | undefined): OwnLogState {
    const { log } = this.#context;
    const count = log.clock.get(this.#replicaId) ?? 0;
    const isForked = log.forked.has(this.#replicaId);
    if (head === undefined && (count > 0 || isForked)) return { type: 'lost', beyond: count };
    if (head === undefined) return { type: 'whole' };
    if (isForked) return { type: 'forked', branch: this.#name };
    const last = log.find(head);
    // A later log of this tab index replaced it while its end could not be read.
    const isOver = log.closedLogs.isClosed(this.#name);
    if (log.isTip(head) && !isOver) return { type: 'whole' };
    return { type: 'lost', beyond: last === undefined ? 0 : count - last.sequence - 1 };
  }

  /**
   * A copy of our profile writes it, or others knew more of it than our disk; and the disk has the
   * proof.
   */
  get isElsewhere(): boolean {
    const { writeQueue } = this.#context;
    const isForkStored = this.#context.log
      .proofsOfForks()
      .some(proof => proof.every(({ replicaId, id }) => replicaId === this.#replicaId && writeQueue.has(id)));
    const { takenBack, isRecovering } = this.recovery;
    return (
      isForkStored || (!isRecovering && takenBack.size > 0 && [...takenBack].every(id => writeQueue.has(id)))
    );
  }

  /**
   * The record of where a log of this device ends is damaged. If the log is not ours, its own replica
   * rewrites it.
   */
  rewriteHead(author: ReplicaId): void {
    if (author !== this.#replicaId) return;
    const { writeQueue, config } = this.#context;
    const last = this.#lastBatch;
    if (last !== undefined && writeQueue.has(last.id))
      writeQueue.rewriteHead(last, config.clock.monotonicMs());
  }
}
