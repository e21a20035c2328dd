/**
 * A bare consensus group, without replicas: a member on each device, a disk under it, and the simulator's
 * network between them, in virtual time. It knows no engine; `member.ts` defines what runs.
 */
import type { Random } from '../../../base/ports.ts';
import { SeededRandom } from '../../../base/random.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { EventHeap } from '../../../base/event-heap.ts';
import { Network, type Schedule } from '../../../sim/network.ts';
import { TraceHash } from '../../../sim/trace-hash.ts';
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Mark, Member, MemberHost, NameOf, LabEngine, Store } from './member.ts';

const latencyMs = [20, 60] as const;
const diskMs = [3, 7] as const;
const signMs = [1, 3] as const;
/** A lost store makes a new member. The member ids of one device are this far apart. */
export const membersOfDevice = 1000;
/** A random number below this bound is a timeout; above it, an id that must be unique. */
const timesBelow = 2 ** 20;

export interface GroupOptions {
  readonly seed: string;
  readonly names: readonly string[];
  readonly voters: readonly DeviceIndex[];
  readonly twins: readonly DeviceIndex[];
  readonly withoutChance: boolean;
}
export interface GroupWatch {
  /** The returned function is called when the message arrives, or finds nobody there. */
  sent(
    from: DeviceIndex,
    to: DeviceIndex,
    bytes: Uint8Array,
    isLost: boolean,
  ): (isDelivered: boolean) => void;
  wrote(device: DeviceIndex): void;
  marked(device: DeviceIndex, mark: Mark): void;
  /** Something has happened at its member. */
  after(device: GroupDevice): void;
}

export interface GroupDevice {
  readonly index: DeviceIndex;
  id: MemberId;
  /** Undefined: its store is gone, and the engine admits no new member. */
  store: Store | undefined;
  member: Member | undefined;
  /** Counts starts and ends, so that what was meant for an earlier member is recognized. */
  life: number;
  lostStores: number;
  isFrozen: boolean;
  isDiskFull: boolean;
  /** How far its wall clock is off. */
  clockOffMs: number;
  /** What has arrived since it was frozen, and what waits for room on its disk. */
  readonly waiting: (() => void)[];
  readonly unwritten: (() => void)[];
  dueMs: number;
}

export class Group implements Schedule {
  nowMs = 0;
  readonly hash = new TraceHash();
  readonly network: Network;
  readonly devices: readonly GroupDevice[];
  readonly nameOf: NameOf;
  readonly #engine: LabEngine;
  readonly #options: GroupOptions;
  readonly #watch: GroupWatch;
  readonly #heap = new EventHeap();
  readonly #random: SeededRandom;
  readonly #weather: SeededRandom;
  /** By direction of a link: when the last message arrives. Nothing overtakes it. */
  readonly #arrivesMs = new Map<string, number>();

  constructor(engine: LabEngine, options: GroupOptions, watch: GroupWatch) {
    const { seed, names, voters, twins } = options;
    this.#engine = engine;
    this.#options = options;
    this.#watch = watch;
    this.#random = new SeededRandom(`group ${seed}`);
    this.#weather = this.#random.split('weather');
    const [nearest, farthest] = latencyMs;
    const distance = (from: number, to: number): number =>
      this.#random.split(`latency ${from} ${to}`).fraction();
    this.network = new Network(this, (...way) => nearest + distance(...way) * (farthest - nearest), {});
    const idOf = (index: DeviceIndex): MemberId => 1 + (index === twins[1] ? (twins[0] ?? index) : index);
    this.nameOf = member => names[(member - 1) % membersOfDevice] ?? 'nobody';
    const founders = [...new Set(voters.map(idOf))];
    this.devices = names.map((_, index) => ({
      index,
      id: idOf(index),
      store: engine.store(idOf(index), founders.includes(idOf(index)) ? founders : [], this.nameOf),
      member: undefined,
      life: 0,
      lostStores: 0,
      isFrozen: false,
      isDiskFull: false,
      clockOffMs: 0,
      waiting: [],
      unwritten: [],
      dueMs: Infinity,
    }));
  }
  /** The device that runs a member. A Byzantine member runs on two (twins), and this returns the first. */
  deviceOf(member: MemberId): DeviceIndex | undefined {
    return this.devices.find(({ id }) => id === member)?.index;
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  at(atMs: number, run: () => void): void {
    this.#heap.push(atMs, run);
  }
  run(untilMs: number): void {
    while (this.#heap.nextMs <= untilMs) {
      const event = this.#heap.pop();
      if (event === undefined) break;
      this.nowMs = event.atMs;
      event.run();
    }
    this.nowMs = untilMs;
  }
  /** Runs later, unless the device restarts first; if it is frozen, as soon as it wakes. */
  later(device: GroupDevice, ms: number, run: () => void): void {
    const { life } = device;
    this.at(this.nowMs + ms, () => {
      if (device.life === life) this.#whenAwake(device, run);
    });
  }
  #whenAwake(device: GroupDevice, run: () => void): void {
    if (device.isFrozen) device.waiting.push(run);
    else run();
  }
  #pickMs([least, most]: readonly [number, number]): number {
    return least + this.#weather.fraction() * (most - least);
  }

  // ── Devices ───────────────────────────────────────────────────────────────────────────────────────────────

  start(device: GroupDevice): void {
    const { store } = device;
    if (device.member !== undefined || store === undefined) return;
    device.life++;
    const random = this.#random.split(`member ${device.index} ${device.life}`);
    device.member = store(this.#host(device), this.#options.withoutChance ? evenly(random) : random);
    this.input(device, member => member.pass());
  }
  kill(device: GroupDevice): void {
    device.life++;
    device.member = undefined;
    device.isFrozen = false;
    device.waiting.length = device.unwritten.length = 0;
    device.dueMs = Infinity;
  }
  wake(device: GroupDevice): void {
    device.isFrozen = false;
    for (const run of device.waiting.splice(0)) run();
  }
  makeRoom(device: GroupDevice): void {
    device.isDiskFull = false;
    for (const run of device.unwritten.splice(0)) run();
  }
  /** Loses the store, and the member with it: the device returns as another member. */
  wipe(device: GroupDevice): void {
    device.id = 1 + device.index + membersOfDevice * ++device.lostStores;
    device.store = this.#engine.store(device.id, [], this.nameOf);
  }

  /** One input for its member, and what follows from it. */
  input(device: GroupDevice, run: (member: Member) => void): void {
    const { member } = device;
    if (member === undefined) return;
    run(member);
    this.hash.word(device.index);
    this.hash.time(this.nowMs);
    this.#watch.after(device);
    this.#engine.changed?.();
    const { nextMs } = member;
    if (nextMs === device.dueMs || device.member !== member) return;
    device.dueMs = nextMs;
    if (nextMs === Infinity) return;
    const { life } = device;
    this.at(Math.max(nextMs, this.nowMs), () => {
      if (device.life !== life || device.dueMs !== nextMs) return;
      this.#whenAwake(device, () => {
        device.dueMs = Infinity;
        this.input(device, awake => awake.pass());
      });
    });
  }

  // ── What members ask for ──────────────────────────────────────────────────────────────────────────────────

  #host(device: GroupDevice): MemberHost {
    const now = (): number => this.nowMs;
    return {
      get nowMs() {
        return now();
      },
      get wallMs() {
        return now() + device.clockOffMs;
      },
      get isDiskFull() {
        return device.isDiskFull;
      },
      send: (to, bytes, delayMs = 0) => {
        for (const other of this.devices)
          if (other.id === to && other !== device) this.#send(device, other, bytes, delayMs);
      },
      write: (change, done) => {
        const write = (): void => {
          this.later(device, this.#pickMs(diskMs), () => {
            change();
            this.#watch.wrote(device.index);
            this.input(device, done);
          });
        };
        if (device.isDiskFull) device.unwritten.push(write);
        else write();
      },
      soon: run => {
        this.later(device, this.#pickMs(signMs), () => {
          this.input(device, run);
        });
      },
      after: (ms, run) => {
        this.later(device, ms, () => {
          this.input(device, run);
        });
      },
      note: mark => {
        this.#watch.marked(device.index, mark);
      },
    };
  }

  #send(from: GroupDevice, to: GroupDevice, bytes: Uint8Array, extraMs: number): void {
    const { cut, loss, delayMs, jitterMs } = this.network.condition(from.index, to.index);
    const isLost = cut || (loss > 0 && this.#weather.fraction() < loss);
    this.hash.bytes(bytes);
    const arrived = this.#watch.sent(from.index, to.index, bytes, isLost);
    if (isLost) return;
    const way = this.network.way(from.index, to.index);
    const key = `${from.index} ${to.index}`;
    const takesMs =
      way.latencyMs + extraMs + delayMs + (jitterMs > 0 ? this.#weather.fraction() * jitterMs : 0);
    const atMs = Math.max(this.nowMs + takesMs, this.#arrivesMs.get(key) ?? 0);
    this.#arrivesMs.set(key, atMs);
    const arrive = (): void => {
      if (way.clogs > 0) {
        way.held.push(arrive);
        return;
      }
      if (to.member === undefined) {
        arrived(false);
        return;
      }
      this.#whenAwake(to, () => {
        arrived(true);
        this.input(to, member => {
          member.receive(from.id, bytes);
        });
      });
    };
    this.at(atMs, arrive);
  }
}

/** Makes all wait equally long: half of the random range. */
const evenly = (random: Random): Random => ({
  below: below => (below < timesBelow ? Math.floor(below / 2) : random.below(below)),
});
