/** One device of the generic world: its clocks, its disk, and its process while one runs. */
import type { MemberId } from '../../consensus/member.ts';
import type { GroupClock } from '../consensus/clock.ts';

export class Device<P, D> {
  /** Position in `world.devices`, and the number by which faults name it. */
  readonly index: number;
  /** Monotonic and wall clock; a process that needs either gets this as its `Clock` port. */
  readonly clock: GroupClock;
  readonly disk: D;
  process: P | undefined = undefined;
  /** Counts starts, so that events meant for an earlier process are dropped. */
  life = 0;
  /** Crash-stop: it never starts again, not even after healing. */
  isDead = false;
  asleep = false;
  slowDiskUntilMs = 0;
  /** Completes the write in progress. */
  finishWrite: (() => void) | undefined = undefined;
  /** The `nextTickMs` for which a timer is set. */
  timerMs = Infinity;
  /** Events that arrived while it slept. */
  readonly deferred: (() => void)[] = [];
  /** Callbacks of open requests. */
  readonly requests = new Map<number, (outcome: never) => void>();

  constructor(index: number, clock: GroupClock, disk: D) {
    this.index = index;
    this.clock = clock;
    this.disk = disk;
  }
  get member(): MemberId {
    return this.index + 1;
  }
  /** Forgets everything but the disk. */
  stop(): void {
    this.process = undefined;
    this.finishWrite = undefined;
    this.timerMs = Infinity;
    this.deferred.length = 0;
    this.requests.clear();
    this.asleep = false;
    this.clock.goOn();
  }
}
