/**
 * Devices of one space with a tab each, their groups on links and disks in virtual time. A test or
 * a scenario cuts, kills, wipes and lets time pass.
 */
import { toHex } from '../../base/bytes.ts';
import { deviceIdOf, type DeviceId, type ReplicaId, type SpaceId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { Counters } from '../../base/trace.ts';
import { policyBoundsDefault } from '../../consensus/voters/policy.ts';
import { MemoryStore } from '../../storage/memory-store.ts';
import type { StoredSpace } from '../../storage/store.ts';
import { nobleCrypto as crypto } from '../../base/crypto.ts';
import type { Grant } from '../../sync/access/grants.ts';
import type { Effect } from '../../replica/effects.ts';
import { RaftGroupClient } from '../../replica/raft-group/client.ts';
import {
  raftGroupTuningDefault,
  type RaftGroupAccess,
  type RaftGroupHost,
  type RaftGroupEvent,
  type ReachedPeer,
} from '../../replica/raft-group/config.ts';
import { nonceBytes } from '../../replica/raft-group/epoch-record.ts';
import { RaftGroup } from '../../replica/raft-group/raft-group.ts';
import type { Traits } from '../../replica/raft-group/messages.ts';
import { renewMemberState } from '../../replica/raft-group/rows.ts';

export const spaceId = 'ab'.repeat(16) as SpaceId;
export const stepMs = 50;
export const tuning = {
  ...raftGroupTuningDefault,
  snapshotEveryEntries: 20,
  hiddenMs: 2000,
  bounds: {
    ...policyBoundsDefault,
    stableMs: 2000,
    goneMs: 1000,
    learnerGoneMs: 3000,
    learnersMax: 56,
    everyTabLearns: true,
  },
};

export interface TabOptions {
  readonly isFounder?: boolean;
  readonly foundsLate?: boolean;
  /** It is no admin, unless by `grants`. By default every device is one. */
  readonly isEditor?: boolean;
  readonly grants?: readonly Grant[] | undefined;
  readonly traits?: Partial<Traits>;
  readonly device?: number;
  readonly tabIndex?: number;
  /** Begins with a copy of this tab's store, as its device, elsewhere. */
  readonly copyOf?: Tab;
  readonly isOriginal?: boolean;
  /** It has found out that its store is a copy. */
  readonly isCopy?: boolean;
  /** The access lists that it works under. Only tabs under the same ones have links. */
  readonly lock?: ModelLock;
  /** What it knows of them, if that is less. */
  readonly gate?: { access: RaftGroupAccess };
  /** What a changed client does to the effects of its group. */
  readonly changed?: (effect: Effect) => Effect;
}

export interface ModelLock {
  readonly access: RaftGroupAccess & { readonly writers: Set<string> };
}

/**
 * Signs as the simulator does: anyone who knows the key can make it, and nobody else here tries.
 */
export const signatureOf = (deviceKey: Uint8Array, message: Uint8Array): Uint8Array => {
  const half = crypto.hmacSha256(deviceKey, message);
  return Uint8Array.of(...half, ...half);
};

export class Tab {
  readonly world: Groups;
  readonly index: number;
  options: TabOptions;
  readonly deviceKey: Uint8Array;
  readonly deviceId: DeviceId;
  readonly replicaId: ReplicaId;
  readonly refusals = new Counters();
  readonly told: RaftGroupEvent[] = [];
  store: MemoryStore;
  group!: RaftGroup;
  client!: RaftGroupClient;
  isUp = false;
  hasSaidGoodbye = false;
  /** Its peers have its certificate, and so know its key. */
  isCertified = true;
  diskFails = false;
  clockOffsetMs = 0;
  signMs = 2;
  #effects: Effect[] = [];
  #tokens = 0;
  #life = 0;

  constructor(world: Groups, index: number, options: TabOptions) {
    this.world = world;
    this.index = index;
    this.options = options;
    const { copyOf, device = copyOf?.options.device ?? copyOf?.index ?? index } = options;
    this.deviceKey = crypto.sha256(Uint8Array.of(7, device));
    this.deviceId = deviceIdOf(crypto, this.deviceKey);
    this.replicaId = toHex(crypto.sha256(Uint8Array.of(9, index)).subarray(0, 16)) as ReplicaId;
    const neighbour = world.tabs.find(tab => tab.deviceId === this.deviceId);
    this.store = copyOf === undefined && neighbour !== undefined ? neighbour.store : new MemoryStore();
  }

  get isAdmin(): boolean {
    return this.options.isEditor !== true;
  }

  async open(): Promise<void> {
    const { copyOf } = this.options;
    if (copyOf !== undefined && this.#life === 0) {
      const { agreement } = await copyOf.store.load();
      await this.store.commit({ agreement, durability: 'strict' });
      const renewed = renewMemberState(
        await this.store.load(),
        0,
        crypto.sha256(Uint8Array.of(this.index)).slice(0, nonceBytes),
      );
      if (renewed !== undefined && this.options.isCopy === true) await this.store.commit(renewed);
    }
    const stored: StoredSpace = await this.store.load();
    this.#life++;
    this.isUp = true;
    this.hasSaidGoodbye = false;
    this.#effects = [];
    const { isFounder = false, traits, tabIndex = 0, isOriginal = false, foundsLate = false } = this.options;
    const { world } = this;
    const host: RaftGroupHost = {
      clock: { monotonicMs: () => world.nowMs, wallMs: () => world.nowMs + this.clockOffsetMs },
      crypto,
      spaceId,
      replicaId: this.replicaId,
      deviceKey: this.deviceKey,
      deviceId: this.deviceId,
      gate: this.options.gate ?? this.options.lock,
      deviceOf: peer => world.tabOf(peer)?.deviceId,
      keyOf: peer => (world.tabOf(peer)?.isCertified === true ? world.tabOf(peer)?.deviceKey : undefined),
      reached: () => world.reachedFrom(this),
      hasLeft: (peer, device) =>
        world.tabOf(peer)?.hasSaidGoodbye === true &&
        !world.tabs.some(tab => tab.isUp && tab.deviceId === device),
      newToken: () => ++this.#tokens,
      emit: effect => void this.#effects.push(this.options.changed?.(effect) ?? effect),
      refuse: reason => this.refusals.add(reason),
    };
    this.group = new RaftGroup(host, {
      stored,
      tabIndex,
      isFounder,
      traits: { ...plainTraits, ...traits },
      random: new SeededRandom(`${this.index}/${this.#life}`),
      tuning,
      isOriginal,
      foundsLate,
      admins: {
        isFounder: key => world.tabs.some(tab => tab.isAdmin && toHex(tab.deviceKey) === key),
        ownGrants: () => this.options.grants,
      },
    });
    this.client = new RaftGroupClient(call => {
      const value = call(this.group);
      this.flush();
      return value;
    }, host.clock);
    this.flush();
  }
  /** Another tab of its device is gone, and this one takes over its tab index. */
  async take(tabIndex: number): Promise<void> {
    this.run(group => group.close());
    this.options = { ...this.options, tabIndex };
    await this.open();
  }
  /** It learns of a key rotation, and reopens the space under the new access list. */
  async follow(lock: ModelLock): Promise<void> {
    this.kill();
    this.options = { ...this.options, lock };
    await this.open();
  }
  kill(): void {
    this.isUp = false;
    this.#life++;
  }
  leave(): void {
    this.kill();
    this.hasSaidGoodbye = true;
  }
  run(call: (group: RaftGroup) => void): void {
    call(this.group);
    this.flush();
  }

  flush(): void {
    const effects = this.#effects;
    this.#effects = [];
    const life = this.#life;
    const later = (afterMs: number, run: () => void): void => {
      this.world.at(afterMs, () => {
        if (this.isUp && life === this.#life) this.run(run);
      });
    };
    for (const effect of effects) {
      switch (effect.type) {
        case 'keep-rows': {
          const { transaction, token } = effect;
          // A kill between the request and its answer: it may be on the disk.
          this.world.at(5, () => {
            if (!this.isUp || life !== this.#life) return;
            if (this.diskFails) later(0, () => this.group.rowsStored(token, { ok: false, reason: 'full' }));
            else {
              void this.store.commit(transaction);
              later(1, () => this.group.rowsStored(token, { ok: true }));
            }
          });
          break;
        }
        case 'sign':
          later(
            this.signMs,
            () => void this.group.signed(effect.token, signatureOf(this.deviceKey, effect.message)),
          );
          break;
        case 'verify': {
          const expected = toHex(signatureOf(effect.deviceKey, effect.message));
          later(1, () => void this.group.verified(effect.token, toHex(effect.signature) === expected));
          break;
        }
        case 'send': {
          const peer = this.world.tabs[Number(effect.linkId.split('>')[1])];
          if (peer !== undefined) this.world.send(this, peer, effect.bytes);
          break;
        }
        case 'group':
          this.told.push(effect.told);
          this.client.onEvent(effect.told);
          break;
        default:
          throw new Error(`no effect of a group: ${effect.type}`);
      }
    }
    if (this.#effects.length > 0) this.flush();
  }
}

const plainTraits: Traits = {
  isAlwaysOn: false,
  isVisible: true,
  isPersisted: false,
  isInstalled: false,
  isMobile: false,
};

export class Groups {
  nowMs = 1000;
  readonly tabs: Tab[] = [];
  readonly #cut = new Set<string>();
  readonly #unlinked = new Set<string>();
  readonly #events: { readonly atMs: number; readonly order: number; readonly run: () => void }[] = [];
  #order = 0;
  #locks = 0;
  /** For a test that wants to see what is sent. */
  onSend: ((from: Tab, to: Tab, bytes: Uint8Array) => void) | undefined;
  readonly #tickMs: number;

  /** `tickMs`: how often the groups tick; a multiple of `stepMs`. */
  constructor(tickMs = stepMs) {
    this.#tickMs = tickMs;
  }

  async add(options: TabOptions = {}): Promise<Tab> {
    const tab = new Tab(this, this.tabs.length, options);
    this.tabs.push(tab);
    await tab.open();
    return tab;
  }
  /** Nobody follows it yet. `atOnce`: how many access lists are in force. */
  lock(signer: Tab, stay: readonly Tab[], atOnce = 1): ModelLock {
    const devices = stay.map(tab => ({
      deviceKey: toHex(tab.deviceKey),
      role: tab.isAdmin || tab.options.grants ? 'owner' : 'writer',
    }));
    const locks = Array.from({ length: atOnce }, () => ({
      signer: toHex(signer.deviceKey),
      devices,
      batch: { id: toHex(crypto.sha256(Uint8Array.of(++this.#locks))) },
    }));
    return {
      access: { accessLists: locks, writers: new Set([signer, ...stay].map(tab => toHex(tab.deviceKey))) },
    };
  }
  tabOf(replicaId: ReplicaId): Tab | undefined {
    return this.tabs.find(tab => tab.replicaId === replicaId);
  }
  #linkedWith(tab: Tab): readonly Tab[] {
    return this.tabs.filter(
      peer =>
        peer !== tab &&
        tab.isUp &&
        peer.isUp &&
        !this.#unlinked.has(nameOf(tab, peer)) &&
        isSameRoom(tab, peer),
    );
  }
  /**
   * All on links first, as a replica has them; then those reached through them, as its membership would know.
   */
  *reachedFrom(tab: Tab): Iterable<ReachedPeer> {
    const ways = new Map<Tab, Tab>();
    for (const peer of this.#linkedWith(tab)) ways.set(peer, peer);
    for (const [peer, through] of ways) {
      const isConnected = !this.#cut.has(nameOf(tab, through));
      const { replicaId } = peer;
      const linkId = `${tab.index}>${through.index}`;
      yield { replicaId, linkId, isConnected, through: through === peer ? undefined : through.replicaId };
      for (const next of this.#linkedWith(peer))
        if (next !== tab && !ways.has(next) && !this.#cut.has(nameOf(peer, next))) ways.set(next, through);
    }
  }
  /** These two have no link from now on. */
  unlink(a: Tab, b: Tab): void {
    this.#unlinked.add(nameOf(a, b));
  }
  link(a: Tab, b: Tab): void {
    this.#unlinked.delete(nameOf(a, b));
  }
  /** Between these and all others nothing passes. */
  split(...side: readonly Tab[]): void {
    for (const tab of this.tabs)
      for (const peer of this.tabs)
        if (side.includes(tab) !== side.includes(peer)) this.#cut.add(nameOf(tab, peer));
  }
  heal(): void {
    this.#cut.clear();
  }
  send(from: Tab, to: Tab, bytes: Uint8Array): void {
    if (this.#cut.has(nameOf(from, to)) || this.#unlinked.has(nameOf(from, to))) return;
    this.onSend?.(from, to, bytes);
    this.at(10, () => {
      if (!to.isUp || this.#cut.has(nameOf(from, to)) || !isSameRoom(from, to)) return;
      // The channel's buffer is its own: a receiver that keeps a view of it finds it overwritten.
      const lent = bytes.slice();
      to.run(group => group.message(from.replicaId, lent));
      lent.fill(0xee);
    });
  }
  at(afterMs: number, run: () => void): void {
    this.#events.push({ atMs: this.nowMs + afterMs, order: this.#order++, run });
  }
  pass(ms: number): void {
    const untilMs = this.nowMs + ms;
    while (this.nowMs < untilMs) {
      this.nowMs += stepMs;
      for (;;) {
        this.#events.sort((a, b) => a.atMs - b.atMs || a.order - b.order);
        const next = this.#events[0];
        if (next === undefined || next.atMs > this.nowMs) break;
        this.#events.shift();
        next.run();
      }
      if (this.nowMs % this.#tickMs >= stepMs) continue;
      for (const tab of this.tabs) if (tab.isUp) tab.run(group => group.tick());
    }
  }
  /** Until it is so, for a minute at most. */
  until(isSo: () => boolean): void {
    for (let ms = 0; !isSo(); ms += stepMs) {
      if (ms > 60_000) throw new Error('it does not come to that');
      this.pass(stepMs);
    }
  }
  get leader(): Tab | undefined {
    return this.tabs.find(tab => tab.isUp && tab.group.view().role === 'leader');
  }
}

const isSameRoom = (a: Tab, b: Tab): boolean => a.options.lock === b.options.lock;
const nameOf = (a: Tab, b: Tab): string => `${Math.min(a.index, b.index)}-${Math.max(a.index, b.index)}`;
