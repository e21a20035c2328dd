/**
 * The world of a Multi-Paxos group. The number of slots in flight is picked from the seed, and is often
 * small.
 */
import { SeededRandom } from '../../base/random.ts';
import type { MemberId } from '../../consensus/member.ts';
import { multiPaxos, type MultiPaxosDriver } from '../../consensus/multi-paxos/driver.ts';
import { unknownMembers, votersAt } from '../../consensus/multi-paxos/members.ts';
import type { MemorySlots, SlotChange } from '../../consensus/multi-paxos/slots.ts';
import { Device } from './device.ts';
import { leadersGo } from './faults.ts';
import type { GroupFault, GroupPlan } from './plan.ts';
import { SlotChecker } from './slot-checker.ts';
import { votersAfter, votersLeast } from './voter-changes.ts';
import { GroupWorld } from './world.ts';

export type MultiPaxosDevice = Device<SlotChange, MemorySlots, MultiPaxosDriver>;
type Change = Extract<GroupFault, { type: 'change' }>;

const windows = [2, 4, 8, 32] as const;

export class MultiPaxosWorld extends GroupWorld<SlotChange, MemorySlots, MultiPaxosDriver> {
  override readonly logs: SlotChecker;

  constructor(plan: GroupPlan, trace?: (line: string) => void) {
    const window = windows[new SeededRandom(`window ${plan.seed}`).below(windows.length)];
    super(plan, multiPaxos(window), (index, clock, disk) => new Device(index, clock, disk), trace);
    const founded = this.kind.founded(this.founders).snapshot?.members ?? unknownMembers;
    this.logs = new SlotChecker(this.devices, founded, (index, value) => {
      const isChange = value.type === 'members';
      this.committed(index, isChange ? new Uint8Array(0) : value.data, isChange);
    });
    this.begin();
  }

  override inflict(fault: GroupFault): void {
    // Multi-Paxos has no leadership transfer.
    if (fault.type === 'hand-over') leadersGo(this);
    if (fault.type !== 'change') return;
    const leaders = this.devices.filter(({ driver, asleep }) => driver?.isLeader === true && !asleep);
    // A leader that may not know yet that it is deposed, or the next one in its first moment.
    const leader = leaders[Math.floor(fault.atMs) % Math.max(1, leaders.length)];
    if (leader === undefined || fault.other % 2 === 0)
      this.askNextLeader(next => {
        this.#change(fault, next);
      });
    if (leader !== undefined) this.#change(fault, leader);
  }
  #change(fault: Change, leader: MultiPaxosDevice): void {
    const { driver } = leader;
    const [one, other] = [this.devices[fault.device]?.member, this.devices[fault.other]?.member];
    if (driver === undefined || one === undefined || other === undefined) return;
    const voters = votersAt(driver.members, driver.decidedTo + driver.members.window);
    const isPresent = (member: MemberId): boolean => this.devices.some(device => device.member === member);
    const after = votersAfter(fault, voters, [one, other], isPresent);
    if (after === undefined) return;
    this.say(leader, () => `proposes voters ${after.join()}`);
    const { result, effects } = driver.changeVoters(after);
    this.did(leader, effects);
    // The group's host adds it again.
    if (result.ok && fault.kind === 'readd')
      this.schedule(this.electionMs, () => {
        const next = this.leader;
        if (next !== undefined && !next.asleep && !this.isCalm)
          this.#change({ ...fault, kind: 'add-voter' }, next);
      });
  }

  /** One store at a time, and only if a majority is left without it in every configuration. */
  override mayLose({ member }: MultiPaxosDevice): boolean {
    const present = new Set(this.devices.map(device => device.member));
    return this.#votersAnywhere().every(
      voters =>
        voters.every(voter => present.has(voter)) &&
        (!voters.includes(member) || voters.length >= votersLeast),
    );
  }
  #votersAnywhere(): readonly (readonly MemberId[])[] {
    return this.devices.flatMap(({ driver, disk }) => {
      const known = (driver?.members ?? disk.members).voters.map(({ ids }) => ids);
      // An accepted change may still take effect.
      const accepted = disk.from(0).flatMap(({ value }) => (value.type === 'members' ? [value.voters] : []));
      return [...known, ...accepted];
    });
  }
  override isMember({ member }: MultiPaxosDevice): boolean {
    const driver = this.leader?.driver;
    return driver !== undefined && votersAt(driver.members, driver.decidedTo + 1).includes(member);
  }
  override describe({ ballot, isLeader, decidedTo, members, machine }: MultiPaxosDriver): string {
    const voters = members.voters.map(({ from, ids }) => `${ids.join()} from ${from}`).join('|');
    return `${isLeader ? 'leads' : 'follows'} ${ballot.round}.${ballot.owner} ${machine.index}/${decidedTo} [${voters}]`;
  }
}
