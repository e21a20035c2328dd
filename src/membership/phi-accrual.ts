/**
 * How long to wait for a heartbeat: the phi accrual failure detector (Hayashibara et al., *The phi
 * accrual failure detector*, 2004, section 4).
 *
 * A fixed timeout is too short on a bad line and too long on a good one. Phi says how improbable a
 * silence is on this line. The intervals between the last heartbeats give a normal distribution,
 * and phi is −log10 of the chance that an interval takes even longer. So one in ten intervals
 * reaches phi 1, and one in a hundred million reaches phi 8.
 *
 * Three things are as in Pekko. A logistic function approximates the tail of the normal
 * distribution. Its absolute error is below 0.014 %, but far out it overstates phi: it gives 8 where the
 * normal tail is one in 11.5 million. The deviation has a floor, since a perfectly regular link would
 * condemn the first late timer. And a pause is added to the mean, so the odds above hold only beyond it.
 *
 * Further departures. Times are whole milliseconds, so sums are exact. One formula stays finite for any
 * silence. After sleep the window starts afresh (`reset`), since what we missed while we slept says
 * nothing about the line. Outages are not sampled unless they keep coming (`sampleBelow`). And a sample
 * is capped at three deviations.
 */
import { checkType } from '../base/arguments.ts';
import { assert } from '../base/assert.ts';

/** The configuration of the phi-accrual failure detector. */
export interface PhiConfig {
  /** How many intervals are remembered. */
  readonly windowMax: number;
  readonly deviationMinMs: number;
  readonly pauseMs: number;
  /** The assumed interval before any was seen; its deviation is a quarter of it. */
  readonly firstIntervalMs: number;
  /**
   * An interval that ends a silence this improbable is no sample: it was an outage, and would
   * excuse the next one. From the third in a row on, the line has become slower, and the window
   * begins anew with the shortest of them.
   */
  readonly sampleBelow: number;
}

/** What judges a silence: this, or something to compare with it. */
export type FailureDetector = Pick<PhiAccrual, 'heardMs' | 'heartbeat' | 'alive' | 'reset' | 'phi'>;

/** The weight of the assumed interval: as much as this many real ones. */
const firstSamples = 16;
/** More improbable intervals in a row than this are no outages, but a slower line. */
const outagesMax = 2;

/**
 * Phi after a silence of `elapsedMs`, for intervals with this mean and deviation. At least 0, and
 * finite.
 */
export function phiOf(elapsedMs: number, meanMs: number, deviationMs: number): number {
  assert(deviationMs > 0, 'a deviation of 0 makes every delay impossible');
  const y = (elapsedMs - meanMs) / deviationMs;
  // −log10(e / (1 + e)) with e = exp(−x) is log10(1 + exp(x)); beyond 30 the 1 is lost in a double
  // anyway.
  const x = y * (1.5976 + 0.070566 * y * y);
  return x > 30 ? x / Math.LN10 : Math.log10(1 + Math.exp(x));
}

/**
 * A failure detector that turns the silence since the last heartbeat into a level of suspicion.
 *
 * @group Start here
 * @example
 * ```ts
 * import { PhiAccrual } from 'peerloom/gossip';
 *
 * const config = { windowMax: 100, deviationMinMs: 100, pauseMs: 0, firstIntervalMs: 1000, sampleBelow: 8 };
 * const detector = new PhiAccrual(config, 0);
 * for (let second = 1; second <= 200; second++) detector.heartbeat(1000 * second);
 * console.log(detector.phi(201_000) > 8); // false
 * console.log(detector.phi(202_000) > 8); // true
 * ```
 */
export class PhiAccrual {
  readonly #config: PhiConfig;
  #intervals: number[] = [];
  #next = 0;
  #sum = 0;
  #squares = 0;
  #heardMs: number;
  /** Whether we saw the heartbeat that began the present interval. */
  #began = false;
  /** The latest intervals, while each of them has reached `sampleBelow`. */
  #outages: number[] = [];

  constructor(config: PhiConfig, nowMs: number) {
    for (const name of ['windowMax', 'deviationMinMs', 'pauseMs', 'firstIntervalMs', 'sampleBelow'] as const)
      checkType(name, config[name], 'number');
    this.#config = config;
    this.#heardMs = nowMs;
    this.reset(nowMs);
  }

  /** When the last sign of life came. */
  get heardMs(): number {
    return this.#heardMs;
  }

  heartbeat(nowMs: number): void {
    const intervalMs = Math.round(nowMs - this.#heartbeatMs);
    if (this.phi(nowMs) < this.#config.sampleBelow) {
      this.#outages = [];
      if (this.#began && intervalMs >= 0) this.#sample(Math.min(intervalMs, this.#intervalMaxMs));
    } else if (this.#began && this.#outages.push(intervalMs) > outagesMax)
      this.#assume(Math.min(...this.#outages));
    this.#heartbeatMs = nowMs;
    this.#began = true;
    this.alive(nowMs);
  }
  #heartbeatMs = 0;

  /** A sign of life that is no heartbeat. It says nothing about how often those come. */
  alive(nowMs: number): void {
    checkType('nowMs', nowMs, 'number');
    this.#heardMs = Math.max(this.#heardMs, nowMs);
  }

  /** Forgets what it knows about the line, and takes `nowMs` as a sign of life. */
  reset(nowMs: number): void {
    checkType('nowMs', nowMs, 'number');
    this.#assume(this.#config.firstIntervalMs);
    this.#heardMs = nowMs;
    this.#began = false;
  }
  /**
   * Begins a window with this mean, and a quarter of it as the deviation. It has enough samples that one hiccup
   * does not excuse a long silence.
   */
  #assume(intervalMs: number): void {
    this.#intervals = [];
    this.#outages = [];
    this.#next = this.#sum = this.#squares = 0;
    for (let n = 0; n < firstSamples / 2; n++) {
      this.#sample(Math.round(intervalMs * 0.75));
      this.#sample(Math.round(intervalMs * 1.25));
    }
  }

  get meanMs(): number {
    return this.#sum / this.#intervals.length;
  }
  get deviationMs(): number {
    const { meanMs } = this;
    const variance = Math.max(0, this.#squares / this.#intervals.length - meanMs * meanMs);
    return Math.max(this.#config.deviationMinMs, Math.sqrt(variance));
  }

  /**
   * The cap on a sample. Other messages also count as signs of life, so an interval between heartbeats can be
   * long without counting as an outage. A single 5 s sample among a hundred would widen the deviation enough
   * to delay the next suspicion by about 2 s. Capping at three deviations prevents that, and the estimate can
   * still grow if the link gets worse.
   */
  get #intervalMaxMs(): number {
    return Math.round(this.meanMs + this.#config.pauseMs + 3 * this.deviationMs);
  }

  /** `patience`: multiplies the allowed pause, and is at least 1; see local-health.ts. */
  phi(nowMs: number, patience = 1): number {
    checkType('nowMs', nowMs, 'number');
    const elapsedMs = nowMs - this.#heardMs;
    // Most silences are below half a pause, and not worth a logarithm.
    if (elapsedMs <= this.#config.pauseMs / 2) return 0;
    return phiOf(elapsedMs, this.meanMs + this.#config.pauseMs * patience, this.deviationMs);
  }

  #sample(intervalMs: number): void {
    const gone = this.#intervals[this.#next];
    if (gone !== undefined) {
      this.#sum -= gone;
      this.#squares -= gone * gone;
    }
    this.#intervals[this.#next] = intervalMs;
    this.#next = (this.#next + 1) % this.#config.windowMax;
    this.#sum += intervalMs;
    this.#squares += intervalMs * intervalMs;
  }
}
