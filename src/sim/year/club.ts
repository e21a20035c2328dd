/** Runs the steps of a plan on real runtimes. The first member is the founder. */
import { assertNever } from '../../base/assert.ts';
import { within } from '../../space/until.ts';
import { Checkers } from './checkers.ts';
import { Member } from './member.ts';
import type { Step, YearPlan } from './plan.ts';
import type { VirtualWorld } from './world.ts';

const people = 'Ana Bo Cy Dev Eli Fay Gus Hal Ida Jo Kim Lou'.split(' ');
const dayMs = 24 * 3_600_000;

export class Club {
  readonly counts: Record<string, number> = {};
  /** A sentence for each step that has begun. */
  readonly story: string[] = [];
  readonly founder: Member;
  readonly #world: VirtualWorld;
  readonly #plan: YearPlan;
  readonly #checkers: Checkers;
  readonly #members: Member[];
  readonly #endedLinks: string[] = [];
  readonly #roomyMegabytes: number;
  #joined = 1;
  #words = 0;

  constructor(world: VirtualWorld, plan: YearPlan) {
    this.#world = world;
    this.#plan = plan;
    this.#checkers = new Checkers(world, name => this.#count(name));
    this.founder = new Member(world, 'Ana');
    this.#members = [this.founder];
    this.#roomyMegabytes = world.host.limits.mailboxMegabytes;
  }

  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  async run(): Promise<void> {
    const [world, members] = [this.#world, this.#members];
    await this.#found(this.founder);
    for (const step of this.#plan.steps) {
      const announce = (sentence: string): void => {
        this.#count(step.kind);
        this.story.push(`day ${String(Math.floor(world.nowMs / dayMs))}: ${sentence}`);
      };
      await this.#step(step, members[step.who % members.length] ?? this.founder, announce);
      await world.sleep(step.pauseMs);
      this.#checkers.afterStep(members);
    }
    await this.#everybodyLeaves(1);
    world.host.limits.mailboxMegabytes = this.#roomyMegabytes;
    this.story.push('then everybody meets');
    for (const member of members) await member.visit();
    // Old rooms are visited in turn.
    await world.sleep(30_000 + 15_000 * Math.max(0, this.#endedLinks.length - 3));
    this.#checkers.convergence(this.founder, members);
  }

  async #found(founder: Member): Promise<void> {
    await founder.visit();
    founder.write(`<${String(this.#words++)}>`);
    founder.mailbox.setOn(true);
    await this.#world.sleep(5000);
  }

  async #step({ kind, choice }: Step, member: Member, announce: (sentence: string) => void): Promise<void> {
    const [{ host }, { name }] = [this.#world, member];
    switch (kind) {
      case 'write': {
        const word = `<${String(this.#words++)}>`;
        announce(`${name} writes ${word}`);
        await member.visit();
        member.write(word);
        return;
      }
      case 'share':
        announce(`${name} opens Share`);
        await this.#share(member, choice);
        return;
      case 'invite': {
        if (this.#joined >= this.#plan.peopleMax) return;
        const guestName = people[this.#joined++] ?? '';
        announce(`${name} invites ${guestName}`);
        const guest = new Member(this.#world, guestName, await this.#share(member, choice));
        await guest.visit();
        return void this.#members.push(guest);
      }
      case 'leave':
      case 'crash':
        if (!member.isOpen) return;
        announce(kind === 'leave' ? `${name} closes the tab` : `${name}’s tab crashes`);
        await (kind === 'leave' ? member.runtime.stop() : member.crash());
        return;
      case 'away':
        announce(`everybody is away for ${String(choice)} days`);
        return this.#everybodyLeaves(choice);
      case 'remove':
      case 'renew': {
        const removed = kind === 'remove' && member !== this.founder ? member : undefined;
        announce(removed ? `Ana removes ${name}` : 'Ana makes a new link');
        return this.#lock(removed, choice);
      }
      case 'switchMailbox':
        await member.visit();
        announce(`${name} switches the mailbox ${member.mailbox.status.isOn ? 'off' : 'on'}`);
        member.mailbox.setOn(!member.mailbox.status.isOn);
        return;
      case 'offline':
        announce(`${name} is offline for this visit`);
        await member.visit();
        member.runtime.setOnline(false);
        return;
      case 'fillDisk':
        member.isFull = !member.isFull;
        announce(`${name}’s disk ${member.isFull ? 'is full' : 'has room'}`);
        return;
      case 'loseDevice':
        if (member === this.founder || this.#members.length <= 3) return;
        announce(`${name}’s device is lost`);
        this.#members.splice(this.#members.indexOf(member), 1);
        return member.crash();
      case 'hostDown':
        host.isDown = !host.isDown;
        announce(`mailboxes are ${host.isDown ? 'down' : 'back'}`);
        return;
      case 'hostFull':
        host.limits.mailboxMegabytes = this.#roomyMegabytes - host.limits.mailboxMegabytes;
        announce(`mailboxes ${host.limits.mailboxMegabytes === 0 ? 'are full' : 'have room'}`);
        return;
      case 'hostLosesFolder':
        host.folder.clear();
        for (const one of this.#members) one.hasOutlivedFolder = true;
        announce('the host loses its folder');
        return;
      case 'scratchSpace':
        announce(`${name} makes another space, and removes it again`);
        return this.#scratchSpace(choice % 2 === 0);
      default:
        assertNever(kind);
    }
  }

  async #everybodyLeaves(days: number): Promise<void> {
    const { host } = this.#world;
    for (const member of this.#members) await member.runtime.stop();
    await this.#world.sleep(days * dayMs);
    for (const member of this.#members) member.isFull = false;
    host.isDown = false;
    await host.mailboxes.sweep();
  }

  /** Resolves with the link that Share shows. */
  async #share(member: Member, choice: number): Promise<string> {
    await member.visit();
    const [{ runtime, mailbox, mailboxName }, saved] = [member, [...member.saved]];
    const link = runtime.locks.shareLink();
    await mailbox.sync();
    // Nothing can be promised by a device that has not heard of the latest lock.
    const isCurrent = (): boolean =>
      [member, this.founder].every(
        one => one.mailboxName === mailboxName && !one.runtime.locks.state.isMoving,
      );
    const endedLink = this.#endedLinks[choice % this.#endedLinks.length];
    if (isCurrent()) await this.#checkers.canClose(member, link, saved);
    if (isCurrent() && endedLink !== undefined && runtime.locks.state.lock !== undefined)
      await this.#checkers.removal(member, this.#members, endedLink);
    return link;
  }

  async #lock(removed: Member | undefined, choice: number): Promise<void> {
    const { founder } = this;
    founder.isFull = false;
    await founder.visit();
    const { driver, locks } = founder.runtime;
    const link = locks.shareLink();
    const listed = (await locks.candidates()).map(({ deviceId }) => deviceId);
    this.#checkers.unseenGuests(founder, listed);
    const stay = listed.filter(deviceId => deviceId !== removed?.runtime.replica.deviceId);
    if (!(await locks.lock({ stay, name: founder.name })).ok) return;
    this.#endedLinks.push(link);
    await within(this.#world.system, 60_000, driver, () => !locks.state.isMoving);
    if (choice % 2 === 0) await this.#share(founder, this.#endedLinks.length - 1);
  }

  async #scratchSpace(isLeftOn: boolean): Promise<void> {
    const owner = new Member(this.#world, 'Scratch');
    await this.#found(owner);
    owner.mailbox.setOn(isLeftOn);
    await this.#world.sleep(1000);
    const isGone = await owner.mailbox.withdraw();
    await owner.runtime.stop();
    if (isGone) await this.#checkers.goneForGood(owner.runtime.locks.shareLink());
  }
}
