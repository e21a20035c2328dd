/** The runtime of the space that is open in this tab, as the screens see it. */
import {
  catalogueIdOf,
  firstPageIdOf,
  type DeviceId,
  type DocumentId,
  type ReplicaId,
  type SpaceId,
} from '../../base/ids.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import { TraceRing } from '../../base/trace.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Locks, LockState } from '../../space/access/api.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { Naming } from '../session/naming.ts';
import type { LectureSession } from '../session/network-session.ts';
import type { Merge, MergedPage } from '../session/merge-session.ts';
import type { Met, Person, SpaceSession, UnsharedText } from '../session/space-session.ts';
import type { PageSession, ValuesSession } from '../session/document-session.ts';
import type { RecentDocument, LastPosition, SpaceList } from '../session/space-list-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { LazyMesh } from './lazy-mesh.ts';
import { LocalDocuments } from './local-documents.ts';
import { LocalRaftGroup } from './local-raft-group.ts';
import { LocalStorage } from '../settings/local-storage.ts';
import { countedInChanges } from '../history/written.ts';
import { MergeWatch } from '../merge/merge-watch.ts';
import { mergeOf } from './merged.ts';
import { NetworkLevers } from './network-levers.ts';
import { lineIsFree, load, whenLoaded } from '../chunks.ts';
import { Seen } from './seen.ts';
import type { Upkeep } from './upkeep.ts';
import type { Watched } from '../../space/until.ts';
import { LocalPeople, type PeopleContext } from './local-people.ts';
import { StatusUpdates } from './status-updates.ts';
import { lectureField, lectureFieldsOf } from '../session/lecture-presence.ts';
import { liveLinks, type GuestLink } from '../../services/guest-links/links.ts';
import type { GuestService } from '../../guests/members/service.ts';
import type { LocalMailbox } from '../mailbox/local-mailbox.ts';
import { isSwitchedOff, storeSwitch } from './network-switch.ts';

/** What the app knows about the space beside its runtime. */
export interface SessionContext extends PeopleContext {
  readonly mesh: LazyMesh;
  /** Where the user left off in the space. */
  readonly position: Partial<Pick<LastPosition, 'lastDocument' | 'recent'>> | undefined;
  readonly storePosition: (position: LastPosition) => void;
  readonly spaceList: SpaceList;
  readonly wasCleared: boolean;
  /** The space is other people's: this device neither made it nor has lost its copy. */
  readonly isInvited: boolean;
  /** The disk has nothing of the space. */
  readonly isEmpty: boolean;
  /** Starts the Worker and the links now, and not after the first paint. */
  readonly connectNow: () => void;
}

type MailboxCode = Awaited<ReturnType<typeof load.mailbox>>;

export class LocalSession implements SpaceSession {
  readonly runtime: SpaceRuntime;
  readonly opening: SpaceSession['opening'];
  readonly spaceId: SpaceId;
  readonly firstPage: DocumentId;
  readonly lastDocument: DocumentId | undefined;
  readonly recent: readonly RecentDocument[];
  readonly spaceList: SpaceList;
  readonly page: PageSession;
  readonly catalogue: ValuesSession;
  readonly network: NetworkLevers;
  readonly lecture: LectureSession = {
    states: () => lectureFieldsOf(this.replica),
    announce: word => this.runtime.driver.setPresenceField(lectureField, word),
    keepTo: company => {
      for (const switched of this.network.keepTo(company))
        this.runtime.driver.step({ type: 'link-switched', ...switched });
    },
  };
  readonly storage: LocalStorage;
  readonly group: LocalRaftGroup;
  readonly mesh: LazyMesh;
  mailbox: LocalMailbox | undefined;
  #guests: GuestService | undefined;
  /** The last events of the cores: for the console and the network view. */
  readonly trace = new TraceRing();
  readonly #context: SessionContext;
  readonly #catalogueId: DocumentId;
  readonly #documents: LocalDocuments;
  readonly #people: LocalPeople;
  readonly #updates = new StatusUpdates(() => this.#beforeUpdate());
  #mergeWatch: MergeWatch;
  #merge: Merge | undefined;
  #upkeep: Upkeep | undefined;
  #upkeepLoading: Promise<unknown> | undefined;
  #unstoredPosition: LastPosition | undefined;
  #seen: Seen;
  /** Until the next update of the status. */
  #naming: Naming | undefined;
  /** The person has dismissed the notice about lost or missing changes. */
  #isLossDismissed = false;

  /** `runtime` has not started yet. */
  constructor(runtime: SpaceRuntime, context: SessionContext) {
    const { driver, documents, locks, spaceId } = runtime;
    const { mesh, position, spaceList } = context;
    const changed = this.#updates.request;
    this.runtime = runtime;
    this.#context = context;
    this.opening = { wallMs: Date.now(), clock: new Map(runtime.replica.clock) };
    this.spaceId = spaceId;
    this.mesh = mesh;
    this.spaceList = spaceList;
    this.firstPage = firstPageIdOf(nobleCrypto, spaceId);
    this.lastDocument = position?.lastDocument;
    this.recent = position?.recent ?? [];
    this.#seen = new Seen(spaceId, this.replica);
    this.#mergeWatch = new MergeWatch(this.replica, `peerloom/apart/${spaceId}/${this.replica.replicaId}`);
    this.#people = new LocalPeople(runtime, context);
    this.#documents = runtime.use(new LocalDocuments(spaceId, documents, author => this.writerOf(author)));
    this.page = this.pageOf(this.firstPage);
    this.#catalogueId = catalogueIdOf(nobleCrypto, spaceId);
    this.catalogue = this.valuesOf(this.#catalogueId);
    this.group = new LocalRaftGroup(runtime, this.catalogue, changed, deviceId =>
      new Naming(this).label(deviceId),
    );
    this.network = new NetworkLevers(this, mesh, this.trace);
    this.storage = new LocalStorage(
      () => {
        const { replica, keys } = runtime;
        return {
          ...{ replica, driver, keys, runtime, session: this, imageStore: spaceList },
          run: effects => replica === runtime.replica && driver.run(effects),
          locks: () => this.locks(),
          pointers: () => runtime.locks.loaded?.codes.pointers().keys(),
          restored: () => void this.group.restored(),
        };
      },
      context.wasCleared,
      () => {
        runtime.setProtected(this.storage.isProtected);
        changed();
      },
    );
    locks.catchUp = () => this.loadMailbox().then(() => this.mailbox?.catchUp());
    locks.subscribe(changed);
    documents.subscribe((_documentId, { local }) => {
      if (!local) return;
      context.connectNow();
      this.storage.edited();
    });
    runtime.use({
      onEffect: effect => this.#onEffect(effect),
      onHostEvent: event => {
        if (event === 'connectivity') this.#noteMerge();
        if (event === 'visibility' && !document.hidden) this.#updates.flush();
      },
      tick: () => this.#tick(),
      attach: () => {
        this.#seen = new Seen(spaceId, this.replica);
        this.#mergeWatch = new MergeWatch(
          this.replica,
          `peerloom/apart/${spaceId}/${this.replica.replicaId}`,
        );
        this.#merge = undefined;
        this.#noteMerge();
      },
      close: () => this.#seen.persist(),
    });
  }

  /** As `SpaceRuntime.start`. */
  start(): Promise<void> {
    this.runtime.setOnline(!isSwitchedOff(this.spaceId));
    const started = this.runtime.start();
    this.#noteMerge();
    if (this.runtime.state === 'recovering' || this.missing() > 0) this.#context.connectNow();
    return started;
  }

  #onEffect(effect: Shown): void {
    const { type } = effect;
    if (type === 'trace') this.trace.record(performance.now(), effect.event);
    else if (type === 'status-changed' || type === 'presence-changed') this.#updates.request();
  }
  #beforeUpdate(): void {
    const status = this.status();
    this.#naming = undefined;
    this.#seen.persist();
    this.#storePosition();
    this.#people.onStatus(status);
    this.#noteMerge(status);
  }
  #tick(): void {
    this.network.tick();
    if (this.#mergeWatch.isSettling) this.#noteMerge();
    if (!this.runtime.mayEditByItself) return;
    this.#upkeepLoading ??= lineIsFree()
      .then(() => whenLoaded('upkeep'))
      .then(({ startUpkeep }) => (this.#upkeep = startUpkeep(this, this.runtime, this.#updates.request)));
  }

  /** A key rotation replaces it. */
  get replica(): Replica {
    return this.runtime.replica;
  }
  /** For waiting on the replica. */
  get driver(): Watched {
    return this.runtime.driver;
  }
  /** A key rotation replaces them. */
  get keys(): SpaceKeys {
    return this.runtime.keys;
  }
  get deviceId(): DeviceId {
    return this.replica.deviceId;
  }
  get awaitedSince(): 'now' | 'earlier' | undefined {
    if (!this.#context.isInvited || this.status().devices.length > 0) return undefined;
    return this.#context.isEmpty ? 'now' : 'earlier';
  }

  storePosition(position: LastPosition): void {
    this.#unstoredPosition = position;
    this.#storePosition();
  }
  /**
   * Not before the disk has something of the space: a stored position beside an empty disk means that the
   * copy was lost.
   */
  #storePosition(): void {
    if (this.#unstoredPosition === undefined || this.replica.durableClock.size === 0) return;
    this.#context.storePosition(this.#unstoredPosition);
    this.#unstoredPosition = undefined;
  }

  pageOf(documentId: DocumentId): PageSession {
    return this.#documents.pageOf(documentId);
  }
  valuesOf(documentId: DocumentId): ValuesSession {
    return this.runtime.documents.valuesOf(documentId);
  }

  subscribeDocuments(notify: (documentId: DocumentId) => void): () => void {
    return this.runtime.documents.subscribe(notify);
  }

  writerOf(replicaId: ReplicaId): { readonly profile: Profile; readonly self: boolean } {
    const { profile, self } = this.#people.writerOf(replicaId);
    const deviceId = this.replica.deviceOf(replicaId);
    if (self || deviceId === undefined) return { profile, self };
    this.#naming ??= new Naming(this);
    return { profile: { ...profile, name: this.#naming.label(deviceId, profile.name) }, self };
  }

  merge(): Merge | undefined {
    return this.#merge;
  }
  async readLog(): ReturnType<SpaceSession['readLog']> {
    return (await whenLoaded('timeline')).LogReader.open(this.runtime.driver, this.replica);
  }
  async mergedPages(): Promise<readonly MergedPage[]> {
    const { merge } = this.#mergeWatch;
    if (merge === undefined) return [];
    return (await import('../history/timeline.ts')).mergedPages(this.replica, merge.lanes);
  }
  #noteMerge(status = this.status()): void {
    if (!this.#mergeWatch.note(status, performance.now(), Date.now())) return;
    this.#merge =
      this.#mergeWatch.merge && mergeOf(this.#mergeWatch.merge, replicaId => this.writerOf(replicaId));
    this.#updates.request();
  }

  status(): ReturnType<Replica['status']> {
    const status = this.replica.status();
    return this.#isLossDismissed ? { ...status, takenBack: 0 } : status;
  }
  shownStatus(): ReturnType<Replica['status']> {
    return countedInChanges(this.status(), this.replica, this.#catalogueId);
  }
  knownStatus(): ReturnType<Replica['status']> {
    const status = this.status();
    return countedInChanges(
      this.mailbox?.holdings.complete(status) ?? status,
      this.replica,
      this.#catalogueId,
    );
  }
  get visitors(): Upkeep['visitors'] | undefined {
    return this.#upkeep?.visitors;
  }
  isSlowed(): boolean {
    return [...this.replica.links].some(({ linkId }) => this.mesh.routeOf(linkId) === 'slowed');
  }
  missing(): number {
    return this.#seen.missing;
  }
  lostCopy(): boolean {
    return this.storage.wasCleared && !this.#isLossDismissed;
  }
  dismissLoss(): void {
    this.#seen.forget();
    this.#isLossDismissed = true;
    this.#updates.request();
  }

  people(): Person[] {
    return this.#people.list();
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
    return this.#people.book.met;
  }
  named(): ReturnType<SpaceSession['named']> {
    return this.#people.names;
  }
  isProtected(): boolean {
    return this.storage.isProtected;
  }

  profile(): Profile {
    return this.runtime.profile;
  }
  setProfile(profile: Profile): void {
    this.#people.setProfile(profile);
    this.#updates.request();
  }

  subscribe(notify: () => void): () => void {
    return this.#updates.subscribe(notify);
  }

  setNetwork(on: boolean): void {
    this.runtime.setOnline(on);
    storeSwitch(this.spaceId, on);
    // From here on this tab is partitioned, even before the screens are updated.
    this.#noteMerge();
  }
  setLink(replicaId: ReplicaId, on: boolean): void {
    this.network.setLink(replicaId, on);
    this.runtime.driver.step({ type: 'link-switched', peer: replicaId, on });
    if (this.mailbox?.status.isOn === true) void this.mailbox.sync();
  }

  shareLink(): string {
    return this.runtime.locks.shareLink();
  }
  get access(): SpaceSession['access'] {
    return this.runtime.locks;
  }
  get isReader(): boolean {
    return this.replica.isReader;
  }
  lockState(): LockState | undefined {
    return this.runtime.locks.loaded?.state;
  }
  locks(): Promise<Locks> {
    return this.runtime.locks.load().then(() => this.runtime.locks);
  }

  async unsharedText(): Promise<readonly UnsharedText[]> {
    return (await load.unsharedText()).unsharedText(this);
  }

  async nearby() {
    const [{ NearbyLinks }, mesh] = await Promise.all([load.nearby(), this.mesh.created()]);
    return mesh.nearby(ports => new NearbyLinks(ports));
  }

  async files() {
    return (await load.attachments()).filesOf(this, this.runtime);
  }

  async vault() {
    return (await load.vault()).vaultOf(this, this.runtime.platform.device);
  }

  /** If the first attempt fails, this resolves, and the mailbox arrives with a later one. */
  async loadMailbox(): Promise<void> {
    const use = (code: MailboxCode): void => void this.#useMailbox(code);
    await load.mailbox().then(use, () => void whenLoaded('mailbox').then(use));
  }

  #useMailbox(code: MailboxCode): LocalMailbox {
    this.mailbox ??= new code.LocalMailbox(
      this.runtime,
      this,
      this.#updates.request,
      () => this.network.hasCutLink,
    );
    return this.mailbox;
  }

  guestLinks(): readonly GuestLink[] {
    return liveLinks(this.catalogue.document, this.replica.gate);
  }
  hasAllRequests(documentId: DocumentId): boolean {
    return this.mailbox?.hasAllRequests(documentId, this.#guests) === true;
  }
  async guests(): Promise<GuestService> {
    const [{ serveGuestsInTab }, mailboxCode, decisions] = await Promise.all([
      whenLoaded('guests'),
      whenLoaded('mailbox'),
      this.group.decisions(),
    ]);
    this.#guests ??= serveGuestsInTab(this.runtime, {
      mailbox: this.#useMailbox(mailboxCode),
      decisions,
    });
    return this.#guests;
  }

  close(): void {
    void this.runtime.stop();
  }
}
