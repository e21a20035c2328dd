/** The faults of a plan that concern a virtual disk or a runtime. The others are those of `sync`. */
import type { SeededRandom } from '../../base/random.ts';
import { down, inflictCommon, nodesOf, revive, scheduleFaults, type Undo } from '../sync/common-faults.ts';
import type { Harm } from '../sync/plan.ts';
import type { VirtualDisk } from '../year/disk.ts';
import type { AccessWorld } from './access-world.ts';

export class Faults {
  readonly #world: AccessWorld;
  /** Each switches a link on again. */
  readonly #switches: (() => void)[] = [];

  constructor(world: AccessWorld) {
    this.#world = world;
    scheduleFaults(world, world.plan.faults, (harm, random) => this.#inflict(harm, random));
  }

  heal(): void {
    const world = this.#world;
    world.network.heal();
    for (const node of world.nodes) {
      setFull(node.device.disk, false);
      node.device.disk.commitMs = world.plan.disk.strictMs;
      revive(node);
      node.process?.onHostEvent?.('keyring');
      world.open(node);
    }
    for (const switchOn of this.#switches) switchOn();
  }

  #inflict(harm: Harm, random: SeededRandom): Undo {
    const world = this.#world;
    switch (harm.type) {
      case 'power': {
        const device = world.device(harm.device);
        const up = down(world, nodesOf(world, device), 'power');
        device.epoch++;
        device.disk.cutPower();
        return up;
      }
      case 'slow': {
        const { disk } = world.device(harm.device);
        disk.commitMs += harm.ms;
        return () => (disk.commitMs -= harm.ms);
      }
      case 'full':
      case 'failing': {
        const { disk } = world.device(harm.device);
        setFull(disk, true);
        return () => setFull(disk, false);
      }
      case 'switch':
        return this.#switchOff(harm);
      case 'corrupt':
      case 'wipe':
      case 'restore':
      case 'clone':
        throw new Error(`a plan of locks has deeds in place of the fault "${harm.type}"`);
      default:
        return inflictCommon(world, harm, random);
    }
  }

  #switchOff(harm: Extract<Harm, { type: 'switch' }>): Undo {
    const tab = this.#world.process(harm.node);
    const peer = this.#world.process(harm.peer)?.replica.replicaId;
    if (tab === undefined || peer === undefined) return undefined;
    const set = (on: boolean): void => {
      if (!tab.alive) return;
      const linkId = tab.replica.linkOf(peer);
      if (linkId !== undefined) tab.runtime.platform.network.mesh.setLink(linkId, on);
      tab.runtime.driver.step({ type: 'link-switched', peer, on });
    };
    set(false);
    this.#switches.push(() => set(true));
    return () => set(true);
  }
}

function setFull(disk: VirtualDisk, isFull: boolean): void {
  disk.isFull = isFull;
  disk.isKeyringFull = isFull;
}
