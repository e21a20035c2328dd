/** The third act of a year: phones open, freeze, thaw and discard tabs while their people book (AGREE35 to AGREE38). */
import { assertNever } from '../../../base/assert.ts';
import { SeededRandom } from '../../../base/random.ts';
import { must } from '../../checker.ts';
import { Bookings } from '../bookings.ts';
import { VirtualDevice } from '../device.ts';
import { pick, type Story } from '../steps.ts';
import { eventually, violationIn } from '../violation.ts';
import { VirtualWorld } from '../world.ts';
import { LockManager } from './lock-manager.ts';
import { Tab, type Browser } from './tab.ts';

const kinds = [
  'open',
  'open',
  'freeze',
  'switch',
  'switch',
  'switch',
  'thaw',
  'use',
  'use',
  'discard',
  'renew',
] as const;
const tabsMax = 3;

interface Step {
  readonly kind: (typeof kinds)[number];
  readonly who: number;
  readonly choice: number;
  readonly pauseMs: number;
}

interface PhonesPlan {
  readonly seed: string;
  /** With a mailbox one device votes. Three devices without one all vote. */
  readonly phones: 1 | 2 | 3;
  readonly steps: readonly Step[];
}

export function planPhones(seed: string): PhonesPlan {
  const random = new SeededRandom(seed).split('phones');
  const steps = Array.from({ length: 16 }, () => ({
    kind: pick(random, kinds),
    who: random.below(6),
    choice: random.below(1000),
    pauseMs: random.below(pick(random, [100, 6000, 16_000])),
  }));
  return { seed, phones: pick(random, [1, 1, 2, 3] as const), steps };
}

class Phones {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #bookings: Bookings;
  readonly #browsers: Browser[] = [];
  /** With the discarded ones. */
  readonly #tabs: Tab[] = [];
  readonly #words = new Map<string, Tab>();
  /** The keys of the store whose writes have been acknowledged. */
  readonly #written: string[] = [];
  #staleRead: string | undefined;

  constructor(world: VirtualWorld) {
    this.#world = world;
    this.#bookings = new Bookings(world, name => this.#count(name));
  }

  #count(name: string, amount = 1): void {
    this.counts[name] = (this.counts[name] ?? 0) + amount;
  }
  get #running(): Tab[] {
    return this.#tabs.filter(tab => tab.isOpen && !tab.freezer.isFrozen);
  }

  async run({ phones, steps }: PhonesPlan): Promise<void> {
    const world = this.#world;
    const founder = await this.#open(this.#addBrowser('Ana'));
    founder.mailbox.setOn(phones < 3);
    await this.#bookings.addSheet(founder);
    for (const name of ['Bo', 'Cy'].slice(0, phones - 1))
      await this.#open(this.#addBrowser(name, founder.runtime.locks.shareLink()));
    await world.sleep(phones === 3 ? 50_000 : 2000);
    for (const step of steps) {
      await this.#step(step, this.#browsers[step.who % phones] ?? founder.browser);
      for (let ms = 0; ms <= step.pauseMs; ms += 100) {
        await world.sleep(100);
        this.#checkSafety();
      }
    }
    await this.#end();
  }

  async #end(): Promise<void> {
    this.story.push('each phone shows a tab, and books');
    for (const browser of this.#browsers)
      if (!this.#running.some(tab => tab.browser === browser)) await this.#open(browser);
    for (const tab of this.#running) await this.#use(tab);
    await eventually(this.#world, 120_000, () => this.#bookings.answered(this.#running));
    this.story.push('every tab thaws');
    for (const tab of this.#tabs) if (tab.isOpen) tab.freezer.thaw();
    // What a tab saved while all others were frozen, and did not live to send, is read at the next opening (AGREE38).
    for (const browser of this.#browsers)
      if (this.#tabs.some(tab => tab.browser === browser && !tab.isOpen)) await this.#open(browser);
    await eventually(this.#world, 120_000, () => {
      this.#checkSafety();
      this.#bookings.answered(this.#running);
      for (const { name, page, runtime } of this.#running) {
        must(runtime.replica.incarnation === 0, 'no two tabs write one log', () => name);
        for (const [word, author] of this.#words)
          must(
            page.text().includes(word) || !(author.isOpen || author.saved.includes(word)),
            'a tab that thaws loses no edit',
            () => `${name} lacks ${word}`,
          );
      }
    });
    for (const { locks } of this.#browsers) this.#count('thefts', locks.thefts);
  }

  #checkSafety(): void {
    this.#bookings.neverTwice(this.#running);
    must(this.#staleRead === undefined, 'a read sees every acknowledged write', () =>
      String(this.#staleRead),
    );
  }

  #addBrowser(name: string, link?: string): Browser {
    const browser = {
      profile: new VirtualDevice(this.#world, name, link),
      locks: new LockManager(this.#world),
    };
    this.#browsers.push(browser);
    return browser;
  }
  async #open(browser: Browser): Promise<Tab> {
    const tab = new Tab(this.#world, `${browser.profile.name} ${String(this.#tabs.length)}`, browser);
    this.#tabs.push(tab);
    await tab.visit();
    return tab;
  }

  async #step({ kind, choice }: Step, browser: Browser): Promise<void> {
    const tabs = this.#tabs.filter(tab => tab.isOpen && tab.browser === browser);
    const tab =
      (kind === 'open' && tabs.length < tabsMax ? undefined : tabs[choice % tabs.length]) ??
      (await this.#open(browser));
    this.story.push(`${String(this.#world.nowMs)} ms: ${kind} ${tab.name}`);
    switch (kind) {
      case 'open':
      case 'switch':
        for (const other of tabs) if (other !== tab) await this.#freeze(other, choice);
        tab.freezer.thaw();
        return this.#use(tab);
      case 'freeze':
        return this.#freeze(tab, choice);
      case 'thaw':
        tab.freezer.thaw();
        return this.#use(tab);
      case 'use':
        return this.#use(tab);
      case 'discard':
        return tab.crash();
      case 'renew':
        return this.#renew(tab);
      default:
        assertNever(kind);
    }
  }

  /** In the middle of its work. */
  async #freeze(tab: Tab, choice: number): Promise<void> {
    await this.#use(tab);
    await this.#world.sleep(choice % 60);
    tab.freezer.freeze();
  }

  async #renew({ browser, freezer, name, runtime: { locks } }: Tab): Promise<void> {
    if (freezer.isFrozen || browser !== this.#browsers[0] || this.counts.renewals !== undefined) return;
    const stay = (await locks.candidates()).map(({ deviceId }) => deviceId);
    if ((await locks.lock({ stay, name })).ok) this.#count('renewals');
  }

  /** Types, books, and reads and writes the store. */
  async #use(tab: Tab): Promise<void> {
    if (tab.freezer.isFrozen) return;
    const word = `<${String(this.#words.size)}>`;
    const latest = this.#written.at(-1);
    this.#words.set(word, tab);
    tab.write(word);
    if (latest !== undefined)
      tab.group.client.get(latest, read => {
        if (read.ok) this.#count('readChecks');
        if (read.ok && read.value === undefined) this.#staleRead = `${tab.name} misses ${latest}`;
      });
    tab.group.client.put(word, Uint8Array.of(1), ({ ok }) => ok && this.#written.push(word));
    await this.#bookings.book(tab, 0);
  }
}

export async function runPhones(plan: PhonesPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.diskStallMs = 40;
  const phones = new Phones(world);
  const violation = await violationIn(world, () => phones.run(plan));
  const { counts, story } = phones;
  return {
    seed: plan.seed,
    violation,
    atMs: world.nowMs,
    counts,
    hash: String(world.events),
    story,
    devices: plan.phones,
  };
}
