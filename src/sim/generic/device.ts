/** One device of the generic world: its clocks, its disk, and its process while one runs. */
import type { MemberId } from '../../consensus/member.ts';
import type { GroupClock } from '../consensus/clock.ts';

export abstract class BaseDevice<Disk = unknown> {
  /** Position in `world.devices`, and the number by which faults name it. */
  readonly index: number;
  /** Monotonic and wall clock; a process that needs either gets this as its `Clock` port. */
  readonly clock: GroupClock;
  member: MemberId;
  disk: Disk;
  abstract readonly isUp: boolean;
  /** Counts starts, so that events meant for an earlier process are dropped. */
  life = 0;
  asleep = false;
  slowDiskUntilMs = 0;
  /** Events that arrived while it slept. */
  readonly deferred: (() => void)[] = [];

  constructor(index: number, clock: GroupClock, disk: Disk) {
    this.index = index;
    this.clock = clock;
    this.member = index + 1;
    this.disk = disk;
  }
  /** Forgets everything but the disk. */
  stop(): void {
    this.deferred.length = 0;
    this.asleep = false;
    this.clock.goOn();
  }
}

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the world both sets and reads the field
export class Device<P, D> extends BaseDevice<D> {
  process: P | undefined = undefined;
  /** Crash-stop: it never starts again, not even after healing. */
  isDead = false;
  /** Completes the write in progress. */
  finishWrite: (() => void) | undefined = undefined;
  /** The `nextTickMs` for which a timer is set. */
  timerMs = Infinity;
  /** Callbacks of open requests. */
  readonly requests = new Map<number, (outcome: never) => void>();

  get isUp(): boolean {
    return this.process !== undefined;
  }
  override stop(): void {
    this.process = undefined;
    this.finishWrite = undefined;
    this.timerMs = Infinity;
    this.requests.clear();
    super.stop();
  }
}
