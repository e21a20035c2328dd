/**
 * The lifecycle of an open space. The app, both libraries, the always-on copy and the background mailbox
 * visit each give it a platform and choose its services (README.md).
 *
 *     opening ──▶ recovering ──▶ running ──▶ closed
 *                      ╰──▶ rekeying ◀─╯
 *
 * A replica never changes its key or its id. So for a new one, another replica is opened from the disk and
 * takes its place behind the same driver, documents and mesh.
 */
import type { SpaceId } from '../../base/ids.ts';
import type { SpaceKeys } from '../../base/space-keys.ts';
import type { ReplicaConfig } from '../../replica/config.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { RaftGroupConfig } from '../../replica/raft-group/config.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import type { StoredSpace, StoreTransaction } from '../../storage/store.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { SpaceDocuments } from '../document-sessions.ts';
import type { SpaceCredentials } from '../access/opening.ts';
import { AccessService } from '../services/access.ts';
import { until, within } from '../until.ts';
import { CloseFailure, TransientFailure } from './failures.ts';
import { withJournal } from './journal.ts';
import {
  configOf,
  isTailInDoubt,
  openerOf,
  openStored,
  type Config,
  type OpenedReplica,
} from './open-stored.ts';
import { PlatformDriver } from './platform-driver.ts';
import type { HostEvent, OpenedPlatform, Platform, MemberStorage } from './platform.ts';
import type { ReopenReason, Service } from './service.ts';
import { longLogBatches, replayCostMax, wantsCheckpointField } from '../../replica/history/history.ts';
import type { HistoryEngine } from '../history/open.ts';
import { Jobs } from './jobs.ts';

export type RuntimeState = 'opening' | 'recovering' | 'running' | 'rekeying' | 'closed';

export interface RuntimeOptions {
  readonly profile: Profile;
  readonly replica: Pick<ReplicaConfig, 'documents' | 'role' | 'traced'>;
  /** If it returns false, services get `mustReopen` instead. */
  readonly reopensInPlace: (reason: ReopenReason, state: RuntimeState) => boolean;
  /** Whether the user of the runtime can continue with this successor. By default it can. */
  readonly accepts?: (next: Replica, previous: Replica) => boolean;
  /**
   * A joiner of a long history starts from a writer's signed checkpoint, and verifies it afterwards (START1).
   */
  readonly startsFromCheckpoint?: boolean;
  /** There is no user to ask, so a link that the device was given is followed to any founder. */
  readonly trustsLinks?: boolean;
  /** Continues if an access list has arrived and the access control code does not load. */
  readonly retriesAccess?: boolean;
}

/** Closing gives a disk that refuses this long to recover, which is two retries. */
const diskRecoveryMs = 5000;

export class SpaceRuntime {
  readonly platform: Platform;
  readonly spaceId: SpaceId;
  readonly driver: PlatformDriver;
  readonly documents: SpaceDocuments;
  /** Access control, which programs see as `space.locks`. */
  readonly locks: AccessService;
  readonly origin: Pick<RaftGroupConfig, 'isFounder' | 'foundsLate' | 'isOriginal'>;
  readonly #options: RuntimeOptions;
  readonly #services = new Set<Service>();
  readonly #stopped = new AbortController();
  #jobs: Jobs;
  #config: Config;
  #credentials: SpaceCredentials;
  #memberStorage: MemberStorage;
  #state: RuntimeState = 'opening';
  #profile: Profile;
  #isSwitchedOn = true;
  /** While the page is in the back/forward cache. `released`: it has given up its tab index, too. */
  #suspension: 'offline' | 'released' | undefined;
  /** Settles once a restored page has a tab index again. */
  #restoring: Promise<void> | undefined;
  #isProtected = false;
  #mustReopen = false;
  /** The disk had nothing of other devices, and no replica since has had a long log. */
  #isNewcomer: boolean;
  /** The disk may have lost the tail of our log, and peers have not been asked yet. */
  #isTailInDoubt: boolean;
  /** The latest request to reopen. Earlier ones give up. */
  #reopening: { readonly reason: ReopenReason } | undefined;
  #history: HistoryEngine | undefined;
  #moving: Promise<void> | undefined;
  #closing: Promise<void> | undefined;
  #stopping: Promise<unknown> | undefined;

  /** Opens the replica. Add services with `use`, then call `start`. Closes the disk if it rejects. */
  static async open({ platform, initial }: OpenedPlatform, options: RuntimeOptions): Promise<SpaceRuntime> {
    try {
      const opened = await openStored({ platform, initial }, options);
      const runtime = new SpaceRuntime({ platform, initial }, options, opened);
      if (opened.isLong) await runtime.history();
      platform.host.opened?.(runtime);
      return runtime;
    } catch (error) {
      await platform.disk.close(undefined);
      throw error;
    }
  }

  private constructor(
    { platform, initial }: OpenedPlatform,
    options: RuntimeOptions,
    { replica, config, chunk }: OpenedReplica,
  ) {
    const { credentials, stored, isFounder, isOriginal = false } = initial;
    this.platform = platform;
    this.spaceId = credentials.spaceId;
    const isNew = stored.heads.length === 0;
    this.origin = { isFounder, foundsLate: !isNew, isOriginal };
    this.#options = options;
    this.#jobs = new Jobs(platform);
    this.#config = config;
    this.#credentials = credentials;
    this.#memberStorage = memberStorageOf(platform, stored);
    this.#profile = options.profile;
    this.#isTailInDoubt = isTailInDoubt(initial);
    this.#isNewcomer =
      !isFounder &&
      stored.packs === undefined &&
      stored.agreement.length === 0 &&
      replica.status().devices.length === 0;
    this.driver = new PlatformDriver(replica, platform, effect => this.#onEffect(effect));
    this.documents = this.use(new SpaceDocuments(this.driver, platform.clock));
    this.locks = this.use(new AccessService(this, chunk, options));
    this.driver.subscribe(() => this.#runHistory());
  }

  /** Packs and checkpoints, for the current replica. Rejects if their code does not load. */
  async history(): Promise<ReturnType<HistoryEngine['attach']>> {
    this.#history ??= await this.platform.disk.loadHistory();
    if (!(await until(this.driver, () => this.#mayBeginHistory)))
      throw new TransientFailure('the space is closed');
    return this.#history.attach(this);
  }
  get #mayBeginHistory(): boolean {
    return this.replica.history !== undefined || this.#reopening === undefined;
  }
  #runHistory(): void {
    const { platform, replica } = this;
    const long = platform.disk.longLogBatches ?? longLogBatches;
    const isLong = replica.delivered.length >= long;
    if (isLong && this.wantsCheckpoint) {
      this.#isNewcomer = false;
      queueMicrotask(
        () => this.driver.isClosed || this.driver.setPresenceField(wantsCheckpointField, undefined),
      );
    }
    if (this.#history !== undefined) {
      if (this.#mayBeginHistory) this.#history.attach(this);
    } else if (
      replica.batchLog.delivered.replayCost >= Math.min(long, replayCostMax) ||
      this.#isFarBehind(long) ||
      replica.history !== undefined ||
      replica.historyPort.inbox.packs.length > 0
    )
      this.jobs.poll('loading the code for history', () => this.history());
  }

  /** A checkpoint is on its way, and the code for it can load meanwhile. */
  #isFarBehind(batches: number): boolean {
    return this.wantsCheckpoint && [...this.replica.links].some(({ clock }) => clock.ahead >= batches);
  }
  get wantsCheckpoint(): boolean {
    return (
      this.#isNewcomer &&
      this.#options.startsFromCheckpoint === true &&
      this.replica.gate?.isAboveFloor !== true
    );
  }
  get state(): RuntimeState {
    return this.#state;
  }
  /** Replaced when the space reopens in place, like `keys`, `credentials` and `memberStorage`. */
  get replica(): Replica {
    return this.driver.replica;
  }
  /** The background work of the current replica. It is cancelled when that is replaced or closed. */
  get jobs(): Jobs {
    return this.#jobs;
  }
  get keys(): SpaceKeys {
    return this.#config.keys;
  }
  get credentials(): SpaceCredentials {
    return this.#credentials;
  }
  /** The Raft group's rows as they were when the replica opened. */
  get memberStorage(): MemberStorage {
    return this.#memberStorage;
  }
  /** The runtime cannot continue: close it and open another. Edits are still stored. */
  get mustReopen(): boolean {
    return this.#mustReopen;
  }
  /** Aborts once the runtime has stopped. */
  get stopped(): AbortSignal {
    return this.#stopped.signal;
  }

  use<Added extends Service>(service: Added): Added {
    if (this.#state === 'closed') void service.close?.();
    else this.#services.add(service);
    return service;
  }
  /** For a service that has ended before the space. */
  remove(service: Service): void {
    this.#services.delete(service);
  }

  // ── Settings that outlive a replica ───────────────────────────────────────────────────────────────────────

  /** Whether services may repair or copy what others wrote. That must not rest on a checkpoint that may be false. */
  get mayEditByItself(): boolean {
    const { clock, verification } = this.replica;
    return this.#state !== 'recovering' && clock.size > 1 && verification.type !== 'promised';
  }
  get profile(): Profile {
    return this.#profile;
  }
  setProfile(profile: Profile): void {
    this.#profile = profile;
    this.driver.setProfile(profile);
  }
  /** The platform has promised not to evict the disk. */
  get isProtected(): boolean {
    return this.#isProtected;
  }
  setProtected(isProtected: boolean): void {
    this.#isProtected = isProtected;
    if (this.#state !== 'opening') this.driver.setProtected(isProtected);
  }
  /** The network switch. The host may be offline all the same, and then only its own tabs are linked. */
  setOnline(isSwitchedOn: boolean): void {
    this.#isSwitchedOn = isSwitchedOn;
    if (this.#state === 'opening' || this.#state === 'closed') return;
    const isOn = isSwitchedOn && this.#suspension === undefined;
    const online = isOn && this.platform.host.isOnline();
    const { mesh, hasLocalLinks = false } = this.platform.network;
    mesh.setLocal(isOn && hasLocalLinks);
    mesh.setOnline(online);
    this.locks.setOnline(online);
    this.driver.step({ type: 'online', online, isLocalOnly: isOn && hasLocalLinks && !online });
  }

  // ── Starting and recovering ───────────────────────────────────────────────────────────────────────────────

  /**
   * Goes online. Resolves once edits may be made: after a crash, that is when peers have been asked for
   * the tail of our log (SYNC58). Also resolves if the runtime closes or must reopen first.
   */
  async start(): Promise<void> {
    const { driver, platform, replica } = this;
    this.#state = replica.isRecovering ? 'recovering' : 'running';
    this.stopped.addEventListener(
      'abort',
      platform.scheduler.startTicks(() => this.#tick()),
    );
    platform.host.watch?.(event => this.#onHostEvent(event), this.stopped);
    this.#connect();
    if (!(await until(driver, () => !replica.isRecovering))) return;
    const { hadLostTail } = replica;
    if (hadLostTail) await until(driver, () => replica.status().whole || driver.failure !== undefined);
    if (platform.network.canConnect) this.#isTailInDoubt = false;
    if (this.state === 'recovering' && hadLostTail && replica.status().whole)
      this.reopen('own-log-elsewhere');
    if (this.state === 'recovering') this.#state = 'running';
    await until(driver, () => this.#state === 'running' || this.#mustReopen || driver.failure !== undefined);
  }

  /** Starts the current replica, and enters the room of its key. */
  #connect(): void {
    const { driver, locks, keys, replica } = this;
    const { disk, host, network } = this.platform;
    const { spaceId, topic, authentication } = keys;
    disk.guardKey?.(this.#credentials.keyring?.key?.secret, () => {
      network.mesh.leave();
      locks.onHostEvent('keyring');
    });
    driver.open(this.#profile);
    driver.setAway(!host.isVisible());
    driver.setProtected(this.#isProtected);
    if (this.wantsCheckpoint) driver.setPresenceField(wantsCheckpointField, {});
    network.enter({
      keys,
      session: this.#config.session,
      replicaId: replica.replicaId,
      identity: {
        ...{ crypto: nobleCrypto, spaceId, topic, authentication, ...this.#config.device },
        tabIndex: disk.tabIndex,
        incarnation: replica.incarnation,
        sign: (message, theirKey) => locks.signHandshake(message, theirKey),
      },
      onNote: (from, text) => locks.onNote(from, text),
      onNetworkReady: Peers => driver.attachNetwork(Peers),
    });
    this.setOnline(this.#isSwitchedOn);
  }

  #tick(): void {
    if (this.#suspension === 'released') return;
    this.driver.tick();
    for (const service of this.#services) service.tick?.();
  }
  #onEffect(effect: Shown): void {
    const { type } = effect;
    if (type === 'own-log-elsewhere' || type === 'snapshot-refuted') queueMicrotask(() => this.reopen(type));
    for (const service of this.#services) service.onEffect?.(effect);
  }
  #onHostEvent(event: HostEvent): void {
    if (event === 'connectivity') {
      this.setOnline(this.#isSwitchedOn);
      this.platform.network.mesh.checkLinks();
    }
    if (event === 'visibility') this.driver.setAway(!this.platform.host.isVisible());
    for (const service of this.#services) service.onHostEvent?.(event);
    if (event === 'unload') void this.stop();
    if (event === 'suspend') this.#suspend();
    if (event === 'restore') this.#restore();
  }

  /**
   * A browser caches no page that holds a lock or a connection, and the next page may need this tab index. A
   * replica that still has to write keeps it, as a frozen tab does.
   */
  #suspend(): void {
    const { driver, platform, replica } = this;
    const isIdle =
      this.#state === 'running' && !this.#mustReopen && this.#closing === undefined && driver.isAtRest;
    this.#suspension = isIdle ? 'released' : (this.#suspension ?? 'offline');
    if (isIdle) {
      this.#state = 'rekeying';
      for (const service of this.#services) service.detach?.();
      this.#jobs.cancel();
      this.#jobs = new Jobs(platform);
      this.#disconnect();
    }
    this.setOnline(this.#isSwitchedOn);
    platform.disk.suspend?.(this.#isTailInDoubt ? undefined : replica.ownEnd, isIdle);
  }
  #restore(): void {
    const { disk } = this.platform;
    if (this.#suspension === undefined) return;
    if (this.#suspension === 'released') {
      this.#restoring = disk.restore?.();
      this.reopen('page-restored');
      return;
    }
    this.#suspension = undefined;
    void this.jobs.attempt('restoring the page', () => disk.restore?.());
    this.setOnline(this.#isSwitchedOn);
  }

  // ── Reopening ─────────────────────────────────────────────────────────────────────────────────────────────

  /** `isInPlace`: whatever the options say, since nobody can notice it. */
  reopen(reason: ReopenReason, isInPlace = reason === 'page-restored'): void {
    if (this.#state === 'closed' || this.#mustReopen) return;
    // The pending reopening covers every reason but a newer key.
    if (this.#reopening !== undefined && reason !== 'key-changed') return;
    // The page's return covers every reason.
    if (this.#suspension === 'released' && this.#restoring === undefined) return;
    const isErasing = reason === 'history-erased' || this.locks.erasure?.isAwaited === true;
    if (!isErasing && !isInPlace && !this.#options.reopensInPlace(reason, this.#state)) {
      this.requireReopen();
      return;
    }
    this.#state = 'rekeying';
    this.#disconnect();
    const request = { reason };
    this.#reopening = request;
    void this.jobs
      .attempt('reopening the space', () => this.#replace(request))
      .then(attempt => {
        if (!attempt.ok) this.requireReopen(attempt.error);
      });
  }

  requireReopen(cause?: unknown): void {
    if (this.#state === 'closed' || this.#mustReopen) return;
    this.#mustReopen = true;
    this.#reopening = undefined;
    for (const service of this.#services) service.mustReopen?.(cause);
  }

  async #replace(request: { readonly reason: ReopenReason }): Promise<void> {
    if (this.#restoring) await this.#restoring;
    // A cached page hears nothing of a key that another tab stores.
    if (request.reason === 'page-restored') await this.locks.reread();
    if (request.reason === 'history-erased') this.#moving = this.locks.erasure?.move();
    // A newer key may overtake a move, and must not read the disk from before it.
    if (this.#moving) await this.#moving;
    if (this.#history === undefined || !(await this.#swap(request, 'resume')))
      await this.#swap(request, 'load');
  }

  /**
   * Edits continue on the old replica while the disk is read. The swap takes one turn. False if there is no
   * checkpoint to resume from.
   */
  async #swap(request: { readonly reason: ReopenReason }, how: 'resume' | 'load'): Promise<boolean> {
    const { driver, locks, platform, replica: previous } = this;
    const moves = request.reason === 'history-erased';
    const journal: StoreTransaction[] = [];
    driver.journals.add(journal);
    try {
      const read = await platform.disk[how]();
      const keyring = await platform.disk.readKeyring();
      if (keyring === undefined && request.reason === 'key-changed')
        throw new TransientFailure('the device no longer has this space');
      const chunk = keyring && (await platform.load.access());
      const open = await (how === 'resume'
        ? this.#history?.resumer(platform, read, journal)
        : openerOf(platform, read, this.#history, journal));
      if (open === undefined) return false;
      const isSuperseded = (): boolean => this.#reopening !== request;
      const isDue = (): boolean =>
        isSuperseded() || (driver.isAtRest && (request.reason === 'key-changed' || !locks.state.isMoving));
      while (!isDue()) await until(driver, isDue);
      if (isSuperseded()) return true;

      const stored = withJournal(read, journal);
      const credentials = { ...this.#credentials, keyring };
      const config = configOf(platform, this.#options, credentials, chunk);
      const next = open(config, stored, previous.incarnation);
      if (next === undefined) return false;
      const isRefused =
        moves &&
        next.replicaId !== previous.replicaId &&
        !this.#options.reopensInPlace('key-changed', this.#state);
      if (isRefused || this.#options.accepts?.(next, previous) === false) {
        this.requireReopen();
        return true;
      }
      for (const service of this.#services) service.detach?.();
      this.#jobs.cancel();
      this.#jobs = new Jobs(platform);
      this.#config = config;
      this.#credentials = credentials;
      this.#memberStorage = memberStorageOf(platform, stored);
      this.#state = 'running';
      this.#reopening = undefined;
      if (this.#restoring) this.#suspension = undefined;
      this.#restoring = undefined;
      driver.replace(next);
      locks.resume();
      this.#connect();
      for (const service of this.#services) service.attach?.(previous, request.reason);
      return true;
    } finally {
      driver.journals.delete(journal);
    }
  }

  /**
   * A second replica that shows everything on the disk, including what access lists exclude. It is only read.
   */
  async replayWithoutAccessLists(): Promise<Replica> {
    const stored = await this.platform.disk.load();
    return (await openerOf(this.platform, stored))(
      { ...this.#config, gate: undefined },
      stored,
      this.replica.incarnation,
    );
  }

  // ── Closing ───────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Waits until the disk has every edit, however long that takes, and then stops. If the disk refuses,
   * it stops too, and rejects with `CloseFailure`.
   */
  close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }
  async #close(): Promise<void> {
    const { driver, platform } = this;
    const keeping = () => this.replica.status().keeping;
    const isRefused = (): boolean => keeping().type === 'not-kept';
    // If called inside a transaction, that transaction ends first.
    await Promise.resolve();
    try {
      if (this.#state === 'opening') return;
      for (const service of this.#services) service.flush?.();
      do await until(driver, () => keeping().type !== 'keeping');
      while (isRefused() && (await within(platform, diskRecoveryMs, driver, () => !isRefused())));
      for (const service of this.#services) await service.finish?.();
      for (const service of this.#services) service.leave?.();
      this.#reopening = undefined;
      this.#disconnect();
      const isDone = (): boolean => driver.isAtRest || isRefused() || driver.isClosed;
      await until(driver, isDone);
      // A script may never pause for long enough to get a checkpoint otherwise.
      driver.step({ type: 'closing' });
      while (!isDone()) await until(driver, isDone);
      const last = keeping();
      if (last.type !== 'kept')
        throw new CloseFailure(last.type === 'not-kept' ? last.reason : 'closed', driver.failure?.cause);
    } finally {
      await this.stop();
    }
  }

  /** Stops at once, without waiting for edits. Resolves when the disk is released. */
  stop(): Promise<unknown> {
    if (this.#stopping !== undefined) return this.#stopping;
    const { disk, network } = this.platform;
    this.#state = 'closed';
    this.#reopening = undefined;
    const closing = [...this.#services].map(async service => service.close?.());
    this.#services.clear();
    this.#jobs.cancel();
    this.driver.leave();
    this.driver.close();
    network.mesh.close();
    this.#stopped.abort();
    closing.push(disk.close(this.#isTailInDoubt ? undefined : this.replica.ownEnd));
    return (this.#stopping = Promise.all(closing));
  }

  /** Sends a goodbye, so that peers need not wait for missing heartbeats. */
  #disconnect(): void {
    if (!this.driver.isClosed) this.driver.leave();
    this.platform.network.mesh.leave();
  }
}

const memberStorageOf = ({ disk }: Platform, { agreement, damaged }: StoredSpace): MemberStorage => ({
  tabIndex: disk.tabIndex,
  stored: { agreement, damaged },
});
