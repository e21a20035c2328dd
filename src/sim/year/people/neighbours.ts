/** Runs the episodes of a plan. People do only what the app offers them (`browser.ts`), and believe what it says. */
import { assertNever } from '../../../base/assert.ts';
import type { DocumentId, DeviceId } from '../../../base/ids.ts';
import { SeededRandom } from '../../../base/random.ts';
import { deviceOf } from '../../../space/access/access-state.ts';
import { Directory } from '../../../workspace/model/people.ts';
import { must } from '../../checker.ts';
import { type Member, wordsOf } from '../member.ts';
import { violationIn } from '../violation.ts';
import { VirtualWorld } from '../world.ts';
import { Browser, type Printout, type BackupFile } from './browser.ts';
import { pick, type Story } from '../steps.ts';
import { addAnswer, readPoll, vote } from '../../../workspace/model/poll.ts';
import type { Episode, PeoplePlan } from './plan.ts';

const dayMs = 24 * 3_600_000;
const pollId = '90'.repeat(16) as DocumentId;
const pollOf = ({ runtime }: Member) => runtime.documents.valuesOf(pollId);

interface Neighbour {
  readonly name: string;
  browsers: Browser[];
  /** The current one first. */
  readonly printouts: Printout[];
}

export async function runPeople({ seed, steps }: PeoplePlan): Promise<Story> {
  const world = new VirtualWorld(seed);
  world.diskStallMs = 40;
  const neighbours = new Neighbours(world);
  const violation = await violationIn(world, () => neighbours.run(steps));
  const { counts, story, devices } = neighbours;
  return { seed, violation, counts, story, devices, atMs: world.nowMs, hash: String(world.events) };
}

class Neighbours {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  devices = 0;
  readonly #world: VirtualWorld;
  readonly #people: Neighbour[] = [];
  readonly #stolen = new Map<DeviceId, Browser>();
  #random = new SeededRandom(0);
  #words = 0;

  constructor(world: VirtualWorld) {
    this.#world = world;
  }

  async run(steps: readonly Episode[]): Promise<void> {
    const ana = await this.#newPerson('Ana');
    const bo = await this.#newPerson('Bo');
    this.#people.push(ana, bo);
    await this.#share(this.#browserOf(ana), this.#browserOf(bo));
    await this.#share(this.#browserOf(bo), this.#browserOf(ana));
    for (const { kind, seed } of steps) {
      this.#random = new SeededRandom(seed);
      const person = pick(this.#random, this.#people);
      this.#note(kind, person.name);
      await this.#episode(kind, person, person === ana ? bo : ana);
      await this.#everybodyVisits();
    }
  }

  async #episode(kind: Episode['kind'], person: Neighbour, other: Neighbour): Promise<void> {
    const browser = this.#browserOf(person);
    switch (kind) {
      case 'newDevice':
        return this.#pair(person, browser);
      case 'newCode':
        if (person.browsers.length === 1) await this.#pair(person, browser);
        person.printouts.unshift(await browser.makeCode());
        await browser.close();
        await this.#everybodyVisits();
        return this.#newSpace(person, other);
      case 'newSpace':
        return this.#newSpace(person, other);
      case 'openForWeeks':
        return this.#openForWeeks(person, other);
      case 'wipe':
        return this.#wipe(person, browser);
      case 'theft':
        return this.#theft(person, browser, other);
      case 'lossWhileLocking':
        return this.#lossWhileRotating();
      default:
        assertNever(kind);
    }
  }

  #note(event: string, detail = ''): void {
    this.counts[event] = (this.counts[event] ?? 0) + 1;
    this.story.push(`${event} ${detail}`);
  }

  #maybe(): boolean {
    return this.#random.below(2) === 0;
  }

  #newBrowser(name: string): Promise<Browser> {
    return Browser.open(this.#world, `${name} ${String(++this.devices)}`);
  }

  #browserOf({ browsers }: Neighbour): Browser {
    return pick(this.#random, browsers);
  }

  async #newPerson(name: string): Promise<Neighbour> {
    const browser = await this.#newBrowser(name);
    return { name, browsers: [browser], printouts: [await browser.makeCode()] };
  }

  #write(member: Member): string {
    const word = `<${String(this.#words++)}>`;
    member.write(word);
    return word;
  }

  async #share(host: Browser, joiner?: Browser): Promise<Member> {
    const founder = await host.join();
    this.#write(founder);
    pollOf(founder).transact(poll => ['Red', 'Blue'].map(title => addAnswer(poll, title)));
    founder.mailbox.setOn(true);
    await joiner?.join(founder.runtime.locks.shareLink());
    await this.#world.sleep(3000);
    await joiner?.close();
    await host.close();
    return founder;
  }

  async #pair(person: Neighbour, first: Browser): Promise<void> {
    const second = await this.#newBrowser(person.name);
    await first.add(second, [...first.spaces.keys()].slice(0, this.#maybe() ? 1 : undefined));
    person.browsers.push(second);
    await first.close();
    await second.close();
  }

  /**
   * One at a time. They accept proposed access lists, remove what is reported as lost, confirm their own code
   * and deny a thief's.
   */
  async #everybodyVisits(): Promise<void> {
    for (const { browsers, printouts } of this.#people)
      for (const browser of browsers) {
        await browser.openAll();
        await browser.agree(printouts[0] as Printout, device => this.#stolen.has(device));
        const maker = browser.makerOfUnknownCode(printouts);
        const stolen = maker && this.#stolen.get(maker);
        if (stolen !== undefined) {
          this.#note('deniedCodes', browser.name);
          const isCovered = await browser.reportLost(stolen, browsers, printouts[0] as Printout);
          // The thief's code has made this device end the printed one. The dialog says to replace it.
          if (!isCovered) printouts.unshift(await browser.makeCode());
        }
        await browser.close();
      }
  }

  async #daysPass(days: number): Promise<void> {
    this.#world.skippedMs += days * dayMs;
    await this.#world.host.mailboxes.sweep();
  }

  async #newSpace(person: Neighbour, other: Neighbour): Promise<void> {
    const { runtime } = await this.#share(this.#browserOf(other), this.#browserOf(person));
    for (const [age, printout] of person.printouts.entries()) {
      const isFound = (await (await this.#newBrowser('Probe')).find(printout)).includes(runtime.spaceId);
      must(
        isFound === (age === 0),
        'only the current code opens a later space',
        () => `code ${String(age)} of ${person.name}`,
      );
    }
  }

  async #openForWeeks(absent: Neighbour, other: Neighbour): Promise<void> {
    const browser = this.#browserOf(other);
    await browser.openAll();
    for (let months = 0; months < 3; months++) {
      await this.#daysPass(30);
      if (this.#random.below(4) === 0) this.#world.host.folder.clear();
      await this.#world.sleep(17_000);
    }
    await browser.crash();
    const found = await (await this.#newBrowser('Probe')).find(absent.printouts[0] as Printout);
    must(
      [...browser.spaces.keys()].every(id => found.includes(id)),
      'members keep a code alive',
      () => `not that of ${absent.name}`,
    );
  }

  /** Reads "What if I lose this device?" at some moment after an edit, and loses the device. */
  async #wipe(person: Neighbour, browser: Browser): Promise<void> {
    const members = await browser.openAll();
    const backups = this.#maybe() ? await browser.backUp() : [];
    if (backups.length === 0) for (const member of members) this.#write(member);
    await this.#world.sleep(this.#random.below(6000));
    const promised = members.map(member => ({
      member,
      words: wordsOf(member),
      days: browser.safeDays(member),
    }));
    await browser.crash();
    const days = Math.min(pick(this.#random, [0, 3, 100]), ...promised.map(one => one.days ?? 30));
    await this.#daysPass(backups.length > 0 ? 100 : days);
    this.#note(
      backups.length > 0 ? 'backupChecks' : 'promiseChecks',
      `${browser.name}, ${String(days)} days`,
    );
    const isOutage = backups.length === 0 && this.#maybe();
    this.#world.host.isDown = isOutage;
    this.#world.system.after(3000, () => (this.#world.host.isDown = false));
    const next = await this.#recover(person, browser, backups);
    for (const { member, words } of promised.filter(one => one.days !== undefined || backups.length > 0))
      this.#mustHave(
        next,
        member,
        words,
        isOutage ? 'a recovery outlasts an outage' : 'a space comes back as promised',
      );
    await next.close();
  }

  #mustHave(browser: Browser, { runtime }: Member, words: readonly string[], invariant: string): void {
    const text = browser.spaces.get(runtime.spaceId)?.page.text() ?? '';
    for (const word of words) must(text.includes(word), invariant, () => `${browser.name} lacks ${word}`);
  }

  async #recover(person: Neighbour, lost: Browser, backups: readonly BackupFile[] = []): Promise<Browser> {
    const next = await this.#newBrowser(person.name);
    await next.recover(
      person.printouts[0] as Printout,
      backups,
      ({ signer }) => !this.#stolen.has(deviceOf(signer)),
    );
    person.browsers = [...person.browsers.filter(one => one !== lost), next];
    return next;
  }

  /** Returns how many votes that changes the poll by. */
  async #vote(member: Member, answer: number): Promise<number> {
    await member.answerPairing();
    const { deviceId } = member.runtime.replica;
    const devices = member.persons.ours.toSorted();
    const directory = new Directory(
      new Map(devices.map(id => [id, { devices, name: member.name, colour: 1 }])),
    );
    const read = () => readPoll(pollOf(member).document, directory);
    const before = read();
    const { key = '', voters = [] } = before.answers[answer] ?? {};
    if (!voters.some(voter => devices.includes(voter.deviceId)))
      pollOf(member).transact(vote({ deviceId, name: member.name, colour: 1 }, key, directory));
    return read().voted - before.voted;
  }

  async #theft(person: Neighbour, stolen: Browser, other: Neighbour): Promise<void> {
    for (const member of await stolen.openAll()) await this.#vote(member, 0);
    await stolen.close();
    await this.#daysPass(this.#random.below(5));
    person.browsers = person.browsers.filter(one => one !== stolen);
    const atHand = this.#random.below(3) === 0 ? [] : person.browsers;
    const spare = atHand.find(one => [...stolen.spaces.keys()].every(id => one.spaces.has(id)));
    const owner = spare ?? (await this.#recover(person, stolen));
    await owner.close();

    const thieves = [stolen];
    const theirCode = this.#random.below(3) === 0 ? await stolen.makeCode() : undefined;
    if (this.#random.below(3) === 0) thieves.push(await this.#newBrowser('Thief'));
    for (const second of thieves.slice(1)) await stolen.add(second);
    for (const thief of thieves) await thief.close();
    this.#note(
      'reports',
      `${owner.name} reports ${stolen.name}; the thief has ${String(thieves.length)} devices${theirCode ? ' and a code' : ''}`,
    );
    for (const thief of thieves) this.#stolen.set(thief.deviceId, thief);
    const isCovered = await owner.reportLost(stolen, person.browsers, person.printouts[0] as Printout);
    // The app advises a new code, since a stolen admin's device can tie spaces to the old one.
    const thiefRotatesKey = this.#maybe();
    if (!isCovered || thiefRotatesKey) person.printouts.unshift(await owner.makeCode());
    await owner.close();
    if (thiefRotatesKey) {
      this.#note('thiefLocks');
      for (const member of await stolen.openAll()) await stolen.remove(member, [owner.deviceId]);
      await stolen.close();
    } else if (this.#maybe()) await this.#decline(this.#browserOf(other));

    const early = await this.#writeBeforeAnswering(this.#browserOf(other), stolen);
    this.#mustLack(stolen, early, 'nothing leaves while an admin’s offer is open');
    await this.#everybodyVisits();
    await this.#everybodyVisits();
    const secrets: string[] = [];
    for (const browser of [this.#browserOf(other), owner])
      for (const member of await browser.openAll()) secrets.push(this.#write(member));
    for (const member of owner.spaces.values())
      if (stolen.spaces.has(member.runtime.spaceId))
        must(
          (await this.#vote(member, 1)) === 0,
          'a person keeps their one vote',
          () => `${person.name} has two`,
        );
    if (theirCode !== undefined) {
      const third = await this.#newBrowser('Thief');
      await third.recover(theirCode, []);
      thieves.push(third);
    }
    for (const thief of thieves) {
      await thief.openAll();
      await thief.crash();
      this.#mustLack(thief, secrets, 'a thief stays out');
    }
    for (const browser of [owner, ...other.browsers]) await browser.close();
  }

  async #decline(browser: Browser): Promise<void> {
    for (const { runtime, mailbox } of await browser.openAll()) {
      if (runtime.locks.state.offer === undefined) continue;
      this.#note('declinedOffers');
      runtime.locks.answer(false);
      must((await mailbox.sync()).failure === undefined, 'declining resumes', () => browser.name);
    }
    await browser.close();
  }

  /** The thief is online meanwhile. Returns the text. */
  async #writeBeforeAnswering(browser: Browser, stolen: Browser): Promise<string[]> {
    if (this.#maybe()) return [];
    const asked = (await browser.openAll()).filter(({ runtime }) => runtime.locks.state.offer !== undefined);
    const words = asked.map(member => this.#write(member));
    this.#note('lateAnswers', words.join());
    await browser.close();
    await this.#daysPass(2);
    await stolen.openAll();
    await browser.openAll();
    await browser.close();
    await stolen.close();
    return words;
  }

  #mustLack({ name, spaces }: Browser, words: readonly string[], invariant: string): void {
    const read = [...spaces.values()].flatMap(wordsOf).find(word => words.includes(word));
    must(read === undefined, invariant, () => `${name} reads ${String(read)}`);
  }

  /** The connection fails after some uploads, and the only device is lost. */
  async #lossWhileRotating(): Promise<void> {
    const { host } = this.#world;
    const person = await this.#newPerson('Cy');
    const browser = this.#browserOf(person);
    const member = await this.#share(browser);
    await browser.openAll();
    if (this.#maybe()) await browser.remove(member, []);
    let puts = this.#random.below(6);
    const erases = this.#maybe();
    this.#note('cutLines', `after ${String(puts)} uploads of ${erases ? 'an erasure' : 'a new link'}`);
    host.intercept = async ({ type }, _, serve) =>
      type === 'put' && puts-- <= 0 ? { type: 'refused', reason: 'unreachable' } : serve();
    await (erases ? member.runtime.locks.eraseHistory('Cy') : browser.remove(member, []));
    await this.#world.sleep(this.#random.below(5000));
    await browser.crash();
    host.intercept = undefined;
    const next = await this.#recover(person, browser);
    this.#mustHave(next, member, wordsOf(member), 'a new link leaves no less than before');
    await next.crash();
  }
}
