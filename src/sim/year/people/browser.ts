/** One device with all its spaces, and the steps that the app's screens take on it. */
import { toHex } from '../../../base/bytes.ts';
import type { DeviceId, SpaceId } from '../../../base/ids.ts';
import { feedBatches } from '../../../space/backup/ingest-backup.ts';
import { copyLog } from '../../../space/backup/copy-log.ts';
import { deviceOf } from '../../../space/access/access-state.ts';
import {
  type RecoveryCode,
  recoveryCodeOf,
  fingerprintOf,
  newCodeSecret,
} from '../../../space/recovery/code.ts';
import { doubtsAbout, recordLoss, removeLost } from '../../../space/recovery/lost-device.ts';
import { recoverableUntilMs } from '../../../space/recovery/outlook.ts';
import { addDevice, joinPerson } from '../../../space/recovery/pairing.ts';
import { PersonService, fetchRecord, sendRecord } from '../../../space/recovery/person-sync.ts';
import { type Pointer, openPointer } from '../../../space/recovery/pointer.ts';
import { findSpaces, rendezvousOf } from '../../../space/recovery/recover.ts';
import { recoverSpaces } from '../../../space/recovery/space-recovery.ts';
import { bytesIn } from '../../../sync/access/keyring.ts';
import type { AccessList } from '../../../sync/access/records.ts';
import { VirtualDevice, ciphers } from '../device.ts';
import { Member } from '../member.ts';
import type { VirtualWorld } from '../world.ts';

import { Person } from '../../../space/recovery/person.ts';

const never = new AbortController().signal;

export type Printout = RecoveryCode;

export interface BackupFile {
  readonly pointers: readonly Uint8Array[];
  readonly batches: readonly Uint8Array[];
}

export class Browser {
  readonly name: string;
  readonly spaces = new Map<SpaceId, Member>();
  readonly deviceId: DeviceId;
  readonly #world: VirtualWorld;
  /** The empty space of the start page, which lends its platform. */
  readonly #start: VirtualDevice;
  readonly #services = new Map<Member, PersonService>();
  #person!: Person;

  static async open(world: VirtualWorld, name: string): Promise<Browser> {
    const browser = new Browser(world, name);
    const runtime = await browser.#start.open();
    let stored: string | undefined;
    browser.#person = new Person(await rendezvousOf(runtime), runtime.platform, {
      read: () => stored,
      write: text => void (stored = text),
    });
    await runtime.stop();
    return browser;
  }

  private constructor(world: VirtualWorld, name: string) {
    this.name = name;
    this.#world = world;
    this.#start = new VirtualDevice(world, name);
    this.deviceId = deviceOf(toHex(this.#start.device.deviceKey));
  }

  get person(): Person {
    return this.#person;
  }

  /** Without a link, it founds a space. */
  async join(link?: string): Promise<Member> {
    await fetchRecord(this.#person, never);
    const fresh = new Member(this.#world, this.name, link, this.#start.device);
    const { spaceId } = fresh.credentials;
    const member = this.spaces.get(spaceId) ?? fresh;
    if (member !== fresh && link !== undefined) {
      await member.runtime.close();
      member.openLink(link);
    }
    member.acceptsOffers = false;
    await this.#open(member);
    this.spaces.set(spaceId, member);
    return member;
  }

  async #open(member: Member): Promise<void> {
    const { isOpen } = member;
    await member.visit();
    await member.mailbox.sync();
    if (!isOpen) this.#services.set(member, new PersonService(member.runtime, this.#person));
    await this.#services.get(member)?.apply();
  }

  async openAll(): Promise<Member[]> {
    await fetchRecord(this.#person, never);
    const members = [...this.spaces.values()];
    await Promise.all(members.map(member => this.#open(member)));
    await this.#world.sleep(1500);
    return members;
  }

  async close(): Promise<void> {
    await sendRecord(this.#person, never);
    const open = [...this.spaces.values()].filter(({ isOpen }) => isOpen);
    await Promise.all(open.map(({ mailbox, runtime }) => mailbox.sync().then(() => runtime.close())));
  }

  async crash(): Promise<void> {
    await Promise.all([...this.spaces.values()].map(member => member.crash()));
  }

  async makeCode(): Promise<Printout> {
    const code = recoveryCodeOf(ciphers, newCodeSecret(this.#world.system.randomBytes), 2);
    await fetchRecord(this.#person, never);
    await this.#person.adopt(code);
    await this.openAll();
    return code;
  }

  async add(second: Browser, spaceIds = [...this.spaces.keys()]): Promise<void> {
    await this.openAll();
    const done = new AbortController();
    const side = { tools: this.#person.tools, signal: done.signal, confirm: () => Promise.resolve(true) };
    let secret = '';
    const adding = addDevice(
      { ...side, device: this.#start.device },
      {
        spaceIds,
        open: spaceId => Promise.resolve((this.spaces.get(spaceId) as Member).runtime),
        settings: key => this.#person.pairWith(toHex(key)),
        onSecret: made => (secret = made),
      },
    );
    const { links, settings } = await joinPerson({ ...side, device: second.#start.device }, secret);
    await adding;
    done.abort();
    await second.#person.pairWith(this.#person.key);
    await second.#person.merge(settings);
    for (const link of links) await second.join(link);
    await this.#world.sleep(2000);
  }

  /** For how many days Settings shows that the mailbox brings the space back. */
  safeDays({ runtime, mailbox }: Member): number | undefined {
    const { current } = this.#person.record;
    const untilMs = current && recoverableUntilMs(runtime, mailbox.status, current.key);
    return untilMs && Math.floor((untilMs - this.#world.system.clock.wallMs()) / 86_400_000);
  }

  backUp(): Promise<BackupFile[]> {
    return Promise.all(
      [...this.spaces.values()].map(async ({ runtime }) => {
        const { backup } = await copyLog(runtime);
        const pointers = [...(await runtime.locks.load()).codes.pointers().keys()].map(bytesIn);
        return { pointers, batches: [...backup.batches] };
      }),
    );
  }

  /** The spaces to which the server has a pointer (an encrypted editing link) for this code. */
  async find(code: Printout): Promise<SpaceId[]> {
    const found: Pointer[] = [];
    const done = new AbortController();
    await findSpaces(this.#person.tools, code, pointers => found.push(...pointers), done.signal);
    done.abort();
    return found.map(({ spaceId }) => spaceId);
  }

  /**
   * `accepts`: answers the question about a chain of access lists that the code's devices never saw. Returns
   * how each space has ended.
   */
  async recover(
    code: Printout,
    backups: readonly BackupFile[] = [],
    accepts = (_first: AccessList) => true,
    ms = 8000,
  ): Promise<string[]> {
    const { tools } = this.#person;
    const done = new AbortController();
    const files = new Map<Pointer, BackupFile>();
    const states = new Map<SpaceId, string>();
    for (const file of backups)
      for (const pointer of await Promise.all(file.pointers.map(box => openPointer(tools, code, box))))
        if (pointer !== undefined) files.set(pointer, file);
    const accept = recoverSpaces({
      tools,
      code,
      signal: done.signal,
      confirm: first => Promise.resolve(accepts(first)),
      join: async pointer => {
        const member = await this.join(pointer.link);
        const { driver, replica } = member.runtime;
        await feedBatches(
          { driver, replica, run: effects => driver.run(effects) },
          files.get(pointer)?.batches ?? [],
        );
        return member;
      },
      report: async ({ spaceId }, state) => {
        states.set(spaceId, state.type);
        if ('earlier' in state) await this.#person.recovered(code, state.space.runtime);
      },
    });
    accept([...files.keys()]);
    await findSpaces(tools, code, accept, done.signal);
    await this.#world.sleep(ms);
    done.abort();
    return [...states.values()];
  }

  /** Does nothing unless this device is an admin. */
  async remove({ runtime }: Member, gone: readonly DeviceId[]): Promise<void> {
    const access = await runtime.locks.load();
    if (!access.admins.isOwn) return;
    const stay = (await access.candidates()).map(({ deviceId }) => deviceId).filter(id => !gone.includes(id));
    await access.lock({ stay, name: this.name });
    await this.#world.sleep(3000);
  }

  /** `own`: the devices that the person recognizes. Returns whether the printed code still covers every space. */
  async reportLost(stolen: Browser, own: readonly Browser[], printout: Printout): Promise<boolean> {
    const person = this.#person;
    const lost = [stolen.#person.key];
    const members = await this.openAll();
    const spaces = members.flatMap(({ runtime }) => runtime.locks.loaded ?? []);
    const { devices, fingerprints } = doubtsAbout(person, spaces, lost);
    const { current } = person.record;
    const isOwn = (key: string): boolean => own.some(one => one.#person.key === key);
    const loss = {
      lost,
      strangers: devices.filter(key => !isOwn(key)),
      recognized: devices.filter(isOwn),
      fingerprint:
        fingerprints.length > 0
          ? fingerprints.find(one => one === fingerprintOf(printout.key))
          : current && fingerprintOf(current.key),
      name: this.name,
    };
    await recordLoss(person, spaces, loss);
    await sendRecord(person, never);
    await Promise.all(
      members.map(async member => {
        await this.#open(member);
        await removeLost(member.runtime, loss, false);
      }),
    );
    await this.#world.sleep(3000);
    return members.every(
      ({ runtime }) => runtime.locks.loaded?.pointerHosts.reachOf(printout.key) !== 'nowhere',
    );
  }

  /** The device that a notice names as the maker of a new code, unless that code is on one of the printouts. */
  makerOfUnknownCode(printouts: readonly Printout[]): DeviceId | undefined {
    const { current } = this.#person.record;
    if (current === undefined || this.#person.withheld.length === 0) return undefined;
    return printouts.some(({ key }) => key.signingKey === current.key.signingKey)
      ? undefined
      : deviceOf(current.by);
  }

  /** Accepts what the open spaces ask, except to what `isStolen` devices have signed. */
  async agree(printout: Printout, isStolen: (device: DeviceId) => boolean): Promise<void> {
    if (this.#person.record.current?.key.signingKey === printout.key.signingKey) this.#person.confirmCode();
    await Promise.all(
      [...this.spaces.values()].map(async member => {
        const { locks } = member.runtime;
        for (let turns = 0; turns < 3; turns++) {
          const offer = locks.state.offer ?? locks.state.declined;
          if (offer === undefined) break;
          locks.answer(!isStolen(offer.deviceId));
          await this.#world.sleep(2000);
        }
        const reported = locks.state.reportedLost?.map(({ deviceId }) => deviceId) ?? [];
        if (reported.length > 0) await this.remove(member, reported);
        await this.#services.get(member)?.apply();
      }),
    );
  }
}
