/**
 * Virtual time for code that uses promises. Every port answers from memory, so once the microtasks
 * have run, nothing happens before the next timer. A seed decides all keys and delays.
 */
import { nextTick } from 'node:process';
import { SeededRandom } from '../../base/random.ts';
import type { System } from '../../space/runtime/platform.ts';
import { must } from '../checker.ts';
import { EventHeap } from '../../base/event-heap.ts';
import { VirtualHost } from './host.ts';
import { VirtualNetwork } from './network.ts';
import { longLogBatches } from '../../replica/history/history.ts';

const eventsMax = 2_000_000;

/** Node empties the microtask queue before it runs a tick that a microtask has asked for. */
const microtasksDone = (): Promise<void> => new Promise(resolve => nextTick(resolve));

export class VirtualWorld {
  readonly random: SeededRandom;
  readonly system: System;
  readonly network: VirtualNetwork;
  readonly host: VirtualHost;
  /** For the devices that open from now on. Lower it to get packs from a few edits. */
  /** Whether members run merge repair, and how often it has changed a text. */
  repairs = false;
  repairCount = 0;
  longLogBatches = longLogBatches;
  /** The longest that a disk operation stalls. With 0, disks take fixed times. */
  diskStallMs = 0;
  nowMs = 0;
  /** Added to the wall clock alone, so that weeks can pass for open devices without running each timer. */
  skippedMs = 0;
  events = 0;
  /** Bugs that background jobs have reported. The first ends the story. */
  readonly errors: Error[] = [];
  readonly #timers = new EventHeap();
  readonly #pauses: Promise<unknown>[] = [];

  constructor(seed: number | string) {
    const random = (this.random = new SeededRandom(seed));
    this.system = {
      random,
      clock: {
        monotonicMs: () => this.nowMs,
        wallMs: () => Date.UTC(2030, 0) + this.skippedMs + Math.floor(this.nowMs),
      },
      randomBytes: length => Uint8Array.from({ length }, () => random.below(256)),
      reportError: error => void this.errors.push(error),
      after: (ms, run) => {
        let isCancelled = false;
        this.#timers.push(this.nowMs + Math.max(1, ms), () => isCancelled || run());
        return () => (isCancelled = true);
      },
    };
    this.network = new VirtualNetwork(this.system);
    this.host = new VirtualHost(this.system.clock);
  }

  /** Like `system.after`, but without a least delay. */
  at(atMs: number, run: () => void): void {
    this.#timers.push(atMs, run);
  }
  sleep(ms: number): Promise<void> {
    return new Promise(resolve => void this.system.after(ms, resolve));
  }

  /** Stops time until `work` is done, for what does not answer from memory. */
  pauseFor(work: Promise<unknown>): void {
    this.#pauses.push(work);
  }

  /** Advances time until `story` has settled. */
  async run<Value>(story: () => Promise<Value>): Promise<Value> {
    const settled = new AbortController();
    const outcome = story().finally(() => settled.abort());
    outcome.catch(() => undefined);
    await Promise.resolve().then(microtasksDone);
    while (!settled.signal.aborted && this.errors.length === 0) {
      if (this.#pauses.length > 0) {
        await Promise.all(this.#pauses.splice(0)).then(microtasksDone);
        continue;
      }
      const event = this.#timers.pop();
      must(event !== undefined && ++this.events < eventsMax, 'every wait ends', () => 'the story is stuck');
      this.nowMs = event?.atMs ?? NaN;
      event?.run();
      await microtasksDone();
    }
    const [error] = this.errors;
    if (error !== undefined) throw error;
    return outcome;
  }
}
