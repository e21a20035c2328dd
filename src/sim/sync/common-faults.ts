/** The faults of networks, processes and clocks, which `sync` and `locks` share. Each has its own disks. */
import { assertNever } from '../../base/assert.ts';
import { SeededRandom } from '../../base/random.ts';
import type { Ending } from '../checker.ts';
import type { Network, Schedule } from '../network.ts';
import type { AnyNode, Machine } from '../node.ts';
import type { Fault, Harm } from './plan.ts';

interface FaultyWorld extends Schedule {
  readonly isTyping: boolean;
  wallTampered?: boolean;
  readonly counts: { faults: number; spared: number };
  readonly network: Network;
  readonly devices: readonly Machine[];
  readonly nodes: readonly AnyNode[];
  open(node: AnyNode): void;
  stop(node: AnyNode, ending: Ending): void;
  say(node: number, line: () => string): void;
}

type CommonHarm = Exclude<
  Harm,
  { type: 'power' | 'slow' | 'full' | 'failing' | 'corrupt' | 'wipe' | 'restore' | 'clone' | 'switch' }
>;

/** What ends a fault; undefined when it did not happen. */
export type Undo = (() => void) | undefined;

export function scheduleFaults(
  world: FaultyWorld,
  faults: readonly Fault[],
  inflict: (harm: Harm, random: SeededRandom) => Undo,
): void {
  for (const fault of faults) {
    world.at(fault.atMs, () => {
      if (!world.isTyping) return;
      const undo = inflict(fault.harm, new SeededRandom(fault.draw));
      if (undo === undefined) {
        world.counts.spared++;
        return;
      }
      world.counts.faults++;
      world.say(-1, () => `begins ${JSON.stringify(fault.harm)}`);
      world.at(world.nowMs + fault.forMs, () => {
        // Once the world heals, it has healed all of them.
        if (!world.isTyping) return;
        undo();
        world.say(-1, () => `ends ${fault.harm.type}`);
      });
    });
  }
}

export function inflictCommon(world: FaultyWorld, harm: CommonHarm, random: SeededRandom): Undo {
  const { network } = world;
  switch (harm.type) {
    case 'shape': {
      const { from, to, shape } = harm;
      network.shape(from, to, shape, harm);
      return () => {
        network.unshape(from, to, harm);
      };
    }
    case 'clog': {
      const { from, to } = harm;
      network.clog(from, to);
      return () => {
        network.unclog(from, to);
      };
    }
    case 'swizzle':
      return swizzle(world, harm, random);
    case 'partition':
      return partition(world, harm);
    case 'signaling':
      network.setSignaling(false);
      return () => {
        network.setSignaling(true);
      };
    case 'crash':
    case 'close':
      return down(world, [world.nodes[harm.node]], harm.type);
    case 'freeze': {
      const node = world.nodes[harm.node];
      if (node === undefined) return undefined;
      node.freezes++;
      return () => {
        node.freezes--;
        node.resume();
      };
    }
    case 'sleep': {
      const device = world.devices[harm.device];
      if (device === undefined) return undefined;
      device.sleeps++;
      device.clock.sleep();
      return () => {
        if (--device.sleeps > 0) return;
        device.clock.wake();
        for (const node of nodesOf(world, device)) node.resume();
      };
    }
    case 'throttle': {
      const node = world.nodes[harm.node];
      if (node === undefined) return undefined;
      node.throttleMs = harm.everyMs;
      return () => {
        node.throttleMs = 0;
      };
    }
    case 'wall':
    case 'drift': {
      const clock = world.devices[harm.device]?.clock;
      world.wallTampered = true;
      clock?.setWall(harm.type === 'wall' ? { jumpMs: harm.jumpMs } : { drift: harm.drift });
      return clock && (() => clock.correctWall());
    }
    case 'offline': {
      const node = world.nodes[harm.node];
      if (node?.process === undefined || !node.online) return undefined;
      setOnline(node, false);
      return () => {
        setOnline(node, true);
      };
    }
    default:
      return assertNever(harm);
  }
}

export function nodesOf<N extends AnyNode>(world: { readonly nodes: readonly N[] }, device: Machine): N[] {
  return world.nodes.filter(node => node.device === device);
}

export function setOnline(node: AnyNode, online: boolean): void {
  node.online = online;
  node.whenAwake(() => {
    node.process?.setOnline(online);
  });
}

export function down(
  world: FaultyWorld,
  nodes: readonly (AnyNode | undefined)[],
  ending: 'crash' | 'close' | 'power',
): Undo {
  const known = nodes.filter(node => node !== undefined);
  if (known.length === 0) return undefined;
  for (const node of known) {
    node.downs++;
    world.stop(node, ending);
  }
  return () => {
    for (const node of known) {
      node.downs--;
      world.open(node);
    }
  };
}

function swizzle(
  world: FaultyWorld,
  { nodes, everyMs }: Extract<Harm, { type: 'swizzle' }>,
  random: SeededRandom,
): Undo {
  const { network } = world;
  const all = world.nodes.map(node => node.index);
  const onLinks = (node: number, act: (from: number, to: number) => void) => {
    for (const other of all) {
      if (other === node) continue;
      act(node, other);
      act(other, node);
    }
  };
  const clogged: number[] = [];
  nodes.forEach((node, n) => {
    world.at(world.nowMs + n * everyMs, () => {
      if (!world.isTyping) return;
      clogged.push(node);
      onLinks(node, (from, to) => {
        network.clog(from, to);
      });
    });
  });
  return () => {
    const order = clogged.splice(0);
    for (let n = 0; order.length > 0; n++) {
      const [node = 0] = order.splice(random.below(order.length), 1);
      world.at(world.nowMs + n * everyMs, () => {
        if (!world.isTyping) return;
        onLinks(node, (from, to) => {
          network.unclog(from, to);
        });
      });
    }
  };
}

function partition(world: FaultyWorld, { groups, oneWay }: Extract<Harm, { type: 'partition' }>): Undo {
  const groupsOf = (node: number) => groups.flatMap((group, at) => (group.includes(node) ? [at] : []));
  const cut: (readonly [number, number])[] = [];
  for (const { index: from } of world.nodes) {
    for (const { index: to } of world.nodes) {
      const [mine, theirs] = [groupsOf(from), groupsOf(to)];
      // A node that is in no group of the partition was not there when the fault was generated.
      if (from === to || mine.length === 0 || theirs.length === 0) continue;
      if (mine.some(group => theirs.includes(group))) continue;
      if (oneWay && Math.min(...mine) > Math.min(...theirs)) continue;
      cut.push([from, to]);
    }
  }
  if (cut.length === 0) return undefined;
  for (const [from, to] of cut) world.network.cut(from, to);
  return () => {
    for (const [from, to] of cut) world.network.mend(from, to);
  };
}

/** Ends the faults of a node and of its device's clock. The caller opens it. */
export function revive(node: AnyNode): void {
  const { device } = node;
  device.sleeps = 0;
  device.clock.wake();
  device.clock.correctWall();
  node.freezes = 0;
  node.throttleMs = 0;
  node.downs = 0;
  node.resume();
  // Going online makes a replica ask everyone anew, so only a node that was offline does it.
  if (!node.online) setOnline(node, true);
}
