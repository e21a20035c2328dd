/** The two rate limiters of transient traffic. */

export const messagesPerSecond = 100;
export const burst = 200;
/** The network may hold messages back and deliver them together, so a receiver allows more at once. */
export const receivedBurst = 2 * burst;

/** Starts full. */
export class TokenBucket {
  readonly #perSecond: number;
  readonly #burst: number;
  #tokens: number;
  #filledMs = performance.now();

  constructor(perSecond: number, burst: number) {
    this.#perSecond = perSecond;
    this.#burst = burst;
    this.#tokens = burst;
  }

  tryAcquire(): boolean {
    const nowMs = performance.now();
    this.#tokens = Math.min(this.#burst, this.#tokens + ((nowMs - this.#filledMs) * this.#perSecond) / 1000);
    this.#filledMs = nowMs;
    if (this.#tokens < 1) return false;
    this.#tokens--;
    return true;
  }
}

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
