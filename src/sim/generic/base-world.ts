/**
 * Virtual time, devices that sleep, and links that lose, repeat and delay. `World` runs any `Process`
 * on this, and `GroupWorld` the consensus drivers, whose members can move between devices.
 */
import { SeededRandom } from '../../base/random.ts';
import { EventHeap } from '../../base/event-heap.ts';
import { TraceHash } from '../trace-hash.ts';
import type { BaseDevice } from './device.ts';
import type { Plan } from './plan.ts';

/** The longest extra delay of a late message. */
const lateMs = 6000;
const slowDiskMs = [300, 4000] as const;

export abstract class BaseWorld<D extends BaseDevice> {
  abstract readonly plan: Plan;
  abstract readonly counts: { events: number; messages: number };
  /** Split it by name for each client or other concern. */
  readonly random: SeededRandom;
  readonly hash = new TraceHash();
  /** True time. */
  nowMs = 0;
  /** No more faults, loss or late messages. */
  isCalm = false;
  protected readonly diskRandom: SeededRandom;
  /** Until when a link is cut, by the indexes of sender and receiver. */
  protected readonly cutUntilMs: (number[] | undefined)[] = [];
  readonly #networkRandom: SeededRandom;
  readonly #heap = new EventHeap();
  readonly #trace: ((line: string) => void) | undefined;

  constructor(seed: string, trace: ((line: string) => void) | undefined) {
    this.random = new SeededRandom(seed);
    this.diskRandom = this.random.split('disks');
    this.#networkRandom = this.random.split('network');
    this.#trace = trace;
  }

  run(untilMs: number): void {
    while (this.#heap.nextMs <= untilMs) {
      const event = this.#heap.pop();
      if (event === undefined) break;
      this.nowMs = event.atMs;
      this.counts.events++;
      event.run();
    }
    this.nowMs = Math.max(this.nowMs, untilMs);
  }
  /** Runs in `ms` of true time, whatever happens to the devices. */
  schedule(ms: number, run: () => void): void {
    this.#heap.push(this.nowMs + ms, run);
  }
  /** Runs in `ms` unless the device's process has crashed by then; if it sleeps, when it wakes. */
  later(device: D, ms: number, run: () => void): void {
    const { life } = device;
    const now = (): void => {
      if (device.life !== life || !device.isUp) return;
      if (device.asleep) device.deferred.push(now);
      else run();
    };
    this.schedule(ms, now);
  }
  /** Adds a line to the trace, if there is one. */
  say(device: D | undefined, what: () => string): void {
    this.#trace?.(`${(this.nowMs / 1000).toFixed(3)} ${device?.member ?? '-'} ${what()}`);
  }

  /** `stops`: its monotonic clock stands still meanwhile. */
  sleep(device: D, forMs: number, stops: boolean): void {
    if (!device.isUp || device.asleep) return;
    device.asleep = true;
    if (stops) device.clock.stop();
    const { life } = device;
    this.say(device, () => `sleeps for ${forMs}`);
    this.schedule(forMs, () => {
      if (device.life === life) this.wake(device);
    });
  }
  wake(device: D): void {
    if (!device.asleep) return;
    device.asleep = false;
    device.clock.goOn();
    this.say(device, () => 'wakes');
    for (const run of device.deferred.splice(0)) run();
  }

  /** How long the device's next write takes. */
  protected writeMs(device: D, range?: readonly [number, number]): number {
    const [least, most] = range ?? (this.nowMs < device.slowDiskUntilMs ? slowDiskMs : this.plan.diskMs);
    return least + this.diskRandom.below(most - least + 1);
  }

  protected isLinkCut(from: number, to: number): boolean {
    return (this.cutUntilMs[from]?.[to] ?? 0) > this.nowMs;
  }
  /** After how long each copy of a message arrives, if any does. */
  protected delaysMs(from: number, to: number): readonly number[] {
    const random = this.#networkRandom;
    const { latencyMs, loss, duplicates, late } = this.plan;
    const chance = (share: number): boolean => !this.isCalm && random.fraction() < share;
    const pickDelayMs = (): number => {
      const delayMs = latencyMs[0] + random.below(latencyMs[1] - latencyMs[0] + 1) + random.fraction();
      return chance(late) ? delayMs + random.below(lateMs) : delayMs;
    };
    if (this.isLinkCut(from, to) || chance(loss)) return [];
    return chance(duplicates) ? [pickDelayMs(), pickDelayMs()] : [pickDelayMs()];
  }
  protected countDelivery(bytes: Uint8Array): void {
    this.counts.messages++;
    this.hash.time(this.nowMs);
    this.hash.bytes(bytes);
  }
}
