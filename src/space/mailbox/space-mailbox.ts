/**
 * The mailbox of an open space, in a tab and in Node. This is the edge: it picks the server and the
 * moments for an exchange, and reports the status. What is fetched and uploaded is decided in
 * `mailbox/exchange.ts`.
 *
 * A device looks into the mailbox even if its copy of the space has none: the news that somebody has
 * switched it on may be waiting there. It uploads only while the space says so.
 */
import { catalogueIdOf, type DocumentId } from '../../base/ids.ts';
import { Exchange } from '../../mailbox/exchange.ts';
import { mailboxKeysOf, type MailboxKeys } from '../../mailbox/keys.ts';
import { leaveLocks } from '../../mailbox/parts.ts';
import type { MailboxPorts } from '../../mailbox/ports.ts';
import type { Replica } from '../../replica/replica.ts';
import { nobleCrypto } from '../../sync/crypto.ts';
import { until } from '../until.ts';
import { requestOf } from './http.ts';
import type { Mailbox, MailboxFailure, MailboxStatus } from './mailbox.ts';
import { MailboxNotes } from './notes.ts';
import { portsOf, run, type MailboxHost } from './ports.ts';

/** In the root of the catalogue: the server's address while it is on, false once it was switched off. */
const entryKey = 'mailbox';

/** Own changes are uploaded after a pause this long, so that the host does not see the rhythm of typing. */
const quietMs = 2000;
/** Others upload their changes themselves. After one to two times this long, anybody does. */
const leftToAuthorMs = 6000;
/** Somebody who never pauses uploads this often. */
const delayMaxMs = 20_000;
const pollMs = { on: 15_000, off: 60_000 };
/** After a failure, doubling up to `pollMs.off`. */
const retryMs = 2000;
/** How long `sync` waits for the disk: only what is stored may be uploaded. */
const storedWithinMs = 2000;
/** How long making a lock, or closing, waits for the mailbox: a slow host must prevent neither. */
const catchUpMs = 10_000;

/** Everything that belongs to one key of the space. */
interface Opened {
  readonly replica: Replica;
  readonly keys: MailboxKeys;
  readonly ports: MailboxPorts;
  readonly exchange: Exchange;
  /** What the mailboxes of earlier keys have answered to the lock; undefined until they all have. */
  handover?: 'left' | 'refused';
}

export class SpaceMailbox implements Mailbox {
  readonly #host: MailboxHost;
  readonly #notes: MailboxNotes;
  readonly #catalogue: DocumentId;
  readonly #subscribers = new Set<() => void>();
  readonly #closing = new AbortController();
  #opened: Opened | undefined;
  #server: string | undefined;
  #isOffered: boolean | undefined;
  #hasLooked = false;
  #failure: MailboxFailure | undefined;
  #failures = 0;
  /** Switched off here: the others must still learn that from the mailbox. */
  #isSigningOff = false;
  #isOnByDefault = false;
  #status: MailboxStatus;
  /** The replica as it was after its last step. */
  #seen: { replica?: Replica; length: number; isOnline?: boolean; isBatching?: boolean } = { length: 0 };
  #pendingSinceMs: number | undefined;
  #hasOwnPending = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #running: Promise<unknown> = Promise.resolve();
  #next: Promise<MailboxStatus> | undefined;

  constructor(host: MailboxHost) {
    this.#host = host;
    this.#notes = new MailboxNotes(host.notes);
    this.#catalogue = catalogueIdOf(nobleCrypto, host.keys().spaceId);
    this.#status = this.#derive();
    const unsubscribe = host.driver.subscribe(() => this.#stepped());
    this.#closing.signal.addEventListener('abort', unsubscribe);
    this.#stepped();
  }

  get status(): MailboxStatus {
    return this.#status;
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
    const { driver, servers } = this.#host;
    const entry = isOn && (this.#server ?? servers[0] ?? '');
    if (isOn === this.#isOn || this.#isClosed || driver.replica.isReader) return;
    this.#isSigningOff = !isOn;
    driver.transact(this.#catalogue, ({ root }) => root.set(entryKey, entry));
    this.#tell();
    void this.sync();
  }

  /** Switches it on, unless somebody has decided. The decision may be waiting in the mailbox. */
  setOnByDefault(): void {
    this.#isOnByDefault = true;
  }

  sync(): Promise<MailboxStatus> {
    return (this.#next ??= this.#inTurn(() => {
      this.#next = undefined;
      return this.#exchange();
    }));
  }
  /** Like `sync`, but it waits only some seconds. */
  async catchUp(): Promise<void> {
    if (this.#isOffered === false) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    await Promise.race([this.sync(), new Promise(resolve => (timer = setTimeout(resolve, catchUpMs)))]);
    clearTimeout(timer);
  }
  /**
   * For a page that may be about to close: uploads without fetching first. The host refuses that if it
   * has a lock that this device has not seen.
   */
  flush(): void {
    const opened = this.#opened;
    if (opened === undefined || !this.#uploads || this.#status.isCurrent || !this.#hasLooked) return;
    void this.#inTurn(async () =>
      this.#host.driver.replica.isOnline && this.#failure === undefined
        ? ((await run(opened.exchange.upload())) ?? this.#exchange())
        : this.#exchange(),
    );
  }

  /** Uploads what is left, as far as that goes quickly, and closes. */
  async finish(): Promise<void> {
    if (!this.#status.isCurrent) await this.catchUp();
    this.close();
  }
  close(): void {
    this.#closing.abort();
    clearTimeout(this.#timer);
  }

  /** Aborts on closing. */
  protected get closing(): AbortSignal {
    return this.#closing.signal;
  }

  // ── When ──────────────────────────────────────────────────────────────────────────────────────────────────

  get #isClosed(): boolean {
    return this.#closing.signal.aborted || this.#host.driver.isClosed;
  }
  get #entry(): unknown {
    return this.#host.driver.replica.document(this.#catalogue).root.get(entryKey);
  }
  get #isOn(): boolean {
    return typeof this.#entry === 'string';
  }
  get #uploads(): boolean {
    return (this.#isOn || this.#isSigningOff) && !this.#host.driver.replica.isReader;
  }

  /** Called after every step of the replica, so it does little unless the log has grown. */
  #stepped(): void {
    const { replica } = this.#host.driver;
    const { isOnline, isBatching, delivered } = replica;
    const seen = this.#seen;
    const isBack = replica !== seen.replica || (isOnline && seen.isOnline === false);
    const hasGrown = delivered.length !== seen.length;
    if (this.#isClosed) this.close();
    else if (isBack || hasGrown || isOnline !== seen.isOnline || isBatching !== seen.isBatching) {
      this.#seen = { replica, length: delivered.length, isOnline, isBatching };
      // Somebody may just have switched it on.
      if (isBack || (this.#isOn && !this.#status.isOn)) void this.sync();
      else if (hasGrown && this.#uploads && this.#failures === 0) {
        this.#pendingSinceMs ??= performance.now();
        const isOwn = delivered.at(-1)?.replicaId === replica.replicaId;
        if (isOwn || !this.#hasOwnPending) this.#syncAfterPause(isOwn);
      }
      this.#tell();
    }
  }
  #syncAfterPause(isOwn: boolean): void {
    this.#hasOwnPending = isOwn;
    const leftMs = (this.#pendingSinceMs ?? Infinity) + delayMaxMs - performance.now();
    this.#syncIn(Math.min(leftMs, isOwn ? quietMs : leftToAuthorMs * (1 + Math.random())));
  }
  #syncIn(ms: number): void {
    clearTimeout(this.#timer);
    if (!this.#isClosed) this.#timer = setTimeout(() => void this.sync(), ms);
  }

  /** Runs after whatever is under way, notes how it ended, and plans the next exchange. */
  #inTurn(task: () => Promise<MailboxFailure | undefined>): Promise<MailboxStatus> {
    const turn = this.#running.then(async () => {
      this.#failure = await task().catch(() => 'unreachable' as const);
      this.#failures = this.#failure === undefined ? 0 : this.#failures + 1;
      this.#hasLooked = true;
      if (this.#holdsAll) this.#isSigningOff = false;
      this.#plan();
      this.#tell();
      return this.#status;
    });
    this.#running = turn;
    return turn;
  }
  #plan(): void {
    clearTimeout(this.#timer);
    if (!this.#host.driver.replica.isOnline || (this.#isOffered === false && !this.#isOn)) return;
    // Until a server has answered, a space without a mailbox is in no hurry.
    if (this.#failures > 0 && (this.#isOn || this.#isOffered === true))
      this.#syncIn(Math.min(pollMs.off, retryMs * 2 ** (this.#failures - 1)));
    else if (this.#uploads && this.#pendingSinceMs !== undefined && !this.#holdsAll)
      this.#syncAfterPause(this.#hasOwnPending);
    else this.#syncIn(this.#isOn || this.#isAwaited ? pollMs.on : pollMs.off);
  }
  /** Nothing of anybody else is here yet. */
  get #isAwaited(): boolean {
    return this.#isOffered === true && this.#host.driver.replica.status().devices.length === 0;
  }

  // ── One exchange ──────────────────────────────────────────────────────────────────────────────────────────

  async #exchange(): Promise<MailboxFailure | undefined> {
    const { driver } = this.#host;
    await until(driver, () => driver.replica.verification.type !== 'reading');
    if (this.#isClosed) return this.#failure;
    if (!driver.replica.isOnline) return 'unreachable';
    const opened = await this.#open();
    const { replica, exchange, keys } = opened;
    let failure = await this.#fetch(exchange);
    if (failure === undefined && this.#isOnByDefault && this.#entry === undefined) this.setOn(true);
    if (failure === undefined && this.#uploads) {
      this.#tell();
      await this.#handOver(opened);
      if (!this.#holdsAll)
        await until(driver, () => replica.status().whole, AbortSignal.timeout(storedWithinMs));
      [this.#pendingSinceMs, this.#hasOwnPending] = [undefined, false];
      // Merging comes first, since it makes room.
      failure = (await run(exchange.compact())) ?? (await run(exchange.upload()));
      if (failure === 'unseen-lock')
        failure = (await this.#fetch(exchange)) ?? (await run(exchange.upload()));
    }
    if (!driver.isClosed) await this.#notes.keepSummaries(keys.name, exchange.summaries);
    return failure;
  }

  async #open(): Promise<Opened> {
    const { replica } = this.#host.driver;
    if (this.#opened?.replica === replica) return this.#opened;
    const keys = mailboxKeysOf(nobleCrypto, this.#host.keys().storage);
    const ports = portsOf(this.#host, this.#notes, request =>
      requestOf(this.#server ?? '', request, this.#closing.signal),
    );
    const exchange = new Exchange(ports, replica, keys, await this.#notes.summaries(keys.name));
    return (this.#opened = { replica, keys, ports, exchange });
  }

  /**
   * From the server that the space names. A device that has no such entry, or knows that server by
   * another address, takes the first that has something, or else the first that offers mailboxes.
   */
  async #fetch(exchange: Exchange): Promise<MailboxFailure | undefined> {
    const [entry, { servers }] = [this.#entry, this.#host];
    let offering: string | undefined;
    let failure: MailboxFailure | undefined = 'not-offered';
    for (const server of typeof entry === 'string' && servers.includes(entry) ? [entry] : servers) {
      this.#server = server;
      const outcome = await run(exchange.fetch(entry !== false && this.#host.isUnattended !== true));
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

  /** Once for each opening, which also keeps those mailboxes from expiring. */
  async #handOver(opened: Opened): Promise<void> {
    if (opened.handover !== undefined) return;
    const failures: (MailboxFailure | undefined)[] = [];
    for (const { storageKey, records } of (await this.#host.locks(false))?.handover() ?? [])
      failures.push(await run(leaveLocks(opened.ports, mailboxKeysOf(nobleCrypto, storageKey), records)));
    if (failures.includes('unreachable') || failures.includes('rate')) return;
    opened.handover = failures.every(failure => failure === undefined) ? 'left' : 'refused';
  }

  // ── Status ────────────────────────────────────────────────────────────────────────────────────────────────

  get #holdsAll(): boolean {
    const [{ replica }, opened] = [this.#host.driver, this.#opened];
    if (opened?.replica !== replica || replica.isBatching || opened.exchange.parts.length === 0) return false;
    return opened.exchange.covered === replica.delivered.length;
  }

  #derive(): MailboxStatus {
    const [isOn, failure, handover] = [this.#isOn, this.#failure, this.#opened?.handover];
    const isHandedOver = handover !== undefined || this.#host.driver.replica.isReader;
    return {
      isOn,
      isOffered: this.#isOffered,
      isCurrent: isOn && this.#holdsAll && isHandedOver && failure !== 'not-offered' && failure !== 'locked',
      hasLooked: this.#hasLooked,
      failure,
      isLockRefused: handover === 'refused',
    };
  }
  #tell(): void {
    const status = this.#derive();
    if (JSON.stringify(status) === JSON.stringify(this.#status)) return;
    this.#status = status;
    // Subscribers may edit, which must wait until the replica's step is over.
    queueMicrotask(() => {
      for (const notify of [...this.#subscribers]) notify();
    });
  }
}
