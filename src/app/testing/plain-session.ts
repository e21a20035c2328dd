/** A fake `SpaceSession`, without a replica: tests set all of its state. Never ships. */
import type { DeviceId, DocumentId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import { Document } from '../../crdt/document/document.ts';
import { documentHref } from '../session/route.ts';
import type { WishState } from '../../replica/raft-group/client.ts';
import type { RaftGroupView, RecoveryRefusal } from '../../replica/raft-group/view.ts';
import type { LectureState } from '../session/lecture-state.ts';
import type { Pill, SyncStatus } from '../../replica/status.ts';
import type { LockState } from '../../space/access/api.ts';
import type {
  LectureSession,
  LastMinute,
  NetworkReading,
  NetworkSession,
  PassedBatch,
  PastedTexts,
} from '../session/network-session.ts';
import type { Merge, MergedPage } from '../session/merge-session.ts';
import type { Met, Person, SpaceSession } from '../session/space-session.ts';
import type { PersonSession, RaftGroupSession } from '../session/raft-group-session.ts';
import type { LastPosition, SpaceList } from '../session/space-list-session.ts';
import type { StorageSession } from '../session/storage-session.ts';
import type { ValuesSession } from '../session/document-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { PlainAccess } from './plain-access.ts';
import { PlainPage } from './plain-page.ts';
import { device, onlyHere, replica, status } from './plain-status.ts';

/** A document of named values that exists only here. */
export class PlainValues implements ValuesSession {
  readonly document: Document;
  readonly #readers = new Set<Parameters<ValuesSession['subscribe']>[0]>();

  constructor() {
    const clock = new HybridLogicalClock();
    let now = 0;
    this.document = new Document({
      replicaId: replica(0),
      counter: { next: 0 },
      stamp: overwritten => clock.stampOver(overwritten, ++now),
    });
  }
  transact(edits: (document: Document) => void): void {
    if (this.document.atomically(() => edits(this.document)) !== undefined) this.#notify([], undefined);
  }
  /** Somebody else made the changes that lead to `other`. */
  receive(other: Document, author: Profile): void {
    for (const batch of other.batchesSince(this.document.version) ?? []) {
      const applied = this.document.apply(batch);
      if (!applied.ok) throw new Error(applied.reason);
      this.#notify(applied.changes, author);
    }
  }
  subscribe(notify: Parameters<ValuesSession['subscribe']>[0]): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  #notify(...args: Parameters<Parameters<ValuesSession['subscribe']>[0]>): void {
    for (const notify of this.#readers) notify(...args);
  }
}

export class PlainNetwork implements NetworkSession {
  reading: NetworkReading = {
    fingerprint: Uint8Array.from({ length: 32 }, (_, n) => (n * 73 + 0x5a) & 0xff),
    clock: new Map([[replica(0), 3]]),
    clocks: new Map(),
    roots: new Map(),
    links: new Map(),
    neighbours: new Map(),
    tabIndexes: new Map(),
  };
  readonly delays: (readonly [ReplicaId, number])[] = [];
  readonly #readers = new Set<(passed: PassedBatch) => void>();

  read(): NetworkReading {
    return this.reading;
  }
  setDelay(replicaId: ReplicaId, delayMs: number): void {
    this.delays.push([replicaId, delayMs]);
    const link = this.reading.links.get(replicaId) ?? { inBytes: 0, outBytes: 0 };
    const links = new Map(this.reading.links).set(replicaId, { ...link, delayMs });
    this.reading = { ...this.reading, links };
  }
  minute: LastMinute = { passed: [], traced: [], ends: new Map() };
  lastMinute(): LastMinute {
    return this.minute;
  }
  iceServers(): readonly RTCIceServer[] {
    return [];
  }
  servers(): readonly string[] {
    return [];
  }
  subscribeTicks(notify: () => void): () => void {
    const timer = setInterval(notify, 250);
    return () => clearInterval(timer);
  }
  subscribeBatches(notify: (passed: PassedBatch) => void): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  pass(passed: PassedBatch): void {
    for (const notify of this.#readers) notify(passed);
  }
}

/** A test sets the others' lecture states. */
export class PlainLecture implements LectureSession {
  readonly others = new Map<ReplicaId, LectureState | undefined>();
  announced: LectureState | undefined;
  company: ReadonlySet<ReplicaId> | undefined;
  states(): ReadonlyMap<ReplicaId, LectureState | undefined> {
    return this.others;
  }
  announce(state: LectureState | undefined): void {
    this.announced = state;
  }
  keepTo(company: ReadonlySet<ReplicaId> | undefined): void {
    this.company = company;
  }
}

/** A test sets who owns which device. It records its calls. */
export class PlainPersons implements PersonSession {
  ours: readonly DeviceId[] = [device(0)];
  /** Of others. */
  theirs: readonly (readonly DeviceId[])[] = [];
  asker: DeviceId | undefined;
  readonly releases = new Map<string, string>();
  readonly calls: string[] = [];
  readonly #changed: () => void;

  constructor(changed: () => void) {
    this.#changed = changed;
  }
  #record(call: string): Promise<void> {
    this.calls.push(call);
    this.#changed();
    return Promise.resolve();
  }
  readonly of = (one: DeviceId): readonly DeviceId[] =>
    [this.ours, ...this.theirs].find(person => person.includes(one)) ?? [one];
  answer(isSame: boolean): Promise<void> {
    this.asker = undefined;
    return this.#record(isSame ? 'yes' : 'no');
  }
  ask(asked: DeviceId): Promise<void> {
    return this.#record(`ask ${String(parseInt(asked, 16))}`);
  }
  canTakeOut(one: DeviceId): boolean {
    return one !== device(0) && this.ours.includes(one);
  }
  takeOut(lost: DeviceId): Promise<void> {
    this.ours = this.ours.filter(one => one !== lost);
    return this.#record(`lost ${String(parseInt(lost, 16))}`);
  }
  async release(requestId: string, who: string): Promise<Uint8Array> {
    this.releases.set(requestId, who);
    await this.#record(`release ${requestId}`);
    return Uint8Array.of(1);
  }
  tracesOf(requests: readonly { readonly name: string; readonly who: string }[]): readonly string[] {
    return requests.flatMap(({ name, who }) => {
      const by = this.releases.get(name);
      return by === undefined ? [] : [`${who} had it. Released by ${by}`];
    });
  }
}

/** Three voters, whose decisions a test sets. */
export class PlainRaftGroup implements RaftGroupSession {
  current: RaftGroupView | undefined = undefined;
  readonly requests = new Map<string, WishState>();
  readonly placesOf = new Map<string, Map<number, string>>();
  /** True: there is room only for what has bookings already. */
  isFull = false;
  refusal: RecoveryRefusal | undefined = { reason: 'not-needed' };
  recovered = 0;
  readonly #readers = new Set<() => void>();

  view(): RaftGroupView | undefined {
    return this.current;
  }
  show(view: RaftGroupView): void {
    this.current = view;
    this.#notify();
  }
  #notify(): void {
    for (const notify of this.#readers) notify();
  }
  subscribe(notify: () => void): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  decisionOf(requestId: string): WishState | undefined {
    return this.requests.get(requestId);
  }
  hasRoom(resource: string): boolean {
    return !this.isFull || this.placesOf.has(resource);
  }
  owners(resource: string): ReadonlyMap<number, string> {
    return this.placesOf.get(resource) ?? new Map<number, string>();
  }
  persons: PlainPersons | undefined;
  loadPersons(): Promise<PlainPersons> {
    this.persons ??= new PlainPersons(() => this.#notify());
    return Promise.resolve(this.persons);
  }
  readonly #own = [device(0)];
  get ours(): readonly DeviceId[] {
    return this.persons?.ours ?? this.#own;
  }
  isFounder = false;
  canRelease(one: DeviceId | undefined): boolean {
    return this.isFounder && one !== undefined && !this.ours.includes(one);
  }
  tracesOf(requests: readonly { readonly name: string; readonly who: string }[]): readonly string[] {
    return this.persons?.tracesOf(requests) ?? [];
  }
  takeTicket(_resource: string, done: (requestId: string | undefined) => void): void {
    done(undefined);
  }
  quietDays(): undefined {
    return undefined;
  }
  heldUntilMs(): undefined {
    return undefined;
  }
  agreed(): number {
    return this.current?.voters.length ?? 0;
  }
  isRestored = false;
  recoverable(): RecoveryRefusal | undefined {
    return this.refusal;
  }
  recover(): RecoveryRefusal | undefined {
    this.recovered++;
    return this.refusal;
  }
}

export class PlainSession implements SpaceSession {
  readonly group = new PlainRaftGroup();
  /** Before any virtual time. */
  readonly opening = { wallMs: 0, clock: new Map<ReplicaId, number>() };
  readonly spaceId = 'c0'.repeat(16) as SpaceId;
  readonly deviceId = device(0);
  readonly firstPage = 'f0'.repeat(16) as DocumentId;
  readonly lastDocument = undefined;
  readonly recent = [];
  awaitedSince: 'now' | 'earlier' | undefined;
  readonly catalogue = new PlainValues();
  readonly positions: LastPosition[] = [];
  readonly spaceList: SpaceList = {
    spaces: () =>
      Promise.resolve([
        {
          spaceId: this.spaceId,
          href: documentHref(this.spaceId, this.firstPage),
          name: 'Harbour weekend',
          documents: 3,
          openedMs: 0,
          isOpen: true,
          recent: [
            {
              documentId: this.firstPage,
              title: 'Ferry notes',
              kind: 'page',
              openedMs: Date.now(),
              href: documentHref(this.spaceId, this.firstPage),
            },
          ],
        },
      ]),
    create: () => {
      this.calls.push('new space');
      return Promise.resolve();
    },
  };
  readonly page: PlainPage;
  readonly #pages = new Map<DocumentId, PlainPage>();
  readonly #values = new Map<DocumentId, PlainValues>();
  readonly network = new PlainNetwork();
  readonly lecture = new PlainLecture();
  readonly calls: string[] = [];
  link = 'http://localhost:8080/#s=3q2-7wAAAAAAAAAAAAAAAA';
  #status: SyncStatus = status(onlyHere);
  #peers: readonly Person[] = [];
  #profile: Profile = { name: 'Yoko', colour: 1 };
  readonly #readers = new Set<() => void>();

  constructor(page: string | PlainPage = '') {
    this.page = typeof page === 'string' ? new PlainPage(page) : page;
    this.#store(this.firstPage, this.page);
    this.plainAccess.subscribe(() => this.#notify());
  }
  pageOf(documentId: DocumentId): PlainPage {
    return this.#pages.get(documentId) ?? this.#store(documentId, new PlainPage());
  }
  #store(documentId: DocumentId, page: PlainPage): PlainPage {
    page.onChange = () => this.changed(documentId);
    this.#pages.set(documentId, page);
    return page;
  }
  valuesOf(documentId: DocumentId): PlainValues {
    const values = this.#values.get(documentId) ?? new PlainValues();
    this.#values.set(documentId, values);
    return values;
  }
  readonly #documentReaders = new Set<(documentId: DocumentId) => void>();
  subscribeDocuments(notify: (documentId: DocumentId) => void): () => void {
    this.#documentReaders.add(notify);
    return () => this.#documentReaders.delete(notify);
  }
  /** Values are edited here without notifying anybody. */
  changed(documentId: DocumentId): void {
    for (const notify of this.#documentReaders) notify(documentId);
  }
  storePosition(position: LastPosition): void {
    this.positions.push(position);
  }
  show(next: SyncStatus, names: readonly string[] = []): void {
    this.#status = next;
    this.#peers = next.peers.map((one, index) => ({
      replicaId: one.replicaId,
      profile: { name: names[index] ?? '', colour: index + 2 },
      self: false,
      lectures: this.lecture.others.get(one.replicaId)?.type === 'lectures',
    }));
    this.#notify();
  }
  status(): SyncStatus {
    return this.#status;
  }
  missingNow = 0;
  missing(): number {
    return this.missingNow;
  }
  lostCopy(): boolean {
    return false;
  }
  goOn(): void {
    this.calls.push('go on');
    this.missingNow = 0;
    this.#notify();
  }
  people(): readonly Person[] {
    return [{ replicaId: replica(0), profile: this.#profile, self: true }, ...this.#peers];
  }
  writerOf(replicaId: ReplicaId): { profile: Profile; self: boolean } {
    const other = this.#peers.find(one => one.replicaId === replicaId);
    return other === undefined
      ? { profile: this.#profile, self: replicaId === replica(0) }
      : { profile: other.profile, self: false };
  }
  merged: Merge | undefined;
  mergedOn: MergedPage[] = [];
  merge(): Merge | undefined {
    return this.merged;
  }
  mergedPages(): Promise<readonly MergedPage[]> {
    return Promise.resolve(this.mergedOn);
  }
  readonly carets = new Map<ReplicaId, { documentId: DocumentId; at: number }>();
  caretOf(replicaId: ReplicaId): { documentId: DocumentId; at: number } | undefined {
    return this.carets.get(replicaId);
  }
  devicesOfPerson(deviceId: DeviceId): readonly DeviceId[] {
    return this.group.persons?.of(deviceId) ?? [deviceId];
  }
  readonly metBefore = new Map<DeviceId, Met>();
  met(): ReadonlyMap<DeviceId, Met> {
    return this.metBefore;
  }
  readonly logged: ReturnType<SpaceSession['named']> = {
    names: new Map(),
    allNames: new Map(),
    rekeyedMs: new Map(),
  };
  named(): ReturnType<SpaceSession['named']> {
    return this.logged;
  }
  unshared: Awaited<ReturnType<SpaceSession['unsharedText']>> = [];
  unsharedText(): ReturnType<SpaceSession['unsharedText']> {
    return Promise.resolve(this.unshared);
  }
  protected = true;
  isProtected(): boolean {
    return this.protected;
  }
  profile(): Profile {
    return this.#profile;
  }
  subscribe(notify: () => void): () => void {
    this.#readers.add(notify);
    return () => this.#readers.delete(notify);
  }
  setProfile(profile: Profile): void {
    this.calls.push(`profile ${profile.name} ${String(profile.colour)}`);
    this.#profile = profile;
    this.#notify();
  }
  setNetwork(on: boolean): void {
    this.calls.push(`network ${on ? 'on' : 'off'}`);
    const pill: Pill = on ? onlyHere : { type: 'offline', changes: 12 };
    this.#status = { ...this.#status, pill, online: on, signaling: on ? 'connected' : 'off' };
    this.#notify();
  }
  setLink(replicaId: ReplicaId, on: boolean): void {
    this.calls.push(`link ${String(parseInt(replicaId, 16))} ${on ? 'on' : 'off'}`);
    this.#status = {
      ...this.#status,
      peers: this.#status.peers.map(one => (one.replicaId === replicaId ? { ...one, linkOn: on } : one)),
    };
    this.#notify();
  }
  /** Files are empty, and everything that they bring back is known already. */
  readonly storage: StorageSession = {
    read: () => Promise.resolve({ usedBytes: 18_400_000, quotaBytes: 12_000_000_000, isProtected: false }),
    protect: () => Promise.resolve(false),
    wasCleared: false,
    wholeSpace: () => Promise.resolve({ file: new Blob(['a space']), missing: 0 }),
    changesFor: () => Promise.resolve({ file: new Blob(['some changes']), missing: 0 }),
    importFile: () => Promise.resolve({ ok: true, added: 0 }),
    carry: () => Promise.resolve('other-link'),
    importCarried: () => undefined,
  };
  readonly pasted: PastedTexts = {
    offer: () => Promise.resolve('an offer'),
    answer: offer =>
      Promise.resolve(
        offer === 'an offer' ? { ok: true, text: 'an answer' } : { ok: false, reason: 'malformed' },
      ),
    accept: answer => Promise.resolve(answer === 'an answer' ? { ok: true } : { ok: false, reason: 'used' }),
  };

  shareLink(): string {
    return this.isReader ? this.plainAccess.readingLink : this.link;
  }
  readonly plainAccess = new PlainAccess(() => this.link);
  get isReader(): boolean {
    return this.plainAccess.state.role === 'reader';
  }
  lockState(): LockState | undefined {
    return this.plainAccess.isKnown ? this.plainAccess.state : undefined;
  }
  locks(): Promise<PlainAccess> {
    if (!this.plainAccess.isKnown) this.plainAccess.show({});
    return Promise.resolve(this.plainAccess);
  }
  close(): void {
    this.#readers.clear();
  }
  #notify(): void {
    for (const notify of this.#readers) notify();
  }
}
