/**
 * All that the history of a long log (src/space/history) may read of a replica, and do to it. Its jobs run
 * between the replica's steps, so effects wait for the next input: a job ends with `history-progressed`. A
 * **checkpoint** is a long log's snapshot, and a **pack** is a compressed run of its batches.
 *
 * In a space with access lists, the replica's **gate** decides which batches **count**: those whose author
 * may write, and what they depend on. The others stay on the disk, **aside**, and may come to count later.
 */
import { assert } from '../../base/assert.ts';
import type { ReplicaId, BatchId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { DamagedRecord, StoredSpace } from '../../storage/store.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { namedBy, type Batch } from '../../sync/batch.ts';
import type { DeliveryOrder, StoredIndex, Known } from '../../sync/delivery-order.ts';
import type { ReplicaConfig } from '../config.ts';
import type { SpaceState } from '../disk/snapshot.ts';
import type { WriteQueue } from '../disk/write-queue.ts';
import type { Documents } from '../documents/documents.ts';
import type { Inbox } from '../log/inbox.ts';
import type { Wiring } from '../wiring.ts';
import type { Devices } from '../peers/devices.ts';
import type { Link } from '../peers/peers.ts';
import { planAdoption, shareCheckpoint } from './adopt-checkpoint.ts';
import { encodeCheckpoint, restoreCheckpoint, type CheckpointExtras } from './checkpoint.ts';
import { type History, wantsCheckpointField } from './history.ts';
import type { SharedCheckpoint } from './shared-checkpoint.ts';

/** The log without the calls that add to it. The history decides which batches stay in memory. */
type LogView = Omit<
  BatchLog,
  'admit' | 'append' | 'load' | 'startAt' | 'resume' | 'release' | 'recheckWaiting' | 'delivered'
> & {
  readonly delivered: Omit<DeliveryOrder, 'push' | 'useStoredIndex' | 'extendToStoredIndex'>;
};

export class HistoryPort {
  readonly config: ReplicaConfig;
  readonly log: LogView;
  readonly devices: Pick<Devices, 'keyOf' | 'ownReplicas' | 'settled'>;
  readonly writeQueue: Pick<WriteQueue, 'heads' | 'unstoredCount' | 'isAtRest' | 'isRewriting'> & {
    readonly durable: ReadonlyVectorClock;
  };
  readonly inbox: Pick<Inbox, 'isIdle' | 'deferPack'> & { readonly packs: Readonly<Inbox['packs']> };
  readonly #wiring: Wiring;

  constructor(wiring: Wiring) {
    this.#wiring = wiring;
    this.config = wiring.config;
    this.log = wiring.log;
    this.devices = wiring.devices;
    this.writeQueue = wiring.writeQueue;
    this.inbox = wiring.inbox;
  }

  // ── Opening ───────────────────────────────────────────────────────────────────────────────────────────────

  /** Called once, while memory has every batch. `index` is empty. */
  attach(history: History, index: StoredIndex): void {
    const { log, writeQueue } = this.#wiring;
    assert(this.#wiring.history === undefined, 'a replica has one history');
    log.delivered.useStoredIndex(index);
    const storedCount = log.delivered.length - writeQueue.unstoredCount;
    for (const batch of log.delivered.inMemory().slice(0, storedCount)) history.stored(batch);
    this.#wiring.history = history;
  }

  /** Fills an empty replica and empty `extras`. If it returns undefined, both must be thrown away. */
  restoreCheckpoint(bytes: Uint8Array, extras: CheckpointExtras): SpaceState | undefined {
    return restoreCheckpoint(this.#wiring, bytes, extras);
  }

  /**
   * Applies what the disk has beyond the checkpoint, whose state is `restored`. False if an access list has
   * since excluded some batches of that state, or a reader's states need earlier ones: the replica must then be thrown away.
   */
  replay(stored: StoredSpace, packed: readonly Batch[], restored?: SpaceState): boolean {
    const { admission, config, delivery, loader, log } = this.#wiring;
    const isFresh = (batch: Batch): boolean => !log.has(batch.id, batch);
    const fresh = packed.filter(isFresh);
    for (const batch of fresh) admission.found(batch);
    const batches = fresh.concat(loader.decode(stored.batches).filter(isFresh));
    const authors = restored?.logs.map(end => ({ ...end, replicaId: log.authorOf(end.replicaId) }));
    const counting = config.gate?.open(batches, id => log.has(id), authors) ?? batches;
    if (restored !== undefined && !this.isOfThisKey(restored)) {
      // Every batch precedes a head, and the dependencies of a batch that counts count too (LOCK2).
      const named = new Set(counting.flatMap(namedBy));
      const counts = (id: BatchId): boolean =>
        named.has(id) || config.gate?.counts(log.find(id) as Known) === true;
      if (config.gate === undefined || !restored.frontier.every(counts)) return false;
      this.renewCheckpoint();
    }
    loader.replay(stored, counting);
    return (
      !delivery.needsReplay &&
      log.floor === (config.gate?.isAboveFloor === true ? config.gate.floor : undefined)
    );
  }

  /** See `adopt-checkpoint.ts`. */
  shareCheckpoint(extras: CheckpointExtras): SharedCheckpoint | undefined {
    return shareCheckpoint(this.#wiring, extras);
  }
  planAdoption(shared: SharedCheckpoint, extras: CheckpointExtras): ReturnType<typeof planAdoption> {
    return planAdoption(this.#wiring, shared, extras);
  }
  /** Resumes what has waited for the logs of an adopted checkpoint. */
  adopted(): void {
    const { admission, delivery } = this.#wiring;
    admission.release();
    this.releaseWaiting();
    for (const { peer, clock } of this.links()) if (peer !== undefined) delivery.acknowledged(peer, clock);
  }

  isOfThisKey({ keyHash }: Pick<SpaceState, 'keyHash'>): boolean {
    return String(keyHash) === String(this.config.gate?.keyHash);
  }

  get documents(): Pick<Documents, 'saveInSteps' | 'release'> {
    return this.#wiring.delivery.documents;
  }
  /** Empty, to replay the log into. */
  newDocuments(): Documents {
    return this.#wiring.delivery.newDocuments();
  }

  // ── The log ───────────────────────────────────────────────────────────────────────────────────────────────

  /** Whether the disk has a branch that does not count. A checkpoint would hide it if it came to count. */
  get hasForkAside(): boolean {
    const { log, config } = this;
    return config.gate?.hasForkAside(name => log.clock.get(name) ?? 0) === true;
  }

  /** Applies the access records among these. */
  ingestRecords(batches: readonly Uint8Array[]): void {
    this.#wiring.ingestRecords(batches);
  }
  /** A signature must have proved the batch. */
  admit(batch: Batch, from: ReplicaId): void {
    this.#wiring.admission.admit({ batch, from });
  }
  /** The oldest pack of the inbox has been accepted or refused. */
  finishPack(): void {
    this.#wiring.inbox.packs.shift();
    this.#wiring.peerNetwork?.exchange.verifiedSome();
  }
  /** Delivers what has waited for old batches, or for their ids. */
  releaseWaiting(): void {
    this.#wiring.log.recheckWaiting();
    this.#wiring.delivery.release();
  }
  refuse(reason: string, from: ReplicaId | undefined): void {
    this.#wiring.output.refuse(reason, from);
  }

  // ── The disk ──────────────────────────────────────────────────────────────────────────────────────────────

  /** Queues a checkpoint, if one is due. True if that waits for `documents.saveInSteps`. */
  checkpoint(extras: CheckpointExtras, isClosing: boolean): boolean {
    const { commits, delivery, config } = this.#wiring;
    if (delivery.needsReplay || config.gate?.hasErased(extras.index.logs, this.log) === true) return false;
    return commits.snapshots.tick(delivery.documents, config.clock.monotonicMs(), isClosing, state =>
      encodeCheckpoint(state, extras, this.#wiring.log),
    );
  }
  /** Makes the next checkpoint due, although the log may not have grown. */
  renewCheckpoint(): void {
    this.#wiring.commits.snapshots.lost();
  }
  /** Stores a delivered batch again. */
  rewrite(batch: Batch): void {
    this.#wiring.writeQueue.rewrite(batch, this.config.clock.monotonicMs());
  }
  /** Stores a damaged head or checkpoint again. */
  repair(record: DamagedRecord): void {
    if (record.kind === 'head') this.#wiring.ownLog.rewriteHead(record.replicaId);
    if (record.kind === 'snapshot') this.renewCheckpoint();
  }

  // ── Peers ─────────────────────────────────────────────────────────────────────────────────────────────────

  links(): Link[] {
    return [...(this.#wiring.peerNetwork?.exchange.linkTable.upByPeer.values() ?? [])];
  }
  /** How many pieces of our checkpoint this peer has. Undefined unless it wants one. */
  checkpointPiecesOf({ peer }: Link): number | undefined {
    const field = peer && this.#wiring.peerNetwork?.presence.fieldOf(peer, wantsCheckpointField);
    if (typeof field !== 'object' || field === null) return undefined;
    const count = (field as Record<string, unknown>)[this.config.replicaId];
    return typeof count === 'number' ? count : 0;
  }
  send({ linkId }: Link, bytes: Uint8Array): void {
    this.#wiring.output.emit({ type: 'send', linkId, lane: 'data', bytes });
  }
}
