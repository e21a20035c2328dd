/**
 * How much we trust ourselves (Lifeguard, section 3.1). If a tab's timers come late, or nobody answers it, it
 * also receives everybody else's messages late. So it blames itself first, and gives the others more time, up
 * to ninefold.
 *
 * Departure: this stretches suspicions too, where memberlist scales only its probes.
 */
import { healthScoreMax, lateTickMs } from './config.ts';

/** This many punctual ticks make up for a late one. */
const goodTicksWanted = 4;
/**
 * Late ticks alone make the score no worse than this. A hidden tab ticks once a second for hours,
 * and should not believe in ghosts for minutes.
 */
const lateScoreMax = 2;

export class LocalHealth {
  #score = 0;
  #goodTicks = 0;

  /** 0 means healthy. */
  get score(): number {
    return this.#score;
  }
  /** The factor for all timeouts. */
  get multiplier(): number {
    return 1 + this.#score;
  }

  worse(): void {
    this.#score = Math.min(healthScoreMax, this.#score + 1);
  }
  better(): void {
    this.#score = Math.max(0, this.#score - 1);
  }
  worst(): void {
    this.#score = healthScoreMax;
    this.#goodTicks = 0;
  }

  /** `gapMs`: the time since the last tick. */
  ticked(gapMs: number): void {
    if (gapMs > lateTickMs) {
      this.#goodTicks = 0;
      if (this.#score < lateScoreMax) this.worse();
    } else if (++this.#goodTicks >= goodTicksWanted) {
      this.#goodTicks = 0;
      this.better();
    }
  }
}
