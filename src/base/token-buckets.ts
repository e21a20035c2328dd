/**
 * Token buckets: so many tokens at once, and so many per second. The obvious bucket keeps a count and a time,
 * and adds what has flowed in since. This one keeps a single number: the instant at which it will be full
 * again. (That is the generic cell rate algorithm of ITU-T I.371, which calls the instant the "theoretical
 * arrival time".) Taking tokens moves the instant ahead. If that would move it further ahead than a whole
 * burst, the tokens are refused. A bucket whose instant has passed is as good as a new one, so it can be
 * forgotten.
 *
 * Pure and synchronous: the clock is injected.
 */
export interface Rate {
  /** The tokens in a full bucket. */
  readonly burst: number;
  readonly perSecond: number;
}

export class TokenBucket {
  #fullAtMs = -Infinity;

  /**
   * Returns 0 if the tokens were taken. Otherwise nothing is taken, and the result says in how many
   * milliseconds it would work.
   */
  take({ burst, perSecond }: Rate, tokens: number, nowMs: number): number {
    // Counts relative to now: with an absolute time, rounding would cost a full bucket its last
    // token.
    const missingMs = Math.max(this.#fullAtMs - nowMs, 0) + (1000 * tokens) / perSecond;
    const overMs = missingMs - (1000 * burst) / perSecond;
    if (overMs > 0) return overMs;
    this.#fullAtMs = nowMs + missingMs;
    return 0;
  }
}

/**
 * One bucket per key, for at most `keysMax` keys: beyond that, the one that was used longest ago is
 * forgotten.
 */
export class TokenBuckets {
  readonly #rate: Rate;
  readonly #keysMax: number;
  /** In the order of their latest use. */
  readonly #buckets = new Map<string, TokenBucket>();

  constructor(rate: Rate, keysMax: number) {
    this.#rate = rate;
    this.#keysMax = keysMax;
  }

  get size(): number {
    return this.#buckets.size;
  }

  take(key: string, tokens: number, nowMs: number): number {
    return this.of(key).take(this.#rate, tokens, nowMs);
  }

  /** The key's bucket, which counts as used now. */
  of(key: string): TokenBucket {
    const bucket = this.#buckets.get(key) ?? new TokenBucket();
    this.#buckets.delete(key);
    this.#buckets.set(key, bucket);
    if (this.#buckets.size > this.#keysMax) {
      const [quietest] = this.#buckets.keys();
      if (quietest !== undefined) this.#buckets.delete(quietest);
    }
    return bucket;
  }
}
