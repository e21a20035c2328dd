/**
 * The app's real session on an in-memory platform, for component tests. Its log, documents, history, profile,
 * files and backups are real. It has no links, so a test sets what peers would cause: the status, who is
 * there, access lists and the Raft group's decisions.
 */
import { beforeEach, onTestFinished } from 'vitest';
import { nobleCrypto } from '../../base/crypto.ts';
import { firstPageIdOf, type DeviceId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { Pill, SyncStatus } from '../../replica/status.ts';
import type { LockState } from '../../space/access/api.ts';
import { copyLog } from '../../space/backup/copy-log.ts';
import { feedBatches } from '../../space/backup/ingest-backup.ts';
import { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { until } from '../../space/until.ts';
import { covers } from '../../clocks/vector-clock.ts';
import { LazyMesh } from '../runtime/lazy-mesh.ts';
import { LocalSession, type SessionContext } from '../runtime/local-session.ts';
import type { Merge, MergedPage } from '../session/merge-session.ts';
import { documentHref } from '../session/route.ts';
import type { LastPosition, SpaceList } from '../session/space-list-session.ts';
import type { Met, Person, SpaceSession } from '../session/space-session.ts';
import { openMemoryPlatform } from './memory-platform.ts';
import { PlainAccess } from './plain-access.ts';
import type { PlainPage } from './plain-page.ts';
import { onlyHere, ownDeviceKey, status } from './plain-status.ts';
import { StagedLecture, StagedNetwork, StagedRaftGroup } from './staged-peers.ts';

export class TestSession extends LocalSession {
  override readonly group: StagedRaftGroup;
  override readonly network: StagedNetwork;
  override readonly lecture = new StagedLecture();
  /** The invitation of a writer. */
  readonly link = this.runtime.locks.shareLink();
  readonly plainAccess = new PlainAccess(() => this.link);
  /** What the user has asked for, in order. */
  readonly calls: string[] = [];
  readonly positions: LastPosition[] = [];
  readonly carets = new Map<ReplicaId, { documentId: DocumentId; at: number }>();
  readonly metBefore = new Map<DeviceId, Met>();
  merged: Merge | undefined;
  mergedOn: MergedPage[] = [];
  readonly logged: ReturnType<SpaceSession['named']> = {
    names: new Map(),
    allNames: new Map(),
    rekeyedMs: new Map(),
  };
  missingNow = 0;
  protected = true;
  invitedWhen: 'now' | 'earlier' | undefined;
  #status = status(onlyHere);
  #peers: readonly Person[] = [];
  readonly #subscribers = new Set<() => void>();

  constructor(runtime: SpaceRuntime, context: SessionContext) {
    super(runtime, context);
    const notify = (): void => this.#notify();
    this.group = new StagedRaftGroup(runtime, this.catalogue, notify, deviceId => deviceId);
    this.network = new StagedNetwork(this, this.mesh, this.trace);
    runtime.use({ tick: () => this.network.tick() });
    this.plainAccess.subscribe(notify);
  }

  /** `names`: those of `next.peers`. */
  show(next: SyncStatus, names: readonly string[] = []): void {
    this.#status = next;
    this.#peers = next.peers.map(({ replicaId }, index) => ({
      replicaId,
      profile: { name: names[index] ?? '', colour: index + 2 },
      self: false,
      lectures: this.lecture.others.get(replicaId)?.type === 'lectures',
    }));
    this.#notify();
  }
  /** Shows a page with a prepared history as the first one. */
  showPage(page: PlainPage): void {
    const pageOf = this.pageOf.bind(this);
    page.onChange = () =>
      this.runtime.documents.changed(this.firstPage, { type: 'text', local: false, changes: [] });
    Object.assign(this, { page, pageOf: (id: DocumentId) => (id === this.firstPage ? page : pageOf(id)) });
  }
  /** Another device, which has everything that is here, edits. Resolves once its changes have arrived. */
  async receive(profile: Profile, edit: (other: LocalSession) => void): Promise<void> {
    const otherKey = ownDeviceKey.with(0, 2 + this.metBefore.size);
    const { runtime, context } = await openRuntime(otherKey, profile);
    const other = new LocalSession(runtime, context);
    await other.start();
    await sendLog(this, other);
    edit(other);
    this.metBefore.set(other.deviceId, { profile, metMs: Date.now() });
    await sendLog(other, this);
    other.close();
  }
  #notify(): void {
    for (const notify of this.#subscribers) notify();
  }

  override subscribe(notify: () => void): () => void {
    const unsubscribe = super.subscribe(notify);
    this.#subscribers.add(notify);
    return () => {
      unsubscribe();
      this.#subscribers.delete(notify);
    };
  }
  override status(): SyncStatus {
    return this.#status;
  }
  override shownStatus(): SyncStatus {
    return this.#status;
  }
  override knownStatus(): SyncStatus {
    return this.#status;
  }
  override people(): Person[] {
    return [...super.people(), ...this.#peers];
  }
  override writerOf(replicaId: ReplicaId): ReturnType<LocalSession['writerOf']> {
    return this.#peers.find(peer => peer.replicaId === replicaId) ?? super.writerOf(replicaId);
  }
  override met(): ReadonlyMap<DeviceId, Met> {
    return this.metBefore;
  }
  override named(): ReturnType<SpaceSession['named']> {
    return this.logged;
  }
  override caretOf(replicaId: ReplicaId): ReturnType<LocalSession['caretOf']> {
    return this.carets.get(replicaId);
  }
  override devicesOfPerson(deviceId: DeviceId): readonly DeviceId[] {
    return this.group.persons?.of(deviceId) ?? [deviceId];
  }
  override merge(): Merge | undefined {
    return this.merged;
  }
  override mergedPages(): Promise<readonly MergedPage[]> {
    return Promise.resolve(this.mergedOn);
  }
  override missing(): number {
    return this.missingNow;
  }
  override isProtected(): boolean {
    return this.protected;
  }
  override get awaitedSince(): 'now' | 'earlier' | undefined {
    return this.invitedWhen;
  }

  override get isReader(): boolean {
    return this.plainAccess.state.role === 'reader';
  }
  override shareLink(): string {
    return this.isReader ? this.plainAccess.readingLink : this.link;
  }
  override lockState(): LockState | undefined {
    return this.plainAccess.isKnown ? this.plainAccess.state : undefined;
  }
  override locks(): Promise<PlainAccess> {
    if (!this.plainAccess.isKnown) this.plainAccess.show({});
    return Promise.resolve(this.plainAccess);
  }

  override storePosition(position: LastPosition): void {
    this.positions.push(position);
    super.storePosition(position);
  }
  override dismissLoss(): void {
    this.calls.push('go on');
    this.missingNow = 0;
    super.dismissLoss();
    this.#notify();
  }
  override setProfile(profile: Profile): void {
    this.calls.push(`profile ${profile.name} ${String(profile.colour)}`);
    super.setProfile(profile);
    this.#notify();
  }
  override setNetwork(on: boolean): void {
    this.calls.push(`network ${on ? 'on' : 'off'}`);
    const pill: Pill = on ? onlyHere : { type: 'offline', changes: 12 };
    this.#status = { ...this.#status, pill, online: on, signaling: on ? 'connected' : 'off' };
    super.setNetwork(on);
    this.#notify();
  }
  override setLink(replicaId: ReplicaId, on: boolean): void {
    this.calls.push(`link ${String(parseInt(replicaId, 16))} ${on ? 'on' : 'off'}`);
    const peers = this.#status.peers.map(peer =>
      peer.replicaId === replicaId ? { ...peer, linkOn: on } : peer,
    );
    this.#status = { ...this.#status, peers };
    super.setLink(replicaId, on);
    this.#notify();
  }
}

/** Opens a space with `text` on its first page. It is closed when the test ends. `device`: for another one. */
export async function openSession(text = '', device?: number): Promise<TestSession> {
  const deviceKey = device === undefined ? ownDeviceKey : ownDeviceKey.with(1, device);
  const { runtime, context } = await openRuntime(deviceKey, { name: 'Yoko', colour: 1 });
  const session = new TestSession(runtime, context);
  onTestFinished(async () => {
    await runtime.stop();
    // Every test has the same space, and the next must not find this one's settings and undo stacks.
    for (const storage of [localStorage, sessionStorage])
      for (const key of Object.keys(storage)) if (key.includes(runtime.spaceId)) storage.removeItem(key);
  });
  await session.start();
  if (text !== '') session.page.insertUntracked(0, text);
  return session;
}

/** Opens an empty space before each test of the file. Returns a function that gives its session. */
export function sessionForEach(): () => TestSession {
  let session: TestSession;
  beforeEach(async () => {
    session = await openSession();
  });
  return () => session;
}

async function openRuntime(
  deviceKey: Uint8Array,
  profile: Profile,
): Promise<{ readonly runtime: SpaceRuntime; readonly context: SessionContext }> {
  const mesh = new LazyMesh('test', () => Promise.reject(new Error('a component test has no links')));
  const runtime = await SpaceRuntime.open(await openMemoryPlatform(deviceKey, mesh), {
    profile,
    replica: { documents: documentEngine },
    reopensInPlace: () => true,
  });
  const ignore = (): void => undefined;
  return {
    runtime,
    context: {
      mesh,
      connectNow: ignore,
      position: undefined,
      storePosition: ignore,
      spaceList: spaceListOf(runtime),
      meetings: { store: { store: () => Promise.resolve(), close: ignore }, known: [] },
      isNewProfile: false,
      storeProfile: ignore,
      isEmpty: true,
      wasCleared: false,
      isInvited: false,
    },
  };
}

function spaceListOf({ spaceId }: SpaceRuntime): SpaceList {
  const documentId = firstPageIdOf(nobleCrypto, spaceId);
  const href = documentHref(spaceId, documentId);
  const recent = [{ documentId, title: 'Ferry notes', kind: 'page', openedMs: Date.now(), href }] as const;
  return {
    spaces: () =>
      Promise.resolve([
        { spaceId, href, name: 'Harbour weekend', documents: 3, openedMs: 0, isOpen: true, recent },
      ]),
    create: () => Promise.resolve(),
  };
}

async function sendLog(from: LocalSession, to: LocalSession): Promise<void> {
  const { replica, driver } = to.runtime;
  const isStored = (): boolean =>
    from.replica.status().keeping.type === 'kept' && covers(from.replica.durableClock, from.replica.clock);
  await until(from.driver, isStored);
  const { batches, clock } = (await copyLog(from.runtime, replica.clock)).backup;
  await feedBatches({ replica, driver, run: effects => driver.run(effects) }, batches);
  await until(driver, () => covers(replica.clock, clock));
}
