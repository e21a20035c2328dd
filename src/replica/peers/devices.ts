/**
 * Which replicas belong to which device, by their certificates, and what each device has acknowledged. We
 * count copies of a change in devices: two tabs share one disk, and another tab of ours is no second copy.
 */
import { deviceIdOf, type DeviceId, type ReplicaId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { ReadonlyVectorClock, VectorClock } from '../../clocks/vector-clock.ts';
import type { OutboxRow } from '../../storage/store.ts';
import type { DeviceStatus } from '../full-copies.ts';
import type { Split } from '../../sync/batch-log.ts';
import { HeldClock, type ComparedLog } from '../../sync/held-clock.ts';

/** How many devices are known to have something on disk, out of how many there are. */
export interface Copies {
  readonly holding: number;
  readonly known: number;
}

export class Devices {
  readonly ownId: DeviceId;
  readonly #crypto: Crypto;
  readonly #keys = new Map<ReplicaId, Uint8Array>();
  readonly #owners = new Map<ReplicaId, DeviceId>();
  readonly #others = new Map<DeviceId, DeviceStatus>();
  readonly #out = new Map<DeviceId, Uint8Array>();
  /** The same, ascending; undefined once another device is added. */
  #ascending: readonly DeviceStatus[] | undefined;
  readonly #ownReplicas = new Set<ReplicaId>();
  /**
   * False for batches that a copy of this device's profile wrote. This device signed them but did
   * not write them, so they have no outbox row.
   */
  readonly #isWrittenHere: (name: ReplicaId) => boolean;
  readonly #ackedByDevice = new Map<DeviceId, HeldClock>();
  readonly #settled: VectorClock = new Map();

  readonly #log: ComparedLog;
  /** False for a device that a key rotation has removed: its batches are here, but it is no copy. */
  readonly #isIn: (deviceKey: Uint8Array) => boolean;

  constructor(
    crypto: Crypto,
    ownKey: Uint8Array,
    log: ComparedLog,
    isWrittenHere: (name: ReplicaId) => boolean,
    isIn: (deviceKey: Uint8Array) => boolean = () => true,
  ) {
    this.#isIn = isIn;
    this.#log = log;
    this.#isWrittenHere = isWrittenHere;
    this.#crypto = crypto;
    this.ownId = deviceIdOf(crypto, ownKey);
  }

  /** How many devices there are, as far as we know. Ours counts once its first log has begun. */
  get known(): number {
    return this.#others.size - this.#out.size + Number(this.#ownReplicas.size > 0);
  }
  get out(): readonly DeviceId[] {
    return [...this.#out.keys()];
  }
  get owners(): ReadonlyMap<ReplicaId, DeviceId> {
    return this.#owners;
  }
  /**
   * The copies of batch number `sequence` in the log with this clock name. `here`: our own disk has
   * it.
   */
  copiesOf(name: ReplicaId, sequence: number, here: boolean): Copies {
    let holding = Number(here);
    // Readers acknowledge too, but count only on their own screens.
    const { others } = this;
    for (const { deviceId } of others)
      if ((this.#ackedByDevice.get(deviceId)?.get(name) ?? 0) > sequence) holding++;
    return { holding, known: others.length + 1 };
  }
  /** All devices but ours, ascending, each as a status shows one that has acknowledged nothing yet. */
  get others(): readonly DeviceStatus[] {
    return (this.#ascending ??= [...this.#others.values()]
      .filter(({ deviceId }) => !this.#out.has(deviceId))
      .sort((a, b) => (a.deviceId < b.deviceId ? -1 : 1)));
  }
  /** The replicas of this device, including branches of their logs. */
  get ownReplicas(): Iterable<ReplicaId> {
    return this.#ownReplicas;
  }
  /** By device: what its disk holds at least. Ours is not in it. */
  get ackedByDevice(): ReadonlyMap<DeviceId, ReadonlyVectorClock> {
    return this.#ackedByDevice;
  }
  /** For each of this device's replicas, how many batches some other device is known to hold. */
  get settled(): ReadonlyVectorClock {
    return this.#settled;
  }

  certify(replicaId: ReplicaId, deviceKey: Uint8Array): void {
    this.#keys.set(replicaId, deviceKey);
    const owner = deviceIdOf(this.#crypto, deviceKey);
    if (owner !== this.ownId && !this.#isIn(deviceKey)) this.#out.set(owner, deviceKey);
    this.#own(replicaId, owner);
  }
  /** More devices may have become writers. */
  letIn(): void {
    for (const [device, deviceKey] of this.#out) if (this.#isIn(deviceKey)) this.#out.delete(device);
    this.#ascending = undefined;
  }
  #own(name: ReplicaId, owner: DeviceId): void {
    if (this.#owners.get(name) === owner) return;
    this.#owners.set(name, owner);
    if (owner === this.ownId) {
      this.#ownReplicas.add(name);
      return;
    }
    const replicaIds = [...(this.#others.get(owner)?.replicaIds ?? []), name];
    this.#others.set(owner, { deviceId: owner, replicaIds, lacks: undefined, isCatchingUp: false });
    this.#ascending = undefined;
  }

  /**
   * The log that `author` signs has a branch called `name`, which begins with batch number `base`.
   */
  branched(author: ReplicaId, name: ReplicaId, base: number): void {
    const owner = this.#owners.get(author);
    if (owner === undefined || this.#owners.has(name)) return;
    this.#own(name, owner);
    if (owner === this.ownId) this.#settled.set(name, base);
  }

  /**
   * A log has forked. What other devices hold of it may be of either branch, until they acknowledge again.
   */
  split({ log, at }: Split): void {
    if ((this.#settled.get(log) ?? 0) > at) this.#settled.set(log, at);
    for (const acked of this.#ackedByDevice.values()) acked.cut(log, at);
  }

  keyOf(replicaId: ReplicaId): Uint8Array | undefined {
    return this.#keys.get(replicaId);
  }

  /**
   * Called with what the store has. Outbox rows are batches that no other device was known to hold.
   */
  load(
    clock: ReadonlyVectorClock,
    outbox: readonly OutboxRow[],
    authorOf: (name: ReplicaId) => ReplicaId = name => name,
  ): void {
    for (const name of this.#ownReplicas) {
      const base = this.#settled.get(name) ?? 0;
      const author = authorOf(name);
      let settled = clock.get(name) ?? 0;
      if (this.#isWrittenHere(name))
        for (const { replicaId, sequence } of outbox)
          if (replicaId === author && sequence >= base && sequence < settled) settled = sequence;
      this.#settled.set(name, settled);
    }
  }

  /**
   * A peer has acknowledged `acked`, beyond its earlier clocks. `clock` is what we have ourselves. Calls
   * `settle` for every batch of this device that another is now known to hold. `authorOf` maps a clock name
   * to its author. False if the peer's device does not count as a copy: it is unknown, removed, or ours.
   */
  acknowledged(
    peer: ReplicaId,
    acked: ReadonlyVectorClock,
    clock: ReadonlyVectorClock,
    settle: (row: OutboxRow) => void,
    authorOf: (name: ReplicaId) => ReplicaId = name => name,
  ): boolean {
    const device = this.#owners.get(peer);
    if (device === undefined || device === this.ownId || this.#out.has(device)) return false;
    const held = this.#ackedByDevice.get(device) ?? new HeldClock(this.#log);
    this.#ackedByDevice.set(device, held);
    held.merge(acked);
    for (const name of this.#ownReplicas) {
      const known = Math.min(held.get(name) ?? 0, clock.get(name) ?? 0);
      const settled = this.#settled.get(name) ?? 1;
      if (this.#isWrittenHere(name)) {
        const replicaId = authorOf(name);
        for (let sequence = settled; sequence < known; sequence++) settle({ replicaId, sequence });
      }
      if (known > settled) this.#settled.set(name, known);
    }
    return true;
  }
}
