/**
 * The world of a Raft group, with what only Raft has: joint changes, priority, and logs that can be emptied.
 */
import {
  emptyConfiguration,
  isJoint,
  membersOf,
  type Configuration,
} from '../../consensus/raft/configuration.ts';
import { Driver, foundingLog, raft, type DriverConfig } from '../../consensus/raft/driver.ts';
import type { EngineDriverConfig } from '../../consensus/driver/driver.ts';
import type { LogChange } from '../../consensus/raft/log-change.ts';
import type { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import { Device } from './device.ts';
import { LogChecker } from './log-checker.ts';
import type { GroupFault, GroupPlan } from './plan.ts';
import { inflictOnRaft, mayLoseLog } from './raft-faults.ts';
import { GroupWorld } from './world.ts';

export class RaftDevice extends Device<LogChange, MemoryLogStorage, Driver> {
  priority: number | undefined = undefined;
  /** It was removed, and has forgotten its log; late messages may still rely on that log. */
  cleared = false;
  /**
   * What was committed when it forgot its log: until it has that again, a copy that was counted is
   * missing.
   */
  mustReach = 0;
  /** The last configuration that it led with. */
  ledConfiguration: Configuration | undefined = undefined;

  override loseStore(disk: MemoryLogStorage): void {
    super.loseStore(disk);
    this.cleared = false;
    this.mustReach = 0;
  }
}

export class RaftWorld extends GroupWorld<LogChange, MemoryLogStorage, Driver, RaftDevice> {
  override readonly logs: LogChecker;
  /** What happens as soon as a leader has applied a joint configuration. */
  ofNextJoint: ((device: RaftDevice) => void) | undefined = undefined;
  /** What happens as soon as a leader has applied a change of its own. */
  ofNextChange: ((device: RaftDevice) => void) | undefined = undefined;

  constructor(plan: GroupPlan, trace?: (line: string) => void) {
    super(plan, raft, (index, clock, disk) => new RaftDevice(index, clock, disk), trace);
    const founded = foundingLog(this.founders).snapshot?.configuration ?? emptyConfiguration;
    this.logs = new LogChecker(this.devices, founded, entry => {
      const isChange = entry.type === 'configuration';
      this.committed(entry.index, isChange ? new Uint8Array(0) : entry.data, isChange);
    });
    this.begin();
  }

  override inflict(fault: GroupFault, device: RaftDevice): void {
    inflictOnRaft(this, fault, device);
  }
  override mayLose(device: RaftDevice): boolean {
    return mayLoseLog(this, device);
  }
  override isMember({ member }: RaftDevice): boolean {
    return membersOf(this.leader?.driver?.configuration ?? emptyConfiguration).has(member);
  }
  override describe(driver: Driver): string {
    const { role, term, commitIndex, lastIndex, configuration } = driver.status();
    const voters = [configuration.incoming, configuration.outgoing].map(half => half.join()).join('|');
    return `${role} ${term} ${driver.machine.index}/${commitIndex}/${lastIndex} [${voters}]`;
  }
  override calm(device: RaftDevice): void {
    super.calm(device);
    device.priority = undefined;
    device.driver?.setPriority(undefined);
  }

  protected override member({ priority, disk, clock }: RaftDevice, config: EngineDriverConfig): Driver {
    const { messageBytesMax } = config;
    const own: DriverConfig = {
      ...config,
      ...(messageBytesMax === undefined ? {} : { inflightBytesMax: 4 * messageBytesMax }),
      ...(priority === undefined ? {} : { priority }),
    };
    return new Driver(own, disk.stored(), clock.monotonicMs());
  }
  protected override leads(device: RaftDevice): void {
    const { driver } = device;
    if (driver === undefined) return;
    if (driver.configuration !== device.ledConfiguration) {
      const isChanged = device.ledEra === driver.term;
      device.ledConfiguration = driver.configuration;
      if (isChanged && !this.isCalm) {
        this.ofNextChange?.(device);
        this.ofNextChange = undefined;
      }
    }
    if (this.ofNextJoint !== undefined && !this.isCalm && isJoint(driver.configuration)) {
      this.ofNextJoint(device);
      this.ofNextJoint = undefined;
    }
  }
  protected override onStoreLost(device: RaftDevice): void {
    if (!device.cleared) super.onStoreLost(device);
    // As its interface would: it comes back as another member.
    this.schedule(0, () => {
      if (!device.cleared) return;
      this.loseStore(device);
      this.start(device);
    });
  }
}
