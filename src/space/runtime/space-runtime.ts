/**
 * The life of an open space. The app, both libraries, the always-on copy and the background mailbox
 * visit each give it a platform and choose its services (README.md).
 *
 *     opening ──▶ recovering ──▶ running ──▶ closed
 *                      ╰──▶ rekeying ◀─╯
 *
 * A replica never changes its key or its name. So for a new one, another replica is opened from the
 * disk and takes its place behind the same driver, documents and mesh.
 */
import { toHex } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import { spaceKeysOf, type SpaceKeys } from '../../base/space-keys.ts';
import type { ReplicaConfig } from '../../replica/config.ts';
import { openReplica } from '../../replica/open-replica.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import type { Replica } from '../../replica/replica.ts';
import { isEmpty, type StoredSpace, type StoreTransaction } from '../../storage/store.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { SpaceDocuments } from '../documents.ts';
import type { SpaceCredentials } from '../locks/opening.ts';
import { LocksService } from '../services/locks.ts';
import { until, within } from '../until.ts';
import { CloseFailure } from './failures.ts';
import { withJournal } from './journal.ts';
import { PlatformDriver } from './platform-driver.ts';
import type { HostEvent, InitialState, LocksChunk, OpenedPlatform, Platform, Seat } from './platform.ts';
import type { ReopenReason, Service } from './service.ts';
import { checkpointVersion, longLogBatches } from '../../replica/history/history.ts';
import type { HistoryEngine } from '../history/open.ts';
import { retry } from './retry.ts';

export type RuntimeState = 'opening' | 'recovering' | 'running' | 'rekeying' | 'closed';

export interface RuntimeOptions {
  readonly profile: Profile;
  readonly replica: Pick<ReplicaConfig, 'documents' | 'role' | 'snapshots' | 'traced'>;
  /** If it returns false, services get `mustReopen` instead. */
  readonly reopensInPlace: (reason: ReopenReason, state: RuntimeState) => boolean;
  /** Whether the user of the runtime can continue with this successor. By default it can. */
  readonly accepts?: (next: Replica, previous: Replica) => boolean;
  /** Uses the snapshot even after a crash, although peers cannot be asked before the log is read. */
  readonly prefersSnapshot?: boolean;
  /** Nobody can be asked, so a link that the device was given is followed to any founder. */
  readonly trustsLinks?: boolean;
  /** Goes on if news of a lock has come and the code of locks does not load. */
  readonly retriesLocks?: boolean;
}

type Config = Omit<ReplicaConfig, 'replicaId' | 'incarnation'>;

/** Closing gives a disk that refuses this long to recover, which is two retries. */
const diskRecoveryMs = 5000;

export class SpaceRuntime {
  readonly platform: Platform;
  readonly spaceId: SpaceId;
  readonly driver: PlatformDriver;
  readonly documents: SpaceDocuments;
  readonly locks: LocksService;
  readonly origin: Pick<InitialState, 'isFounder' | 'isOriginal'>;
  readonly #options: RuntimeOptions;
  readonly #services = new Set<Service>();
  readonly #stopped = new AbortController();
  #config: Config;
  #credentials: SpaceCredentials;
  #seat: Seat;
  #state: RuntimeState = 'opening';
  #profile: Profile;
  #isSwitchedOn = true;
  #isProtected = false;
  #mustReopen = false;
  /** The disk may have lost the tail of our log, and peers have not been asked yet. */
  #isTailInDoubt: boolean;
  /** The latest request to reopen. Earlier ones give up. */
  #reopening: { readonly reason: ReopenReason } | undefined;
  #history: HistoryEngine | undefined;
  #loadingHistory: Promise<unknown> | undefined;
  #moving: Promise<void> | undefined;
  #closing: Promise<void> | undefined;
  #stopping: Promise<unknown> | undefined;

  /** Opens the replica. Add services with `use`, then call `start`. Closes the disk if it rejects. */
  static async open({ platform, initial }: OpenedPlatform, options: RuntimeOptions): Promise<SpaceRuntime> {
    const { credentials, stored, incarnationMin } = initial;
    try {
      const chunk = credentials.keyring && (await platform.load.locks());
      const uncleanStop = isTailInDoubt(initial) && platform.network.canMeet;
      const config: Config = {
        ...configOf(platform, options, credentials, chunk),
        uncleanStop,
        // No link is used while the log behind a snapshot is being read.
        expectsLink: () => platform.network.mesh.present.size > 0 && replica.verification.type !== 'reading',
      };
      const resumes =
        options.replica.snapshots !== false && (!uncleanStop || options.prefersSnapshot === true);
      const { disk } = platform;
      const { snapshot, packs } = stored;
      const history =
        packs || snapshot?.state[0] === checkpointVersion ? await disk.loadHistory() : undefined;
      // Without that code, the log will do.
      const resume =
        !history && resumes && snapshot ? await disk.loadResume().catch(() => undefined) : undefined;
      const resumed = history
        ? await history.resume(platform, config, stored, incarnationMin)
        : resume?.resumeReplica(config, stored, incarnationMin);
      const whole = snapshot && !resumed ? await disk.load() : stored;
      const replica: Replica = resumed ?? (await openerOf(platform, whole))(config, whole, incarnationMin);
      const runtime = new SpaceRuntime({ platform, initial }, options, { replica, config, chunk });
      if (history ?? whole.packs) await runtime.history();
      return runtime;
    } catch (error) {
      await platform.disk.close(undefined);
      throw error;
    }
  }

  private constructor(
    { platform, initial }: OpenedPlatform,
    options: RuntimeOptions,
    { replica, config, chunk }: { replica: Replica; config: Config; chunk: LocksChunk | undefined },
  ) {
    const { credentials, stored, isFounder, isOriginal = false } = initial;
    this.platform = platform;
    this.spaceId = credentials.spaceId;
    this.origin = { isFounder, isOriginal };
    this.#options = options;
    this.#config = config;
    this.#credentials = credentials;
    this.#seat = seatOf(platform, stored);
    this.#profile = options.profile;
    this.#isTailInDoubt = isTailInDoubt(initial);
    this.driver = new PlatformDriver(replica, platform, effect => this.#onEffect(effect));
    this.documents = this.use(new SpaceDocuments(this.driver, platform.clock));
    this.locks = this.use(new LocksService(this, chunk, options));
    this.driver.subscribe(() => this.#runHistory());
  }

  /** Packs, checkpoints and compaction, for the current replica. Rejects if their code does not load. */
  async history(): Promise<ReturnType<HistoryEngine['attach']>> {
    this.#history ??= await this.platform.disk.loadHistory();
    if (!(await until(this.driver, () => this.#mayBeginHistory))) throw new Error('the space is closed');
    return this.#history.attach(this);
  }
  get #mayBeginHistory(): boolean {
    const { history, historyPort } = this.replica;
    return history !== undefined || (historyPort.isLogRead && this.#reopening === undefined);
  }
  #runHistory(): void {
    const { platform, replica } = this;
    const isLong = replica.delivered.length >= (platform.disk.longLogBatches ?? longLogBatches);
    if (this.#history !== undefined) {
      if (this.#mayBeginHistory) this.#history.attach(this);
    } else if (isLong || replica.history !== undefined || replica.historyPort.inbox.packs.length > 0)
      this.#loadingHistory ??= retry(() => this.history(), platform, this.stopped);
  }

  get state(): RuntimeState {
    return this.#state;
  }
  /** Replaced when the space reopens in place, like `keys`, `credentials` and `seat`. */
  get replica(): Replica {
    return this.driver.replica;
  }
  get keys(): SpaceKeys {
    return this.#config.keys;
  }
  get credentials(): SpaceCredentials {
    return this.#credentials;
  }
  /** The group's rows as they were when the replica opened. */
  get seat(): Seat {
    return this.#seat;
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

  // ── Settings that outlive a replica ───────────────────────────────────────────────────────────────────────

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
  /** The network switch. The host may be offline all the same. */
  setOnline(isOn: boolean): void {
    this.#isSwitchedOn = isOn;
    if (this.#state === 'opening' || this.#state === 'closed') return;
    const online = isOn && this.platform.host.isOnline();
    this.platform.network.mesh.setOnline(online);
    this.locks.setOnline(online);
    this.driver.step({ type: 'online', online });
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
    const hadLostTail = replica.inspect(({ own }) => own.recovery.takenBack.size > 0);
    if (hadLostTail) await until(driver, () => replica.status().whole || driver.failure !== undefined);
    if (platform.network.canMeet) this.#isTailInDoubt = false;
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
    network.enter({
      keys,
      session: this.#config.session,
      replicaId: replica.replicaId,
      identity: {
        ...{ crypto: nobleCrypto, spaceId, topic, authentication, ...this.#config.device },
        slot: disk.slot,
        incarnation: replica.incarnation,
        sign: message => locks.signHandshake(message),
      },
      onNote: (from, text) => locks.onNote(from, text),
      onNetworkReady: Peers => driver.meet(Peers),
    });
    this.setOnline(this.#isSwitchedOn);
  }

  #tick(): void {
    this.driver.tick();
    for (const service of this.#services) service.tick?.();
  }
  #onEffect(effect: Shown): void {
    const { type } = effect;
    if (type === 'own-log-elsewhere' || type === 'snapshot-refuted') queueMicrotask(() => this.reopen(type));
    for (const service of this.#services) service.onEffect?.(effect);
  }
  #onHostEvent(event: HostEvent): void {
    if (event === 'connectivity') this.setOnline(this.#isSwitchedOn);
    if (event === 'visibility') this.driver.setAway(!this.platform.host.isVisible());
    for (const service of this.#services) service.onHostEvent?.(event);
    if (event === 'unload') void this.stop();
  }

  // ── Reopening ─────────────────────────────────────────────────────────────────────────────────────────────

  reopen(reason: ReopenReason): void {
    if (this.#state === 'closed' || this.#mustReopen) return;
    // The successor that is on its way solves everything but a newer key.
    if (this.#reopening !== undefined && reason !== 'key-changed') return;
    const isErasing = reason === 'history-erased' || this.locks.erasure?.isAwaited === true;
    if (!isErasing && !this.#options.reopensInPlace(reason, this.#state)) {
      this.requireReopen();
      return;
    }
    this.#state = 'rekeying';
    this.#disconnect();
    this.#replace((this.#reopening = { reason })).catch((cause: unknown) => this.requireReopen(cause));
  }

  requireReopen(cause?: unknown): void {
    if (this.#state === 'closed' || this.#mustReopen) return;
    this.#mustReopen = true;
    this.#reopening = undefined;
    for (const service of this.#services) service.mustReopen?.(cause);
  }

  /** Edits continue on the old replica while the disk is read. The swap takes one turn. */
  async #replace(request: { readonly reason: ReopenReason }): Promise<void> {
    const { driver, locks, platform, replica: previous } = this;
    const moves = request.reason === 'history-erased';
    if (moves) this.#moving = locks.erasure?.move();
    // A newer key may overtake a move, and must not read the disk from before it.
    if (this.#moving) await this.#moving;
    const journal: StoreTransaction[] = [];
    driver.journals.add(journal);
    try {
      const [read, keyring] = [await platform.disk.load(), await platform.disk.readKeyring()];
      if (keyring === undefined && request.reason === 'key-changed')
        throw new Error('the device no longer has this space');
      const chunk = keyring && (await platform.load.locks());
      const open = await openerOf(platform, read, this.#history, journal);
      const isSuperseded = (): boolean => this.#reopening !== request;
      const isDue = (): boolean =>
        isSuperseded() || (driver.isAtRest && (request.reason === 'key-changed' || !locks.state.isMoving));
      while (!isDue()) await until(driver, isDue);
      if (isSuperseded()) return;

      const [stored, credentials] = [withJournal(read, journal), { ...this.#credentials, keyring }];
      const config = configOf(platform, this.#options, credentials, chunk);
      const next = open(config, stored, previous.incarnation);
      const isRefused =
        moves &&
        next.replicaId !== previous.replicaId &&
        !this.#options.reopensInPlace('key-changed', this.#state);
      if (isRefused || this.#options.accepts?.(next, previous) === false) {
        this.requireReopen();
        return;
      }
      for (const service of this.#services) service.detach?.();
      [this.#config, this.#credentials, this.#seat] = [config, credentials, seatOf(platform, stored)];
      [this.#state, this.#reopening] = ['running', undefined];
      driver.replace(next);
      locks.resume();
      this.#connect();
      for (const service of this.#services) service.attach?.(previous, request.reason);
    } finally {
      driver.journals.delete(journal);
    }
  }

  /** A second replica that shows everything on the disk, including what locks exclude. It is only read. */
  async replayWithoutLocks(): Promise<Replica> {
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
      // A script may never pause for long enough to get a snapshot otherwise.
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
    [this.#state, this.#reopening] = ['closed', undefined];
    const closing = [...this.#services].map(async service => service.close?.());
    this.#services.clear();
    this.driver.leave();
    this.driver.close();
    network.mesh.close();
    this.#stopped.abort();
    closing.push(disk.close(this.#isTailInDoubt ? undefined : this.replica.ownEnd));
    return (this.#stopping = Promise.all(closing));
  }

  /** Says goodbye, so that peers need not wait for missing heartbeats. */
  #disconnect(): void {
    if (!this.driver.isClosed) this.driver.leave();
    this.platform.network.mesh.leave();
  }
}

/** How to open everything that `read` and then `journal` hold. */
async function openerOf(
  platform: Platform,
  read: StoredSpace,
  loaded?: HistoryEngine,
  journal: readonly StoreTransaction[] = [],
): Promise<typeof openReplica> {
  const history = loaded ?? (read.packs && (await platform.disk.loadHistory()));
  return history?.opener(platform, read, journal) ?? openReplica;
}

const isTailInDoubt = ({ wasClosedCleanly, stored }: InitialState): boolean =>
  !wasClosedCleanly && !isEmpty(stored);

const seatOf = ({ disk }: Platform, { agreement, damaged }: StoredSpace): Seat => ({
  seat: disk.slot,
  stored: { agreement, damaged },
});

function configOf(
  { clock, random, randomBytes, device: { deviceKey, sealingKey }, disk, network, commits }: Platform,
  { replica }: RuntimeOptions,
  credentials: SpaceCredentials,
  chunk: LocksChunk | undefined,
): Config {
  return {
    ...{ ...replica, ...commits, clock, random, crypto: nobleCrypto, packs: true },
    keys: chunk?.keysOf(credentials) ?? spaceKeysOf(nobleCrypto, credentials.secret ?? new Uint8Array()),
    gate: chunk?.gateOf(credentials, deviceKey),
    device: { deviceKey, sealingKey },
    slot: disk.slot,
    session: network.session ?? toHex(randomBytes(16)),
  };
}
