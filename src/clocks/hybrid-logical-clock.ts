/**
 * Hybrid logical clock (Kulkarni, Demirbas, Madappa, Avva, Leone 2014, figure 5): stamps close to
 * wall time that still respect causality. A wall clock alone goes backwards and disagrees between
 * devices; a Lamport clock alone says nothing to a person.
 *
 * Departures: `observe` only takes the maximum, where the paper counts the receipt as an event. Later
 * stamps respect causality either way; `stamp` after it gives the paper's numbers. And we never follow a stamp that is further ahead than `clockDriftMaxMs`, so one device
 * with a wrong clock cannot drag the whole space into the future. But its writes must still be
 * replaceable: `stampOver` beats the overwritten stamp, and our own clock does not follow it.
 *
 * Stamps are finite, so there is a last one, and anyone can write it. Nothing comes after it:
 * `nextHybridTime(lastHybridTime)` is itself. So a register must settle writes with that stamp by
 * causality, as src/crdt/registers/lww-register.ts does.
 */
import { checkType } from '../base/arguments.ts';
import type { Reader, Writer } from '../base/codec.ts';
import { clockDriftMaxMs, stampLogicalMax, stampWallMsMax } from '../base/limits.ts';

/** A timestamp of a hybrid logical clock. */
export interface HybridTime {
  /**
   * Milliseconds since 1970, the highest wall time seen; whole, `0 <= wallMs <= stampWallMsMax`.
   */
  readonly wallMs: number;
  /** Distinguishes stamps within one millisecond; whole, `0 <= logical <= stampLogicalMax`. */
  readonly logical: number;
}

/** The highest possible stamp. */
export const lastHybridTime: HybridTime = { wallMs: stampWallMsMax, logical: stampLogicalMax };

export function isLastHybridTime(stamp: HybridTime): boolean {
  return compareHybridTime(stamp, lastHybridTime) === 0;
}

/** Orders by wall-clock time, then by logical counter; negative if `a` is earlier. */
export function compareHybridTime(a: HybridTime, b: HybridTime): number {
  return a.wallMs - b.wallMs || a.logical - b.logical;
}

/**
 * Whether both parts are in the range that every replica accepts. This says nothing about drift.
 */
export function isHybridTime({ wallMs, logical }: HybridTime): boolean {
  return isWhole(wallMs, stampWallMsMax) && isWhole(logical, stampLogicalMax);
}

/** The stamp just after `time`, within the range; for the last one, itself. */
export function nextHybridTime({ wallMs, logical }: HybridTime): HybridTime {
  if (logical < stampLogicalMax) return { wallMs, logical: logical + 1 };
  return wallMs < stampWallMsMax ? { wallMs: wallMs + 1, logical: 0 } : lastHybridTime;
}

export function writeHybridTime(writer: Writer, { wallMs, logical }: HybridTime): void {
  writer.varUint(wallMs).varUint(logical);
}

/** Refuses stamps that are out of range. */
export function readHybridTime(reader: Reader): HybridTime {
  return { wallMs: reader.varUint(stampWallMsMax), logical: reader.varUint(stampLogicalMax) };
}

/** A logical clock that stays close to wall-clock time. */
export class HybridLogicalClock {
  #last: HybridTime = { wallMs: 0, logical: 0 };

  /** The latest stamp that was given out or followed. */
  get last(): HybridTime {
    return this.#last;
  }

  /**
   * A stamp for something that happens here now, later than every stamp given out or followed
   * before. A wall clock outside the range of stamps counts as its nearest end.
   */
  stamp(wallMs: number): HybridTime {
    checkType('wallMs', wallMs, 'number');
    const whole = Math.min(Math.max(0, Math.floor(wallMs)), stampWallMsMax);
    this.#last = whole > this.#last.wallMs ? { wallMs: whole, logical: 0 } : nextHybridTime(this.#last);
    return this.#last;
  }

  /**
   * A stamp for a write over one that is stamped `overwritten`: the later of our own clock and one
   * step after it. So it is later than `overwritten`, unless that is the last possible stamp. Our
   * own clock follows it only within `clockDriftMaxMs`.
   */
  stampOver(overwritten: HybridTime | undefined, wallMs: number): HybridTime {
    if (overwritten === undefined) return this.stamp(wallMs);
    this.observe(overwritten, wallMs);
    const own = this.stamp(wallMs);
    return compareHybridTime(own, overwritten) > 0 ? own : nextHybridTime(overwritten);
  }

  /**
   * Follows a stamp from elsewhere. False if it did not: the stamp lies too far in the future, or
   * its logical part is out of range. A logical part near 2^53 would push later stamps beyond what
   * a batch can carry.
   */
  observe(stamp: HybridTime, wallMs: number): boolean {
    if (stamp.wallMs > wallMs + clockDriftMaxMs || !isHybridTime(stamp)) return false;
    if (compareHybridTime(stamp, this.#last) > 0) this.#last = stamp;
    return true;
  }
}

function isWhole(value: number, max: number): boolean {
  return Number.isSafeInteger(value) && value >= 0 && value <= max;
}
