/** A virtual device with its role in the plan, and a clock of its own. */
import { deviceIdOf, type BatchId, type DeviceId } from '../../base/ids.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { DeviceClock } from '../device-clock.ts';
import type { Machine } from '../node.ts';
import { VirtualDevice } from '../year/device.ts';
import type { VirtualWorld } from '../year/world.ts';
import type { AccessPlan, Part } from './plan.ts';

export class AccessDevice extends VirtualDevice implements Machine {
  readonly index: number;
  readonly part: Part;
  readonly clock: DeviceClock;
  /** Otherwise it is a program, which has its disk to itself. */
  readonly isBrowser: boolean;
  /** Only a `member` can be opened. `copied`: it has another's profile, which nobody has opened yet. */
  state: 'blank' | 'copied' | 'member' | 'lost' = 'blank';
  /** The access lists of the last link that a member has given it. */
  invitedTo: readonly BatchId[] | undefined;
  /** The secret under which its snapshot was made. */
  snapshotSecret: string | undefined;
  sleeps = 0;
  epoch = 0;
  damaged = false;

  constructor(world: VirtualWorld, { parts, nodes, skewMs = 0 }: AccessPlan, index: number) {
    super(world, `device ${String(index)}`);
    const { random } = world;
    this.index = index;
    this.part = parts[index] as Part;
    this.isBrowser = nodes.filter(({ device }) => device === index).length > 1 || random.below(2) === 0;
    this.clock = new DeviceClock(() => world.nowMs);
    this.clock.setWall({ jumpMs: random.below(2 * skewMs + 1) - skewMs });
  }

  get deviceKey(): Uint8Array {
    return this.device.deviceKey;
  }
  get deviceId(): DeviceId {
    return deviceIdOf(nobleCrypto, this.deviceKey);
  }
  get isElis(): boolean {
    return this.part.startsWith('eli');
  }
  get isHonest(): boolean {
    return !this.isElis && this.part !== 'cheat';
  }
}
