/** Does what people do in a plan. A deed that cannot be done yet is tried again twice a second. */
import { assertNever } from '../../base/assert.ts';
import { fromHex, toBase64Url, toHex } from '../../base/bytes.ts';
import type { Key } from '../../base/keyring.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import { newLock, writersIn } from '../../replica/locks/new-lock.ts';
import { idsOf } from '../../sync/locks/access.ts';
import { bytesIn, emptyKeyring, keyOf, withLink } from '../../sync/locks/keyring.ts';
import { linkKeyOf, lockChanceBytes } from '../../sync/locks/lock-keys.ts';
import { encodeRecord } from '../../sync/locks/records.ts';
import type { Device } from '../node.ts';
import { setOnline } from '../sync/inflict.ts';
import { forgeriesOf } from './forgeries.ts';
import { ana, bo, type Deed } from './plan.ts';
import type { Tab } from './tab.ts';
import type { LocksWorld, Profile } from './world.ts';

const retryMs = 500;

export class Deeds {
  readonly #world: LocksWorld;
  /** Profiles that are copied and not opened yet. */
  readonly #copies = new Map<Device, Profile>();
  /** The seeds of the links that tabs have written. */
  readonly #seeds = new WeakMap<Tab, Uint8Array>();
  /** Tabs that have been asked for a lock. */
  readonly #locking = new WeakSet<Tab>();
  /** The key of a founder who was given up, and comes back. */
  #absentFounder: string | undefined;

  constructor(world: LocksWorld) {
    this.#world = world;
  }

  schedule(): void {
    for (const { atMs, deed } of this.#world.plan.deeds) this.#try(atMs, deed);
  }

  #try(atMs: number, deed: Deed, done?: () => void): void {
    const world = this.#world;
    world.at(atMs, () => {
      if (!world.isTyping) return;
      if (this.do(deed)) done?.();
      else this.#try(world.nowMs + retryMs, deed, done);
    });
  }

  /** False if it cannot be done now. */
  do(deed: Deed): boolean {
    const isDone = this.#do(deed);
    if (isDone) this.#world.say(-1, () => `does ${JSON.stringify(deed)}`);
    return isDone;
  }

  #do(deed: Deed): boolean {
    const world = this.#world;
    if (deed.type === 'copy') return this.#copy(world.device(deed.device), world.device(deed.to));
    if (deed.type === 'open') return this.#open(deed);
    if (deed.type === 'lose') return this.#lose(deed);
    if (deed.type === 'rot') return this.#rot(world.device(deed.device), deed.record);
    const tab = world.tab(deed.node);
    if (tab === undefined) return false;
    switch (deed.type) {
      case 'lock':
        return this.#lock(tab, deed.removes, deed.keepsLink);
      case 'link':
        return this.#link(tab, world.device(deed.to), deed.edits);
      case 'book':
        return tab.booker?.book(deed.slot) === true;
      case 'backup':
        return this.#backUp(tab, deed);
      case 'forge':
        return this.#forge(tab);
      case 'file': {
        const { batches } = world.device(deed.device).disk.load();
        tab.act(() => tab.replica.take(batches.map(({ bytes }) => bytes)));
        return batches.length > 0;
      }
      case 'lure':
        return this.#lure(tab, world.device(deed.to));
      default:
        return assertNever(deed);
    }
  }

  #lock(tab: Tab, removes: boolean, keepsLink: boolean): boolean {
    const world = this.#world;
    const { replica, node, line } = tab;
    const { gate } = replica;
    if (this.#locking.has(tab) || gate?.mayWrite(node.device.keys.deviceKey) === false) return false;
    if (replica.past() !== 'here') return false;
    const isGivenUp = (key: string): boolean => node.index === bo && key === this.#absentFounder;
    // Once she is given up, she signs nothing more.
    if (tab.device === this.#absentFounder) return true;
    const rooms = world.profiles.get(node.device)?.keyring.rooms ?? [];
    const left = rooms.map(({ secret }) => spaceKeysOf(world.crypto, bytesIn(secret)).storage);
    const wish = {
      own: node.device.keys,
      name: world.partOf(node.device),
      stay: writersIn(replica).filter(
        ({ deviceKey }) => !isGivenUp(deviceKey) && (!removes || !world.isHostile(fromHex(deviceKey))),
      ),
      line,
      storageKeys: [...(gate?.olderKeys() ?? []), ...left, tab.keys.storage],
      keptSecret: keepsLink && gate === undefined ? bytesIn(tab.secret) : undefined,
    };
    this.#locking.add(tab);
    tab.act(() => replica.record(newLock(world.ciphers, wish, world.chance(lockChanceBytes))));
    return true;
  }

  #link(tab: Tab, to: Device, edits: boolean): boolean {
    const world = this.#world;
    if (tab.replica.gate === undefined) {
      if (!edits || world.profiles.has(to)) return false;
      this.#give(to, { firstSecret: bytesIn(tab.secret), keyring: emptyKeyring });
      return true;
    }
    // No link is made under two locks.
    const key = tab.under.length === 1 ? this.#keyOf(tab, edits) : undefined;
    if (key === undefined) return false;
    this.#openLink(to, key).invitedTo = tab.under;
    return true;
  }

  /** A restored device is a guest who brings the backup's batches. Its link may have ended by then. */
  #backUp(tab: Tab, { to, afterMs }: Extract<Deed, { type: 'backup' }>): boolean {
    const world = this.#world;
    const key = tab.under.length === 1 ? this.#keyOf(tab, true) : undefined;
    if ((tab.replica.gate !== undefined && key === undefined) || tab.replica.past() !== 'here') return false;
    const [batches, { under }] = [[...tab.replica.batchesBeyond(new Map())], tab];
    const take = (): void => {
      const restored = world.tab(to);
      if (restored === undefined) world.at(world.nowMs + retryMs, take);
      restored?.act(() => [...restored.replica.takeRecords(batches), ...restored.replica.take(batches)]);
    };
    world.at(world.nowMs + afterMs, () => {
      if (!world.isTyping) return;
      world.saw('backupsRestored');
      if (key === undefined)
        this.#give(world.device(to), { firstSecret: bytesIn(tab.secret), keyring: emptyKeyring });
      else this.#openLink(world.device(to), key).invitedTo = under;
      take();
    });
    return true;
  }

  /** An editing link is given out once the disk has its record. */
  #keyOf(tab: Tab, edits: boolean): Key | undefined {
    const { ciphers } = this.#world;
    const access = tab.replica.gate?.access;
    if (access?.writers.has(tab.device) !== true) return undefined;
    if (!edits) return { secret: tab.secret };
    const seed = this.#seeds.get(tab) ?? this.#world.chance(16);
    const link = linkKeyOf(ciphers, seed);
    if (!this.#seeds.has(tab)) {
      const record = encodeRecord({ type: 'link', signer: tab.device, under: idsOf(access.locks), link });
      tab.act(() => tab.replica.record(record));
    }
    this.#seeds.set(tab, seed);
    return access.links.has(link) ? keyOf(bytesIn(tab.secret), seed) : undefined;
  }

  #openLink(device: Device, key: Key): Profile {
    const profile = this.#world.profiles.get(device) ?? { firstSecret: undefined, keyring: emptyKeyring };
    profile.keyring = withLink(profile.keyring, key, profile.firstSecret !== undefined);
    this.#give(device, profile);
    return profile;
  }
  #give(device: Device, profile: Profile): void {
    this.#world.profiles.set(device, profile);
    for (const node of this.#world.nodesOf(device)) this.#world.open(node);
  }

  #copy(device: Device, to: Device): boolean {
    const profile = this.#world.profiles.get(device);
    if (profile === undefined) return false;
    device.disk.copyTo(to.disk);
    to.keys = device.keys;
    this.#copies.set(to, { ...profile });
    return true;
  }

  #open({ device: index, locks }: Extract<Deed, { type: 'open' }>): boolean {
    const world = this.#world;
    const [device, node] = [world.device(index), world.nodes[index]];
    const profile = this.#copies.get(device);
    if (profile === undefined || node === undefined) return false;
    world.forked = true;
    node.online = locks === undefined;
    this.#give(device, profile);
    if (locks === undefined) return true;
    this.#try(world.nowMs + retryMs, { type: 'lock', node: index, ...locks, keepsLink: false }, () => {
      world.at(world.nowMs + 4 * retryMs, () => setOnline(node, true));
    });
    return true;
  }

  /** It waits until Bo may write under Ana's last locks: who else would go on is not modelled. */
  #lose({ removes, awayMs }: Extract<Deed, { type: 'lose' }>): boolean {
    const world = this.#world;
    const { history } = world;
    const heir = world.tab(bo);
    const devices = world.devices.filter(device => device.index === ana || world.partOf(device) === 'copy');
    const nodes = devices.flatMap(device => world.nodesOf(device));
    const firsts = history.locks.filter(
      ({ before, signer }) => before.length === 0 && !world.isHostile(fromHex(signer)),
    );
    const last = firsts.flatMap(first => history.inForce(first));
    if (heir === undefined || String(heir.under) !== String(last)) return false;
    if (heir.replica.gate?.mayWrite(fromHex(heir.device)) === false) return false;
    if (nodes.some(({ process }) => this.#locking.has(process as Tab))) return false;
    if (awayMs === undefined) {
      for (const node of nodes) world.stop(node, 'power');
      for (const device of devices) {
        device.epoch++;
        world.profiles.delete(device);
        this.#copies.delete(device);
      }
    } else {
      this.#absentFounder = toHex(world.device(ana).keys.deviceKey);
      for (const node of nodes) setOnline(node, false);
      world.at(world.nowMs + awayMs, () => {
        world.saw('foundersBack');
        for (const node of nodes) if (!node.online) setOnline(node, true);
      });
    }
    world.leader = bo;
    world.saw('foundersLost');
    this.#try(world.nowMs + 6 * retryMs, { type: 'lock', node: bo, removes, keepsLink: false });
    return true;
  }

  /** What Ana has built on counts under all her locks. */
  #rot(device: Device, record: number | undefined): boolean {
    const world = this.#world;
    const [high = 0, low = 0] = world.chance(2);
    const row = device.disk.record(record ?? 256 * high + low);
    if (row === undefined || !world.history.closure(written => written.device === ana).has(row.batchId))
      return false;
    device.disk.corrupt(row, high, 1);
    device.damaged = true;
    world.saw('rotten');
    return true;
  }

  #forge(tab: Tab): boolean {
    const world = this.#world;
    const forgeries = forgeriesOf(world, tab);
    for (const fields of forgeries) {
      world.saw('forgeries');
      tab.act(() => tab.replica.record(encodeRecord(fields)));
    }
    world.at(world.nowMs + 4 * retryMs, () => {
      const own = [...world.history.batches.values()].filter(({ author }) => author === tab.device);
      const records = own.filter(({ batch }) => batch.body.type === 'record');
      tab.shout({ have: [], locks: records.map(({ batch }) => batch.bytes) });
    });
    return forgeries.length > 0;
  }

  /** First a link with the true root and a key of his own; then, once he has it, one to his own lock. */
  #lure(tab: Tab, to: Device): boolean {
    const world = this.#world;
    const profile = world.profiles.get(to);
    if (profile === undefined) return true;
    const isAlone = tab.line[0]?.signer === tab.device;
    if (!isAlone && !this.#lock(tab, false, false)) return false;
    const secret = bytesIn(tab.secret);
    if (!isAlone) secret.set(world.chance(16));
    world.saw('lures');
    this.#openLink(to, { secret: toBase64Url(secret) }).invitedTo = undefined;
    return isAlone;
  }
}
