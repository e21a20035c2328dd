/**
 * A clock that admits its error, like Spanner's TrueTime (Corbett et al. 2012, section 3): `now()`
 * returns an interval that contains the true time. A plain clock cannot say whether a timestamp has
 * passed everywhere; with this one, it has once `earliest` is beyond it.
 *
 * A round trip to a time source bounds the time from both sides (Cristian 1989), and the bounds move
 * apart by the assumed drift until the next one. Marzullo's intersection of all sources outvotes a
 * wrong minority. The caller does the round trips: this module sends nothing.
 */
import type { Clock } from '../base/ports.ts';

/** Milliseconds since 1970. A bound that is unknown is infinite. */
export type TimeInterval = readonly [earliest: number, latest: number];

/** The configuration of `IntervalClock`. */
export interface IntervalClockConfig {
  readonly clock: Clock;
  /** How many sources there are. Fewer than half of them may be wrong. */
  readonly sources: number;
  /** How far the device's clocks may run fast or slow, in parts per million. The default is 200. */
  readonly driftPpm?: number;
  /** An `earliest` that was stored before a restart. */
  readonly notBeforeMs?: number;
}

interface Reading {
  readonly monotonicMs: number;
  readonly wallMs: number;
  /** How many sleeps had been noticed. */
  readonly sleeps: number;
}
/** A source read its clock at some moment between `sent` and `received`. */
interface Sample {
  readonly interval: TimeInterval;
  readonly sent: Reading;
  readonly received: Reading;
}

/** If the wall clock and the monotonic clock disagree by more, the device slept or its clock was set. */
const jumpMs = 20;
/** Platforms round their clocks to a millisecond. */
const resolutionMs = 1;
const unbounded: TimeInterval = [-Infinity, Infinity];

/** A clock that returns an interval which contains the true time, as TrueTime does. */
export class IntervalClock {
  readonly #clock: Clock;
  readonly #drift: number;
  readonly #samples: (Sample | undefined)[];
  #earliest: number;
  #last: Reading;

  constructor({ clock, sources, driftPpm = 200, notBeforeMs = -Infinity }: IntervalClockConfig) {
    if (!Number.isInteger(sources) || sources < 1)
      throw new RangeError(`sources must be a whole number above 0; got ${sources}.`);
    if (!(driftPpm >= 0 && driftPpm < 1e6))
      throw new RangeError(`driftPpm must be at least 0 and below 1,000,000; got ${driftPpm}.`);
    this.#clock = clock;
    this.#drift = driftPpm / 1e6;
    this.#samples = Array.from({ length: sources }, () => undefined);
    this.#earliest = notBeforeMs;
    this.#last = { monotonicMs: clock.monotonicMs(), wallMs: clock.wallMs(), sleeps: 0 };
  }

  /**
   * Call just before asking source number `source` (from 0) for the time. Returns the function to
   * call with its answer, which returns false if the answer is no interval, or a newer one has come.
   */
  request(source: number): (answer: TimeInterval) => boolean {
    if (!Number.isInteger(source) || source < 0 || source >= this.#samples.length)
      throw new RangeError(`Sources are numbered 0 to ${this.#samples.length - 1}; got ${source}.`);
    const sent = this.#read();
    return ([earliest, latest]) => {
      const isStale = sent.monotonicMs < (this.#samples[source]?.sent.monotonicMs ?? -Infinity);
      if (isStale || !(earliest <= latest) || earliest === Infinity || latest === -Infinity) return false;
      this.#samples[source] = { interval: [earliest, latest], sent, received: this.#read() };
      return true;
    };
  }

  /** `earliest` never goes back. `latest` is infinite until a majority answers, and again after a sleep. */
  now(): TimeInterval {
    const now = this.#read();
    const intervals = this.#samples.map(sample => (sample ? this.#advance(sample, now) : unbounded));
    const [earliest, latest] = intersect(intervals, Math.floor(intervals.length / 2) + 1);
    this.#earliest = Math.max(this.#earliest, earliest);
    return [this.#earliest, latest < this.#earliest ? Infinity : latest];
  }

  /** The monotonic clock may stand still while the device sleeps; only the wall clock shows that. */
  #read(): Reading {
    const [monotonicMs, wallMs, last] = [this.#clock.monotonicMs(), this.#clock.wallMs(), this.#last];
    const elapsedMs = monotonicMs - last.monotonicMs;
    const hasJumped = Math.abs(wallMs - last.wallMs - elapsedMs) > jumpMs + 2 * this.#drift * elapsedMs;
    return (this.#last = { monotonicMs, wallMs, sleeps: last.sleeps + Number(hasJumped) });
  }
  #advance({ interval, sent, received }: Sample, now: Reading): TimeInterval {
    const leastMs = Math.max(0, now.monotonicMs - received.monotonicMs - resolutionMs) / (1 + this.#drift);
    // The wall clock counts naps that are too short to be noticed as a sleep.
    const elapsedMs = Math.max(now.monotonicMs - sent.monotonicMs, now.wallMs - sent.wallMs);
    const mostMs = now.sleeps > sent.sleeps ? Infinity : (elapsedMs + resolutionMs) / (1 - this.#drift);
    return [Math.floor(interval[0] + leastMs), Math.ceil(interval[1] + mostMs)];
  }
}

/** Marzullo (1984): the smallest interval around all points that lie in `quorum` of the intervals. */
function intersect(intervals: readonly TimeInterval[], quorum: number): TimeInterval {
  const agreed = intervals
    .flat()
    .filter(point => intervals.filter(([from, to]) => from <= point && point <= to).length >= quorum);
  return agreed.length === 0 ? unbounded : [Math.min(...agreed), Math.max(...agreed)];
}
