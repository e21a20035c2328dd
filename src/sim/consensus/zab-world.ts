/** The world of a Zab group. */
import type { MemberId } from '../../consensus/member.ts';
import { zab, type ZabDriver } from '../../consensus/zab/driver.ts';
import type { History, HistoryChange } from '../../consensus/zab/history.ts';
import type { Members } from '../../consensus/zab/members.ts';
import { Device } from './device.ts';
import { HistoryChecker } from './history-checker.ts';
import type { GroupFault, GroupPlan } from './plan.ts';
import { votersAfter, votersLeast } from './voter-changes.ts';
import { GroupWorld } from './world.ts';

export type ZabDevice = Device<HistoryChange, History, ZabDriver>;
type Change = Extract<GroupFault, { type: 'change' }>;

const setsOf = ({ voters, next }: Members): readonly (readonly MemberId[])[] =>
  next === undefined ? [voters] : [voters, next.voters];

export class ZabWorld extends GroupWorld<HistoryChange, History, ZabDriver> {
  override readonly logs: HistoryChecker;

  constructor(plan: GroupPlan, trace?: (line: string) => void) {
    super(plan, zab, (index, clock, disk) => new Device(index, clock, disk), trace);
    this.logs = new HistoryChecker(this.devices, this.founders, (index, { value }) => {
      const isChange = value.type === 'members';
      this.committed(index, isChange ? new Uint8Array(0) : value.data, isChange);
    });
    this.begin();
  }

  override inflict(fault: GroupFault): void {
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
  #change(fault: Change, leader: ZabDevice): void {
    const { driver } = leader;
    const [one, other] = [this.devices[fault.device]?.member, this.devices[fault.other]?.member];
    if (driver === undefined || one === undefined || other === undefined) return;
    const { voters, next } = driver.server.history.members;
    const isPresent = (member: MemberId): boolean => this.devices.some(device => device.member === member);
    const after = votersAfter(fault, next?.voters ?? voters, [one, other], isPresent);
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
  override mayLose({ member }: ZabDevice): boolean {
    const present = new Set(this.devices.map(device => device.member));
    const known = this.devices.flatMap(({ driver, disk }) => [
      ...setsOf(disk.members),
      ...(driver === undefined ? [] : setsOf(driver.server.history.members)),
    ]);
    return known.every(
      voters =>
        voters.every(voter => present.has(voter)) &&
        (!voters.includes(member) || voters.length >= votersLeast),
    );
  }
  override isMember({ member }: ZabDevice): boolean {
    return this.leader?.driver?.server.history.members.voters.includes(member) === true;
  }
  override describe({ server, machine }: ZabDriver): string {
    const { phase, leaderId, committed, history } = server;
    const voters = setsOf(history.members).join('|');
    const epochs = `${history.currentEpoch}/${history.acceptedEpoch}`;
    return `${phase} ${epochs} under ${leaderId}, ${machine.index}/${committed}/${history.lastIndex} [${voters}]`;
  }
}
