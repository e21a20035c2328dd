/** One device with all its spaces, and the steps that the app's screens take on it. */
import { toHex } from '../../../base/bytes.ts';
import type { DeviceId, SpaceId } from '../../../base/ids.ts';
import { feedBatches } from '../../../space/backup/take-backup.ts';
import { readWholeLog } from '../../../space/backup/whole-log.ts';
import { deviceOf } from '../../../space/locks/lock-state.ts';
import {
  type RecoveryCode,
  type RecoveryKey,
  codeBytes,
  recoveryCodeOf,
} from '../../../space/recovery/code.ts';
import { addDevice, joinPerson } from '../../../space/recovery/pairing.ts';
import {
  type Pointer,
  type Rendezvous,
  findSpaces,
  openPointer,
  rendezvousOf,
} from '../../../space/recovery/recover.ts';
import { bytesIn } from '../../../sync/locks/keyring.ts';
import { VirtualDevice, ciphers } from '../device.ts';
import { Member } from '../member.ts';
import { claim } from '../newcomers.ts';
import type { VirtualWorld } from '../world.ts';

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
  #codes: RecoveryKey[] = [];

  constructor(world: VirtualWorld, name: string) {
    this.name = name;
    this.#world = world;
    this.#start = new VirtualDevice(world, name);
    this.deviceId = deviceOf(toHex(this.#start.device.deviceKey));
  }

  async #tools(): Promise<Rendezvous> {
    const runtime = await this.#start.open();
    return rendezvousOf(runtime).finally(() => runtime.stop());
  }

  /** Without a link, it founds a space. */
  async join(link?: string): Promise<Member> {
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
    await member.visit();
    await member.mailbox.sync();
    const [key, ...replaced] = this.#codes;
    if (key !== undefined) await (await member.runtime.locks.load()).codes.register(key, replaced);
  }

  async openAll(): Promise<Member[]> {
    const members = [...this.spaces.values()];
    await Promise.all(members.map(member => this.#open(member)));
    await this.#world.sleep(1500);
    return members;
  }

  async close(): Promise<void> {
    const open = [...this.spaces.values()].filter(({ isOpen }) => isOpen);
    await Promise.all(open.map(({ mailbox, runtime }) => mailbox.sync().then(() => runtime.close())));
  }

  async crash(): Promise<void> {
    await Promise.all([...this.spaces.values()].map(member => member.crash()));
  }

  async makeCode(): Promise<Printout> {
    const code = recoveryCodeOf(ciphers, this.#world.system.randomBytes(codeBytes));
    this.#codes.unshift(code.key);
    await this.openAll();
    return code;
  }

  async add(second: Browser): Promise<void> {
    await this.openAll();
    const done = new AbortController();
    const side = { tools: await this.#tools(), signal: done.signal, confirm: () => Promise.resolve(true) };
    let secret = '';
    const adding = addDevice(
      { ...side, device: this.#start.device },
      {
        spaceIds: [...this.spaces.keys()],
        open: spaceId => Promise.resolve((this.spaces.get(spaceId) as Member).runtime),
        settings: {},
        onSecret: made => (secret = made),
      },
    );
    const { links } = await joinPerson({ ...side, device: second.#start.device }, secret);
    await adding;
    done.abort();
    second.#codes = [...this.#codes];
    for (const link of links) await second.join(link);
    await this.#world.sleep(2000);
  }

  /** For how many days Settings says that the mailbox brings the space back. */
  safeDays({ runtime, mailbox }: Member): number | undefined {
    const [key] = this.#codes;
    return key && runtime.locks.loaded?.codes.reachOf(key) === 'server' && mailbox.status.isCurrent
      ? Infinity
      : undefined;
  }

  backUp(): Promise<BackupFile[]> {
    return Promise.all(
      [...this.spaces.values()].map(async ({ runtime }) => {
        await readWholeLog(runtime.driver, runtime.replica);
        const pointers = [...(await runtime.locks.load()).codes.pointers().keys()].map(bytesIn);
        return { pointers, batches: [...runtime.replica.batchesBeyond(new Map())] };
      }),
    );
  }

  async #pointers(code: Printout): Promise<Pointer[]> {
    const found: Pointer[] = [];
    const done = new AbortController();
    await findSpaces(await this.#tools(), code, pointer => found.push(pointer), done.signal);
    await this.#world.sleep(10_000);
    done.abort();
    return found;
  }

  /** The spaces to which the code has a pointer. */
  async find(code: Printout): Promise<SpaceId[]> {
    return (await this.#pointers(code)).map(({ spaceId }) => spaceId);
  }

  async recover(code: Printout, backups: readonly BackupFile[]): Promise<void> {
    for (const { pointers, batches } of backups)
      for (const box of pointers) {
        const pointer = await openPointer(await this.#tools(), code, box);
        if (pointer === undefined) continue;
        const { driver, replica } = (await this.join(pointer.link)).runtime;
        await feedBatches({ driver, replica, run: effects => driver.run(effects) }, batches);
      }
    for (const { link } of await this.#pointers(code)) await this.join(link);
    for (const member of this.spaces.values()) await claim(this.#world, member, code);
    this.#codes = [code.key];
  }

  /** Does nothing unless this device is an admin. */
  async remove({ runtime }: Member, gone: readonly DeviceId[]): Promise<void> {
    const locks = await runtime.locks.load();
    if (!locks.admins.isOwn) return;
    const stay = (await locks.candidates()).map(({ deviceId }) => deviceId).filter(id => !gone.includes(id));
    await locks.lock({ stay, name: this.name });
    await this.#world.sleep(3000);
  }

  /** `own`: the devices that the person recognizes. Returns a new code if the app asks for one. */
  async reportLost(
    lost: Browser,
    _own: readonly Browser[],
    _printout: Printout,
  ): Promise<Printout | undefined> {
    for (const member of await this.openAll()) await this.remove(member, [lost.deviceId]);
    return undefined;
  }

  /** Says yes to what the open spaces ask. */
  async agree(_printout: Printout): Promise<void> {
    for (const { runtime } of this.spaces.values()) runtime.locks.answer(true);
    await this.#world.sleep(2000);
  }
}
