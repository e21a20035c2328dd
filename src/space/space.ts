/// <reference lib="esnext.disposable" preserve="true" />
/**
 * An open space, as programs use it. It is the same in a browser and in Node; only the platform
 * under its runtime differs.
 */
import { checkArgumentCount, checkKnown, signalOf } from '../base/arguments.ts';
import { firstPageIdOf, catalogueIdOf, type DocumentId, type ReplicaId } from '../base/ids.ts';
import { pageLengthMax } from '../base/limits.ts';
import { Listeners } from '../base/listeners.ts';
import { isEqual } from '../base/sharing.ts';
import { documentEngine } from '../replica/documents/document-engine.ts';
import { cleanName } from '../replica/peers/profile.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { afterRead, missingFrom, newSession } from '../sync/session-token.ts';
import { failedDisk, type Entries } from './directory.ts';
import type { ValuesSession } from './document-sessions.ts';
import { Edits, isolated, SpaceClosed } from './edits.ts';
import type { Files } from './files/files.ts';
import { HeldValues } from './held-values.ts';
import { linkAt } from './link.ts';
import type { Locks } from './access/api.ts';
import type { Mailbox } from './mailbox/mailbox.ts';
import { namedDocumentIdOf, namedTextIdOf } from './names.ts';
import { membersOf, Network, type SpaceMember } from './network.ts';
import type { SpaceOptions } from './options.ts';
import { Presence, someone } from './presence.ts';
import { ignoreExpected } from './runtime/failures.ts';
import type { RuntimeOptions, SpaceRuntime } from './runtime/space-runtime.ts';
import { linger, whenDelivered } from './services/delivery.ts';
import { DirectoryService } from './services/directory.ts';
import { useFiles } from './services/files.ts';
import type { MailboxService } from './services/mailbox.ts';
import { useNames, type NamesService } from './services/names.ts';
import { SpaceDocument, type Author } from './space-document.ts';
import { SpaceText } from './space-text.ts';
import { warnOfOtherVersions } from './services/versions.ts';
import { spaceStatusOf, type SpaceStatus } from './status.ts';
import type { StoreConnection, WaitOptions } from './store/connection.ts';
import type { Store } from './store/store.ts';
import { decodeToken, encodeToken } from './store/token.ts';
import { Synced } from './synced.ts';
import { Messages } from './transient/messages.ts';
import { overlayOf } from './transient/overlay.ts';
import { Transient } from './transient/transient.ts';
import { until, type Watched } from './until.ts';
import { inspectionOf, type Inspection } from './inspection.ts';
import { describeInspection } from './inspection-text.ts';
import { counted, waiting, type Wait } from './waits.ts';

/** Which copies `whenDelivered` waits for. */
export interface DeliveryOptions extends WaitOptions {
  /** How many other devices must have stored the edits. By default 1. */
  readonly devices?: number;
  /** Counts the mailbox as one of them. Needs `openSpace({ mailbox: true })`. */
  readonly mailbox?: boolean;
}

/** Which sources `whenSynced` waits for. */
export interface SyncOptions extends WaitOptions {
  /** Everything that the mailbox holds is enough, if it is on. Needs the option `mailbox` of `openSpace`. */
  readonly mailbox?: boolean;
}

/** Changes of status are gathered for this long: nobody can read a status that changes more often. */
const statusSoonMs = 60;

function linkOf(runtime: SpaceRuntime, { appUrl, signaling = [] }: SpaceOptions): string {
  const link = runtime.locks.shareLink();
  return appUrl === undefined || link === '' ? link : linkAt(appUrl, link, signaling);
}

/**
 * An open space: this device's copy of its documents, and the links to its other members. `openSpace`
 * returns it.
 */
export class Space {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Space';
  /** Who is here, with their names, colours and transient states. */
  readonly presence: Presence;
  /** Transient messages to one peer or all. */
  readonly messages: Messages;
  /** @internal */
  readonly transient: Transient;
  /** The network switch, for this tab or process and for each link. */
  readonly network: Network;
  /** The page that the app shows first. */
  readonly page: SpaceText;
  /** @internal */
  readonly runtime: SpaceRuntime;
  readonly #edits: Edits;
  readonly #files: Files;
  readonly #names: NamesService;
  readonly #named = new Map<string, SpaceDocument>();
  /** Each with the status that it was last given: they subscribe at different times. */
  readonly #watchers = new Map<(status: SpaceStatus) => void, SpaceStatus>();
  readonly #closers = new Listeners();
  /**
   * Each hands over edits that a binding has gathered.
   * @internal
   */
  readonly flushers = new Listeners();
  #connection: StoreConnection | undefined;
  #store: Store | undefined;
  #mailbox: MailboxService | undefined;
  readonly #options: SpaceOptions;
  readonly #preloaded = new Set<string>();
  readonly #synced: Synced;
  #status: SpaceStatus | undefined;
  #reported: SpaceStatus;
  #mustReopen = false;
  #isReportQueued = false;
  #isAcknowledging = false;
  #closing: Promise<void> | undefined;

  private constructor(
    runtime: SpaceRuntime,
    network: Network,
    names: NamesService,
    entry: DirectoryService,
    options: SpaceOptions,
  ) {
    const { driver, documents, locks, platform, spaceId } = runtime;
    this.runtime = runtime;
    this.network = network;
    this.#options = options;
    this.#names = names;
    this.#synced = new Synced(driver, locks, names.countByLog);
    this.#edits = new Edits(documents, catalogueIdOf(nobleCrypto, spaceId), () => locks.isRemoved);
    this.page = new SpaceText(this.#edits, firstPageIdOf(nobleCrypto, spaceId), pageLengthMax);
    this.#files = useFiles(runtime);
    this.transient = new Transient({ driver, mesh: platform.network.mesh, overlay: overlayOf(driver) });
    this.messages = new Messages(this.transient);
    this.presence = new Presence(runtime, this.transient, name => {
      names.setName(name);
      entry.setOwnName(name);
    });
    this.#reported = this.status;
    runtime.use({
      onEffect: ({ type }) => {
        // Subscribers may edit, which must wait until the replica's step is over.
        if (type === 'presence-changed') queueMicrotask(() => this.presence.changed());
        if (type === 'presence-changed' || type === 'status-changed') this.#changed();
      },
      onHostEvent: event => {
        if (event === 'unload') this.#ended();
      },
      // Catching up need not come with an effect.
      tick: () => {
        if (this.#watchers.size > 0) this.#changed();
        this.#adoptSignedName();
        this.presence.poll();
        this.#startAcknowledging();
      },
      mustReopen: () => this.#ended(),
      finish: () => linger(runtime),
    });
  }

  /** @internal */
  static async open(
    openRuntime: (options: RuntimeOptions) => Promise<SpaceRuntime>,
    options: SpaceOptions,
    directory: Entries,
  ): Promise<Space> {
    const { autoReopen = true, mailbox = false, store = false, signal } = options;
    const runtime = await openRuntime({
      profile: someone(),
      replica: { documents: documentEngine },
      // During recovery, the program has not seen the space yet.
      reopensInPlace: (reason, state) => autoReopen || (state === 'recovering' && reason !== 'key-changed'),
    });
    const abort = (): void => void runtime.stop();
    signal?.addEventListener('abort', abort);
    try {
      // A device that has a Raft member always joins: it may be the decider, for whom the others wait. Other
      // pages need not load Raft and the store, which are a fifth of the library.
      const joins = store || runtime.memberStorage.stored.agreement.length > 0;
      const [connectionCode, storeCode, mailboxCode] = await Promise.all([
        joins && import('./store/connection.ts'),
        store && import('./store/store.ts'),
        mailbox && import('./services/mailbox.ts'),
        mailbox && runtime.platform.load.mailbox(runtime.spaceId),
      ]);
      signal?.throwIfAborted();
      const network = new Network(runtime);
      const names = useNames(runtime);
      warnOfOtherVersions(runtime, line => console.warn(line));
      const stored = await directory.read(runtime.spaceId).catch(failedDisk);
      const entry = new DirectoryService(runtime, directory, stored, () => linkOf(runtime, options));
      // A full disk keeps no space from opening, unless that would be out of reach afterwards.
      const isLinkKnown =
        stored.link !== undefined || (options.link !== undefined && options.name === undefined);
      await entry.store(options.link).catch(isLinkKnown ? ignoreExpected : failedDisk);
      // Services that write are added after recovery.
      await runtime.start();
      signal?.throwIfAborted();
      const space = new Space(runtime, network, names, entry, options);
      if (stored.ownName !== undefined) space.presence.set({ name: cleanName(stored.ownName) });
      space.#adoptSignedName();
      if (connectionCode) space.#connection = new connectionCode.StoreConnection(runtime);
      if (storeCode && space.#connection) space.#store = new storeCode.Store(space.#connection);
      if (mailboxCode)
        space.#mailbox = new mailboxCode.MailboxService(runtime, {
          isOnByDefault: mailbox !== 'if-on',
        });
      if (runtime.mustReopen) space.#ended();
      return space;
    } catch (error) {
      await runtime.stop();
      throw error;
    } finally {
      signal?.removeEventListener('abort', abort);
    }
  }

  /**
   * Opens the space elsewhere, including in the app. Anyone who has it can do what this device can: read, and
   * write unless it joined by a reading link. Empty while `locks` can give none.
   */
  get link(): string {
    return linkOf(this.runtime, this.#options);
  }

  /** The same document on every device, without anybody creating it. `Shape` types its values. */
  document<Shape = unknown>(name: string): SpaceDocument<Shape> {
    checkArgumentCount('space.document(name)', arguments, 1);
    let document = this.#named.get(name);
    if (document === undefined) {
      const { runtime } = this;
      const documentId = namedDocumentIdOf(nobleCrypto, runtime.spaceId, name);
      const authorOf = (replicaId?: ReplicaId) => this.#authorOf(replicaId);
      document = new SpaceDocument(name, this.#edits, documentId, {
        textIdOf: text => namedTextIdOf(nobleCrypto, runtime.spaceId, name, text),
        spoilt: () => this.#ended(),
        authorOf,
        history: async () =>
          new (await import('./values/record-history.ts')).RecordHistory(runtime, documentId, authorOf),
      });
      this.#named.set(name, document);
    }
    return document as SpaceDocument<Shape>;
  }

  /** So that the app's users see what a program has stored. A mailbox has started that already. */
  #startAcknowledging(): void {
    const { runtime } = this;
    if (this.#isAcknowledging || !runtime.replica.knowsOthers || runtime.replica.isReader) return;
    runtime.jobs.poll('loading acknowledgements', async signal => {
      const { useAcknowledgements } = await import('./services/acknowledgements.ts');
      signal.throwIfAborted();
      useAcknowledgements(runtime);
      this.#isAcknowledging = true;
    });
  }

  #authorOf(replicaId?: ReplicaId): Author | undefined {
    const { replica, profile } = this.runtime;
    const deviceId =
      replicaId === undefined ? replica.deviceId : replica.deviceOf(replica.batchLog.authorOf(replicaId));
    if (deviceId === undefined) return undefined;
    const mine = deviceId === replica.deviceId;
    const name = mine && this.#names.hasName ? profile.name : this.#names.names.get(deviceId)?.name;
    return { deviceId, name, mine };
  }

  /**
   * For `peerloom/workspace`.
   * @internal
   */
  get internals() {
    return {
      runtime: this.runtime,
      edits: this.#edits,
      names: this.#names,
      group: this.#connection?.group,
      textOf: (documentId: DocumentId) =>
        documentId === this.page.session.documentId
          ? this.page
          : new SpaceText(this.#edits, documentId, pageLengthMax),
      heldValuesOf: (session: ValuesSession) => new HeldValues(session, () => this.#ended()),
      until: this.#until.bind(this),
    };
  }

  /** Access control: who may read and write, links of each kind, and key rotation. */
  get locks(): Locks {
    this.#preload('access');
    return this.runtime.locks;
  }

  /** Files of any kind, stored on several devices (docs/library-files.md). */
  get files(): Files {
    this.#preload('files');
    return this.#files;
  }

  /** Starts to load a part's code, so that it is there if the network fails later. */
  #preload(part: 'files' | 'access'): void {
    if (this.#preloaded.has(part)) return;
    this.#preloaded.add(part);
    // The call that needs the code reports a failure.
    this.runtime.platform.load[part](this.runtime.spaceId).catch(() => undefined);
  }

  /** The other tabs and processes, including those that have gone. Phi changes all the time, so poll it. */
  get members(): readonly SpaceMember[] {
    return membersOf(this.runtime.driver);
  }

  /** Who lacks what from whom, each link's route, and what each wait is waiting for. It is meant for debugging. */
  inspect(): Inspection {
    const { driver, platform } = this.runtime;
    const inspection = inspectionOf(driver, platform.network.mesh, id => this.#authorOf(id)?.name);
    return Object.defineProperty(inspection, 'toString', { value: () => describeInspection(inspection) });
  }

  /** Transactions, locks and watches on the space's Raft group (docs/store.md). */
  get store(): Store {
    if (this.#store === undefined) throw new TypeError('space.store needs openSpace({ store: true })');
    return this.#store;
  }

  /** Where changes wait for devices that are not online (docs/library.md). */
  get mailbox(): Mailbox {
    const mailbox = this.#mailbox;
    if (mailbox === undefined) throw new TypeError('space.mailbox needs openSpace({ mailbox: true })');
    return mailbox;
  }

  /**
   * A session token for all that was read and written here, in documents and in the store. Resolves
   * once the disk has the edits, because no other copy can get them before.
   */
  async token(options: WaitOptions = {}): Promise<string> {
    const signal = signalOf('space.token()', options);
    const describe = () => `token() waits for the disk (${this.status.refused ?? 'writing'})`;
    await this.#until(describe, () => this.status.kept, signal);
    const documents = afterRead(newSession, this.runtime.replica.clock);
    return encodeToken(this.runtime.spaceId, {
      documents,
      store: this.#store && this.#connection?.session.position,
    });
  }
  /** Resolves once this copy has all that the token's session had read and written. */
  async reach(token: string, options: WaitOptions = {}): Promise<void> {
    const signal = signalOf('space.reach()', options);
    const { documents, store } = decodeToken(this.runtime.spaceId, token);
    const { driver } = this.runtime;
    const missing = (): number => missingFrom(documents, clock => driver.replica.lacks(clock));
    const describe = () =>
      `reach() waits for ${missing() > 0 ? counted(missing(), 'change') : 'the documents of its reading link'}`;
    await this.#until(describe, () => missing() === 0 && !driver.replica.lacksStates, signal);
    if (store !== undefined && !driver.replica.isReader)
      await this.#store?.get('', { ...options, after: token });
  }
  async #until(
    describe: Wait,
    condition: () => boolean,
    signal: AbortSignal | undefined,
    watched: Watched = this.runtime.driver,
  ): Promise<void> {
    if (await waiting(this.runtime.driver, describe, until(watched, condition, signal))) return;
    signal?.throwIfAborted();
    throw new SpaceClosed();
  }

  /**
   * Resolves once `status.synced` is true or, with `mailbox: true`, once this copy has all that the
   * mailbox holds. Rejects with `SpaceClosed`, or with the signal's reason.
   */
  async whenSynced(options: SyncOptions = {}): Promise<void> {
    checkKnown('whenSynced()', options, ['mailbox', 'signal']);
    const { mailbox = false, signal } = options;
    if (mailbox && this.#mailbox === undefined)
      throw new TypeError("whenSynced({ mailbox: true }) needs openSpace({ mailbox: true }), or 'if-on'");
    const describe = () =>
      `whenSynced() waits for ${this.#synced.lacked}${mailbox ? ', or for the mailbox' : ''}`;
    const isSynced = () => this.status.synced || (mailbox && this.#mailbox?.isCaughtUp === true);
    return this.#until(describe, isSynced, signal);
  }

  /**
   * Resolves once other devices have stored all edits that this device has made so far. Rejects with
   * `DeliveryFailure` if the device is `removed` or `must-reopen`, with `SpaceClosed`, or with the
   * signal's reason. For the bytes of a file, use its `kept()`.
   */
  async whenDelivered(options: DeliveryOptions = {}): Promise<void> {
    checkKnown('whenDelivered()', options, ['devices', 'mailbox', 'signal']);
    const { devices = 1, mailbox = false, signal } = options;
    if (!Number.isInteger(devices) || devices < 1)
      throw new RangeError(`devices must be a whole number, 1 or more; got ${String(devices)}`);
    if (mailbox && this.#mailbox === undefined)
      throw new TypeError('whenDelivered({ mailbox: true }) needs openSpace({ mailbox: true })');
    // Includes the transaction that is under way, and the Yjs updates of this task.
    await Promise.resolve();
    return whenDelivered(this.runtime, devices, mailbox ? this.#mailbox : undefined, signal);
  }

  /**
   * Every device packs its history in the background. This does so now, and resolves once what is due has been
   * packed. Rejects if the disk refuses.
   */
  async compact(): Promise<void> {
    return (await this.runtime.history()).compact();
  }

  /** Frozen, and the same object until something in it changes. */
  get status(): SpaceStatus {
    const sync = this.runtime.replica.status();
    const { mesh, servers } = this.runtime.platform.network;
    const { mustUpdate, outdated } = this.runtime.replica.otherVersions;
    const status = spaceStatusOf(sync, {
      mustUpdate: mustUpdate || this.#mailbox?.status.failure === 'must-update',
      outdated: outdated.map(deviceId => ({ deviceId, name: this.#names.names.get(deviceId)?.name })),
      accessUnchecked: this.runtime.locks.check.hasFailed,
      mustReopen: this.#mustReopen,
      removed: this.runtime.locks.isRemoved,
      synced: this.#synced.holds(sync),
      hasServers: servers.urls.length > 0,
      isExpecting:
        mesh.present.size > 0 ||
        (servers.urls.length > 0 && this.#mailbox?.status.isFirstFetchDone === false),
    });
    if (this.#status === undefined || !isEqual(status, this.#status)) this.#status = status;
    return this.#status;
  }
  /** Called now, and each time that anything in the status has changed. */
  onStatus(notify: (status: SpaceStatus) => void): () => void {
    let last: SpaceStatus | undefined;
    return this.watchStatus(status => {
      if (isEqual(status, last)) return;
      last = status;
      notify(status);
    });
  }
  /**
   * For views, which read `status` at any time: also called if it was read during a change that is over.
   * @internal
   */
  watchStatus(notify: (status: SpaceStatus) => void): () => void {
    const { status } = this;
    this.#watchers.set(notify, status);
    notify(status);
    return () => this.#watchers.delete(notify);
  }

  /**
   * Resolves once the disk has everything that was written, and nothing of the space is running any
   * more. If the disk refuses, the space closes too, and this rejects with `CloseFailure`. From the call
   * on, edits throw `SpaceClosed`.
   */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }
  /** Closes it at the end of a block: `await using space = await openSpace()`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
  /**
   * `finish` is called when closing begins, and may still edit.
   * @internal
   */
  beforeClose(finish: () => void): () => void {
    return this.#closers.subscribe(finish);
  }
  async #close(): Promise<void> {
    isolated(() => this.#closers.notify());
    this.transient.close();
    this.#edits.close();
    this.#connection?.end('closed');
    const files = this.#files.close();
    try {
      await this.runtime.close();
    } finally {
      if (this.#watchers.size > 0) this.#report();
      this.#watchers.clear();
      await files;
    }
  }

  /** A device that has only signed its name, as up to version 1.5, goes by that until the program gives one. */
  #adoptSignedName(): void {
    const { profile, replica } = this.runtime;
    const name = this.#names.hasName ? undefined : this.#names.names.get(replica.deviceId)?.name;
    if (name !== undefined && name !== profile.name) this.runtime.setProfile({ ...profile, name });
  }

  #ended(): void {
    this.#mustReopen = true;
    // Not in the middle of a step of the replica.
    queueMicrotask(() => this.#connection?.end('must-reopen'));
    this.#changed();
  }

  #changed(): void {
    if (this.#isReportQueued) return;
    this.#isReportQueued = true;
    this.runtime.platform.after(statusSoonMs, () => {
      this.#isReportQueued = false;
      if (this.runtime.driver.isClosed && !this.#mustReopen) return;
      this.#report();
    });
  }
  #report(): void {
    const { status } = this;
    if (!isEqual(status, this.#reported)) this.presence.changed();
    this.#reported = status;
    for (const [notify, last] of [...this.#watchers]) {
      if (last === status || !this.#watchers.has(notify)) continue;
      this.#watchers.set(notify, status);
      isolated(() => notify(status));
    }
  }
}
