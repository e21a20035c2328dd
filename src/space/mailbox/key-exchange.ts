/**
 * Runs the rounds of fetching and uploading with the mailbox of one key: each key rotation gives the space a
 * new mailbox. `src/services/mailbox/exchange.ts` decides which parts (uploads) move. A round ends at its
 * next request once the key is replaced, so nothing that it has learned is ever applied to another key's
 * mailbox.
 */
import { errorMessage } from '../../base/errors.ts';
import type { Announcement } from '../../services/mailbox/announcements.ts';
import { Exchange } from '../../services/mailbox/exchange.ts';
import { mailboxKeysOf, type MailboxKeys } from '../../services/mailbox/keys.ts';
import type { MailboxFailure, MailboxPorts, Steps } from '../../services/mailbox/ports.ts';
import type { SignatureSource } from '../../replica/history/history.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { until, within } from '../until.ts';
import type { MailboxContext } from './context.ts';
import { switchedOffAt } from './entry.ts';
import { KeyHandover } from './key-handover.ts';
import { MailboxFiles } from './mailbox-files.ts';
import type { MailboxNotes } from './notes.ts';
import { portsOf, run } from './ports.ts';

/** How long a round waits for the disk: only what is stored may be uploaded. */
const storedWithinMs = 2000;

/** How the last round has ended. */
type Outcome =
  | { readonly type: 'none-yet' | 'done' }
  | { readonly type: 'refused'; readonly reason: MailboxFailure }
  /** The round threw, so the cause is on this device. */
  | { readonly type: 'failed-here'; readonly message: string };

interface Opened {
  readonly exchange: Exchange;
  readonly handover: KeyHandover;
  readonly files: MailboxFiles;
  readonly notes: MailboxNotes;
  readonly ports: MailboxPorts;
  readonly signatures: SignatureSource;
}

export class KeyExchange {
  readonly keys: MailboxKeys;
  outcome: Outcome = { type: 'none-yet' };
  /** The last fetch has brought everything, and nobody has given up waiting for a later one. */
  isFetched = false;
  /** Undefined until the first round has loaded the adapter and the notes. */
  opened: Opened | undefined;
  readonly #context: MailboxContext;
  /** See `doubt`. */
  #isInDoubt = true;

  constructor(context: MailboxContext) {
    this.#context = context;
    this.keys = mailboxKeysOf(nobleCrypto, context.runtime.keys.storage);
  }

  get failure(): MailboxFailure | undefined {
    const { outcome } = this;
    if (outcome.type === 'refused') return outcome.reason;
    return outcome.type === 'failed-here' ? 'unreachable' : undefined;
  }
  get holdsAll(): boolean {
    const { replica } = this.#context;
    const exchange = this.opened?.exchange;
    return (
      exchange !== undefined &&
      !replica.isBatching &&
      exchange.parts.length > 0 &&
      exchange.covered === replica.delivered.length
    );
  }
  /** Only a new part in this mailbox can bring work. Those of files and of earlier keys are not watched. */
  get isAtRest(): boolean {
    const { replica, runtime } = this.#context;
    if (this.opened === undefined || !this.holdsAll || !this.opened.files.isAtRest) return false;
    const isAccessListAwaited = runtime.locks.state.lock?.devices.some(({ hasLock }) => !hasLock) === true;
    return replica.isReader || (this.opened.handover.earlier.isFinished && !isAccessListAwaited);
  }

  /** The host may have lost something, so the next round also checks what this device has left in other mailboxes. */
  doubt(): void {
    this.#isInDoubt = true;
  }

  /** `uploading`: called when the batches for the upload are chosen. */
  async round(uploading: () => void): Promise<void> {
    const { changed, jobs, setting } = this.#context;
    try {
      const reason = await this.#round(uploading);
      this.outcome = reason === undefined ? { type: 'done' } : { type: 'refused', reason };
      if (this.holdsAll) setting.isSigningOff = false;
    } catch (error) {
      if (!jobs.signal.aborted) this.outcome = { type: 'failed-here', message: errorMessage(error) };
      throw error;
    } finally {
      changed();
    }
  }

  /** False if it has failed, or has found a reason for a whole round. */
  async fetchOnly(): Promise<boolean> {
    const opened = await this.#open();
    const before = opened.exchange.covered;
    let failure = await this.#fetch(opened);
    if (opened.exchange.covered !== before) failure ??= await this.#listFiles(opened);
    await this.#storeNotes(opened);
    this.#context.changed();
    return failure === undefined && !this.#isInDoubt;
  }

  /** False if it has failed. The host refuses it if it has an access list that this device has not seen. */
  async uploadWithoutFetching(): Promise<boolean> {
    const { changed, replica, setting } = this.#context;
    if (this.opened === undefined || this.outcome.type !== 'done' || !replica.isOnline || !setting.uploads)
      return false;
    const failure = await this.#run(this.opened.exchange.upload());
    if (this.holdsAll) setting.isSigningOff = false;
    changed();
    return failure === undefined;
  }

  /** True if another step is due soon. */
  async archive(): Promise<boolean> {
    const { setting } = this.#context;
    const isIdle = this.outcome.type === 'done' && this.holdsAll && setting.isOn && setting.mayPut;
    return isIdle && this.opened !== undefined && this.#run(this.opened.exchange.archive.step());
  }

  async receive({ id, label }: Announcement): Promise<void> {
    if (this.opened !== undefined && label !== undefined)
      await this.#run(this.opened.exchange.receiveLabel(id, label));
  }
  isNews(partId: string): boolean {
    return this.opened?.exchange.isNews(partId) !== false;
  }

  async salvage(): Promise<void> {
    const reason = await (await this.#open()).handover.readEnded(this.keys);
    if (reason !== undefined) this.outcome = { type: 'refused', reason };
    this.#context.changed();
  }

  /**
   * For the last device of a space: deletes its changes and files from the server (MAIL14). False if the host
   * still has something.
   */
  async withdraw(): Promise<boolean> {
    const { exchange, files } = await this.#open();
    return (await this.#run(exchange.withdraw())) && files.withdraw();
  }

  async #round(uploading: () => void): Promise<MailboxFailure | undefined> {
    const { guestEndings, jobs, options, replica, runtime, setting, switchOn } = this.#context;
    await until(runtime.driver, () => replica.verification.type !== 'reading', jobs.signal);
    if (!replica.isOnline) {
      this.isFetched = false;
      return 'unreachable';
    }
    const opened = await this.#open();
    let failure = await this.#fetch(opened);
    const isInDoubt = this.#isInDoubt;
    if (failure === undefined) {
      this.#isInDoubt = false;
      if (options.isOnByDefault && !setting.wasEverOn) switchOn();
      failure = await this.#send(opened, isInDoubt, uploading);
    } else if (setting.hasCodes) await runtime.locks.load();
    jobs.signal.throwIfAborted();
    // A mailbox that is off shows no sign of a restore.
    await guestEndings.send(setting.catalogue, replica.gate, isInDoubt || !setting.isOn);
    await this.#storeNotes(opened);
    return failure;
  }

  /** From the server that the space names. A device that has no such entry, or knows another address, tries all. */
  async #fetch({ exchange, signatures }: Opened): Promise<MailboxFailure | undefined> {
    const { connection, options, replica, setting } = this.#context;
    const { entry } = setting;
    const servers = typeof entry === 'string' && options.servers.includes(entry) ? [entry] : options.servers;
    const fetch = async () => {
      const refusal = await this.#run(exchange.fetch(entry !== false && !options.isUnattended));
      return refusal ?? (exchange.parts.length === 0 ? 'empty' : 'found');
    };
    const coveredBefore = exchange.covered;
    const failure = await connection.search(servers, fetch).catch((error: unknown) => {
      this.isFetched = false;
      throw error;
    });
    this.isFetched = failure === undefined;
    // MAIL27: the host is back after a failure, or has lost changes that it had.
    if (this.isFetched && (this.failure === 'unreachable' || exchange.covered < coveredBefore)) this.doubt();
    if (replica.history !== undefined && exchange.covered > 0) replica.history.signatureSource = signatures;
    return failure;
  }

  /** What follows a complete fetch, in the order of `key-handover.ts`. */
  async #send(
    opened: Opened,
    isInDoubt: boolean,
    uploading: () => void,
  ): Promise<MailboxFailure | undefined> {
    const { connection, jobs, runtime, setting } = this.#context;
    const { exchange, files, handover, ports } = opened;
    const { mayPut } = setting;
    const wasEmptied = exchange.parts.length === 0 && setting.isOn;
    if (mayPut) await handover.uploadAccessList(isInDoubt);
    if (mayPut && setting.isOn) await handover.readEarlier();

    const access = setting.hasCodes ? await runtime.locks.load() : undefined;
    await access?.codes.renew();
    jobs.signal.throwIfAborted();
    // Pointers are editing links, encrypted to recovery codes. Their links are in the log by now, so the
    // upload includes them.
    const pointers = new Set(access?.codes.pointers().keys());
    const upload = setting.uploads ? await this.#upload(opened, uploading) : undefined;
    if (upload?.isFilled === true) handover.markFilled(pointers);
    const changesFailure = upload?.failure ?? (await this.#uploadSwitchOff(opened));
    const filesFailure = await this.#listFiles(opened);

    if (isInDoubt || wasEmptied) access?.pointerHosts.doubt();
    const pointersFailure = await access?.pointerHosts.deposit(
      ports,
      handover.movable(pointers),
      connection.keptDays,
    );
    const isMoved =
      upload?.isFilled === true &&
      pointersFailure === undefined &&
      files.isPublished(clock => exchange.holds(clock));
    if (mayPut && setting.isOn && isMoved) await handover.withdraw({ keptFiles: files.unmoved });
    return changesFailure ?? filesFailure ?? pointersFailure;
  }

  /** `isFilled`: the mailbox holds the whole log as it was when the upload began. */
  async #upload(
    opened: Opened,
    uploading: () => void,
  ): Promise<{ readonly failure: MailboxFailure | undefined; readonly isFilled: boolean }> {
    const { replica, runtime } = this.#context;
    const { exchange, handover } = opened;
    if (!this.holdsAll)
      await within(runtime.platform, storedWithinMs, runtime.driver, () => replica.status().whole);
    uploading();
    const clock = new Map(replica.clock);
    const isComplete = !replica.isBatching || handover.wasFilled;
    // Merging comes first, since it makes room. A connection that interrupts it may still carry the new
    // changes.
    const mergeFailure = await this.#run(exchange.compact());
    let failure = (await this.#run(exchange.upload())) ?? mergeFailure;
    if (failure === 'unseen-lock')
      failure = (await this.#fetch(opened)) ?? (await this.#run(exchange.upload()));
    return { failure, isFilled: isComplete && exchange.holds(clock) };
  }

  /** Uploads the change that switched the mailbox off, if that holds changes and lacks it (MAIL12). */
  async #uploadSwitchOff({ exchange }: Opened): Promise<MailboxFailure | undefined> {
    const { replica, setting } = this.#context;
    const offAt = setting.mayPut ? switchedOffAt(setting.catalogue, replica) : undefined;
    const isDue = offAt !== undefined && exchange.covered > 0 && !exchange.holds(offAt);
    return isDue ? this.#run(exchange.upload(offAt)) : undefined;
  }

  async #listFiles({ files }: Opened): Promise<MailboxFailure | undefined> {
    const { options, setting } = this.#context;
    return setting.isOn ? files.refresh(!options.isUnattended) : undefined;
  }

  #storeNotes({ exchange, notes }: Opened): Promise<void> {
    this.#context.jobs.signal.throwIfAborted();
    return notes.storeSummaries(this.keys.name, exchange.summaries);
  }

  #run<Value>(steps: Steps<Value>): Promise<Value> {
    return run(steps, this.#context.jobs.signal);
  }

  async #open(): Promise<Opened> {
    if (this.opened !== undefined) return this.opened;
    const context = this.#context;
    const { changed, connection, jobs, options, replica, runtime, setting } = context;
    const { adapter, notes } = await connection.load();
    await replica.loadIndex();
    const summaries = await notes.summaries(this.keys.name);
    jobs.signal.throwIfAborted();
    const ports = portsOf(runtime, {
      ...adapter,
      request: request =>
        connection
          .request(connection.server, request, jobs.signal)
          .finally(() => jobs.signal.throwIfAborted()),
      uploadKey: name => notes.uploadKey(name),
    });
    const exchange = new Exchange(ports, replica, this.keys, summaries);
    const { clock, random } = runtime.platform;
    const handover = new KeyHandover(
      context,
      { ...ports, clock, random, notes, keptDays: () => connection.keptDays },
      exchange,
    );
    const files = new MailboxFiles(
      runtime,
      { ...ports, cipher: (...args) => adapter.cipher(...args) },
      this.keys,
      {
        jobs,
        changed,
        source: options.files,
        isOn: () => setting.isOn && replica.isOnline,
        earlier: () => handover.earlierKeys,
      },
    );
    const signatures: SignatureSource = async batches =>
      replica.isOnline && !jobs.signal.aborted
        ? this.#run(exchange.archive.signaturesOf(batches))
        : undefined;
    this.opened = { exchange, handover, files, notes, ports, signatures };
    return this.opened;
  }
}
