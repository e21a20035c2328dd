/**
 * An open space, as programs use it. It is the same in a browser and in Node; only the way its
 * member is opened differs.
 */
import { firstPageIdOf, type SpaceId } from '../base/ids.ts';
import type { ReplicaDriver, Shown } from '../replica/replica-driver.ts';
import { nobleCrypto } from '../sync/crypto.ts';
import { afterRead, missingFrom, newSession } from '../sync/session-token.ts';
import { SpaceDocuments } from './documents.ts';
import { Edits, isolated, SpaceClosed } from './edits.ts';
import type { FileHost } from './files/file-driver.ts';
import { Files } from './files/files.ts';
import { fileListIdOf } from './files/list-id.ts';
import type { GroupPlace, Joining } from './group/join.ts';
import { linkAt } from './link.ts';
import type { Locks } from './locks/locks.ts';
import type { Mailbox } from './mailbox/mailbox.ts';
import type { SpaceMailbox } from './mailbox/space-mailbox.ts';
import { namedDocumentIdOf, namedTextIdOf } from './names.ts';
import { membersOf, Network, type SpaceMember, type Switches } from './network.ts';
import { Presence, someone } from './presence.ts';
import { SpaceDocument } from './space-document.ts';
import { SpaceText } from './space-text.ts';
import { spaceStatusOf, type SpaceStatus } from './status.ts';
import type { StoreConnection, WaitOptions } from './store/connection.ts';
import type { Store } from './store/store.ts';
import { decodeToken, encodeToken } from './store/token.ts';
import { Synced } from './synced.ts';
import { Messages } from './transient/messages.ts';
import { Transient } from './transient/transient.ts';
import { until } from './until.ts';

/**
 * A running replica, with its disk and its links.
 * @internal
 */
export interface Member {
  readonly spaceId: SpaceId;
  readonly driver: ReplicaDriver;
  readonly locks: Locks;
  readonly switches: Switches;
  readonly files: Pick<FileHost, 'mesh' | 'load' | 'isProtected'>;
  /** Absent unless the program has asked for it. */
  readonly mailbox?: SpaceMailbox | undefined;
  readonly group: {
    readonly place: GroupPlace;
    readonly traits: Joining['traits'];
    /** A group is known, so this device must never found one by itself. */
    founded(): void;
  };
  /** Starts to load a part's code, so that it is there if the network fails later. */
  preload?(part: 'files' | 'locks'): void;
  /** Starts to meet others, once it is known who we are. */
  begin(): void;
  /** Says goodbye, and releases disk and links. */
  close(): Promise<void>;
}

/** @internal */
export interface MemberEvents {
  shown(effect: Shown): void;
  /** Called four times a second. */
  tick(): void;
  /** The member cannot go on: it has followed a lock, or its page goes away. */
  reopen(): void;
}

/** @internal */
export interface SpaceSettings {
  readonly hasStore: boolean;
  readonly signaling: readonly string[];
  readonly appUrl: string | undefined;
}

/** Changes of status are gathered for this long: nobody can read words that change more often. */
const statusSoonMs = 60;
/** How long closing waits for a disk that does not say whether it has kept what was written. */
const closeWithinMs = 5000;
const lookEveryMs = 10;

export class Space {
  readonly presence: Presence;
  /** Transient messages to one peer or all. */
  readonly messages: Messages;
  /** @internal */
  readonly transient: Transient;
  /** The network switch, for this tab or process and for each link. */
  readonly network: Network;
  /** The page that the app shows first. */
  readonly page: SpaceText;
  readonly #spaceId: SpaceId;
  readonly #member: Member;
  readonly #documents: SpaceDocuments;
  readonly #edits: Edits;
  readonly #files: Files;
  readonly #named = new Map<string, SpaceDocument>();
  readonly #watchers = new Set<(status: SpaceStatus) => void>();
  readonly #closers = new Set<() => void>();
  #connection: StoreConnection | undefined;
  #store: Store | undefined;
  readonly #settings: SpaceSettings;
  readonly #synced: Synced;
  #status: SpaceStatus | undefined;
  #told: string;
  #mustReopen = false;
  #isTelling = false;
  #closing: Promise<void> | undefined;

  private constructor(member: Member, settings: SpaceSettings) {
    this.#settings = settings;
    this.#synced = new Synced(member.driver, member.locks);
    const { driver, spaceId } = member;
    this.network = new Network(member.switches);
    this.#spaceId = spaceId;
    this.#member = member;
    this.#documents = new SpaceDocuments(driver);
    this.#edits = new Edits(this.#documents);
    this.page = new SpaceText(this.#edits, firstPageIdOf(nobleCrypto, spaceId));
    const list = this.#documents.valuesOf(fileListIdOf(spaceId));
    this.#files = new Files({ ...member.files, driver, list });
    const own = someone();
    this.transient = new Transient({ driver, mesh: member.files.mesh });
    this.messages = new Messages(this.transient);
    this.presence = new Presence(driver, own, this.transient);
    driver.open(own);
    this.#told = JSON.stringify(this.status);
  }

  /** @internal */
  static async open(
    open: (events: MemberEvents) => Promise<Member>,
    settings: SpaceSettings,
  ): Promise<Space> {
    // Nothing is heard before there is a space, since the member has met nobody.
    const opened: { space?: Space } = {};
    const member = await open({
      shown: effect => {
        if (opened.space !== undefined) opened.space.#shown(effect);
      },
      tick: () => {
        if (opened.space === undefined) return;
        opened.space.#documents.closeSeams();
        // Catching up need not come with an effect.
        if (opened.space.#watchers.size > 0) opened.space.#changed();
        opened.space.#connection?.session.poll();
      },
      reopen: () => {
        if (opened.space !== undefined) opened.space.#ended();
      },
    });
    const space = new Space(member, settings);
    opened.space = space;
    await space.#join().catch(async (error: unknown) => {
      await space.close();
      throw error;
    });
    member.begin();
    member.mailbox?.setOnByDefault();
    return space;
  }

  /** Raft and the store are a fifth of the library, so a page that needs neither does not load them. */
  async #join(): Promise<void> {
    const { hasStore } = this.#settings;
    // A device that has a member always joins: it may be the decider, for whom the others wait.
    if (!hasStore && this.#member.group.place.stored.agreement.length === 0) return;
    const [connection, store] = await Promise.all([
      import('./store/connection.ts'),
      import('./store/store.ts'),
    ]);
    this.#connection = new connection.StoreConnection(this.#member);
    if (hasStore) this.#store = new store.Store(this.#connection);
  }

  /**
   * Opens the space elsewhere, including in the app. Anyone who has it can do what this device can:
   * read, and write unless it came by a reading link. Empty while `locks` can give none.
   */
  get link(): string {
    const link = this.#member.locks.link(this.#member.driver.replica.isReader ? 'read' : 'edit') ?? '';
    const { appUrl, signaling } = this.#settings;
    return appUrl === undefined || link === '' ? link : linkAt(appUrl, link, signaling);
  }

  /** The same document on every device, without anybody creating it. `Shape` types its values. */
  document<Shape = unknown>(name: string): SpaceDocument<Shape> {
    let document = this.#named.get(name);
    if (document === undefined) {
      document = new SpaceDocument(
        name,
        this.#edits,
        namedDocumentIdOf(nobleCrypto, this.#spaceId, name),
        text => namedTextIdOf(nobleCrypto, this.#spaceId, name, text),
        () => this.#ended(),
      );
      this.#named.set(name, document);
    }
    return document as SpaceDocument<Shape>;
  }

  /** Who may read and write, links of each kind, and new locks. */
  get locks(): Locks {
    this.#member.preload?.('locks');
    return this.#member.locks;
  }

  /** Files of any kind, kept on several devices (docs/files.md). */
  get files(): Files {
    this.#member.preload?.('files');
    return this.#files;
  }

  /** The other tabs and processes, including those that have gone. Phi changes all the time, so poll it. */
  get members(): readonly SpaceMember[] {
    return membersOf(this.#member.driver);
  }

  /** Transactions, locks and watches on the space's Raft group (docs/store.md). */
  get store(): Store {
    if (this.#store === undefined) throw new TypeError('space.store needs openSpace({ store: true })');
    return this.#store;
  }

  /** Where changes wait for devices that are not online (docs/mailbox.md). */
  get mailbox(): Mailbox {
    const { mailbox } = this.#member;
    if (mailbox === undefined) throw new TypeError('space.mailbox needs openSpace({ mailbox: true })');
    return mailbox;
  }

  /**
   * A session token for all that was read and written here, in documents and in the store. Resolves
   * once the disk has the edits, because no other copy can get them before.
   */
  async token({ signal }: WaitOptions = {}): Promise<string> {
    await this.#until(() => this.status.kept, signal);
    const documents = afterRead(newSession, this.#member.driver.replica.clock);
    return encodeToken(this.#spaceId, {
      documents,
      store: this.#store && this.#connection?.session.position,
    });
  }
  /** Resolves once this copy has all that the token's session had read and written. */
  async reach(token: string, options: WaitOptions = {}): Promise<void> {
    const { documents, store } = decodeToken(this.#spaceId, token);
    const { driver } = this.#member;
    await this.#until(
      () => missingFrom(documents, clock => driver.replica.lacks(clock)) === 0,
      options.signal,
    );
    if (store !== undefined && !driver.replica.isReader)
      await this.#store?.get('', { ...options, after: token });
  }
  async #until(condition: () => boolean, signal: AbortSignal | undefined): Promise<void> {
    if (await until(this.#member.driver, condition, signal)) return;
    signal?.throwIfAborted();
    throw new SpaceClosed();
  }

  /** Resolves once `status.synced` is true. Rejects with `SpaceClosed`, or with the signal's reason. */
  whenSynced({ signal }: WaitOptions = {}): Promise<void> {
    return this.#until(() => this.status.synced, signal);
  }

  /** Frozen, and the same object until something in it changes. */
  get status(): SpaceStatus {
    const sync = this.#member.driver.replica.status();
    const status = spaceStatusOf(sync, {
      mustReopen: this.#mustReopen,
      synced: this.#synced.holds(sync),
      hasServers: this.#settings.signaling.length > 0,
    });
    if (this.#status === undefined || JSON.stringify(status) !== JSON.stringify(this.#status))
      this.#status = status;
    return this.#status;
  }
  /** Called now, and each time that anything in the status has changed. */
  onStatus(notify: (status: SpaceStatus) => void): () => void {
    this.#watchers.add(notify);
    notify(this.status);
    return () => this.#watchers.delete(notify);
  }

  /**
   * Resolves once the disk has everything that was written, as far as it accepts it, and nothing of
   * the space is running any more. From the call on, edits throw `SpaceClosed`.
   */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }
  /**
   * `finish` is called when closing begins, and may still edit.
   * @internal
   */
  beforeClose(finish: () => void): () => void {
    this.#closers.add(finish);
    return () => this.#closers.delete(finish);
  }
  async #close(): Promise<void> {
    for (const finish of [...this.#closers]) isolated(finish);
    this.transient.close();
    this.#edits.close();
    const files = this.#files.close();
    const connection = this.#connection;
    connection?.end('closed');
    // If called inside a transaction, that transaction ends first.
    await Promise.resolve();
    const untilMs = performance.now() + closeWithinMs;
    while (!this.status.kept && this.status.refused === undefined && performance.now() < untilMs)
      await new Promise(resolve => setTimeout(resolve, lookEveryMs));
    this.#watchers.clear();
    await files;
    await connection?.settle();
    await this.#member.mailbox?.finish();
    await this.#member.close();
    connection?.leaveSeat();
  }

  #shown(effect: Shown): void {
    switch (effect.type) {
      case 'text-changed':
        this.#documents.textChanged(effect.documentId, effect.changes, this.#authorOf(effect.author));
        break;
      case 'document-changed':
        this.#documents.valuesChanged(effect.documentId, effect.changes, this.#authorOf(effect.author));
        break;
      case 'beginning-came':
        this.#documents.beginningCame(effect.documentId, effect.author);
        break;
      case 'presence-changed':
        this.#documents.cursorsMoved();
        // Subscribers may edit, which must wait until the replica's step is over.
        queueMicrotask(() => this.presence.changed());
        this.#changed();
        break;
      case 'own-log-elsewhere':
      case 'snapshot-refuted':
        this.#ended();
        break;
      case 'status-changed':
        this.#changed();
        break;
      case 'group':
        this.#connection?.told(effect.told);
        break;
      default:
      // Only the app uses looks and traces.
    }
  }

  #authorOf(replicaId: Parameters<ReplicaDriver['replica']['presenceOf']>[0]) {
    const presence = this.#member.driver.replica.presenceOf(replicaId);
    return presence && { name: presence.name, colour: presence.colour };
  }

  #ended(): void {
    this.#mustReopen = true;
    // Not in the middle of a step of the replica.
    queueMicrotask(() => {
      this.#connection?.end('must-reopen');
      if (this.#member.driver.isClosed) this.#connection?.leaveSeat();
    });
    this.#changed();
  }

  #changed(): void {
    if (this.#isTelling) return;
    this.#isTelling = true;
    setTimeout(() => {
      this.#isTelling = false;
      if (this.#member.driver.isClosed && !this.#mustReopen) return;
      const { status } = this;
      const text = JSON.stringify(status);
      if (text === this.#told) return;
      this.#told = text;
      this.presence.changed();
      for (const notify of this.#watchers) isolated(() => notify(status));
    }, statusSoonMs);
  }
}
