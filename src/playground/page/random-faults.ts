/** Makes faults while the devices type and book. The seed decides what is tried, and the real timing what comes of it. */
import { SeededRandom } from '../../base/random.ts';
import { sampleNames } from '../sample-names.ts';
import type { FramedDevice } from './framed-device.ts';
import { linkFaults } from './network-faults.ts';
import type { Playground } from './playground.ts';

const stepEveryMs = 1500;
/** Long enough for an election between two faults. */
const stepsPerFault = 4;
const things = ['Rope', 'Map', 'Stove', 'Lamp', 'Water', 'Compass', 'Towel', 'Matches'];

export class RandomFaults {
  readonly seed: number;
  readonly #playground: Playground;
  readonly #random: SeededRandom;
  readonly #timer: ReturnType<typeof setInterval>;
  #steps = 0;

  constructor(playground: Playground, seed: number) {
    this.seed = seed;
    this.#playground = playground;
    this.#random = new SeededRandom(seed);
    this.#timer = setInterval(() => this.#step(), stepEveryMs);
    this.#step();
  }

  /** Repairs everything, so that the copies can be seen to converge. */
  stop(): void {
    clearInterval(this.#timer);
    this.#playground.repairAll();
  }

  /** What is drawn never depends on the devices' state, so a seed repeats its faults. */
  #step(): void {
    if (this.#steps % stepsPerFault === 0) this.#fault();
    this.#steps += 1;
    const { app } = this.#device();
    const thing = this.#pick(things);
    const slot = this.#pick(sampleNames.slots);
    const edit = this.#pick(['type', 'type', 'count', 'book', 'cancel'] as const);
    if (edit === 'type') app?.appendLine(thing);
    else if (edit === 'count') app?.count(1);
    else if (edit === 'book') app?.book(slot);
    else app?.cancelBookings();
  }

  #fault(): void {
    const playground = this.#playground;
    const device = this.#device();
    const others = playground.devices.filter(one => one !== device);
    const peer = this.#pick(others);
    const linkFault = this.#pick(linkFaults);
    const isRepair = this.#steps % (3 * stepsPerFault) === 2 * stepsPerFault;
    const kind = this.#pick(['partition', 'link', 'switch', 'crash'] as const);
    if (isRepair) this.#playground.repairAll();
    else if (kind === 'partition') playground.splitOff([device, peer]);
    else if (kind === 'link') playground.setLinkFault(device, [peer], linkFault);
    else if (kind === 'switch') playground.setNetwork(device, false);
    else playground.crash(device);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return items[this.#random.below(items.length)] as Item;
  }
  #device(): FramedDevice {
    return this.#pick(this.#playground.devices);
  }
}
