/**
 * Injects the faults of a plan, and undoes each when its time is over. Overlapping faults are counted, so
 * that one that ends does not end another.
 *
 * A fault that would destroy the last copy of a batch that was confirmed to its author as stored is skipped,
 * or destroys only what others hold too. Otherwise no invariant could be asserted.
 */
import type { SeededRandom } from '../../base/random.ts';
import type { BatchKey } from '../../storage/store.ts';
import { Disk } from '../disk.ts';
import type { Device, Node } from '../node.ts';
import { down, inflictCommon, nodesOf, revive, scheduleFaults, type Undo } from './common-faults.ts';
import type { Fault, Harm } from './plan.ts';
import { ReplicaProcess } from './replica-process.ts';
import { Typist } from './typist.ts';
import type { World } from './world.ts';

export function schedule(world: World, faults: readonly Fault[]): void {
  scheduleFaults(world, faults, (harm, random) => inflict(world, harm, random));
}

function inflict(world: World, harm: Harm, random: SeededRandom): Undo {
  switch (harm.type) {
    case 'power': {
      const device = world.devices[harm.device];
      if (device === undefined) return undefined;
      const up = down(world, nodesOf(world, device), 'power');
      losePower(world, device, random);
      return up;
    }
    case 'slow': {
      const disk = world.devices[harm.device]?.disk;
      if (disk === undefined) return undefined;
      disk.strictMs += harm.ms;
      disk.relaxedMs += harm.ms;
      return () => {
        disk.strictMs -= harm.ms;
        disk.relaxedMs -= harm.ms;
      };
    }
    case 'full':
    case 'failing': {
      const disk = world.devices[harm.device]?.disk;
      if (disk === undefined) return undefined;
      disk.failure = harm.type === 'full' ? 'full' : 'failed';
      return () => {
        disk.failure = undefined;
      };
    }
    case 'corrupt':
      return corrupt(world, harm);
    case 'wipe':
      return wipe(world, harm.device);
    case 'restore':
      return restore(world, harm.device);
    case 'clone':
      return clone(world, harm.device);
    case 'switch': {
      const [process, other] = [world.process(harm.node), world.process(harm.peer)];
      if (process === undefined || other === undefined || process === other) return undefined;
      process.switchLink(other, false);
      return () => {
        if (process.alive) process.switchLink(other, true);
      };
    }
    default:
      return inflictCommon(world, harm, random);
  }
}

/** Whether some other disk holds what was confirmed to the author as stored. */
function isElsewhere(world: World, device: Device, key: BatchKey): boolean {
  const entry = world.ledger.entry(key.replicaId, key.sequence);
  return entry?.confirmed !== true || isHeldElsewhere(world, device, key);
}

function isHeldElsewhere(world: World, device: Device, { replicaId, sequence, batchId }: BatchKey): boolean {
  const entry = world.ledger.entry(replicaId, sequence);
  return entry?.id !== batchId || (entry.holders & ~(1n << BigInt(device.index))) !== 0n;
}

function forgetHolder(world: World, device: Device, { replicaId, sequence, batchId }: BatchKey): void {
  const entry = world.ledger.entry(replicaId, sequence);
  if (entry?.id === batchId) entry.holders &= ~(1n << BigInt(device.index));
}

function losePower(world: World, device: Device, random: SeededRandom): void {
  device.epoch++;
  device.disk.losePower(({ batches = [] }) => {
    const survives = random.below(2) === 0 || batches.some(batch => !isElsewhere(world, device, batch));
    if (!survives) for (const batch of batches) forgetHolder(world, device, batch);
    return survives;
  });
}

function corrupt(
  world: World,
  { device: index, record, at, flip }: Extract<Harm, { type: 'corrupt' }>,
): Undo {
  const device = world.devices[index];
  const found = device?.disk.record(record);
  // What is on the disk and not yet confirmed will be confirmed: nothing could restore it if it were
  // corrupted in between.
  if (device === undefined || found === undefined || !isHeldElsewhere(world, device, found)) return undefined;
  forgetHolder(world, device, found);
  device.disk.corrupt(found, at, flip);
  device.damaged = true;
  return () => undefined;
}

function wipe(world: World, index: number): Undo {
  const device = world.devices[index];
  if (device === undefined) return undefined;
  const { batches } = device.disk.load();
  if (!batches.every(batch => isElsewhere(world, device, batch))) return undefined;
  const up = down(world, nodesOf(world, device), 'power');
  for (const batch of batches) forgetHolder(world, device, batch);
  for (const log of world.ledger.logs) if (log.device === index) log.device = undefined;
  device.wipe();
  return up;
}

function restore(world: World, index: number): Undo {
  const device = world.devices[index];
  if (device === undefined) return undefined;
  const copy = new Disk();
  device.disk.copyTo(copy);
  const { keys } = device;
  return () => {
    const before = new Set(copy.load().batches.map(({ batchId }) => batchId));
    const lost = device.disk.load().batches.filter(({ batchId }) => !before.has(batchId));
    if (device.keys !== keys || !lost.every(batch => isElsewhere(world, device, batch))) return;
    const up = down(world, nodesOf(world, device), 'power');
    for (const batch of lost) forgetHolder(world, device, batch);
    device.disk.wipe();
    copy.copyTo(device.disk);
    device.epoch++;
    device.damaged = true;
    // A replica that asks nobody, since nobody is there, writes a second branch.
    world.forked = true;
    up?.();
  };
}

/** From here on two nodes write one log, until both know of it. */
function clone(world: World, index: number): Undo {
  const device = world.devices[index];
  if (device === undefined || world.devices.length > 12) return undefined;
  const copy = world.device(world.devices.length);
  device.disk.copyTo(copy.disk);
  copy.keys = device.keys;
  world.forked = true;
  const node = world.addNode(copy.index);
  world.open(node);
  const workload = world.plan.nodes.find(({ device: of }) => of === index)?.workload;
  // The fork comes about when both of them write.
  if (workload !== undefined) new Typist(world, node, workload).start();
  return () => undefined;
}

/** Ends every fault for the nodes in `core`, which must converge; the others stay as they are. */
export function heal(world: World, core: readonly Node[]): void {
  const { network } = world;
  network.heal();
  const others = world.nodes.filter(node => !core.includes(node));
  for (const node of core) {
    const { device } = node;
    for (const other of others) {
      network.cut(node.index, other.index);
      network.cut(other.index, node.index);
    }
    device.disk.failure = undefined;
    Object.assign(device.disk, world.plan.disk);
    revive(node);
    if (node.process instanceof ReplicaProcess) node.process.switchAllOn();
    world.open(node);
  }
}
