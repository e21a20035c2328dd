/**
 * A space's member in a page. Its disk is IndexedDB, a Worker signs and keeps, and its links use
 * WebRTC.
 */
import { toHex } from '../../base/bytes.ts';
import { firstPageIdOf, type SpaceId } from '../../base/ids.ts';
import { spaceKeysOf, type SpaceKeys, type SpaceLink } from '../../base/space-keys.ts';
import { signEd25519, verifyEd25519 } from '../../net/webrtc/ed25519.ts';
import { Mesh } from '../../net/webrtc/mesh.ts';
import { browserPlatform } from '../../net/webrtc/platform.ts';
import { SealedSignals } from '../../net/webrtc/sealed-signals.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import { PeerNetwork } from '../../replica/peers/peer-network.ts';
import { publicKeysOf, type DeviceKeys } from '../../storage/indexeddb/device-keys.ts';
import { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import { MissingInBrowser } from '../../storage/indexeddb/missing-in-browser.ts';
import { beginNewLog } from '../../storage/indexeddb/new-log.ts';
import { ProfileStore, type SpaceRecord } from '../../storage/indexeddb/profile-store.ts';
import { watchAside } from '../../storage/indexeddb/spaces-aside.ts';
import type { StoredSpace } from '../../storage/store.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { linkOf } from '../link.ts';
import type { LocksChunk } from '../locks/lazy-locks.ts';
import type { LocksHost } from '../locks/space-locks.ts';
import { newSecret } from '../new-secret.ts';
import { OpenFailure } from '../open-failure.ts';
import type { Member, MemberEvents } from '../space.ts';
import { browserRandom } from './browser-random.ts';
import { closedWell } from './closed-well.ts';
import { Courier } from './courier.ts';
import CourierWorker from './courier.worker.ts?worker&inline';
import { tabGroupPlace } from './group-place.ts';
import { isEmpty, openOwnReplica, type OwnReplica } from './own-replica.ts';
import { claimSlot, type Slot } from './slot.ts';
import { TabDriver } from './tab-driver.ts';
import { loadLocks, TabLocks } from './tab-locks.ts';
import type { TabMailbox } from './tab-mailbox.ts';
import { tabTraits } from './traits.ts';
import { whenIdle } from './when-idle.ts';
import { storageManager } from '../../storage/indexeddb/storage-manager.ts';

export interface TabPlace {
  /** Without one a new space begins. */
  readonly invitation: SpaceLink | undefined;
  readonly signaling: readonly string[];
  readonly mailbox?: boolean | undefined;
  readonly signal: AbortSignal | undefined;
}

interface Disk {
  readonly profiles: ProfileStore;
  readonly deviceKeys: DeviceKeys;
  readonly record: SpaceRecord;
  readonly slot: Slot;
  readonly store: IndexedDbStore;
  readonly stored: StoredSpace;
}

export async function openTabMember(
  { invitation, signaling, mailbox, signal }: TabPlace,
  events: MemberEvents,
): Promise<Member> {
  const disk = await openDisk(invitation, signal);
  const { slot, record } = disk;
  try {
    const locksChunk = record.keyring && (await loadLocks());
    const keys = locksChunk?.keysOf(record) ?? spaceKeysOf(nobleCrypto, record.secret ?? new Uint8Array());
    const session = toHex(crypto.getRandomValues(new Uint8Array(16)));
    const device = await publicKeysOf(disk.deviceKeys);
    const own = await openOwnReplica(
      {
        keys,
        gate: locksChunk?.gateOf(record, device.deviceKey),
        slot: slot.number,
        device,
        documents: documentEngine,
        session,
      },
      {
        ...disk,
        wasShown: disk.record.place !== undefined,
        losses: disk.record.losses ?? 0,
        isFounder: invitation === undefined,
      },
    );
    if (own.uncleanStop && !isEmpty(disk.stored)) whenIdle(() => void beginNewLog().catch(() => undefined));
    const signals = await SealedSignals.create(keys.signaling, keys.topic);
    // If the browser cannot say, it has promised nothing.
    const isPersisted = await storageManager()
      .persisted()
      .catch(() => false);
    const Mailbox = mailbox === true ? (await import('./tab-mailbox.ts')).TabMailbox : undefined;
    signal?.throwIfAborted();
    return new TabMember({
      Mailbox,
      locksChunk,
      keys,
      signaling,
      slot,
      disk,
      session,
      device,
      own,
      signals,
      events,
      isPersisted,
    });
  } catch (error) {
    slot.release();
    throw error;
  }
}

async function openDisk(invitation: SpaceLink | undefined, signal: AbortSignal | undefined): Promise<Disk> {
  const locks = invitation?.locked && (await loadLocks());
  let slot: Slot | undefined;
  try {
    const profiles = await ProfileStore.open();
    const deviceKeys = await profiles.deviceKeys();
    signal?.throwIfAborted();
    const link = invitation ?? { secret: await newSecret((await publicKeysOf(deviceKeys)).deviceKey) };
    const { secret, locked } = link;
    const spaceId = locked?.spaceId ?? spaceKeysOf(nobleCrypto, secret).spaceId;
    slot = await claimSlot(spaceId);
    if (slot === undefined) throw new OpenFailure('busy');
    if (locked && locks) await profiles.keepKeyring(spaceId, held => locks.keyringWith(held, secret, locked));
    const space = { spaceId, ...(locked === undefined && { secret }), openedMs: Date.now() };
    const record = await profiles.keepSpace(invitation === undefined ? { ...space, founds: true } : space);
    const store = await IndexedDbStore.open(spaceId);
    return { profiles, deviceKeys, record, slot, store, stored: await store.resume() };
  } catch (cause) {
    slot?.release();
    if (signal?.aborted === true || cause instanceof OpenFailure) throw cause;
    throw new OpenFailure(cause instanceof MissingInBrowser ? 'unsupported' : 'disk', cause);
  }
}

interface Parts {
  readonly Mailbox: typeof TabMailbox | undefined;
  readonly locksChunk: LocksChunk | undefined;
  readonly keys: SpaceKeys;
  readonly signaling: readonly string[];
  readonly slot: Slot;
  readonly disk: Disk;
  readonly session: string;
  readonly device: { readonly deviceKey: Uint8Array; readonly sealingKey: Uint8Array };
  readonly own: OwnReplica;
  readonly signals: SealedSignals;
  readonly events: MemberEvents;
  readonly isPersisted: boolean;
}

const loadFiles = () => import('./tab-files.ts');

class TabMember implements Member {
  readonly spaceId: SpaceId;
  readonly driver: TabDriver;
  readonly locks: TabLocks;
  readonly mailbox: TabMailbox | undefined;
  readonly group: Member['group'];
  readonly files: Member['files'];
  readonly switches: Member['switches'];
  readonly #parts: Parts;
  readonly #mesh: Mesh;
  readonly #courier: Courier;
  readonly #unlisten = new AbortController();
  readonly #preloaded = new Set<string>();
  #isNoted: boolean;
  #isSwitchedOn = true;

  constructor(parts: Parts) {
    const { keys, signaling, slot, disk, session, device, own, signals, events } = parts;
    const { privateKey } = disk.deviceKeys.signing;
    const sign = (message: Uint8Array) => signEd25519(privateKey, message);
    this.#parts = parts;
    this.spaceId = keys.spaceId;
    this.#isNoted = disk.record.place !== undefined;
    this.#courier = new Courier(
      () => {
        this.driver.tick();
        this.#note();
        events.tick();
      },
      () => new CourierWorker(),
    );
    this.#courier.begin();
    this.#courier.open(keys.spaceId, privateKey);
    this.#mesh = new Mesh({
      platform: browserPlatform,
      relay: {
        load: async () =>
          (await import('../../net/webrtc/relay/in-thread.ts')).relayInThread(browserPlatform),
      },
      signalingUrls: signaling,
      topic: keys.topic,
      signals,
      identity: {
        crypto: nobleCrypto,
        spaceId: keys.spaceId,
        topic: keys.topic,
        authentication: keys.authentication,
        ...device,
        slot: slot.number,
        incarnation: own.replica.incarnation,
        sign: message => this.locks.lazy.settled().then(() => sign(message)),
        verify: verifyEd25519,
      },
      random: browserRandom,
      seed: browserRandom.below(2 ** 32),
      outbox: this.#courier,
      self: session,
      note: (from, text) => this.locks.lazy.tell(locks => locks.noteCame(from, text)),
    });
    this.driver = new TabDriver(own.replica, {
      mesh: this.#mesh,
      courier: this.#courier,
      sign,
      shown: effect => {
        if (effect.type === 'lock-came' || effect.type === 'access-changed')
          this.locks.lazy.tell(locks => locks.shown(effect));
        events.shown(effect);
      },
    });
    const locksHost: LocksHost = {
      driver: this.driver,
      held: disk.record,
      device,
      unsealingKey: disk.deviceKeys.sealing.privateKey,
      keep: async change =>
        (await disk.profiles.keepKeyring(keys.spaceId, held => change(held.keyring))).keyring,
      read: () => disk.profiles.keyring(keys.spaceId),
      servers: { urls: signaling, random: browserRandom, openSocket: browserPlatform.openSocket },
      mesh: this.#mesh,
      linkOf: fragment => linkOf(fragment, signaling),
      reopen: () => events.reopen(),
      catchUp: () => this.mailbox?.catchUp(),
    };
    this.locks = new TabLocks(locksHost, parts.locksChunk);
    this.mailbox =
      parts.Mailbox &&
      new parts.Mailbox({
        driver: this.driver,
        keys: () => keys,
        deviceKey: device.deviceKey,
        sign,
        servers: signaling,
        locks: () => this.locks.lazy.load(),
      });
    // If the code of locks does not load, `status.mustReopen` says so.
    const reread = (): void => void this.locks.lazy.reread().catch(() => undefined);
    this.#courier.worksUnder(disk.record.keyring?.key?.secret, () => {
      this.#mesh.close();
      reread();
    });
    watchAside(keys.spaceId, reread, this.#unlisten.signal);
    this.switches = {
      mesh: this.#mesh,
      setOnline: online => {
        this.#isSwitchedOn = online;
        if (!this.driver.isClosed) this.#connect();
      },
    };
    this.files = {
      mesh: this.#mesh,
      load: async () => (await loadFiles()).tabFileEngine(keys.spaceId),
      isProtected: () => parts.isPersisted,
    };
    this.group = {
      place: tabGroupPlace(
        keys.spaceId,
        { stored: disk.stored, seat: slot.number, isFounder: disk.record.founds === true },
        () => this.locks.lazy.settled(),
      ),
      traits: () => tabTraits(parts.isPersisted),
      founded: () => void disk.profiles.founded(keys.spaceId).catch(() => undefined),
    };
    this.driver.meet(PeerNetwork);
  }

  preload(part: 'files' | 'locks'): void {
    if (this.#preloaded.has(part)) return;
    this.#preloaded.add(part);
    // The call that needs the code reports a failure.
    (part === 'files' ? loadFiles() : loadLocks()).catch(() => undefined);
  }

  #connect(): void {
    const online = navigator.onLine && this.#isSwitchedOn;
    this.#mesh.setOnline(online);
    this.locks.lazy.setOnline(online);
    this.driver.step({ type: 'online', online });
  }

  begin(): void {
    const { signal } = this.#unlisten;
    const connect = (): void => this.#connect();
    const look = (): void => this.driver.setAway(document.hidden);
    for (const type of ['online', 'offline']) addEventListener(type, connect, { signal });
    document.addEventListener('visibilitychange', look, { signal });
    // A page that goes away says goodbye. One that is killed cannot, and the others notice by its
    // missing heartbeats.
    addEventListener(
      'pagehide',
      () => {
        this.#end();
        this.#parts.events.reopen();
      },
      { signal },
    );
    document.addEventListener('freeze', () => this.driver.withGroup(group => group.freezing()), { signal });
    this.driver.setProtected(this.#parts.isPersisted);
    look();
    connect();
  }

  /**
   * Records that the disk has something of the space. If a later opening finds nothing, the browser
   * has lost it.
   */
  #note(): void {
    const { disk, keys } = this.#parts;
    if (this.#isNoted || this.driver.replica.durableClock.size === 0) return;
    this.#isNoted = true;
    const place = { lastDocument: firstPageIdOf(nobleCrypto, keys.spaceId), name: '', documents: 0 };
    void disk.profiles.keepPlace(keys.spaceId, place).catch(() => undefined);
  }

  close(): Promise<void> {
    this.#end();
    return Promise.resolve();
  }
  #end(): void {
    if (this.#unlisten.signal.aborted) return;
    const { keys, slot, disk, own } = this.#parts;
    this.#unlisten.abort();
    closedWell(keys.spaceId, slot.number, own.replica.ownEnd);
    this.driver.leave();
    this.driver.close();
    this.#mesh.close();
    this.locks.lazy.close();
    this.#courier.close();
    disk.profiles.close();
    slot.release();
  }
}
