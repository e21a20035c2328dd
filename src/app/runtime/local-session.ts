/**
 * A space that is open in this tab, as the screens see it. It brings together the replica, the
 * links, the disk and the group.
 */
import type { DeviceId, DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { encodeLinkFragment, type SpaceKeys } from '../../base/space-keys.ts';
import { TraceRing } from '../../base/trace.ts';
import type { PeerNetwork } from '../../replica/peers/peer-network.ts';
import { cleanName } from '../../replica/peers/profile.ts';
import type { Replica } from '../../replica/replica.ts';
import { DeviceNames } from '../../replica/peers/device-names.ts';
import { LazyLocks, type LocksChunk } from '../../space/locks/lazy-locks.ts';
import type { Locks, LockState } from '../../space/locks/locks.ts';
import type { LocksHost } from '../../space/locks/space-locks.ts';
import type { SpaceCredentials } from '../../space/locks/opening.ts';
import { closedWell } from '../../space/tab/closed-well.ts';
import type { Courier } from '../../space/tab/courier.ts';
import type { TabConfig } from '../../space/tab/own-replica.ts';
import { TabDriver } from '../../space/tab/tab-driver.ts';
import type { MetDevice, MetStore } from '../../storage/indexeddb/met-store.ts';
import { watchAside } from '../../storage/indexeddb/spaces-aside.ts';
import type {
  HallSession,
  Merge,
  MergedPage,
  Met,
  PageSession,
  PastedTexts,
  Person,
  RecentDocument,
  SpacePlace,
  SpaceShelf,
  SpaceSession,
  UnsharedWords,
  ValuesSession,
} from '../session/space-session.ts';
import type { MailboxSession } from '../session/mailbox-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { keysFirst, letIn } from '../../ui/keys-first.ts';
import type { LazyMesh } from './lazy-mesh.ts';
import { clearerColour } from '../people/first-profile.ts';
import { LocalDocuments } from './local-documents.ts';
import type { GroupPlace } from '../../space/group/join.ts';
import { LocalGroup } from './local-group.ts';
import { LocalStorage } from '../settings/local-storage.ts';
import { countedInChanges } from '../history/written.ts';
import { MergeWatch } from '../merge/merge-watch.ts';
import { mergeOf, mergedPages } from './merged.ts';
import { MetBook } from '../people/met-book.ts';
import { NetworkLevers } from './network-levers.ts';
import { load, whenLoaded } from '../chunks.ts';
import { Seen } from './seen.ts';
import type { Upkeep } from './upkeep.ts';
import { isOtherDevice } from '../../replica/status.ts';
import type { Watched } from '../../space/until.ts';
import { hallWordOf, hallWordsOf, setHallWord } from '../session/hall-word.ts';

/** Changes of status gather for this long before the screens hear of them: too short to be seen. */
const statusSoonMs = 60;
/** The screens hear of them no more often than this: nobody reads words that change faster. */
const statusEveryMs = 500;
/** … or than this, while nobody looks. */
const hiddenStatusEveryMs = 2000;

/**
 * After a reload people should see what they saw before. It arrives with the first links, or not
 * soon.
 */
const seenWithinMs = 1500;

/** A space that is being opened fills for about this long. */
const arrivingMs = 3000;
/**
 * For this long a newcomer may change the colour that was drawn for them, if somebody has it
 * already.
 */
const unknownMs = 10_000;

/** A name goes into the log once it has stood for this long, and not letter by letter. */
const renamedAfterMs = 1000;
/** How long to wait before asking again for a chunk that did not load. */
const upkeepRetryMs = 10_000;

export interface Meetings {
  readonly store: Pick<MetStore, 'keep' | 'close'>;
  readonly known: readonly MetDevice[];
}

/**
 * What the tab has beside the replica: where the space was left, its keys, and ways to keep things.
 */
export interface SessionContext {
  readonly locksChunk: LocksChunk | undefined;
  readonly locksHost: Omit<LocksHost, 'driver' | 'mesh'>;
  readonly replicaConfig: Omit<TabConfig, 'keys' | 'gate'>;
  readonly spaceId: SpaceId;
  readonly firstPage: DocumentId;
  readonly catalogue: DocumentId;
  readonly lastDocument: DocumentId | undefined;
  readonly recent: readonly RecentDocument[];
  readonly keepPlace: (place: SpacePlace) => void;
  readonly shelf: SpaceShelf;
  readonly meetings: Meetings;
  readonly keys: SpaceKeys;
  readonly wasCleared: boolean;
  /** The space is other people's: this device neither made it nor has lost its copy. */
  readonly isInvited: boolean;
  /** The disk has nothing of the space. */
  readonly isEmpty: boolean;
  /** Calls back before anything is heard from others. */
  readonly company: (meet: (Others: typeof PeerNetwork) => void) => void;
  /** Starts the Worker and the links now, and not after the first picture. */
  readonly hurry: () => void;
  readonly group: GroupPlace;
  readonly founded: () => void;
  readonly deviceKey: Uint8Array;
  readonly sign: (message: Uint8Array) => Promise<Uint8Array>;
  readonly keepProfile: (profile: Profile) => void;
  /** Nobody knows the profile yet. */
  readonly isNewProfile: boolean;
  readonly slot: number;
  readonly release: () => void;
}

/** Somebody who has given no name: always in the same colour. */
function strangerOf(replicaId: ReplicaId): Profile {
  return { name: 'Someone', colour: 1 + (parseInt(replicaId.slice(0, 4), 16) % 12) };
}

export class LocalSession implements SpaceSession {
  readonly page: PageSession;
  readonly catalogue: ValuesSession;
  readonly network: NetworkLevers;
  readonly hall: HallSession = {
    words: () => hallWordsOf(this.replica),
    say: word => setHallWord(this.#driver, word),
    keepTo: company => {
      for (const switched of this.network.keepTo(company))
        this.#driver.step({ type: 'link-switched', ...switched });
    },
  };
  readonly pasted: PastedTexts;
  readonly storage: LocalStorage;
  readonly group: LocalGroup;
  readonly lazyLocks: LazyLocks;
  readonly mesh: LazyMesh;
  mailbox: MailboxSession | undefined;
  /** The last events of the cores: for the console, later for the Lab. */
  readonly trace = new TraceRing();
  readonly #driver: TabDriver;
  readonly #courier: Courier;
  #place: SessionContext;
  readonly #subscribers = new Set<() => void>();
  readonly #documents: LocalDocuments;
  readonly #lastProfiles = new Map<ReplicaId, Profile>();
  readonly #book: MetBook;
  readonly #names: DeviceNames;
  #watch: MergeWatch;
  #merge: Merge | undefined;
  #upkeep: Upkeep | undefined;
  #upkeepAskedMs = -Infinity;
  /** The place that is still to be remembered. */
  #shown: SpacePlace | undefined;
  readonly #unlisten = new AbortController();
  #seen: Seen;
  #wentOn = false;
  #profile: Profile;
  #colourIsDrawn: boolean;
  #switchedOn = true;
  #notifying: number | undefined;
  #renamedMs = -Infinity;
  #notifiedMs = -Infinity;
  readonly #openedMs = performance.now();

  constructor(replica: Replica, mesh: LazyMesh, courier: Courier, profile: Profile, place: SessionContext) {
    this.mesh = mesh;
    this.#courier = courier;
    this.#profile = profile;
    this.#colourIsDrawn = place.isNewProfile;
    this.#place = place;
    this.#seen = new Seen(place.spaceId, replica);
    this.#watch = new MergeWatch(replica);
    this.#book = new MetBook(place.meetings.store, place.meetings.known, peer => this.#profileOf(peer));
    this.storage = new LocalStorage(
      () => {
        const { replica: asker, keys } = this;
        return {
          replica: asker,
          driver: this.#driver,
          keys,
          shelf: this.shelf,
          run: effects => asker === this.replica && this.#driver.run(effects),
          locks: () => this.locks(),
          restored: () => void this.group.restored(),
        };
      },
      place.wasCleared,
      () => {
        this.#driver.setProtected(this.storage.isProtected);
        this.#changed();
      },
    );
    this.network = new NetworkLevers(this, mesh, this.trace);
    this.pasted = {
      offer: () => mesh.offerText(),
      answer: async offer => {
        const text = await this.lazyLocks.loaded?.answerPasted(offer);
        return text === undefined ? mesh.answerText(offer) : { ok: true, text };
      },
      accept: answer => mesh.acceptText(answer),
    };
    this.#driver = new TabDriver(replica, {
      mesh,
      courier,
      sign: place.sign,
      turns: { soon: keysFirst, now: letIn },
      shown: effect => {
        if (effect.type === 'text-changed') {
          this.#documents.textChanged(effect.documentId, effect.changes, this.#authorOf(effect.author));
        } else if (effect.type === 'document-changed') {
          this.#documents.valuesChanged(effect.documentId, effect.changes, this.#authorOf(effect.author));
        } else if (effect.type === 'beginning-came') {
          this.#documents.beginningCame(effect.documentId, effect.author);
        } else if (effect.type === 'look-changed') {
          this.#documents.lookChanged(effect.documentId);
          // Unverified words are never shown without saying so.
          this.#tell();
        } else if (effect.type === 'presence-changed') {
          this.#documents.cursorsMoved();
          this.#changed();
        } else if (effect.type === 'own-log-elsewhere') {
          // A copy of this profile writes too. Everything is kept; after a reload this tab has
          // another name.
          location.reload();
        } else if (effect.type === 'snapshot-refuted') {
          // The log does not say what was shown. Everything is kept; after a reload this tab shows
          // the log.
          location.reload();
        } else if (effect.type === 'lock-came' || effect.type === 'access-changed')
          this.lazyLocks.tell(locks => locks.shown(effect));
        else if (effect.type === 'group') this.group.told(effect.told);
        else if (effect.type === 'trace') this.trace.record(performance.now(), effect.event);
        else this.#changed();
      },
    });
    this.#names = new DeviceNames(this.#driver);
    const room = { sendNote: (to: string, text: string) => mesh.sendNote(to, text), close: () => mesh.end() };
    this.lazyLocks = new LazyLocks(
      {
        ...place.locksHost,
        driver: this.#driver,
        mesh: room,
        catchUp: () => this.loadMailbox().then(() => this.mailbox?.catchUp()),
      },
      { load: load.spaceLocks, chunk: place.locksChunk },
      () => this.#changed(),
    );
    this.#guardKey(place.locksHost.held);
    this.#documents = new LocalDocuments(
      place.spaceId,
      this.#driver,
      () => {
        place.hurry();
        this.storage.edited();
      },
      replicaId => this.writerOf(replicaId),
    );
    this.group = new LocalGroup(this.#driver, place.group, {
      changed: () => this.#changed(),
      founded: place.founded,
      signer: place,
      session: this,
    });
    this.page = this.pageOf(place.firstPage);
    this.catalogue = this.valuesOf(place.catalogue);
    this.#driver.open(profile);
    const { signal } = this.#unlisten;
    for (const type of ['online', 'offline']) {
      addEventListener(
        type,
        () => {
          this.#applyNetwork();
        },
        { signal },
      );
    }
    // A page that is closed says goodbye. One that is killed cannot, and the others notice its
    // missing heartbeats.
    addEventListener(
      'pagehide',
      () => {
        this.close();
      },
      { signal },
    );
    document.addEventListener(
      'visibilitychange',
      () => {
        this.#driver.setAway(document.hidden);
        if (!document.hidden && this.#notifying !== undefined) this.#notify();
      },
      { signal },
    );
    document.addEventListener('freeze', () => this.group.freezing(), { signal });
    watchAside(place.spaceId, () => this.#rereadKeyring(), signal);
    this.#driver.setAway(document.hidden);
    place.company(Others => this.#meet(Others));
    this.#applyNetwork();
  }

  /** A lock replaces it. */
  get replica(): Replica {
    return this.#driver.replica;
  }
  /** For waiting on the replica. */
  get driver(): Watched {
    return this.#driver;
  }
  /** A lock replaces them. */
  get keys(): SpaceKeys {
    return this.#place.keys;
  }
  get isClosed(): boolean {
    return this.#unlisten.signal.aborted;
  }

  #guardKey({ keyring }: SpaceCredentials): void {
    this.#courier.worksUnder(keyring?.key?.secret, () => {
      this.mesh.end();
      this.#rereadKeyring();
    });
  }
  /** If the code of locks does not load, the next batch or link tries again. */
  #rereadKeyring(): void {
    this.lazyLocks.reread().catch(() => undefined);
  }

  /** Goes on with a replica that was opened under a new key. The screens stay as they are. */
  rekey(replica: Replica, keys: SpaceKeys, held: SpaceCredentials, rows: GroupPlace['stored']): void {
    const before = this.replica;
    this.#place = { ...this.#place, keys };
    this.#driver.replace(replica);
    this.#guardKey(held);
    this.#seen = new Seen(this.spaceId, replica);
    this.#watch = new MergeWatch(replica);
    this.#merge = undefined;
    this.lazyLocks.loaded?.resume(held);
    this.#driver.open(this.#profile);
    this.#driver.setAway(document.hidden);
    this.#driver.setProtected(this.storage.isProtected);
    this.#place.company(Others => this.#meet(Others));
    this.group.rejoin(rows);
    this.#documents.replicaReplaced(before);
    this.#applyNetwork();
    this.#changed();
  }

  /** Others may arrive from now on. */
  #meet(Others: typeof PeerNetwork): void {
    this.#driver.meet(Others);
    const { isEmpty, lastDocument, firstPage } = this.#place;
    if (isEmpty) this.#driver.requestPreview(lastDocument ?? firstPage);
  }

  get spaceId(): SpaceId {
    return this.#place.spaceId;
  }
  get deviceId(): DeviceId {
    return this.replica.deviceId;
  }
  get firstPage(): DocumentId {
    return this.#place.firstPage;
  }
  get lastDocument(): DocumentId | undefined {
    return this.#place.lastDocument;
  }
  get awaitedSince(): 'now' | 'earlier' | undefined {
    if (!this.#place.isInvited || this.status().devices.length > 0) return undefined;
    return this.#place.isEmpty ? 'now' : 'earlier';
  }
  get recent(): readonly RecentDocument[] {
    return this.#place.recent;
  }
  get shelf(): SpaceShelf {
    return this.#place.shelf;
  }
  keepPlace(place: SpacePlace): void {
    this.#shown = place;
    this.#notePlace();
  }
  /**
   * Waits until the disk has something of the space. If a space was shown and the disk has nothing
   * of it, that means that the browser has lost it.
   */
  #notePlace(): void {
    if (this.#shown === undefined || this.replica.durableClock.size === 0) return;
    this.#place.keepPlace(this.#shown);
    this.#shown = undefined;
  }

  pageOf(documentId: DocumentId): PageSession {
    return this.#documents.pageOf(documentId);
  }
  valuesOf(documentId: DocumentId): ValuesSession {
    return this.#documents.valuesOf(documentId);
  }

  subscribeDocuments(notify: (documentId: DocumentId) => void): () => void {
    return this.#documents.subscribe(notify);
  }

  writerOf(replicaId: ReplicaId): { readonly profile: Profile; readonly self: boolean } {
    const device = this.replica.deviceOf(replicaId) ?? this.deviceId;
    if (device === this.deviceId) return { profile: this.#profile, self: true };
    const met = this.#profileOf(replicaId) ?? this.#book.met.get(device)?.profile;
    const name = this.#names.names.get(device)?.name;
    return { profile: met ?? { ...strangerOf(replicaId), ...(name !== undefined && { name }) }, self: false };
  }

  /**
   * Who wrote what arrives now. What people find when they arrive is not fresh; what arrives while
   * they look on is.
   */
  #authorOf(replicaId: ReplicaId): Profile | undefined {
    const arriving = performance.now() - this.#openedMs < arrivingMs;
    return arriving ? undefined : this.#profileOf(replicaId);
  }

  /**
   * What a peer last said about itself. It is kept while the peer is away, so that the peer does
   * not lose its name.
   */
  #profileOf(replicaId: ReplicaId): Profile | undefined {
    const presence = this.replica.presenceOf(replicaId);
    if (presence !== undefined) {
      this.#lastProfiles.set(replicaId, { name: presence.name, colour: presence.colour });
    }
    return this.#lastProfiles.get(replicaId);
  }

  merge(): Merge | undefined {
    return this.#merge;
  }
  mergedPages(): readonly MergedPage[] {
    return this.#watch.merge === undefined ? [] : mergedPages(this.#watch.merge.lanes, this.#documents);
  }
  #noteMerge(status = this.status()): void {
    if (!this.#watch.note(status, performance.now(), Date.now())) return;
    this.#merge = this.#watch.merge && mergeOf(this.#watch.merge, replicaId => this.writerOf(replicaId));
    this.#changed();
  }

  status(): ReturnType<Replica['status']> {
    const status = this.replica.status();
    return this.#wentOn ? { ...status, takenBack: 0 } : status;
  }
  shownStatus(): ReturnType<Replica['status']> {
    return countedInChanges(this.status(), this.replica);
  }
  missing(): number {
    return this.#seen.missing;
  }
  lostCopy(): boolean {
    return this.storage.wasCleared && !this.#wentOn;
  }
  goOn(): void {
    this.#seen.forget();
    this.#wentOn = true;
    this.#changed();
  }

  /**
   * Resolves once others have said what they know of our log, if they must be asked. It also waits
   * a moment for what was seen here before.
   */
  async settled(): Promise<void> {
    const waits = (): boolean =>
      this.replica.isRecovering ||
      (this.#seen.missing > 0 && performance.now() - this.#openedMs < seenWithinMs);
    if (waits()) this.#place.hurry();
    while (waits() && !this.#unlisten.signal.aborted) await new Promise(resolve => setTimeout(resolve, 50));
  }

  people(): Person[] {
    const self = { replicaId: this.replica.replicaId, profile: this.#profile, self: true };
    const peers = this.status().peers.map(({ replicaId, deviceId }) => {
      const met = deviceId && this.#book.met.get(deviceId)?.profile;
      const profile = this.#profileOf(replicaId) ?? met ?? strangerOf(replicaId);
      const presence = this.replica.presenceOf(replicaId);
      const [away, isProtected] = [presence?.away === true, presence?.protected === true];
      const lectures = hallWordOf(this.replica, replicaId)?.type === 'lectures';
      return { replicaId, profile, self: false, away, isProtected, lectures };
    });
    return [self, ...peers];
  }

  caretOf(replicaId: ReplicaId): { documentId: DocumentId; at: number } | undefined {
    const selection = this.replica.presenceOf(replicaId)?.selection;
    const at = selection && this.replica.text(selection.documentId).indexOf(selection.head);
    return selection === undefined || at === undefined ? undefined : { documentId: selection.documentId, at };
  }
  devicesOfPerson(deviceId: DeviceId): readonly DeviceId[] {
    return this.#upkeep?.persons.devicesOf(deviceId) ?? [deviceId];
  }
  met(): ReadonlyMap<DeviceId, Met> {
    return this.#book.met;
  }
  named(): DeviceNames {
    this.#names.read();
    return this.#names;
  }
  isProtected(): boolean {
    return this.storage.isProtected;
  }

  profile(): Profile {
    return this.#profile;
  }

  subscribe(notify: () => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  #changed(): void {
    this.#names.read();
    // Changes are gathered, and told outside the path of a keystroke: what the screens say about
    // state may follow a moment later.
    if (this.#notifying !== undefined) return;
    const everyMs = document.hidden ? hiddenStatusEveryMs : statusEveryMs;
    const inMs = Math.max(statusSoonMs, this.#notifiedMs + everyMs - performance.now());
    this.#notifying = window.setTimeout(() => this.#notify(), inMs);
  }
  #notify(): void {
    clearTimeout(this.#notifying);
    this.#notifying = undefined;
    this.#notifiedMs = performance.now();
    this.#seen.keep();
    this.#notePlace();
    const status = this.status();
    this.#book.note(status, Date.now());
    this.#noteMerge(status);
    this.#tellApart();
    keysFirst(() => this.#tell());
  }
  #tell(): void {
    for (const subscriber of this.#subscribers) subscriber();
  }

  /**
   * Texts, lanes and carets show by their colour whose they are. So those who arrive with a
   * colour that others have, or nearly have, draw another.
   */
  #tellApart(): void {
    if (!this.#colourIsDrawn || performance.now() - this.#openedMs > unknownMs) return;
    const others = this.status().peers.filter(isOtherDevice);
    const taken = new Set(others.map(({ replicaId }) => this.#profileOf(replicaId)?.colour ?? 0));
    const colour = clearerColour(this.#profile.colour, taken);
    if (colour === undefined) return;
    this.setProfile({ ...this.#profile, colour });
    this.#colourIsDrawn = true;
  }

  setProfile(profile: Profile): void {
    this.#colourIsDrawn &&= profile.colour === this.#profile.colour;
    this.#profile = { name: cleanName(profile.name), colour: profile.colour };
    this.#renamedMs = performance.now();
    this.#place.keepProfile(this.#profile);
    this.#driver.setProfile(this.#profile);
    this.#changed();
  }

  setNetwork(on: boolean): void {
    this.#switchedOn = on;
    this.#applyNetwork();
  }

  #applyNetwork(): void {
    const online = this.#switchedOn && navigator.onLine;
    this.mesh.setOnline(online);
    this.lazyLocks.setOnline(online);
    this.#driver.step({ type: 'online', online });
    // From here on people write apart, even before the screens are told.
    this.#noteMerge();
  }

  setLink(replicaId: ReplicaId, on: boolean): void {
    this.network.setLink(replicaId, on);
    this.#driver.step({ type: 'link-switched', peer: replicaId, on });
  }

  shareLink(): string {
    const { held, linkOf } = this.#place.locksHost;
    const { loaded } = this.lazyLocks;
    if (loaded !== undefined) return loaded.link(this.isReader ? 'read' : 'edit') ?? '';
    return held.secret === undefined ? '' : linkOf(encodeLinkFragment(held.secret));
  }
  get isReader(): boolean {
    return this.replica.isReader;
  }
  lockState(): LockState | undefined {
    return this.lazyLocks.loaded?.state;
  }
  locks(): Promise<Locks> {
    return this.lazyLocks.load();
  }

  async unsharedWords(): Promise<readonly UnsharedWords[]> {
    return (await load.unsharedWords()).unsharedWords(this, this.#driver, this.#place.replicaConfig);
  }

  async files() {
    return (await load.attachments()).filesOf(this, this.#driver, this.mesh);
  }

  async vault() {
    return (await load.vault()).vaultOf(this, this.#place);
  }

  async loadMailbox(): Promise<void> {
    const chunk = await load.mailbox().catch(() => undefined);
    if (chunk === undefined) void whenLoaded('mailbox').then(() => this.loadMailbox());
    this.mailbox ??= chunk && new chunk.LocalMailbox(this, this.#driver, this.#place, () => this.#changed());
  }

  tick(): void {
    this.#names.read();
    if (performance.now() - this.#renamedMs >= renamedAfterMs)
      this.#names.publish({ name: this.#profile.name, isAlwaysOn: false }, this.mailbox?.status.isOn);
    this.#driver.tick();
    this.#documents.closeSeams();
    if (this.#watch.isSettling) this.#noteMerge();
    this.#keepUp(performance.now());
  }

  #keepUp(nowMs: number): void {
    if (this.#upkeep !== undefined) this.#upkeep.tick(nowMs);
    else if (this.replica.clock.size > 1 && nowMs - this.#upkeepAskedMs > upkeepRetryMs) {
      this.#upkeepAskedMs = nowMs;
      load.upkeep().then(
        ({ Upkeep }) => (this.#upkeep ??= new Upkeep(this, this.#place.catalogue, () => this.#changed())),
        () => undefined,
      );
    }
  }

  close(): void {
    this.#seen.keep();
    this.#documents.keepUndo();
    closedWell(this.#place.spaceId, this.#place.slot, this.replica.ownEnd);
    this.#unlisten.abort();
    this.lazyLocks.close();
    this.group.close();
    this.#driver.leave();
    this.#driver.close();
    this.#book.close();
    this.mesh.close();
    this.#courier.close();
    this.#place.release();
  }
}
