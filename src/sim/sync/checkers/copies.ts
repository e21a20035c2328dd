/**
 * Checks that the sync status ("on 3 of 5 devices") claims no copy that does not exist. The status describes
 * disks that the replica cannot see, and others' batches as well as its own; the ledger (the run's ground
 * truth) knows what each disk has had. A disk may have lost a batch without anybody knowing yet, so whatever
 * it ever held counts.
 */
import type { DeviceId } from '../../../base/ids.ts';
import { must, type SyncChecker } from '../../checker.ts';
import type { CheckedReplica, CheckedWorld } from './checked.ts';
import { nameOf } from './causality.ts';

const claimed = 'no copy is claimed that there is not';
/** A status goes over all logs, so it is read only once in this many events. */
const readEvery = 32;

export class ClaimedCopies implements SyncChecker<CheckedReplica> {
  readonly invariant = claimed;
  readonly #world: CheckedWorld;
  readonly #devices = new Map<DeviceId, number>();
  /** By device and log, how many batches its disk has had from the first on. */
  readonly #held = new Map<number, number[]>();
  #events = 0;

  constructor(world: CheckedWorld) {
    this.#world = world;
  }

  opened({ node, replica }: CheckedReplica): void {
    this.#devices.set(replica.deviceId, node.device.index);
  }

  after(process: CheckedReplica): void {
    const { forked, plan } = this.#world;
    // A liar's acknowledgement counts as a copy, and in a forked log sequence numbers do not identify what
    // was held.
    if (++this.#events % readEvery > 0 || forked || plan.strangers.length > 0) return;
    const { pill, copies } = process.replica.status();
    let holding = 0;
    for (const device of this.#devices.values()) if (this.#hasHeldAll(device, process)) holding++;
    const shownCount = pill.type === 'together' ? Math.max(pill.holding, copies.holding) : copies.holding;
    must(
      shownCount <= holding,
      claimed,
      () =>
        `${nameOf(process)} says ${String(shownCount)} devices have all that it shows, and ${String(holding)} do`,
    );
  }

  #hasHeldAll(device: number, { seen, replica }: CheckedReplica): boolean {
    const { logs } = this.#world.ledger;
    // A reader shows no batch from below the floor, so to it other readers are whole copies too.
    const floor = replica.gate?.isAboveFloor === true ? replica.gate.floor : undefined;
    if (floor === undefined)
      return logs.every(({ index }) => this.#heldOf(device, index) >= (seen[index] ?? 0));
    return logs.every(({ index, replicaId, entries }) =>
      entries
        .slice(floor.clock.get(replicaId), seen[index] ?? 0)
        .every(({ everHeld }) => (everHeld & (1n << BigInt(device))) !== 0n),
    );
  }

  #heldOf(device: number, log: number): number {
    let counts = this.#held.get(device);
    if (counts === undefined) this.#held.set(device, (counts = []));
    const entries = this.#world.ledger.logs[log]?.entries ?? [];
    let count = counts[log] ?? 0;
    while (((entries[count]?.everHeld ?? 0n) & (1n << BigInt(device))) !== 0n) count++;
    counts[log] = count;
    return count;
  }
}
