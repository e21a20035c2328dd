/** Replays a replica's stored log, or what has come since its checkpoint. */
import { assert } from '../../base/assert.ts';
import type { BatchId } from '../../base/ids.ts';
import type { StoredBatch, StoredSpace } from '../../storage/store.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Commits } from './commits.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Delivery } from '../log/delivery.ts';
import type { Devices } from '../peers/devices.ts';
import type { WriteQueue } from './write-queue.ts';
import type { Output } from '../output.ts';
import type { OwnLog } from '../log/own-log.ts';
import { decodeStored } from './stored-batches.ts';

export interface LoaderContext {
  readonly config: ReplicaConfig;
  readonly output: Output;
  readonly log: BatchLog;
  readonly ownLog: OwnLog;
  readonly devices: Devices;
  readonly writeQueue: WriteQueue;
  readonly delivery: Delivery;
  readonly commits: Commits;
  /** The disk has this batch. */
  readonly found: (batch: Batch) => void;
  /** As `Admission.startAtFloor`. */
  readonly startAtFloor: () => void;
}

export class Loader {
  readonly #context: LoaderContext;
  #undelivered: readonly BatchId[] = [];

  constructor(context: LoaderContext) {
    this.#context = context;
  }

  get undeliveredCount(): number {
    return this.#undelivered.filter(id => this.#context.log.isWaiting(id)).length;
  }

  /**
   * Replays the stored log. Signatures were checked before it was stored. Form, hash and chain are checked
   * again: a rotten record may still decode, and if we accepted it, the intact batch could never replace it.
   */
  load(stored: StoredSpace): void {
    assert(stored.packs === undefined, 'a disk with packs is opened with its history');
    const { config } = this.#context;
    const decoded = this.decode(stored.batches);
    this.replay(stored, config.gate?.open(decoded) ?? decoded);
  }

  /** `batches`: the stored ones that pass the access check (../access/gate.ts). */
  replay({ heads, outbox, damaged }: StoredSpace, batches: readonly Batch[]): void {
    const { output, log, ownLog, devices, writeQueue, delivery, commits } = this.#context;
    this.#context.startAtFloor();
    ownLog.load(heads);
    log.load(batches, batch => {
      delivery.loaded(batch);
      writeQueue.holds(batch);
    });
    // A pack (many batches in one record) is stored whole as soon as one of its batches is delivered, so the
    // others may never have been.
    const wasDelivered = ({ id, pack }: Batch): boolean =>
      pack === undefined || heads.some(({ batchId }) => batchId === id);
    if (log.waitingCount > 0)
      this.#undelivered = batches
        .filter(batch => log.isWaiting(batch.id) && wasDelivered(batch))
        .map(({ id }) => id);
    ownLog.loaded();
    delivery.catchUp();
    devices.load(log.clock, outbox, name => log.authorOf(name));
    for (const { kind } of damaged) output.refusals.add(`stored ${kind} damaged`);
    commits.scrubber.found(damaged);
    output.drain();
  }

  decode(stored: readonly StoredBatch[]): Batch[] {
    const read = decodeStored(this.#context.config, stored);
    for (const reason of read.refused) this.#context.output.refusals.add(reason);
    read.batches.forEach(this.#context.found);
    return read.batches;
  }
}
