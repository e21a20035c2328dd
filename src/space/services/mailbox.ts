/**
 * The mailbox of an open space. It picks the server and the moments for an exchange, and reports the
 * status. What is fetched and uploaded is decided in `mailbox/exchange.ts`.
 *
 * A device looks into the mailbox even if its copy of the space has none: the news that somebody has
 * switched it on may be waiting there. It uploads only while the space says so.
 */
import { equalBytes } from '../../base/bytes.ts';
import { catalogueIdOf, type DocumentId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { Exchange } from '../../mailbox/exchange.ts';
import { Handover } from '../../mailbox/handover.ts';
import { mailboxKeysOf, type MailboxKeys } from '../../mailbox/keys.ts';
import type { SignatureSource } from '../../replica/history/history.ts';
import type { Replica } from '../../replica/replica.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import type { Lock } from '../../sync/locks/records.ts';
import type { Mailbox, MailboxFailure, MailboxStatus } from '../mailbox/mailbox.ts';
import { MailboxNotes } from '../mailbox/notes.ts';
import { portsOf, run } from '../mailbox/ports.ts';
import type { HostEvent } from '../runtime/platform.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until, within } from '../until.ts';
import { mailboxEntryOf, switchedOffAt, writeMailboxEntry } from '../mailbox/entry.ts';
import { MailboxFiles, type FilesSource } from '../mailbox/mailbox-files.ts';
import type { MailboxPorts, Reply } from '../../mailbox/ports.ts';
import type { Request } from '../../mailbox/messages.ts';
import { GuestEndings } from '../../guests/members/endings.ts';

/** Own changes are uploaded after a pause this long, so that the host does not see the rhythm of typing. */
const quietMs = 2000;
/** A phone closes a page without asking, and may give it no time to upload then. */
const mobileQuietMs = 400;
/** Others upload their changes themselves. After one to two times this long, anybody does. */
const leftToAuthorMs = 6000;
/** Somebody who never pauses uploads this often. */
const delayMaxMs = 20_000;
const pollMs = { on: 15_000, off: 60_000 };
/** Between two steps of archiving, so that the page and the line get a pause. */
const archiveRestMs = 500;
/** Closing lets a step of archiving go on this long. A script may never stay for longer. */
const archivedWithinMs = 2000;
/** After a failure, doubling up to `pollMs.off`. */
const retryMs = 2000;
/** How long `sync` waits for the disk: only what is stored may be uploaded. */
const storedWithinMs = 2000;
/** How long making a lock, or closing, waits for the mailbox: a slow host must prevent neither. */
const catchUpMs = 10_000;

/** Changes that the new mailbox lacks are looked for in this many earlier ones. */
const earlierReadMax = 3;

const unreachable: Reply = { type: 'refused', reason: 'unreachable' };

/** Everything that belongs to one key of the space. */
interface Opened {
  readonly replica: Replica;
  readonly keys: MailboxKeys;
  readonly exchange: Exchange;
  readonly handover: Handover;
  readonly files: MailboxFiles;
  readonly ports: MailboxPorts;
  readonly signatures: SignatureSource;
  /** It has held this device's whole log at some moment. */
  wasFilled: boolean;
  /** The lock erases history, and waits for its base (MAIL21). */
  withholdsLock: boolean;
  hasReadEarlier: boolean;
  /** The person does not want to wait until it is filled. */
  withdrawsAtOnce: boolean;
}

export interface MailboxOptions {
  /** No request goes anywhere else. By default, the space's signaling servers. */
  readonly servers?: readonly string[];
  /** Nobody has opened the space, so fetching does not postpone the mailbox's expiry. */
  readonly isUnattended?: boolean;
  /** Switches it on unless somebody has decided. That decision may be waiting in the mailbox. */
  readonly isOnByDefault?: boolean;
  /** Without it, no attached file is uploaded or fetched. */
  readonly files?: FilesSource;
  /** While it returns true, no request is made. A mailbox would carry changes across a link that was cut on purpose. */
  readonly isCutOff?: () => boolean;
}

export class MailboxService implements Mailbox, Service {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Mailbox';
  readonly #runtime: SpaceRuntime;
  readonly #options: Required<MailboxOptions>;
  readonly #quietMs: number;
  #notes: MailboxNotes | undefined;
  readonly #catalogue: DocumentId;
  readonly #subscribers = new Set<() => void>();
  readonly #closing = new AbortController();
  #opened: Opened | undefined;
  #server: string | undefined;
  #keptDays: number | undefined;
  /** Where the last fetch succeeded. `#server` changes while a fetch tries several. */
  #fetchedFrom: string | undefined;
  readonly #guestEndings = new GuestEndings(request => this.request(request));
  #isOffered: boolean | undefined;
  #isFirstFetchDone = false;
  #failure: MailboxFailure | undefined;
  #failures = 0;
  #isFetched = false;
  /** The replica into which the last fetch went. A new key brings another, with another mailbox. */
  #fetchedInto: Replica | undefined;
  /** Somebody waits for the next exchange, so it checks the mailboxes of all earlier keys. */
  #checksAll = false;
  /** Switched off here: the others must still learn that from the mailbox. */
  #isSigningOff = false;
  #status: MailboxStatus;
  /** The replica as it was after its last step. */
  #seen: {
    replica?: Replica;
    length: number;
    isOnline?: boolean;
    isBatching?: boolean;
    isPromised?: boolean;
  } = { length: 0 };
  #pendingSinceMs: number | undefined;
  #hasOwnPending = false;
  #cancelTimer: (() => void) | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #next: Promise<MailboxStatus> | undefined;

  constructor(runtime: SpaceRuntime, options: MailboxOptions = {}) {
    const servers = runtime.platform.network.servers.urls;
    this.#runtime = runtime;
    this.#options = {
      servers,
      isUnattended: false,
      isOnByDefault: false,
      files: () => undefined,
      isCutOff: () => false,
      ...options,
    };
    this.#quietMs = runtime.platform.host.traits().isMobile ? mobileQuietMs : quietMs;
    this.#catalogue = catalogueIdOf(nobleCrypto, runtime.spaceId);
    this.#status = this.#derive();
    runtime.locks.catchUp = () => this.catchUp();
    runtime.use(this);
    const unsubscribe = runtime.driver.subscribe(() => this.#stepped());
    this.#closing.signal.addEventListener('abort', unsubscribe);
    let wasPaused = false;
    const resumeAfterOffer = (): void => {
      const isPaused = runtime.locks.loaded?.isPaused === true;
      if (isPaused !== wasPaused) void this.sync();
      wasPaused = isPaused;
    };
    this.#closing.signal.addEventListener('abort', runtime.locks.subscribe(resumeAfterOffer));
    this.#stepped();
  }

  get status(): MailboxStatus {
    return this.#status;
  }
  /** `status` follows a new replica only after its first step. */
  get latestStatus(): MailboxStatus {
    return this.#derive();
  }

  /** The ids of the mailbox's parts, as last listed. */
  get partIds(): string[] {
    return this.#opened?.exchange.parts.map(({ id }) => id) ?? [];
  }
  subscribe(notify: () => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  setOn(isOn: boolean): void {
    const [{ driver }, { servers }] = [this.#runtime, this.#options];
    const entry = isOn && (this.#server ?? servers[0] ?? '');
    if (isOn === this.#isOn || this.#isClosed || driver.replica.isReader) return;
    this.#isSigningOff = !isOn;
    driver.transact(this.#catalogue, catalogue => writeMailboxEntry(catalogue, entry, driver.replica));
    this.#updateStatus();
    void this.sync();
  }

  sync(): Promise<MailboxStatus> {
    this.#checksAll = true;
    return this.#poll();
  }
  async withdrawEarlier(): Promise<MailboxStatus> {
    await this.#poll();
    if (this.#opened !== undefined) this.#opened.withdrawsAtOnce = true;
    return this.sync();
  }

  /** Takes what the mailbox holds although a lock has ended its key (MAIL22). */
  async salvage(): Promise<void> {
    await this.#inTurn(async () => {
      const opened = await this.#open();
      return (await this.#readEnded(opened, opened.keys)) ?? this.#failure;
    });
  }

  #readEnded({ ports, replica }: Opened, keys: MailboxKeys): Promise<MailboxFailure | undefined> {
    const isKeyCurrent = (): boolean => replica === this.#runtime.replica;
    return run(
      new Exchange({ ...ports, isKeyCurrent, hearLocks: () => undefined }, replica, keys).fetch(false),
    );
  }

  get #earlierKeys(): MailboxKeys[] {
    const earlier = this.#runtime.locks.loaded?.earlierKeys() ?? [];
    return earlier.map(({ storageKey }) => mailboxKeysOf(nobleCrypto, storageKey));
  }

  #poll(): Promise<MailboxStatus> {
    return (this.#next ??= this.#inTurn(() => {
      this.#next = undefined;
      return this.#exchange();
    }));
  }
  /** Like `sync`, but it waits only some seconds. `status` says how far it has come. */
  async catchUp(): Promise<void> {
    if (this.#isOffered === false) return;
    await new Promise<void>(resolve => {
      const cancel = this.#runtime.platform.after(catchUpMs, () => {
        this.#isFetched = false;
        this.#updateStatus();
        resolve();
      });
      void this.#poll().then(cancel).then(resolve);
    });
  }
  /** Whether the host has acknowledged all batches that `clock` counts, and any lock that led to this key. */
  holds(clock: ReadonlyVectorClock): boolean {
    const opened = this.#opened;
    if (opened?.replica !== this.#runtime.replica || opened.handover.state === 'pending') return false;
    if (!opened.files.isDelivered(own => opened.exchange.holds(own))) return false;
    return this.#failure !== 'not-offered' && this.#failure !== 'locked' && opened.exchange.holds(clock);
  }

  /** Like `holds`, without waiting for attached files or earlier keys. */
  holdsChanges(clock: ReadonlyVectorClock): boolean {
    return this.#opened?.replica === this.#runtime.replica && this.#opened.exchange.holds(clock);
  }
  /** A request to another mailbox on the same server. */
  async request(request: Request): Promise<Reply> {
    const { platform, replica, spaceId } = this.#runtime;
    if (this.#isOffered === false) return { type: 'refused', reason: 'not-offered' };
    if (this.#fetchedFrom === undefined || !replica.isOnline || this.#options.isCutOff()) return unreachable;
    return (await platform.load.mailbox(spaceId)).request(this.#fetchedFrom, request, this.#closing.signal);
  }

  /** This copy has all that the mailbox of the space's present key held at the last fetch. */
  get isCaughtUp(): boolean {
    const { replica, locks } = this.#runtime;
    if (!this.#isOn || !this.#isFetched || this.#fetchedInto !== replica) return false;
    // A newcomer that found the mailbox empty may have switched it on itself.
    const hasContent = replica.status().devices.length > 0;
    return hasContent && !locks.isRemoved && !locks.state.isMoving && !this.#derive().isIncomplete;
  }

  /** The mailbox is on and answers, and has yet to acknowledge changes that were made here. */
  get isSending(): boolean {
    const { clock, isBatching, isOnline, replicaId } = this.#runtime.replica;
    if (!this.#uploads || !isOnline || this.#status.failure !== undefined) return false;
    return isBatching || !this.holds(new Map([[replicaId, clock.get(replicaId) ?? 0]]));
  }

  /**
   * For the last device of a space: takes its changes off the server, and closes. Resolves to false,
   * and stays open, if the server still has some.
   */
  async withdraw(): Promise<boolean> {
    let isGone = !this.#status.wasEverOn;
    if (!isGone)
      await this.#inTurn(async () => {
        const failure = await this.#exchange();
        const { isLockPending, isLockRefused, hasLeftovers, keepsEarlier, isFetched } = this.#derive();
        const opened =
          isFetched && !(isLockPending || isLockRefused || hasLeftovers || keepsEarlier)
            ? this.#opened
            : undefined;
        isGone =
          opened !== undefined && (await run(opened.exchange.withdraw())) && (await opened.files.withdraw());
        if (isGone) this.close();
        return failure;
      });
    return isGone;
  }

  onHostEvent(event: HostEvent): void {
    if (event !== 'visibility') return;
    if (!this.#runtime.platform.host.isVisible()) this.#uploadNow();
    else if (this.#status.isOn) void this.sync();
  }
  /**
   * For a page that may be about to close: uploads without fetching first. The host refuses that if it
   * has a lock that this device has not seen.
   */
  #uploadNow(): void {
    const opened = this.#opened;
    if (opened === undefined || !this.#uploads || this.#status.isCurrent || !this.#isFirstFetchDone) return;
    void this.#inTurn(async () =>
      this.#runtime.replica.isOnline && this.#failure === undefined
        ? ((await run(opened.exchange.upload())) ?? this.#exchange())
        : this.#exchange(),
    );
  }

  /** Uploads what is left, as far as that goes quickly, and closes. */
  async finish(): Promise<void> {
    const runtime = this.#runtime;
    if (this.#isClosed) return;
    // Only the next replica can leave a new lock in the old mailbox.
    await within(
      runtime.platform,
      catchUpMs,
      runtime.driver,
      () => runtime.mustReopen || !runtime.locks.state.isMoving,
    );
    const { isCurrent, isLockPending, keepsEarlier } = this.#status;
    if (isLockPending || keepsEarlier || (!isCurrent && (this.#uploads || this.#options.isOnByDefault)))
      await this.catchUp();
    if (this.#isFetched && this.isSending && this.#opened?.files.isDelivered(() => false) === false)
      await within(runtime.platform, catchUpMs, runtime.driver, () => !this.isSending);
    // The exchange that has sent the last file also empties the earlier mailbox.
    if (this.#isFetched && this.#status.keepsEarlier && this.#status.isCurrent) await this.catchUp();
    if (runtime.replica.history !== undefined)
      await new Promise<void>(
        resolve => void this.#running.then(runtime.platform.after(archivedWithinMs, resolve)).then(resolve),
      );
    this.close();
  }
  close(): void {
    this.#closing.abort();
    this.#opened?.files.close();
    this.#cancelTimer?.();
  }

  // ── When ──────────────────────────────────────────────────────────────────────────────────────────────────

  get #isClosed(): boolean {
    return this.#closing.signal.aborted || this.#runtime.driver.isClosed;
  }
  get #entry(): unknown {
    return mailboxEntryOf(this.#runtime.replica.document(this.#catalogue));
  }
  get #hasCodes(): boolean {
    return this.#runtime.replica.document(this.#catalogue).root.has('recovery');
  }

  get #isOn(): boolean {
    return typeof this.#entry === 'string';
  }
  get #uploads(): boolean {
    return (this.#isOn || this.#isSigningOff) && this.#mayPut;
  }
  /** A device that has yet to move neither uploads nor withdraws anything (ERASE3, ERASE5). */
  get #mayPut(): boolean {
    const { isReader, gate, history } = this.#runtime.replica;
    // What builds on promised history could be useless to everybody else (MAIL18).
    return !isReader && history?.promised === undefined && gate?.isBehind !== true;
  }

  /** Called after every step of the replica, so it does little unless the log has grown. */
  #stepped(): void {
    const { replica } = this.#runtime.driver;
    const { isOnline, isBatching, delivered } = replica;
    const seen = this.#seen;
    const isPromised = replica.history?.promised !== undefined;
    const isBack =
      replica !== seen.replica ||
      (seen.isPromised === true && !isPromised) ||
      (isOnline && seen.isOnline === false);
    const hasGrown = delivered.length !== seen.length;
    if (this.#isClosed) this.close();
    else if (isBack || hasGrown || isOnline !== seen.isOnline || isBatching !== seen.isBatching) {
      this.#seen = { replica, length: delivered.length, isOnline, isBatching, isPromised };
      // Somebody may just have switched it on.
      const hasFirstCode = this.#runtime.locks.loaded === undefined && this.#hasCodes;
      if (isBack || hasFirstCode || (this.#isOn && !this.#status.isOn)) void this.sync();
      else if (hasGrown && this.#uploads && this.#failures === 0) {
        this.#pendingSinceMs ??= this.#runtime.platform.clock.monotonicMs();
        const isOwn = delivered.at(-1)?.replicaId === replica.replicaId;
        if (isOwn || !this.#hasOwnPending) this.#syncAfterPause(isOwn);
      }
      this.#updateStatus();
    }
  }
  #syncAfterPause(isOwn: boolean): void {
    this.#hasOwnPending = isOwn;
    const { clock, random } = this.#runtime.platform;
    const leftMs = (this.#pendingSinceMs ?? Infinity) + delayMaxMs - clock.monotonicMs();
    this.#syncIn(Math.min(leftMs, isOwn ? this.#quietMs : leftToAuthorMs + random.below(leftToAuthorMs)));
  }
  #syncIn(ms: number): void {
    this.#cancelTimer?.();
    if (!this.#isClosed) this.#cancelTimer = this.#runtime.platform.after(ms, () => void this.#poll());
  }

  /** Runs after whatever is under way, notes how it ended, and plans the next exchange. */
  #inTurn(task: () => Promise<MailboxFailure | undefined>): Promise<MailboxStatus> {
    const turn = this.#running.then(async () => {
      this.#failure = await task().catch(() => 'unreachable' as const);
      this.#failures = this.#failure === undefined ? 0 : this.#failures + 1;
      this.#isFirstFetchDone = true;
      if (this.#holdsAll) this.#isSigningOff = false;
      this.#plan();
      this.#updateStatus();
      return this.#status;
    });
    this.#running = turn.then(() => this.#archive()).catch(() => undefined);
    return turn;
  }

  /** Nobody waits for it, so it follows an exchange that has ended well, and gives way to the next. */
  async #archive(): Promise<void> {
    const opened = this.#opened;
    const isIdle =
      this.#failure === undefined && this.#next === undefined && this.#holdsAll && !this.#isClosed;
    if (opened === undefined || !isIdle || !this.#isOn || !this.#mayPut) return;
    if (await run(opened.exchange.archive.step())) this.#syncIn(archiveRestMs);
  }
  #plan(): void {
    this.#cancelTimer?.();
    if (!this.#runtime.replica.isOnline || (this.#isOffered === false && !this.#isOn)) return;
    // Until a server has answered, a space without a mailbox is in no hurry.
    if (this.#failures > 0 && (this.#isOn || this.#isOffered === true))
      this.#syncIn(Math.min(pollMs.off, retryMs * 2 ** (this.#failures - 1)));
    else if (this.#uploads && this.#pendingSinceMs !== undefined && !this.#holdsAll)
      this.#syncAfterPause(this.#hasOwnPending);
    else this.#syncIn(this.#isOn || this.#isAwaited ? pollMs.on : pollMs.off);
  }
  /** Nothing of anybody else is here yet. */
  get #isAwaited(): boolean {
    return this.#isOffered === true && this.#runtime.replica.status().devices.length === 0;
  }

  // ── One exchange ──────────────────────────────────────────────────────────────────────────────────────────

  async #exchange(): Promise<MailboxFailure | undefined> {
    const { driver } = this.#runtime;
    await until(driver, () => driver.replica.verification.type !== 'reading');
    if (this.#isClosed) return this.#failure;
    this.#isFetched &&= driver.replica.isOnline;
    if (!driver.replica.isOnline) return 'unreachable';
    const opened = await this.#open();
    const [{ replica, exchange, keys }, checksAll] = [opened, this.#checksAll];
    let failure = await this.#fetch(exchange);
    this.#isFetched = failure === undefined;
    this.#fetchedInto = replica;
    if (this.#isFetched) this.#fetchedFrom = this.#server;
    if (replica.history !== undefined && exchange.covered > 0)
      replica.history.signatureSource = opened.signatures;
    if (failure === undefined && this.#options.isOnByDefault && this.#entry === undefined) this.setOn(true);
    const mayHandOver = failure === undefined && this.#mayPut;
    const wasEmptied = exchange.parts.length === 0 && this.#isOn;
    if (mayHandOver) await this.#handOver(opened, false);
    if (mayHandOver && this.#isOn) await this.#readEarlier(opened);
    const locks = this.#hasCodes ? await this.#runtime.locks.load() : undefined;
    await locks?.codes.renew();
    // Their links are in the log by now, so the upload below includes them.
    const pointers = new Set(locks?.codes.pointers().keys());
    let isFilled = !this.#isOn;
    if (failure === undefined && this.#uploads) {
      if (!this.#holdsAll)
        await within(this.#runtime.platform, storedWithinMs, driver, () => replica.status().whole);
      [this.#pendingSinceMs, this.#hasOwnPending] = [undefined, false];
      const clock = new Map(replica.clock);
      const isComplete = !replica.isBatching || opened.wasFilled;
      // Merging comes first, since it makes room.
      failure = (await run(exchange.compact())) ?? (await run(exchange.upload()));
      if (failure === 'unseen-lock')
        failure = (await this.#fetch(exchange)) ?? (await run(exchange.upload()));
      isFilled ||= isComplete && exchange.holds(clock);
      opened.wasFilled ||= isFilled;
    }
    const offAt =
      failure === undefined && this.#mayPut
        ? switchedOffAt(replica.document(this.#catalogue), replica)
        : undefined;
    if (offAt !== undefined && exchange.covered > 0 && !exchange.holds(offAt))
      failure = await run(exchange.upload(offAt));
    if (this.#isFetched && this.#isOn) {
      const unlisted = await opened.files.refresh(!this.#options.isUnattended);
      failure ??= unlisted;
    }
    if (locks !== undefined && this.#isFetched) {
      const { places } = locks;
      places.keptDays = this.#keptDays ?? places.keptDays;
      if (checksAll || wasEmptied) places.doubt();
      // Until the new mailbox is filled, the earlier pointer leads to more (MAIL20).
      const unsent =
        isFilled || opened.wasFilled || replica.gate === undefined
          ? await places.deposit(opened.ports, pointers)
          : undefined;
      isFilled &&= unsent === undefined;
      failure ??= unsent;
    }
    if (mayHandOver && isFilled && this.#isOn && opened.files.isPublished(clock => exchange.holds(clock)))
      await this.#handOver(opened, true);
    await this.#guestEndings.send(replica.document(this.#catalogue), replica.gate, checksAll);
    if (!driver.isClosed) await this.#notes?.keepSummaries(keys.name, exchange.summaries);
    return failure;
  }

  async #open(): Promise<Opened> {
    const runtime = this.#runtime;
    if (this.#opened?.replica === runtime.replica) return this.#opened;
    const adapter = await runtime.platform.load.mailbox(runtime.spaceId);
    const notes = (this.#notes ??= new MailboxNotes(adapter));
    const [{ replica }, keys] = [runtime, mailboxKeysOf(nobleCrypto, runtime.keys.storage)];
    const ports = portsOf(runtime, {
      ...adapter,
      request: async request => {
        if (this.#options.isCutOff()) return unreachable;
        const reply = await adapter.request(this.#server ?? '', request, this.#closing.signal);
        if ('keptDays' in reply) this.#keptDays = reply.keptDays;
        return reply;
      },
      uploadKey: name => notes.uploadKey(name),
    });
    await replica.loadIndex();
    const exchange = new Exchange(ports, replica, keys, await notes.summaries(keys.name));
    this.#opened?.files.close();
    const files = new MailboxFiles(
      runtime,
      { ...ports, cipher: (...args) => adapter.cipher(...args) },
      keys,
      {
        source: this.#options.files,
        isOn: () => this.#isOn && !this.#isClosed && runtime.replica === replica && replica.isOnline,
        changed: () => this.#updateStatus(),
        earlier: () => this.#earlierKeys,
      },
    );
    const signatures: SignatureSource = async batches =>
      replica.isOnline ? run(exchange.archive.signaturesOf(batches)) : undefined;
    return (this.#opened = {
      replica,
      signatures,
      keys,
      exchange,
      files,
      ports,
      handover: new Handover(ports),
      wasFilled: false,
      withholdsLock: false,
      hasReadEarlier: false,
      withdrawsAtOnce: false,
    });
  }

  /**
   * From the server that the space names. A device that has no such entry, or knows that server by
   * another address, takes the first that has something, or else the first that offers mailboxes.
   */
  async #fetch(exchange: Exchange): Promise<MailboxFailure | undefined> {
    const [entry, { servers }] = [this.#entry, this.#options];
    let offering: string | undefined;
    let failure: MailboxFailure | undefined = 'not-offered';
    for (const server of typeof entry === 'string' && servers.includes(entry) ? [entry] : servers) {
      this.#server = server;
      const outcome = await run(exchange.fetch(entry !== false && !this.#options.isUnattended));
      if (outcome === undefined && exchange.parts.length === 0) offering ??= server;
      else if (outcome === 'unreachable') failure = outcome;
      else if (outcome !== 'not-offered') {
        this.#isOffered = true;
        return outcome;
      }
    }
    this.#server = offering;
    if (offering !== undefined || failure === 'not-offered') this.#isOffered = offering !== undefined;
    return offering === undefined ? failure : undefined;
  }

  /** The lock's signer may have been lost before it had filled the new mailbox (MAIL22). */
  async #readEarlier(opened: Opened): Promise<void> {
    const { replica } = opened;
    const { gate } = replica;
    if (opened.hasReadEarlier || gate?.access.locks.every(lock => gate.isLogged(lock, replica)) !== false)
      return;
    for (const keys of this.#earlierKeys.slice(0, earlierReadMax).reverse())
      if ((await this.#readEnded(opened, keys)) !== undefined) return;
    opened.hasReadEarlier = true;
  }

  /**
   * Runs before each upload, to publish the lock, and again once the mailbox `isFilled`, to withdraw (MAIL20). It also
   * runs while the mailbox is off: an earlier one may still hold the space.
   */
  async #handOver(opened: Opened, isFilled: boolean): Promise<void> {
    const { handover, replica, files } = opened;
    const { locks } = this.#runtime;
    if (isFilled && handover.isFinished) return;
    const checksAll = this.#checksAll && !isFilled;
    if (checksAll) this.#checksAll = false;
    this.#updateStatus();
    await locks.current();
    if (replica !== this.#runtime.replica) return;
    const isAtOnce =
      !this.#isOn ||
      opened.withdrawsAtOnce ||
      locks.loaded?.terms.inForce.some(terms => terms?.withdraws) === true;
    const withdrawal =
      isAtOnce || isFilled ? { keptFiles: isAtOnce ? new Set<string>() : files.unmoved } : undefined;
    const withheld = withdrawal === undefined && !opened.wasFilled ? erasingLockOf(opened) : undefined;
    const earlier = (locks.loaded?.earlierKeys() ?? []).map(key => ({
      ...key,
      isExpected: key.isExpected && this.#entry !== undefined,
      records: key.records.filter(
        bytes => withheld === undefined || !equalBytes(bytes, withheld.batch.bytes),
      ),
    }));
    // An earlier removal may be unsent too, and does not wait.
    await run(
      (withheld ? new Handover(opened.ports) : handover).run(
        earlier.slice(withheld ? 1 : 0),
        checksAll,
        withdrawal,
      ),
    );
    opened.withholdsLock = withheld !== undefined;
  }

  // ── Status ────────────────────────────────────────────────────────────────────────────────────────────────

  get #holdsAll(): boolean {
    const [{ replica }, opened] = [this.#runtime.driver, this.#opened];
    if (opened?.replica !== replica || replica.isBatching || opened.exchange.parts.length === 0) return false;
    return opened.exchange.covered === replica.delivered.length;
  }

  #derive(): MailboxStatus {
    const [{ replica }, isOn] = [this.#runtime, this.#isOn];
    const { handover, exchange, files, withholdsLock } =
      (this.#opened?.replica === replica ? this.#opened : undefined) ?? {};
    const failure = this.#failure ?? files?.failure;
    const isHandedOver = (handover?.state ?? 'pending') !== 'pending' || replica.isReader;
    const wasEverOn = this.#entry !== undefined;
    // Records can arrive ahead of the log, or never. A guest who lacks them ignores the changes that they admit.
    const { locks = [], links, entries = [] } = replica.gate?.access ?? {};
    const lacksBase = !!replica.gate?.generation && !replica.gate.bases.some(({ id }) => replica.has(id));
    const lacksLock =
      lacksBase ||
      [...locks, ...(links?.values() ?? []), ...entries].some(
        record => replica.gate?.isLogged(record, replica) === false,
      ) ||
      this.#runtime.locks.loaded?.state.role === 'entering';
    const filesLeftOut = (isOn ? files?.leftOut : undefined) ?? [];
    const isSent = this.#holdsAll && !filesLeftOut.some(({ reason }) => reason === 'sending');
    return {
      isOn,
      filesLeftOut,
      wasEverOn,
      isOffered: this.#isOffered,
      isCurrent: isOn && isSent && isHandedOver && failure !== 'not-offered' && failure !== 'locked',
      isFirstFetchDone: this.#isFirstFetchDone,
      hasLooked: this.#isFirstFetchDone,
      failure,
      isFetched: this.#isFetched,
      isIncomplete: exchange?.isIncomplete === true || lacksLock || replica.history?.promised !== undefined,
      isLockRefused: handover?.state === 'refused',
      isLockPending: !isHandedOver && wasEverOn && replica.gate !== undefined && this.#isOffered !== false,
      hasLeftovers: handover?.hasLeftovers === true,
      keepsEarlier: handover?.keepsOwn === true || withholdsLock === true,
    };
  }
  #updateStatus(): void {
    const status = this.#derive();
    if (JSON.stringify(status) === JSON.stringify(this.#status)) return;
    this.#status = status;
    // Subscribers may edit, which must wait until the replica's step is over.
    queueMicrotask(() => {
      for (const notify of [...this.#subscribers]) notify();
    });
  }
}

/** The lock in force, if it erases history and the mailbox has no base yet. Nobody could follow it (MAIL21). */
function erasingLockOf({ replica: { gate }, exchange }: Opened): Lock | undefined {
  if (gate?.access.locks.length !== 1) return undefined;
  const hasBase = gate.bases.some(({ replicaId, sequence }) =>
    exchange.holds(new Map([[replicaId, sequence + 1]])),
  );
  return hasBase ? undefined : gate.access.locks.find(({ batch }) => gate.isErased(batch));
}
