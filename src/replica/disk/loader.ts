/**
 * A replica begins with what its disk has. It loads the whole log at once, or it opens a snapshot:
 * then people can write while the log behind it is read and proven (`resumed-log.ts`,
 * `snapshot-proof.ts`).
 */
import type { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import type { DamagedRecord, StoredBatch, StoredSpace } from '../../storage/store.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Commits } from './commits.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Delivery } from '../log/delivery.ts';
import type { Devices } from '../peers/devices.ts';
import type { WriteQueue } from './write-queue.ts';
import type { Output } from '../output.ts';
import type { OwnLog } from '../log/own-log.ts';
import { SnapshotProof, readRecords } from './snapshot-proof.ts';
import type { ResumedLog } from './resumed-log.ts';
import type { SpaceState } from './snapshot.ts';
import { decodeStored } from './stored-batches.ts';

/** What a replica begins with if its log is read later: see `resumeReplica`. */
export interface ResumedSpace {
  readonly state: SpaceState;
  readonly resumed: ResumedLog;
}

export interface LoaderContext {
  readonly config: ReplicaConfig;
  readonly output: Output;
  readonly log: BatchLog;
  readonly own: OwnLog;
  readonly devices: Devices;
  readonly writeQueue: WriteQueue;
  readonly stamps: HybridLogicalClock;
  readonly delivery: Delivery;
  readonly commits: Commits;
  /** The disk has this batch. */
  readonly found: (batch: Batch) => void;
  /** The log is here, and it says what the snapshot says. */
  read(): void;
  /** The log says something else. */
  refuted(): void;
}

export class Loader {
  readonly #context: LoaderContext;
  #resumed: ResumedLog | undefined;
  #snapshotProof: SnapshotProof | undefined;

  constructor(context: LoaderContext) {
    this.#context = context;
  }

  /** Stands in for the log while that is being read. */
  get resumed(): ResumedLog | undefined {
    return this.#resumed;
  }
  get isReading(): boolean {
    return this.#resumed !== undefined;
  }
  /** Where each log ends, and what a new batch builds on. The log knows, once it is read. */
  get ends(): BatchLog | ResumedLog {
    return this.#resumed ?? this.#context.log;
  }
  /** Shows how far the log bears a snapshot out; undefined if there was no snapshot. */
  get snapshotProof(): SnapshotProof | undefined {
    return this.#snapshotProof;
  }
  get isRefuted(): boolean {
    return this.#snapshotProof?.verification.type === 'refuted';
  }

  /**
   * Replays what the device kept. Signatures were checked before it was stored. Form, hash and
   * chain are checked again: a rotten record may still decode, and if we took it for the true one,
   * the true one could never get in.
   */
  load({ heads, batches, outbox, damaged }: StoredSpace): void {
    const { config, output, log, own, devices, writeQueue, delivery, commits } = this.#context;
    own.load(heads);
    const decoded = this.#decoded(batches);
    log.load(config.gate?.open(decoded) ?? decoded, batch => {
      delivery.loaded(batch);
      writeQueue.holds(batch);
    });
    own.loaded();
    delivery.catchUp();
    devices.load(log.clock, outbox, name => log.authorOf(name));
    for (const { kind } of damaged) output.refusals.add(`stored ${kind} damaged`);
    commits.scrubber.found(damaged);
    output.take();
  }

  #decoded(stored: readonly StoredBatch[]): Batch[] {
    const read = decodeStored(this.#context.config, stored);
    for (const reason of read.refused) this.#context.output.refusals.add(reason);
    read.batches.forEach(this.#context.found);
    return read.batches;
  }

  /**
   * The batches in `stored` come on top of the snapshot. False if the saved documents cannot be
   * read.
   */
  resume(stored: StoredSpace, { state, resumed }: ResumedSpace): boolean {
    const { config, output, own, devices, writeQueue, stamps, delivery, commits } = this.#context;
    const { documents } = delivery;
    this.#resumed = resumed;
    if (documents.restore(state.documents) !== undefined) return false;
    for (const { replicaId, deviceKey } of state.logs) devices.certify(replicaId, deviceKey);
    stamps.observe(state.stamp, config.clock.wallMs());
    own.load(stored.heads);
    for (const batch of resumed.since) delivery.loaded(batch);
    documents.goOnAt(resumed.tailOf(config.replicaId)?.nextCounter ?? 0);
    writeQueue.holdsAll(resumed.covered);
    devices.load(resumed.clock, stored.outbox);
    commits.scrubber.found(stored.damaged);
    this.#snapshotProof = new SnapshotProof(
      {
        newToken: output.newToken,
        rest: token => output.emit({ type: 'rest', token }),
        ask: (token, after) => output.emit({ type: 'scrub', token, after, recordsMax: readRecords }),
        load: (batches, damaged) => this.#reread(batches, damaged, resumed),
        read: () => this.#read(resumed),
        delivered: () => this.#context.log.delivered,
        newDocuments: () => delivery.newDocuments(),
        refuted: () => {
          output.refusals.add('snapshot refuted');
          commits.snapshots.drop(config.clock.monotonicMs());
          this.#context.refuted();
        },
        proven: () => output.emit({ type: 'status-changed' }),
      },
      resumed.snapshot,
      state.documents,
    );
    output.take();
    return true;
  }

  /**
   * Reads the log behind a snapshot. It leaves out what has come since this replica opened: the
   * author or the next opening brings that.
   */
  #reread(stored: readonly StoredBatch[], damaged: readonly DamagedRecord[], resumed: ResumedLog): void {
    const { config, output, log, writeQueue } = this.#context;
    const { gate } = config;
    const batches = this.#decoded(stored).filter(batch => {
      const isCovered = batch.sequence < (resumed.covered.get(batch.replicaId) ?? 0);
      if (gate === undefined || !isCovered) return isCovered;
      // A removed device may have another batch under a number that counts.
      const counts = resumed.has(batch.id);
      if (counts) gate.note(batch);
      else gate.setAside(batch);
      return counts;
    });
    log.load(batches, batch => writeQueue.holds(batch));
    for (const { kind } of damaged) output.refusals.add(`stored ${kind} damaged`);
    output.emit({ type: 'status-changed' });
  }

  /** The log has everything that was on the disk. False if it contradicts the snapshot. */
  #read(resumed: ResumedLog): boolean {
    const { output, log, delivery, commits } = this.#context;
    if (delivery.isOutdated || !resumed.isBorneOutBy(log)) return false;
    this.#resumed = undefined;
    for (const batch of resumed.own) log.append(batch, () => undefined);
    commits.snapshots.resumed(resumed.snapshot);
    this.#context.read();
    output.emit({ type: 'status-changed' });
    return true;
  }
}
