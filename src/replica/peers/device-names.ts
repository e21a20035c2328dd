/**
 * What devices call themselves, from the log. Presence names only those who are online together, and
 * a value in a document could be overwritten by any writer. So each device signs its own name as a
 * record in its own log (docs/protocols/batch.md).
 */
import { decode, Writer } from '../../base/codec.ts';
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import { nameLengthMax } from '../../base/limits.ts';
import { cleanName } from './profile.ts';
import type { ReplicaDriver } from '../replica-driver.ts';
import type { Replica } from '../replica.ts';
import { isOtherDevice } from '../status.ts';
import { recordKinds, type Batch } from '../../sync/batch.ts';

export interface DeviceName {
  readonly name: string;
  /** It declares that it is an always-on copy, where nobody can answer a question. */
  readonly isAlwaysOn: boolean;
}

/** A name that grows within this time was signed half typed, and is no earlier name. */
const typingMs = 10_000;

export class DeviceNames {
  readonly names = new Map<DeviceId, DeviceName & { readonly wallMs: number }>();
  /** Every name that each device has signed, in the order of delivery. */
  readonly allNames = new Map<DeviceId, Set<string>>();
  /** When each device last confirmed that it has the key of an access list, in milliseconds since 1970. */
  readonly rekeyedMs = new Map<DeviceId, number>();
  /** How many of each log's batches are names. */
  readonly countByLog = new Map<ReplicaId, number>();
  readonly #driver: ReplicaDriver;
  #replica: Replica | undefined;
  /** How many delivered batches have been read. */
  #read = 0;
  /** Two tabs may hold different names for a while, so each writes a name once. */
  #written: string | undefined;

  constructor(driver: ReplicaDriver) {
    this.#driver = driver;
  }

  /** Reads what was delivered since the last call. Memory drops old batches, so call it at each tick. */
  read(): void {
    const { replica } = this.#driver;
    if (replica !== this.#replica) {
      [this.#replica, this.#read] = [replica, 0];
      this.countByLog.clear();
    }
    const take = (batch: Batch | undefined): void => {
      if (batch?.body.type !== 'record') return;
      for (const record of [batch, ...(replica.gate?.namesIn(batch) ?? [])]) {
        const deviceId = replica.deviceOf(record.replicaId);
        if (deviceId !== undefined) this.#note(deviceId, record);
      }
      if (batch.body.kind === recordKinds.name)
        this.countByLog.set(batch.replicaId, (this.countByLog.get(batch.replicaId) ?? 0) + 1);
    };
    const {
      history,
      log: { delivered },
    } = replica.inspect(wiring => wiring);
    if (history !== undefined && this.#read < delivered.heldFrom) {
      for (const record of history.records) {
        const logIndex = delivered.logIndexOf(record.id, record) ?? -1;
        if (logIndex >= this.#read && logIndex < delivered.heldFrom) take(record);
      }
      this.#read = delivered.heldFrom;
    }
    while (this.#read < delivered.length) take(delivered.at(this.#read++));
  }

  #note(deviceId: DeviceId, { body, stamp: { wallMs } }: Batch): void {
    if (body.type !== 'record' || body.kind > recordKinds.name) return;
    if (body.kind !== recordKinds.name) {
      this.rekeyedMs.set(deviceId, Math.max(wallMs, this.rekeyedMs.get(deviceId) ?? 0));
      return;
    }
    const read = decode(body.bytes, reader => ({
      isAlwaysOn: (reader.byte() & 1) === 1,
      name: cleanName(reader.varString(4 * nameLengthMax)),
    }));
    if (!read.ok) return;
    const last = this.names.get(deviceId);
    const all = this.allNames.get(deviceId) ?? new Set<string>();
    const isTypedOn =
      last !== undefined && read.value.name.startsWith(last.name) && wallMs - last.wallMs < typingMs;
    if (isTypedOn && [...all].at(-1) === last.name) all.delete(last.name);
    this.allNames.set(deviceId, all.add(read.value.name));
    if (wallMs >= (last?.wallMs ?? 0)) this.names.set(deviceId, { ...read.value, wallMs });
  }

  /**
   * Writes this device's name unless the log has it. Without a mailbox it waits until another device is
   * connected, so that it never shows as a change that is still to be sent.
   */
  publish({ name, isAlwaysOn }: DeviceName, hasMailbox = false): void {
    const { replica } = this.#driver;
    if (name === this.#written || replica.isReader || replica.isRecovering) return;
    const { peers, verification } = replica.status();
    const hasCompany = peers.some(peer => peer.state === 'connected' && isOtherDevice(peer));
    if (!(hasCompany || hasMailbox) || verification.type !== 'verified') return;
    this.read();
    this.#written = name;
    const clean = cleanName(name);
    if (this.names.get(replica.deviceId)?.name === clean) return;
    const bytes = new Writer().byte(Number(isAlwaysOn)).varString(clean).finish();
    this.#driver.record({ type: 'record', kind: recordKinds.name, bytes });
  }
}
