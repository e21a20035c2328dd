/**
 * Compares a clock with the changes that were made on this device. What the device wrote by itself, such as
 * its name or a repair, is no change: nobody waits for that to arrive.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { hasPersonalEdit } from '../../replica/documents/automatic-edits.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Jobs } from '../runtime/jobs.ts';

/** How much of this device's changes another disk is known to hold. */
export type Holding =
  | { readonly type: 'all' | 'none' }
  /** It has all those up to `untilMs`, by this device's clock. Undefined while that is read from the disk. */
  | { readonly type: 'some'; readonly untilMs: number | undefined };

export class OwnChanges {
  readonly replica: Replica;
  readonly #jobs: Jobs;
  readonly #changed: () => void;
  /** By log index: the times of batches that only the disk has. Undefined until they are read. */
  readonly #timesMs = new Map<number, number | undefined>();

  /** `changed`: a time has been read from the disk. */
  constructor(replica: Replica, jobs: Jobs, changed: () => void) {
    this.replica = replica;
    this.#jobs = jobs;
    this.#changed = changed;
  }

  get isEmpty(): boolean {
    return this.countBeyond(new Map()) === 0;
  }

  /** How many of this device's batches the clock lacks, up to the last change in each log. */
  countBeyond(clock: ReadonlyVectorClock): number {
    const counts = this.#logs().map(name => this.#lackedIn(name, clock));
    return counts.reduce((sum, count) => sum + count, Number(this.replica.isBatching));
  }

  holdingOf(clock: ReadonlyVectorClock = new Map()): Holding {
    if (this.countBeyond(clock) === 0) return { type: 'all' };
    const { batchLog } = this.replica;
    const logs = this.#logs();
    const held = logs.flatMap(name => {
      const sequence = this.#lastChangeIn(name, clock.get(name) ?? 0);
      return sequence < 0 ? [] : this.#timeAt(batchLog.logIndexIn(name, sequence));
    });
    if (held.length === 0) return { type: 'none' };
    const lacked = logs
      .filter(name => this.#lackedIn(name, clock) > 0)
      .map(name => this.#timeAt(batchLog.logIndexIn(name, clock.get(name) ?? 0)) ?? -Infinity);
    // Each tab has a log of its own, and one may have a gap before the other's last change.
    const earlier = held.flatMap(atMs => (atMs !== undefined && atMs <= Math.min(...lacked) ? atMs : []));
    return { type: 'some', untilMs: earlier.length === 0 ? undefined : Math.max(...earlier) };
  }

  #logs(): ReplicaId[] {
    const { replica } = this;
    return [...replica.clock.keys()].filter(name => replica.deviceOf(name) === replica.deviceId);
  }

  #lackedIn(name: ReplicaId, clock: ReadonlyVectorClock): number {
    const held = Math.max(clock.get(name) ?? 0, this.replica.baseOf(name));
    return Math.max(0, this.#lastChangeIn(name, Infinity) + 1 - held);
  }

  /** The sequence number of the last change among the first `count` batches, or -1. One that only the disk has counts. */
  #lastChangeIn(name: ReplicaId, count: number): number {
    const { batchLog, clock, delivered } = this.replica;
    // A log begins with its certificate.
    const first = Math.max(1, this.replica.baseOf(name));
    for (let sequence = Math.min(count, clock.get(name) ?? 0) - 1; sequence >= first; sequence--) {
      const batch = delivered.at(batchLog.logIndexIn(name, sequence));
      if (batch === undefined || hasPersonalEdit(batch)) return sequence;
    }
    return -1;
  }

  #timeAt(logIndex: number): number | undefined {
    const { delivered, history } = this.replica;
    const batch = delivered.at(logIndex);
    if (batch !== undefined || this.#timesMs.has(logIndex))
      return batch?.stamp.wallMs ?? this.#timesMs.get(logIndex);
    this.#timesMs.set(logIndex, undefined);
    void this.#jobs.attempt('reading the time of a change', async () => {
      const [read] = (await history?.readSome([logIndex])) ?? [];
      this.#timesMs.set(logIndex, read?.stamp.wallMs);
      this.#changed();
    });
    return undefined;
  }
}
