/** The rate limits of transient traffic. */
import type { Rate } from '../../base/token-buckets.ts';

export const sentRate: Rate = { perSecond: 100, burst: 200 };
/** The network may hold messages back and deliver them together, so a receiver allows more at once. */
export const receivedRate: Rate = { ...sentRate, burst: 2 * sentRate.burst };

/** Runs a job after each request, in a task of its own, and at most once in `gapMs`. */
export class Throttle {
  readonly #gapMs: number;
  readonly #job: () => void;
  #ranMs = -Infinity;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(gapMs: number, job: () => void) {
    this.#gapMs = gapMs;
    this.#job = job;
  }

  request(): void {
    this.#timer ??= setTimeout(
      () => {
        this.#timer = undefined;
        this.#ranMs = performance.now();
        this.#job();
      },
      Math.max(0, this.#ranMs + this.#gapMs - performance.now()),
    );
  }
  cancel(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
