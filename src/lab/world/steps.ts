/** Applies the steps of an experiment, and records the lasting faults. */
import { assertNever } from '../../base/assert.ts';
import { Disk } from '../../sim/disk.ts';
import { heal } from '../../sim/sync/inflict.ts';
import type { Node } from '../../sim/node.ts';
import type { World } from '../../sim/sync/world.ts';
import type { Action, DeviceIndex } from '../../recording/experiment.ts';
import type { Fault } from '../../recording/recording.ts';
import type { Cast } from './cast.ts';
import type { DeviceApp } from './device-app.ts';
import { Faults } from './faults.ts';
import { waysOf, type Wires } from './wires.ts';

export interface Stage {
  readonly world: World;
  readonly cast: Cast;
  readonly wires: Wires;
  readonly hasRegister: boolean;
  appOf(device: DeviceIndex): DeviceApp | undefined;
  /** A person did something that the space-time diagram shows. */
  acted(device: DeviceIndex, kind: 'writes' | 'freezes' | 'refusal', words: string): void;
}

export class Steps {
  readonly #stage: Stage;
  readonly #faults: Faults;
  /** By device, what was on its disk when the experiment began. */
  readonly #copies = new Map<DeviceIndex, Disk>();

  constructor(stage: Stage) {
    this.#stage = stage;
    this.#faults = new Faults(stage.cast.names, stage.world);
  }

  /** Copies the disks that are restored later. */
  copyDisks(devices: readonly DeviceIndex[]): void {
    for (const device of devices) {
      const copy = new Disk();
      this.#stage.world.nodes[device]?.device.disk.copyTo(copy);
      this.#copies.set(device, copy);
    }
  }

  /** What the network is like, from the beginning to the end. */
  isSo(words: string): void {
    this.#faults.network(words);
  }

  do(action: Action): void {
    switch (action.type) {
      case 'part':
        this.#part(action.groups);
        return;
      case 'link':
        this.#link(action);
        return;
      case 'heal':
        this.#heal();
        return;
      default:
        this.#at(action);
    }
  }

  #part(groups: readonly (readonly DeviceIndex[])[]): void {
    this.#stage.wires.part(groups);
    this.#faults.part(groups);
  }
  #link(action: Extract<Action, { type: 'link' }>): void {
    for (const [from, to] of waysOf(action)) {
      this.#stage.wires.set(from, to, action.state);
      this.#faults.link(from, to, action.state);
    }
  }
  #heal(): void {
    const { world, wires } = this.#stage;
    wires.heal();
    heal(world, world.nodes);
    this.#faults.heal();
  }

  #at(action: Exclude<Action, { type: 'part' | 'link' | 'heal' }>): void {
    const { device } = action;
    const { world } = this.#stage;
    const node = world.nodes[device];
    if (node === undefined) return;
    switch (action.type) {
      case 'kill':
        if (node.process === undefined) return;
        node.freezes = 0;
        world.stop(node, 'crash');
        this.#faults.page(device, true);
        return;
      case 'start':
        this.#faults.page(device, false);
        world.open(node);
        return;
      case 'freeze':
        node.freezes = 1;
        this.#stage.acted(device, 'freezes', 'is paused');
        this.#faults.frozen(device, true);
        return;
      case 'thaw':
        node.freezes = 0;
        this.#faults.frozen(device, false);
        node.resume();
        return;
      case 'wipe':
        this.#whileClosed(node, () => node.device.wipe());
        return;
      case 'restore':
        this.#restore(device, node);
        return;
      case 'lie':
        this.#lie(device, node);
        return;
      case 'clock':
        node.device.clock.setWall({ jumpMs: action.byMs });
        this.#faults.clock(device, node.device.clock.wallMs() - world.wallMs);
        return;
      case 'disk':
        node.device.disk.failure = action.full ? 'full' : undefined;
        this.#faults.disk(device, action.full);
        return;
      case 'ask':
        // Only protocols take these.
        return;
      case 'write':
      case 'book':
      case 'cancel':
        // A frozen page takes no keystrokes, and one that was killed is not there.
        if (node.isAwake) this.#person(action);
        return;
      default:
        assertNever(action);
    }
  }
  /**
   * Closes the node, makes the change, and reopens it if it was open. After a wipe it is another device to
   * everybody.
   */
  #whileClosed(node: Node, change: () => void): void {
    const { world } = this.#stage;
    const wasOpen = node.process !== undefined;
    node.freezes = 0;
    this.#faults.frozen(node.index, false);
    if (wasOpen) world.stop(node, 'crash');
    change();
    if (wasOpen) world.open(node);
  }
  #restore(device: DeviceIndex, node: Node): void {
    const copy = this.#copies.get(device);
    if (copy === undefined) return;
    this.#stage.world.forked = true;
    this.#whileClosed(node, () => {
      node.device.disk.wipe();
      copy.copyTo(node.device.disk);
      node.device.epoch++;
    });
  }
  #lie(device: DeviceIndex, node: Node): void {
    const { world, cast, wires } = this.#stage;
    if (node.process === undefined || this.#faults.isLying(device)) return;
    // One side of the partition; if there is none, half of the others.
    const others = cast.names.map((_, other) => other).filter(other => other !== device);
    const oneSide =
      this.#faults.sides.find(group => !group.includes(device)) ?? others.slice(0, others.length / 2);
    const copy = world.device(world.devices.length);
    node.device.disk.copyTo(copy.disk);
    copy.keys = node.device.keys;
    world.forked = true;
    const twin = world.addNode(copy.index);
    cast.hasTwin(device, twin);
    wires.deceive(device, twin.index, oneSide);
    world.open(twin);
    this.#faults.lies(device);
  }

  #person(action: Extract<Action, { type: 'write' | 'book' | 'cancel' }>): void {
    const { hasRegister } = this.#stage;
    const { device } = action;
    const app = this.#stage.appOf(device);
    // A page that was killed takes no edits until it has recovered its log from peers.
    if (app === undefined || app.process.replica.isRecovering) return;
    if (action.type === 'write') {
      const { at, remove, insert } = action;
      if (!app.write(at, remove, insert)) {
        this.#stage.acted(device, 'refusal', 'cannot write without the lock');
        return;
      }
      if (hasRegister) app.overwrite(at, remove, insert);
      this.#stage.acted(
        device,
        'writes',
        insert === '' ? `deletes ${remove} characters` : `writes “${insert.trim()}”`,
      );
    } else if (action.type === 'book') app.book(action.place);
    else app.cancel(action.place);
  }

  finish(endsMs: number): readonly Fault[] {
    return this.#faults.finish(endsMs);
  }
}
