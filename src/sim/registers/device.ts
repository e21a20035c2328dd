/** One device: its clock, its disk, and the member that runs on it, if one does. */
import type { SeededRandom } from '../../base/random.ts';
import { Registers } from '../../consensus/caspaxos/registers.ts';
import { MemoryRegisters, type RegisterChange } from '../../consensus/caspaxos/storage.ts';
import type { ProposerMode } from '../../consensus/caspaxos/proposer.ts';
import type { GroupClock } from '../consensus/clock.ts';

export class RegisterDevice {
  readonly index: number;
  readonly clock: GroupClock;
  readonly disk = new MemoryRegisters();
  registers: Registers | undefined = undefined;
  /** Counts starts, so that what was meant for an earlier one is known. */
  life = 0;
  writing: readonly RegisterChange[] | undefined = undefined;
  asleep = false;
  /** What came while it slept. */
  readonly deferred: (() => void)[] = [];
  slowDiskUntilMs = 0;

  constructor(index: number, clock: GroupClock) {
    this.index = index;
    this.clock = clock;
  }
  get member(): number {
    return this.index + 1;
  }
  start(members: readonly number[], mode: ProposerMode, random: SeededRandom): Registers {
    this.life++;
    this.registers = new Registers({ id: this.member, members, random, mode }, this.disk);
    return this.registers;
  }
  stop(): void {
    this.registers = undefined;
    this.writing = undefined;
    this.deferred.length = 0;
    this.asleep = false;
    this.clock.goOn();
  }
}
