/**
 * Runs the steps of a plan on real runtimes. Every keystroke types a letter of its own, and nobody deletes.
 */
import { assertNever } from '../../base/assert.ts';
import { within } from '../../space/until.ts';
import { encodeSyncMessage } from '../../sync/messages.ts';
import { must } from '../checker.ts';
import { VirtualDevice } from '../year/device.ts';
import { eventually } from '../year/violation.ts';
import type { VirtualWorld } from '../year/world.ts';
import { checkBackup, checkConverged, checkDisk, checkMailboxes, checkSaved } from './checkers.ts';
import { forgedItem } from './forger.ts';
import { Ledger } from './ledger.ts';
import type { PacksPlan, Step } from './plan.ts';
import { rot } from './rot.ts';
import { Tab } from './tab.ts';

/** Ana founds the space. Eli is the forger, and the one whom a key rotation removes. */
const people = ['Ana', 'Bo', 'Eli', 'Cy', 'Dev'];
const tabsMax = 7;
const firstLetter = 0x4e00;

export class Team {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly tabs: Tab[] = [];
  readonly #world: VirtualWorld;
  readonly #plan: PacksPlan;
  readonly #ledger = new Ledger();
  readonly #rotted = new Set<VirtualDevice>();
  #joined = 0;
  #letters = 0;

  constructor(world: VirtualWorld, plan: PacksPlan) {
    this.#world = world;
    this.#plan = plan;
  }

  get #founder(): Tab {
    return this.tabs[0] as Tab;
  }
  get #eli(): Tab {
    return this.tabs[2] as Tab;
  }
  #tabsOf(device: VirtualDevice): Tab[] {
    return this.tabs.filter(tab => tab.device === device);
  }
  /** Eli's tabs, and those of its copies. */
  #isElis({ device }: Tab): boolean {
    return device.device === this.#eli.device.device;
  }

  async run(): Promise<void> {
    const world = this.#world;
    await this.#join(undefined);
    while (this.#joined < 3) await this.#join(this.#founder.runtime.locks.shareLink());
    for (const step of this.#plan.steps) {
      const tab = this.tabs[step.who % this.tabs.length] as Tab;
      await this.#step(step, tab, sentence => {
        this.counts[step.kind] = (this.counts[step.kind] ?? 0) + 1;
        this.story.push(`${(world.nowMs / 1000).toFixed(1)} s: ${sentence}`);
      });
      await world.sleep(step.pauseMs);
      this.#check();
    }
    await this.#heal();
  }

  #check(): void {
    this.#ledger.check(this.tabs);
    checkMailboxes(this.#world);
    for (const tab of this.tabs) {
      must(!tab.runtime.mustReopen, 'a space reopens in place', () => tab.name);
      if (tab.isOpen && !this.#rotted.has(tab.device) && !this.#isElis(tab)) checkSaved(tab, [tab]);
    }
  }

  async #step({ kind, choice }: Step, tab: Tab, announce: (sentence: string) => void): Promise<void> {
    const { name, device } = tab;
    switch (kind) {
      case 'type':
        announce(`${name} types ${String(1 + (choice % 24))} keys`);
        return this.#type(tab, 1 + (choice % 24));
      case 'reload':
        announce(`${name} reloads`);
        await tab.close();
        return tab.open();
      case 'leave':
        announce(`${name} closes`);
        return tab.close();
      case 'crash':
        announce(`${name} crashes`);
        return tab.crash();
      case 'cutPower':
        await Promise.all(this.#tabsOf(device).map(one => one.crash()));
        announce(`${name} loses power, and ${String(device.disk.cutPower())} transactions`);
        return;
      case 'rot':
        await this.#rot(device, announce);
        if (choice % 4 > 0) return;
        // Like a nightly export: it reads the disk before any peer can repair it.
        await tab.close();
        await tab.open();
        tab.runtime.setOnline(false);
        await this.#backUp(tab);
        return tab.close();
      case 'fillDisk':
        device.disk.isFull = !device.disk.isFull;
        announce(`the disk of ${name} ${device.disk.isFull ? 'is full' : 'has room'}`);
        return;
      case 'partition': {
        const apart = this.tabs.filter((_, at) => (choice >> at) % 2 === 1).map(one => one.device.name);
        announce(`cut off from the others: ${apart.join(', ') || 'nobody'}`);
        this.#world.network.links.partition([apart]);
        return;
      }
      case 'invite':
        return this.#invite(announce);
      case 'secondTab':
        if (this.tabs.length >= tabsMax || this.#tabsOf(device).length > 1) return;
        announce(`${name} opens a second tab`);
        return this.#add(new Tab(device, { ...tab.options, tabIndex: 1 }));
      case 'copyProfile':
        return this.#copy(tab, choice, announce);
      case 'forge':
        announce('Eli sends forgeries');
        return this.#forge();
      case 'compact':
        announce(`${name} compacts`);
        return this.#compact(tab);
      case 'lock':
        return this.#removeEli(announce);
      case 'backUp':
        announce(`${name} makes a backup`);
        await tab.open();
        return this.#backUp(tab);
      default:
        assertNever(kind);
    }
  }

  #add(tab: Tab): Promise<void> {
    this.#ledger.watch(tab.device);
    this.tabs.push(tab);
    return tab.open();
  }
  #join(link: string | undefined): Promise<void> {
    const { hasMailbox } = this.#plan;
    const device = new VirtualDevice(this.#world, people[this.#joined++] ?? '', link);
    return this.#add(new Tab(device, { tabIndex: 0, hasMailbox, sending: this.#sending }));
  }
  async #invite(announce: (sentence: string) => void): Promise<void> {
    const founder = this.#founder;
    if (this.#joined === people.length || this.tabs.length >= tabsMax || founder.device.disk.isFull) return;
    await founder.open();
    const link = founder.runtime.locks.shareLink();
    if (link === '') return;
    announce(`Ana invites ${String(people[this.#joined])}`);
    await this.#world.sleep(2000);
    await this.#join(link);
  }

  readonly #sending = (tab: Tab, bytes: Uint8Array): Uint8Array => {
    this.#ledger.sending(tab, bytes);
    return bytes;
  };

  async #type(tab: Tab, keys: number): Promise<void> {
    const world = this.#world;
    await tab.open();
    for (let key = 0; key < keys; key++) {
      tab.type(
        String.fromCharCode(firstLetter + this.#letters++),
        world.random.below(tab.page.text().length + 1),
      );
      await world.sleep(50);
    }
  }

  async #rot(device: VirtualDevice, announce: (sentence: string) => void): Promise<void> {
    // A copy of the profile may have the same name, and then the two cannot connect.
    const others = this.tabs
      .filter(tab => tab.device.device !== device.device && !this.#isElis(tab))
      .map(tab => tab.device);
    const record = await rot(device, others, this.#ledger, this.#world.random);
    if (record === undefined) return;
    this.#rotted.add(device);
    announce(`${record} rots on the disk of ${device.name}`);
  }

  /** Original and copy then type while offline, so their log forks. Often both branches have one length. */
  async #copy(tab: Tab, choice: number, announce: (sentence: string) => void): Promise<void> {
    const { device } = tab;
    if (this.tabs.length >= tabsMax || device.disk.isFull || this.#tabsOf(device).length > 1) return;
    announce(`the profile of ${tab.name} is copied, and both type`);
    await tab.close();
    const copy = new Tab(
      new VirtualDevice(this.#world, `${tab.name} ${String(this.tabs.length)}`),
      tab.options,
    );
    copy.device.copyProfile(device);
    if (this.#rotted.has(device)) this.#rotted.add(copy.device);
    await this.#add(copy);
    copy.runtime.setOnline(false);
    await this.#type(copy, 1 + (choice % 12));
    await copy.close();
    await this.#type(tab, 1 + (choice % 24));
  }

  #backUp(tab: Tab): Promise<void> {
    return checkBackup(this.#world, tab, this.#rotted.has(tab.device) || 'cutPower' in this.counts);
  }

  async #forge(): Promise<void> {
    const eli = this.#eli;
    const { system } = this.#world;
    await eli.open();
    await this.#world.sleep(500);
    const genuine = [...this.#ledger.written.values()].slice(-20);
    for (const { linkId } of genuine.length > 0 ? eli.runtime.replica.links : []) {
      const message = encodeSyncMessage({ type: 'batches', batches: [forgedItem(genuine, system)] });
      eli.runtime.platform.network.mesh.send(linkId, 'data', message);
    }
  }

  async #compact(tab: Tab): Promise<void> {
    await tab.open();
    if (!tab.device.disk.isFull) await tab.runtime.replica.history?.compact();
  }

  /** Only if the founder is shown everybody else as able to stay. The scenario `locks` has the other cases. */
  async #removeEli(announce: (sentence: string) => void): Promise<void> {
    const founder = this.#founder;
    await founder.open();
    const { driver, locks, replica } = founder.runtime;
    const listed = [replica, ...(await locks.candidates())].map(({ deviceId }) => deviceId);
    const stay = this.tabs.filter(tab => !this.#isElis(tab)).map(({ runtime }) => runtime.replica.deviceId);
    if (founder.device.disk.isFull || !stay.every(id => listed.includes(id))) return;
    announce('Ana makes a lock without Eli');
    await locks.lock({ name: 'Ana', stay });
    await within(this.#world.system, 60_000, driver, () => !locks.state.isMoving);
  }

  async #heal(): Promise<void> {
    const world = this.#world;
    this.story.push('then the faults end, and everybody reloads');
    world.network.links.partition([]);
    for (const { device } of this.tabs) device.disk.isFull = false;
    for (const tab of this.tabs) await tab.close();
    const isRestricted = this.#founder.device.disk.keyring?.key !== undefined;
    const members = this.tabs.filter(tab => !isRestricted || !this.#isElis(tab));
    // Two copies of a profile push each other off their links, so they take turns until each has its own name.
    const twins = members.filter(({ device }) =>
      members.some(other => other.device !== device && other.device.device === device.device),
    );
    for (const tab of members) if (!twins.includes(tab)) await tab.open();
    for (const tab of [...twins, ...twins]) {
      await this.#type(tab, 1);
      await world.sleep(15_000);
      await tab.close();
    }
    for (const tab of twins) await tab.open();
    await eventually(world, 180_000, () => checkConverged(members));
    // The scrub reads `longLogBatches` every eight seconds.
    await eventually(world, 1_200_000, async () => {
      for (const tab of members) await checkDisk(tab, this.#ledger);
    });
    this.#check();
  }
}
