/**
 * Carries out the user actions ("deeds") of a plan. One that cannot be done yet is retried twice a second.
 * Ana is the founder, Bo a member who may take over, and Eli the one who is removed.
 */
import { assertNever } from '../../base/assert.ts';
import { fromHex, toBase64Url, toHex } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { encodeLinkFragment, readingSecretOf } from '../../base/space-keys.ts';
import { feedBatches } from '../../space/backup/ingest-backup.ts';
import { deviceOf } from '../../space/access/access-state.ts';
import { openPack } from '../../storage/pack-records.ts';
import { readBatchKey } from '../../storage/records.ts';
import type { BatchKey } from '../../storage/store.ts';
import { isPack } from '../../sync/batch.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import { encodeNote } from '../../sync/access/notes.ts';
import { encodeRecord } from '../../sync/access/records.ts';
import { encodeSyncMessage } from '../../sync/messages.ts';
import { nodesOf, setOnline } from '../sync/common-faults.ts';
import { batchesInPacks } from '../year/unpack.ts';
import type { AccessDevice } from './device.ts';
import { forgeriesOf } from './forgeries.ts';
import type { AccessWorld } from './access-world.ts';
import { ana, bo, type Deed } from './plan.ts';
import type { TabView } from './tab-view.ts';

const retryMs = 500;
const floodEdits = 32;

export class Deeds {
  readonly #world: AccessWorld;
  /** Tabs that have been asked to rotate the key. */
  readonly #rotating = new WeakSet<TabView>();
  /** Those of them whose runtime has yet to answer. */
  readonly #signing = new WeakSet<TabView>();
  /** The key of a founder who was given up, and comes back. */
  #absentFounder: string | undefined;

  constructor(world: AccessWorld) {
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
        return this.#rotateKey(tab, deed.removes, deed.keepsLink);
      case 'link':
        return this.#link(tab, world.device(deed.to), deed.edits);
      case 'book':
        return tab.node.process?.booker?.book(deed.slot) === true;
      case 'backup':
        return this.#backUp(tab, deed);
      case 'forge':
        return this.#forge(tab);
      case 'file':
        void readDisk(world.device(deed.device)).then(batches => feed(tab, batches));
        return world.device(deed.device).store.rows.head.size > 0;
      case 'flood':
        for (let n = 0; n < floodEdits; n++)
          world.at(world.nowMs + 45 * n, () => world.tab(deed.node)?.mark());
        return true;
      case 'compact':
        this.#compact(tab);
        return true;
      case 'lure':
        return this.#lure(tab, world.device(deed.to));
      default:
        return assertNever(deed);
    }
  }

  /** Somebody has asked for a key rotation, and the tab has yet to follow it. */
  get isRotating(): boolean {
    return this.#world.processes().some(tab => tab.node.device.isHonest && this.#signing.has(tab));
  }

  #rotateKey(tab: TabView, removes: boolean, keepsLink: boolean): boolean {
    const world = this.#world;
    const { replica, node, runtime } = tab;
    if (this.#rotating.has(tab) || replica.gate?.mayWrite(node.device.deviceKey) === false) return false;
    // Once she is given up, she signs nothing more.
    if (tab.device === this.#absentFounder) return true;
    const givenUp = node.index === bo && this.#absentFounder && deviceOf(this.#absentFounder);
    // The runtime lists only the devices that have a log and may write.
    const stay = world.devices
      .filter(({ deviceId, isHonest }) => deviceId !== givenUp && (isHonest || !removes))
      .map(({ deviceId }) => deviceId);
    this.#rotating.add(tab);
    this.#signing.add(tab);
    runtime.locks.lock({ stay, name: node.device.part, keepsLink }).then(
      ({ ok }) => {
        this.#signing.delete(tab);
        if (ok) return;
        this.#rotating.delete(tab);
        this.#try(world.nowMs + retryMs, { type: 'lock', node: node.index, removes, keepsLink });
      },
      (error: unknown) => world.fail(error),
    );
    return true;
  }

  #compact({ runtime }: TabView): void {
    runtime
      .history()
      .then(history => history.compact())
      .then(
        () => this.#world.saw('compactions'),
        // The disk refuses, or the tab has closed.
        (error: unknown) => this.#world.say(-1, () => `does not compact: ${String(error)}`),
      );
  }

  #link(tab: TabView, to: AccessDevice, edits: boolean): boolean {
    if (tab.replica.gate === undefined && to.state === 'member') return false;
    const link = linkOf(tab, edits);
    if (link !== undefined) this.#openLink(to, link, tab.under);
    return link !== undefined;
  }

  /** A restored device is a joiner that brings the backup's batches. Its link may be invalid by then. */
  #backUp(tab: TabView, { to, afterMs }: Extract<Deed, { type: 'backup' }>): boolean {
    const world = this.#world;
    const link = linkOf(tab, true);
    if (link === undefined) return false;
    const batches = [...tab.replica.batchesBeyond(new Map())];
    const ingest = (): void => {
      const restored = world.tab(to);
      if (restored === undefined) world.at(world.nowMs + retryMs, ingest);
      else void feed(restored, batches);
    };
    world.at(world.nowMs + afterMs, () => {
      if (!world.isTyping) return;
      world.saw('backupsRestored');
      this.#openLink(world.device(to), link, tab.under);
      ingest();
    });
    return true;
  }

  /** A link is opened by loading a page, here in each of the device's tabs. */
  #openLink(device: AccessDevice, link: string, under: AccessDevice['invitedTo']): void {
    const world = this.#world;
    const nodes = nodesOf(world, device);
    for (const node of nodes) world.stop(node, 'close');
    if (device.state === 'member') device.openLink(link);
    else device.invite(link);
    device.state = 'member';
    device.invitedTo = under;
    for (const node of nodes) world.open(node);
  }

  #copy(device: AccessDevice, to: AccessDevice): boolean {
    if (device.state !== 'member') return false;
    to.copyProfile(device);
    to.state = 'copied';
    return true;
  }

  #open({ device: index, locks }: Extract<Deed, { type: 'open' }>): boolean {
    const world = this.#world;
    const node = world.nodes[index];
    if (node?.device.state !== 'copied') return false;
    world.forked = true;
    node.online = locks === undefined;
    node.device.state = 'member';
    world.open(node);
    if (locks === undefined) return true;
    this.#try(world.nowMs + retryMs, { type: 'lock', node: index, ...locks, keepsLink: false }, () => {
      world.at(world.nowMs + 4 * retryMs, () => setOnline(node, true));
    });
    return true;
  }

  /** It waits until Bo may write under Ana's last access lists: who else would continue is not modelled. */
  #lose({ removes, awayMs }: Extract<Deed, { type: 'lose' }>): boolean {
    const world = this.#world;
    const { history } = world;
    const heir = world.tab(bo);
    const devices = world.devices.filter(device => device.index === ana || device.part === 'copy');
    const nodes = devices.flatMap(device => nodesOf(world, device));
    const firsts = history.accessLists.filter(
      ({ before, signer }) => before.length === 0 && !world.isHostile(fromHex(signer)),
    );
    const last = firsts.flatMap(first => history.inForce(first));
    if (heir === undefined || String(heir.under) !== String(last)) return false;
    if (heir.replica.gate?.mayWrite(fromHex(heir.device)) === false) return false;
    if (nodes.some(({ process }) => process?.view && this.#rotating.has(process.view))) return false;
    if (awayMs === undefined) {
      for (const node of nodes) world.stop(node, 'power');
      for (const device of devices) {
        device.epoch++;
        device.state = 'lost';
      }
    } else {
      this.#absentFounder = toHex(world.device(ana).deviceKey);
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

  /** What Ana has built on counts under all her access lists. */
  #rot(device: AccessDevice, record: number | undefined): boolean {
    const world = this.#world;
    const { batch, pack } = device.store.rows;
    const keys = [...batch.keys(), ...pack.keys()];
    const key = keys[record ?? world.virtual.random.below(keys.length || 1)] ?? '';
    const bytes = pack.has(key) ? openPack(key, pack.get(key)?.record) : undefined;
    const ids = batch.has(key)
      ? [(readBatchKey(fromHex(key)) as BatchKey).batchId]
      : batchesInPacks(bytes ? [{ key, bytes }] : []).map(({ id }) => id);
    const safe = world.history.closure(written => written.device === ana);
    if (ids.length === 0 || !ids.every(id => safe.has(id))) return false;
    device.disk.rot(batch.has(key) ? 'batch' : 'pack', key);
    device.damaged = true;
    world.saw('rotten');
    return true;
  }

  #forge(tab: TabView): boolean {
    const world = this.#world;
    const forgeries = forgeriesOf(world, tab);
    for (const fields of forgeries) {
      world.saw('forgeries');
      tab.runtime.driver.record(encodeRecord(fields));
    }
    world.at(world.nowMs + 4 * retryMs, () => {
      const own = [...world.history.batches.values()].filter(({ author }) => author === tab.device);
      const records = own.filter(({ batch }) => batch.body.type === 'record');
      const batches = records.map(({ batch }) => batch.bytes);
      world.signaling.broadcast(tab.node, toBase64Url(encodeNote({ have: [], accessLists: batches })));
      if (tab.replica.gate === undefined || batches.length === 0) return;
      for (const { linkId } of tab.replica.links)
        tab.session?.send(linkId, 'data', encodeSyncMessage({ type: 'records', batches }));
    });
    return forgeries.length > 0;
  }

  /**
   * First a link with the true chain's id and a key of his own; then, once he has it, one to his own access
   * list.
   */
  #lure(tab: TabView, to: AccessDevice): boolean {
    const world = this.#world;
    if (to.state !== 'member') return true;
    const isAlone = tab.line[0]?.signer === tab.device;
    if (!isAlone && !this.#rotateKey(tab, false, false)) return false;
    const secret = readingSecretOf(nobleCrypto, bytesIn(tab.secret));
    if (!isAlone) secret.set(world.chance(16));
    world.saw('lures');
    this.#openLink(
      to,
      `#${encodeLinkFragment(secret, { spaceId: world.spaceId, seed: undefined })}`,
      undefined,
    );
    return isAlone;
  }
}

/** Only writers give links, and an editing link only once the disk has its record. */
function linkOf({ runtime, replica }: TabView, edits: boolean): string | undefined {
  if (runtime.locks.state.role !== 'writer') return undefined;
  const link = runtime.locks.link(edits ? 'edit' : 'read');
  return !edits || (!replica.isBatching && replica.status().keeping.type === 'kept') ? link : undefined;
}

/** Its packs and single batches, whether they count or not. */
async function readDisk({ store }: AccessDevice): Promise<Uint8Array[]> {
  const { batches, packs = [] } = await store.load();
  const rows = await store.readPacks(packs);
  return [...rows.filter(row => row !== undefined).filter(isPack), ...batches.map(({ bytes }) => bytes)];
}

function feed(tab: TabView, batches: readonly Uint8Array[]): Promise<void> {
  const { driver } = tab.runtime;
  return feedBatches(
    { driver, replica: tab.replica, run: effects => tab.alive && driver.run(effects) },
    batches,
  );
}
