/**
 * Passes verified batches to the log. In a restricted space, one with an access list, the gate decides which
 * may pass; otherwise all do. Either way, each access list that it sees is reported as an effect. Only a
 * restricted space loads the gate's code.
 */
import type { BatchId } from '../../base/ids.ts';
import { accessRecordsMax } from '../../base/limits.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import { recordKinds, type Batch } from '../../sync/batch.ts';
import type { Access } from '../../sync/access/access.ts';
import type { ReplicaConfig } from '../config.ts';
import type { WriteQueue } from '../disk/write-queue.ts';
import type { PeerNetwork } from '../peers/peer-network.ts';
import type { Delivery } from '../log/delivery.ts';
import type { Inbox, Received } from '../log/inbox.ts';
import type { Output } from '../output.ts';
import type { Devices } from '../peers/devices.ts';

export interface AdmissionContext {
  readonly config: ReplicaConfig;
  readonly output: Output;
  readonly log: BatchLog;
  readonly devices: Devices;
  readonly delivery: Delivery;
  readonly inbox: Inbox;
  readonly writeQueue: WriteQueue;
  peerNetwork(): PeerNetwork | undefined;
}

export class Admission {
  readonly #context: AdmissionContext;
  /** Access lists that have not been reported yet. */
  readonly #unreported: Uint8Array[] = [];
  #access: Access | undefined;

  constructor(context: AdmissionContext) {
    this.#context = context;
  }

  admit(received: Received): void {
    const { config, delivery, inbox } = this.#context;
    const { batch } = received;
    const passed = config.gate?.admit(received, this.#has) ?? [received];
    this.found(batch);
    this.startAtFloor();
    for (const arrival of passed) delivery.admit(arrival);
    if (config.gate !== undefined && batch.sequence === 0) inbox.certified(batch.replicaId);
    this.notify();
  }

  /** The gate may have learnt of more writers. */
  release(): void {
    const { config, delivery } = this.#context;
    this.startAtFloor();
    for (const arrival of config.gate?.release(this.#has) ?? []) delivery.admit(arrival);
    this.notify();
  }

  /** A reader's gate admits nothing before it knows the floor, so the log has only its own certificate then. */
  startAtFloor(): void {
    const { config, log, devices, inbox, writeQueue } = this.#context;
    const { gate } = config;
    if (gate?.isAboveFloor !== true || gate.floor === undefined || log.floor !== undefined) return;
    log.startAt(gate.floor);
    writeQueue.holdsAll(gate.floor.clock);
    for (const { name, deviceKey, id, isHead } of gate.floor.fields.logs) {
      if (isHead) writeQueue.heads.add(id);
      devices.certify(name, deviceKey);
      inbox.certified(name);
    }
    this.#context.peerNetwork()?.exchange.floorReached();
  }

  /** The disk has our own batch, which has its signature now. */
  signed(own: Batch): void {
    this.#context.config.gate?.note(own);
    this.found(own);
    this.notify();
  }

  found({ body, bytes }: Batch): void {
    if (
      body.type === 'record' &&
      body.kind === recordKinds.lock &&
      this.#unreported.length < accessRecordsMax
    )
      this.#unreported.push(bytes);
  }

  notify(): void {
    const { config, output, log, delivery, devices } = this.#context;
    for (const bytes of this.#unreported.splice(0)) output.emit({ type: 'lock-came', bytes });
    if (this.#access === config.gate?.access) return;
    this.#access = config.gate?.access;
    devices.letIn();
    // A record may have named batches below the floor.
    if (log.floor !== undefined) {
      log.recheckWaiting();
      delivery.release();
    }
    this.#context.peerNetwork()?.exchange.accessChanged();
    output.emit({ type: 'access-changed' });
  }

  readonly #has = (id: BatchId): boolean => this.#context.log.has(id) || this.#context.log.isWaiting(id);
}
