/**
 * How many devices have everything that is here. Every screen that mentions copies uses this one number.
 *
 * A strict count would fall with each letter that anybody types, and rise again up to two seconds later, when
 * the last disk has confirmed it: "no full copies" while two people happily write. So what has come in the
 * last seconds is counted apart. A device that is there and lacks only that is not behind: the changes are
 * *on their way* to it, and the screen shows that instead of a number. The number falls only for a device
 * that lacks something for longer, or that is not there.
 */
import type { DeviceId, ReplicaId } from '../base/ids.ts';
import type { ReadonlyVectorClock } from '../clocks/vector-clock.ts';
import type { BatchLog } from '../sync/batch-log.ts';
import type { Copies } from './peers/devices.ts';

/**
 * An acknowledgement waits for a disk, for about a second at most. It reaches those who wrote
 * nothing within another second.
 */
export const freshMs = 3000;

/** Another device of the space. It has a certificate in some log, whether we have connected to it or not. */
export interface DeviceStatus {
  readonly deviceId: DeviceId;
  /** The replicas of its tabs, past ones included. */
  readonly replicaIds: readonly ReplicaId[];
  /**
   * How many of our changes its disk is not known to hold; undefined if it has not acknowledged anything
   * since we opened.
   */
  readonly lacks: number | undefined;
  /** It is there, and lacks only what has come in the last seconds. */
  readonly isCatchingUp: boolean;
}

export interface FullCopies extends Copies {
  /** Devices that will count in a moment, this one included. */
  readonly coming: number;
}

/** `isStoring`: our disk accepts writes. */
export function fullCopiesOf(
  devices: readonly DeviceStatus[],
  isWhole: boolean,
  isStoring: boolean,
): FullCopies {
  return {
    holding: Number(isWhole) + devices.filter(({ lacks }) => lacks === 0).length,
    known: 1 + devices.length,
    coming: Number(!isWhole && isStoring) + devices.filter(({ isCatchingUp }) => isCatchingUp).length,
  };
}

/** What the log had a while ago, and so what has come since. */
export class FreshBatches {
  readonly #log: Pick<BatchLog, 'delivered' | 'nameOf'>;
  /** How long the log was at some ticks. The first entry is the last one that is old enough. */
  readonly #marks: { readonly atMs: number; readonly length: number }[] = [];

  constructor(log: Pick<BatchLog, 'delivered' | 'nameOf'>) {
    this.#log = log;
  }

  /** Called a few times a second. */
  tick(nowMs: number): void {
    const { length } = this.#log.delivered;
    // Whatever the first tick finds was on the disk.
    if (this.#marks.length === 0) this.#marks.push({ atMs: -Infinity, length });
    if (this.#marks.at(-1)?.length !== length) this.#marks.push({ atMs: nowMs, length });
    while ((this.#marks[1]?.atMs ?? Infinity) <= nowMs - freshMs) this.#marks.shift();
  }

  /**
   * Whether the `lacks` batches that `clock` does not cover are all fresh. Reads fresh batches only, however
   * many logs there are.
   */
  areAll(lacks: number, clock: ReadonlyVectorClock): boolean {
    const { delivered } = this.#log;
    const from = this.#marks[0]?.length ?? 0;
    if (lacks > delivered.length - from) return false;
    let fresh = 0;
    for (let at = from; at < delivered.length; at++) {
      const batch = delivered.at(at);
      if (batch !== undefined && (clock.get(this.#log.nameOf(batch)) ?? 0) <= batch.sequence) fresh++;
    }
    return fresh >= lacks;
  }
}
