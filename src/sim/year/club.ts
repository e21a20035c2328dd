/** Runs the steps of a plan of `year`, a club's members sharing a space, on real runtimes. */
import { assertNever } from '../../base/assert.ts';
import { copyLog } from '../../space/backup/copy-log.ts';
import type { Candidate } from '../../space/access/api.ts';
import { within } from '../../space/until.ts';
import { Checkers } from './checkers.ts';
import { Claims } from './claims.ts';
import { Guests } from './guests.ts';
import { Member } from './member.ts';
import { features, pairOf, type Step, type YearPlan } from './plan.ts';
import type { VirtualWorld } from './world.ts';
import { feedBatches } from '../../space/backup/ingest-backup.ts';
import { Attachments } from './attachments.ts';
import { Bookings } from './bookings.ts';
import { pairedDevice } from './newcomers.ts';
import { eventually } from './violation.ts';
import { Rights } from './rights.ts';
import { Erasures } from './erasures.ts';
import { goodLine, type Line } from './device.ts';

const people = 'Ana Bo Cy Dev Eli Fay Gus Hal Ida Jo Kim Lou'.split(' ');
const dayMs = 24 * 3_600_000;

const slowLineOf = (choice: number): Line => ({
  delayMs: 200 + 400 * (choice % 5),
  uploadBytesMax: choice % 3 === 0 ? Infinity : 1000 + 6 * choice,
  downloadBytesMax: choice % 2 === 0 ? Infinity : 4000 + 6 * choice,
});

interface Backup {
  readonly link: string;
  readonly batches: readonly Uint8Array[];
}

export class Club {
  readonly counts: Record<string, number> = {};
  /** A sentence for each step that has begun. */
  readonly story: string[] = [];
  /** The member who rotates the key. */
  founder: Member;
  readonly #world: VirtualWorld;
  readonly #plan: YearPlan;
  readonly #checkers: Checkers;
  readonly #claims: Claims;
  readonly #attachments: Attachments;
  readonly #bookings: Bookings;
  readonly #guests: Guests;
  readonly #rights: Rights;
  readonly #erasures: Erasures;
  readonly #backups = new Map<Member, Backup>();
  readonly #paired: (readonly [Member, Member])[] = [];
  /** The features that were used since everybody was last away. */
  readonly #recent = new Set<string>();
  readonly #members: Member[];
  readonly #endedLinks: string[] = [];
  readonly #roomyMegabytes: number;
  #joined = 1;
  #words = 0;

  constructor(world: VirtualWorld, plan: YearPlan) {
    this.#world = world;
    this.#plan = plan;
    const count = (name: string): void => this.#count(name);
    this.#checkers = new Checkers(world, count);
    this.#claims = new Claims(world, count);
    this.#attachments = new Attachments(world, count);
    this.#rights = new Rights(world, count);
    this.#erasures = new Erasures(world, count);
    this.#bookings = new Bookings(world, count);
    this.#guests = new Guests(world, plan, count, this.story);
    this.founder = new Member(world, 'Ana');
    this.#members = [this.founder];
    this.#roomyMegabytes = world.host.limits.mailboxMegabytes;
  }

  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  #countStep({ kind }: Step): void {
    this.#count(kind);
    if (this.#recent.has(kind) || !features.some(feature => feature === kind)) return;
    for (const other of this.#recent) this.#count(pairOf(kind, other));
    this.#recent.add(kind);
  }

  #compact(): void {
    const { state, replica } = this.founder.runtime;
    const { history } = replica;
    if (state !== 'running' || history === undefined) return;
    this.story.push(`${this.founder.name} compacts the space`);
    // A crash or a full disk may interrupt it.
    history.compact().then(
      () => this.#count('compactions'),
      () => this.#count('interruptedCompactions'),
    );
  }

  async run(): Promise<void> {
    const world = this.#world;
    const members = this.#members;
    const { compacts, steps } = this.#plan;
    const compactsAfter = compacts ? steps.slice(steps.length >> 2) : [];
    await this.#found(this.founder);
    await this.#guests.begin(this.founder);
    await this.#bookings.addSheet(this.founder);
    for (const step of this.#plan.steps) {
      const announce = (sentence: string): void => {
        this.#countStep(step);
        this.story.push(`day ${String(Math.floor(world.nowMs / dayMs))}: ${sentence}`);
      };
      await this.#step(step, members[step.who % members.length] ?? this.founder, announce);
      if (compactsAfter.includes(step)) this.#compact();
      await world.sleep(step.pauseMs);
      this.#checkers.afterStep(members);
      this.#claims.afterStep(members);
      this.#attachments.afterStep(members);
      this.#bookings.afterStep(members);
      await this.#guests.afterStep(members);
      const open = members.filter(({ isOpen }) => isOpen).sort((a, b) => b.usedMs - a.usedMs);
      for (const { runtime } of open.slice(this.#plan.togetherMax)) await runtime.stop();
    }
    await this.#everybodyLeaves(1);
    world.host.limits.mailboxMegabytes = this.#roomyMegabytes;
    this.story.push('then they visit one at a time');
    await this.#bookings.throughMailbox(this.founder, members);
    await this.#guests.invite(this.founder);
    this.story.push('then everybody meets');
    for (const member of members) await member.visit();
    const staying = () => members.filter(member => this.founder.mayWrite(member));
    // The signaling rooms of earlier keys are visited in turn.
    await eventually(world, 60_000 + 15_000 * this.#endedLinks.length, async () => {
      await this.#checkers.persons(this.#paired, staying());
      this.#checkers.convergence(this.founder, staying());
      this.#bookings.convergence(staying());
      await this.#guests.check(this.founder, staying());
      await this.#erasures.check(this.founder, staying());
    });
    await this.#rights.endedCodes(this.founder);
    this.story.push('then each visits twice, alone');
    for (const { runtime } of members.filter(member => !staying().includes(member))) await runtime.stop();
    await this.#claims.throughMailbox(this.founder, staying());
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
        const joinerName = people[this.#joined++] ?? '';
        announce(`${name} invites ${joinerName}`);
        const link = await this.#share(member, choice);
        // Under two concurrent access lists, Share shows that there is no link. A device may have missed
        // their merge.
        if (link === '' && member.runtime.locks.state.lock?.isSeveral === true) return;
        await this.#join(joinerName, link);
        return;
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
        announce(`${this.founder.name} ${removed ? `removes ${name}` : 'makes a new link'}`);
        return this.#rotateKey(removed, choice);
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
        member.disk.isFull = !member.disk.isFull;
        announce(`${name}’s disk ${member.disk.isFull ? 'is full' : 'has room'}`);
        return;
      case 'loseDevice':
        if (member === this.founder || this.#members.length <= 3) return;
        announce(`${name}’s device is lost`);
        return this.#lose(member);
      case 'removeSpace':
        if (member === this.founder || this.#members.length <= 3) return;
        announce(`${name} removes the space from the device`);
        await this.#attachments.withdraw(member);
        return this.#lose(member);
      case 'attach':
        announce(`${name} attaches a file`);
        return this.#attachments.attach(member, choice);
      case 'book':
        announce(`${name} books`);
        return this.#bookings.book(member, choice);
      case 'cancel':
        announce(`${name} cancels a booking`);
        return this.#bookings.cancel(member);
      case 'takeOver':
        if (choice % 4 > 0) await this.#makeAdmin(member);
        await member.visit();
        await this.#world.sleep(1000);
        if (!this.#bookings.takeOver(member)) return;
        announce(`${name} takes over confirming bookings, and books`);
        await this.#bookings.book(member, choice);
        return this.#world.sleep(4000);
      case 'meet':
        announce('three meet for a minute, and leave together');
        for (const one of this.#members.slice(3)) await one.runtime.stop();
        for (const one of this.#members.slice(0, 3)) await one.visit();
        await this.#world.sleep(50_000);
        this.#bookings.afterStep(this.#members);
        await Promise.all(this.#members.map(({ runtime }) => runtime.stop()));
        return;
      case 'pair': {
        const other = this.#members[choice % this.#members.length] ?? member;
        if (other === member || member.disk.isFull) return;
        announce(`${name} says that ${other.name}’s device is the same person’s`);
        await member.visit();
        await member.persons.ask(other.runtime.replica.deviceId);
        await this.#world.sleep(1000);
        if (member.runtime.replica.status().keeping.type === 'kept') this.#paired.push([member, other]);
        if (other.isOpen) await other.answerPairing();
        return;
      }
      case 'backUp':
        announce(`${name} makes a backup`);
        await this.#backUp(member);
        return;
      case 'restore':
        announce(`${name}’s device is lost, and its backup is restored`);
        return this.#restore(member, choice);
      case 'replaceFounder':
        if (member === this.founder || !(await this.#isCurrent(member))) return;
        announce(`${name} goes on without ${this.founder.name}`);
        return this.#succeed(member, choice);
      case 'addDevice': {
        if (this.#members.length > people.length || !(await this.#isCurrent(member))) return;
        announce(`${name} adds a phone`);
        const phone = await pairedDevice(this.#world, member);
        if (phone === undefined) return;
        this.#members.push(phone);
        this.#paired.push([member, phone]);
        return this.#world.sleep(1000);
      }
      case 'printCode':
        announce(`${name} prints a recovery code`);
        await this.#rights.printCode(member);
        return;
      case 'recover': {
        if (!(await this.#isCurrent(member))) return;
        announce(`${name}’s device is wiped if its recovery code is said to work`);
        const device = await this.#rights.recover(member);
        if (device === undefined) return;
        this.#members.push(device);
        if (member === this.founder) this.#handOver(device);
        return this.#lose(member);
      }
      case 'twoAdmins': {
        const { founder } = this;
        if (member === founder || founder.disk.isFull || !(await this.#isCurrent(member))) return;
        const others = this.#members.filter(one => one !== member && one !== founder);
        const gone = [others[choice % (others.length + 1)], others[(choice >> 3) % (others.length + 1)]];
        announce(
          `${founder.name} and ${name}, apart, remove ${gone.map(one => one?.name ?? 'nobody').join(' and ')}`,
        );
        const link = founder.runtime.locks.link('read');
        if (!(await this.#rights.rotateApart(founder, member, gone))) return;
        if (link !== undefined) this.#endedLinks.push(link);
        this.#handOver(choice % 2 === 0 ? founder : member);
        // Two concurrent access lists allow no link.
        return this.#rotateKey(undefined, choice);
      }
      case 'erase':
      case 'twoErase': {
        const { founder } = this;
        const admins = kind === 'erase' || member === founder ? [founder] : [founder, member];
        for (const admin of admins) if (!(await this.#isCurrent(admin))) return;
        if (admins.length > 1 && !(await this.#rights.makeAdmin(founder, member))) return;
        announce(`history is erased by ${admins.map(admin => admin.name).join(' and, apart, by ')}`);
        const [link, { mailboxName }] = [founder.runtime.locks.shareLink(), founder];
        await this.#guests.whileErasing(founder, () =>
          this.#erasures.erase(admins, choice, this.#plan.loadMs),
        );
        if (link !== '' && founder.mailboxName !== mailboxName) this.#endedLinks.push(link);
        if (admins.length > 1) this.#handOver(founder);
        return;
      }
      case 'slowLine':
        announce(`${name} is on a slow line`);
        member.line = slowLineOf(choice);
        return member.visit();
      case 'slowLink': {
        const { founder } = this;
        host.limits.mailboxMegabytes = this.#roomyMegabytes;
        if (!(await this.#isCurrent(founder))) return;
        founder.mailbox.setOn(true);
        announce(`${founder.name} makes a new link on a slow line, and the recovery code is tried`);
        return this.#rights.codeOutlasts(founder, async () => {
          founder.line = slowLineOf(choice);
          await this.#rotateKey(undefined, 1, () => void founder.mailbox.sync());
          await this.#world.sleep(30 * founder.line.delayMs);
        });
      }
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

  async #join(name: string, link: string): Promise<Member> {
    const member = new Member(this.#world, name, link);
    await member.visit();
    this.#members.push(member);
    return member;
  }
  async #lose(member: Member): Promise<void> {
    this.#members.splice(this.#members.indexOf(member), 1);
    this.#attachments.lost(member);
    this.#bookings.lost(member);
    await member.crash();
  }

  async #backUp(member: Member): Promise<Backup> {
    await member.visit();
    const { runtime } = member;
    const link = runtime.locks.shareLink();
    await this.#world.sleep(1000);
    // A device that is switching keys or erasing its history can save only what memory has.
    const copy = await copyLog(runtime).catch(() => undefined);
    const backup = { link, batches: [...(copy?.backup.batches ?? runtime.replica.batchesBeyond(new Map()))] };
    this.#backups.set(member, backup);
    return backup;
  }
  async #restore(original: Member, choice: number): Promise<void> {
    const isFounder = original === this.founder;
    if (isFounder) original.disk.isFull = false;
    const { link, batches } = this.#backups.get(original) ?? (await this.#backUp(original));
    await original.crash();
    const restored = await this.#join(`${original.name}′`, link);
    const { driver, replica } = restored.runtime;
    await feedBatches(
      { driver, replica, run: effects => replica === driver.replica && driver.run(effects) },
      batches,
    );
    restored.restoredMs = this.#world.system.clock.wallMs();
    if (!isFounder) await this.#lose(original);
    // Otherwise the founder finds the device again.
    else if (await this.#isCurrent(restored)) await this.#succeed(restored, choice);
  }

  /** Whether it writes under the latest access list. */
  async #isCurrent(member: Member): Promise<boolean> {
    await member.visit();
    await this.#world.sleep(2000);
    const { role, isMoving, leftOut } = member.runtime.locks.state;
    const isCurrent = member.mailboxName === this.founder.mailboxName && !isMoving && leftOut === undefined;
    return isCurrent && role === 'writer' && !member.disk.isFull && Bookings.hasSheet(member);
  }
  /** The founder makes `member` an admin, and leaves. */
  async #makeAdmin(member: Member): Promise<void> {
    const { founder } = this;
    if (member === founder || !(await this.#isCurrent(founder)) || !(await this.#isCurrent(member))) return;
    if (await this.#rights.makeAdmin(founder, member)) this.#handOver(founder);
    await founder.runtime.close();
  }
  async #succeed(successor: Member, choice: number): Promise<void> {
    const former = this.founder;
    await this.#lose(former);
    this.#handOver(successor);
    await this.#rotateKey(former, choice);
  }
  #handOver(successor: Member): void {
    this.founder = successor;
    this.#checkers.isFounderReplaced = true;
  }

  async #everybodyLeaves(days: number): Promise<void> {
    this.#recent.clear();
    const { host } = this.#world;
    for (const member of this.#members) await member.runtime.stop();
    await this.#world.sleep(days * dayMs);
    for (const member of this.#members) {
      member.disk.isFull = false;
      member.line = goodLine;
    }
    host.isDown = false;
    await host.mailboxes.sweep();
  }

  /** Resolves with the link that Share shows. */
  async #share(member: Member, choice: number): Promise<string> {
    await member.visit();
    // Share shows no link while two admins' access lists are being merged.
    if (member.runtime.locks.shareLink() === '') await this.#world.sleep(5000);
    const [{ runtime, mailbox, mailboxName }, saved] = [member, [...member.saved]];
    const link = runtime.locks.shareLink();
    await mailbox.sync();
    // Nothing can be promised by a device that has not received the latest access list.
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

  /** `meanwhile`: called between signing and the change of key. */
  async #rotateKey(removed: Member | undefined, choice: number, meanwhile?: () => void): Promise<void> {
    const { founder } = this;
    founder.disk.isFull = false;
    await founder.visit();
    const { driver, locks } = founder.runtime;
    const link = locks.shareLink();
    const candidates = await locks.candidates().catch((error: unknown) => {
      if (driver.replica.verification.type !== 'promised') throw error;
      return this.#candidatesWithHistory();
    });
    const listed = candidates.map(({ deviceId }) => deviceId);
    this.#checkers.unseenJoiners(founder, listed);
    const stay = listed.filter(deviceId => deviceId !== removed?.runtime.replica.deviceId);
    if (!(await locks.lock({ stay, name: founder.name })).ok) return;
    meanwhile?.();
    if (link !== '') this.#endedLinks.push(link);
    await within(this.#world.system, 60_000, driver, () => !locks.state.isMoving);
    if (choice % 2 === 0) await this.#share(founder, this.#endedLinks.length - 1);
  }

  /**
   * A device that has only a checkpoint cannot rotate the key (START1). Its person asks the others to come
   * online.
   */
  async #candidatesWithHistory(): Promise<readonly Candidate[]> {
    this.story.push(`${this.founder.name} waits for the history`);
    for (const member of this.#members) {
      await member.visit();
      member.runtime.setOnline(true);
    }
    // If nobody has all of it, the device gives up its checkpoint after two minutes (START3).
    await this.#world.sleep(150_000);
    return this.founder.runtime.locks.candidates();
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
