/**
 * Runs the rounds of fetching and uploading with the mailbox of one key: each key rotation gives the space a
 * new mailbox. `src/services/mailbox/exchange.ts` decides which parts (uploads) move. A round ends at its
 * next request once the key is replaced, so nothing that it has learned is ever applied to another key's
 * mailbox.
 */
import { toHex } from '../../base/bytes.ts';
import { errorMessage } from '../../base/errors.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { Announcement } from '../../services/mailbox/announcements.ts';
import { Exchange } from '../../services/mailbox/exchange.ts';
import { Inventory } from '../../services/mailbox/inventory.ts';
import { fileMailboxKeysOf, mailboxKeysOf, type MailboxKeys } from '../../services/mailbox/keys.ts';
import type { Summary } from '../../services/mailbox/listing.ts';
import type { Request } from '../../services/mailbox/messages.ts';
import type { MailboxFailure, MailboxPorts, Steps, Reply } from '../../services/mailbox/ports.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { within } from '../until.ts';
import type { MailboxContext } from './context.ts';
import { Keepers } from './keepers.ts';
import { KeyHandover } from './key-handover.ts';
import { MailboxFiles } from './mailbox-files.ts';
import type { MailboxNotes } from './notes.ts';
import { portsOf } from './ports.ts';
import { run } from './run.ts';
import { ReadersMailbox } from './readers-mailbox.ts';
import { emptySwitchedOff } from './switch-off.ts';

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
  /** Undefined unless this device has a writers' secret. */
  readonly readers: ReadersMailbox | undefined;
  readonly handover: KeyHandover;
  readonly files: MailboxFiles;
  readonly notes: MailboxNotes;
  readonly keepers: Keepers;
  readonly ports: MailboxPorts;
}

export class KeyExchange {
  readonly keys: MailboxKeys;
  outcome: Outcome = { type: 'none-yet' };
  /** The last fetch has brought everything, and nobody has given up waiting for a later one. */
  isFetched = false;
  /** Undefined until the first round has loaded the adapter and the notes. */
  opened: Opened | undefined;
  onTransferBroken = (): void => undefined;
  readonly #context: MailboxContext;
  /** See `doubt`. */
  #isInDoubt = true;
  /** What earlier visits have read, for a device that is offline from the start. */
  #noted: Inventory | undefined;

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
      exchange.covered === replica.delivered.length &&
      this.servesReaders(replica.clock)
    );
  }
  /** As `Inventory.lastKnown`. Undefined until the notes are read. */
  lastKnown(): ReadonlyVectorClock | undefined {
    return (this.opened?.exchange ?? this.#noted)?.lastKnown();
  }
  /** Whether a reading link that was made here opens these batches. */
  servesReaders(clock: ReadonlyVectorClock): boolean {
    return (
      this.#context.runtime.locks.readers?.isDueFor(clock) !== true &&
      this.opened?.readers?.holds(clock) !== false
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
    const { changed, jobs } = this.#context;
    try {
      const reason = await this.#round(uploading);
      this.outcome = reason === undefined ? { type: 'done' } : { type: 'refused', reason };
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
    const { exchange, readers } = this.opened;
    await this.#context.runtime.locks.readers?.settle();
    const failure = (await this.#run(exchange.upload())) ?? (readers && (await this.#run(readers.upload())));
    changed();
    await this.#storeNotes(this.opened);
    return failure === undefined;
  }

  /** ACK6. After a refusal the next round tries again. */
  async uploadAcknowledgements(withOwn: boolean): Promise<void> {
    const { acknowledgements, replica, setting } = this.#context;
    const { opened } = this;
    const isOnlyWriters = replica.gate === undefined || this.keys.readers !== undefined;
    if (opened === undefined || this.outcome.type !== 'done' || !setting.uploads || !isOnlyWriters) return;
    const isOwn = ({ deviceId }: { readonly deviceId: DeviceId }): boolean => deviceId === replica.deviceId;
    const current = acknowledgements.table.all().sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
    if (current.length === 0) return;
    await this.#run(
      opened.exchange.uploadAcknowledgements(current, one =>
        isOwn(one) ? withOwn : !acknowledgements.isPresent(one.deviceId),
      ),
    );
    await this.#storeNotes(opened);
  }

  /** True if another step is due soon. It stops between two parts once it `mustYield`. */
  async archive(mustYield: () => boolean): Promise<boolean> {
    const { setting } = this.#context;
    const isIdle = this.outcome.type === 'done' && this.holdsAll && setting.isOn && setting.mayPut;
    if (!isIdle || this.opened === undefined) return false;
    const { exchange, readers } = this.opened;
    return (
      (await this.#run(exchange.archive.step(mustYield))) ||
      (readers !== undefined && this.#run(readers.archive()))
    );
  }

  async receive({ id, label }: Announcement): Promise<void> {
    if (this.opened !== undefined && label !== undefined)
      await this.#run(this.opened.exchange.receiveLabel(id, label));
  }
  isNews(partId: string): boolean {
    // A device with links gets acknowledgements there, and a class would fetch each of them thirty times.
    const isAlone = [...this.#context.replica.links].length === 0;
    return this.opened?.exchange.isNews(partId, isAlone) !== false;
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
    const { exchange, files, readers } = await this.#open();
    for (const one of [exchange, readers?.exchange])
      if (one && !(await this.#run(one.withdraw()))) return false;
    return files.withdraw();
  }

  async #round(uploading: () => void): Promise<MailboxFailure | undefined> {
    const { guestEndings, jobs, options, replica, runtime, setting, switchOn } = this.#context;
    if (!replica.isOnline) {
      this.isFetched = false;
      if (this.opened === undefined) await this.#readNotes();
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
  async #fetch({ exchange }: Opened): Promise<MailboxFailure | undefined> {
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
    if (this.isFetched) this.#context.runtime.locks.check.passed();
    // MAIL27: the host is back after a failure, or has lost changes that it had.
    if (this.isFetched && (this.failure === 'unreachable' || exchange.covered < coveredBefore)) this.doubt();
    if (replica.history !== undefined && exchange.covered > 0) replica.history.hasMailbox = true;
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
    const changesFailure =
      upload?.failure ??
      (mayPut && setting.entry === false ? await emptySwitchedOff(this.#context, opened) : undefined);
    const filesFailure = await this.#listFiles(opened);
    if (setting.uploads) await opened.keepers.bind(ports, this.#sharedWithReaders);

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
    if (mayPut && setting.isOn && isMoved) await handover.withdraw(files.stillNeeded(true));
    return changesFailure ?? filesFailure ?? pointersFailure;
  }

  /** `isFilled`: the mailbox holds the whole log as it was when the upload began. */
  async #upload(
    opened: Opened,
    uploading: () => void,
  ): Promise<{ readonly failure: MailboxFailure | undefined; readonly isFilled: boolean }> {
    const { options, replica, runtime } = this.#context;
    const { exchange, handover, readers } = opened;
    await runtime.locks.readers?.settle();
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
    if (readers !== undefined)
      failure ??=
        (await this.#run(readers.fetch(!options.isUnattended))) ?? (await this.#run(readers.upload()));
    return { failure, isFilled: isComplete && exchange.holds(clock) };
  }

  /** Those whose tokens a reader knows. Under an access list up to version 1.5, only an admin's device binds. */
  get #sharedWithReaders(): MailboxKeys[] {
    const { replica, runtime } = this.#context;
    const files = fileMailboxKeysOf(nobleCrypto, this.keys);
    if (this.keys.readers !== undefined) return replica.gate?.floor ? [this.keys.readers, files] : [];
    return replica.gate !== undefined && runtime.locks.loaded?.admins.isOwn === true
      ? [this.keys, files]
      : [];
  }

  async #listFiles({ files }: Opened): Promise<MailboxFailure | undefined> {
    const { options, setting } = this.#context;
    return setting.isOn ? files.refresh(!options.isUnattended) : undefined;
  }

  async #readNotes(): Promise<void> {
    const { connection, replica, runtime } = this.#context;
    const { parts } = await (await connection.load()).notes.summaries(this.keys.name);
    this.#noted = new Inventory(replica, toHex(runtime.platform.device.deviceKey), parts);
  }

  #storeNotes({ exchange, readers, notes }: Opened): Promise<void> {
    this.#context.jobs.signal.throwIfAborted();
    return notes.storeSummaries(this.keys.name, exchange.summaries, readers?.exchange.summaries ?? []);
  }

  #run<Value>(steps: Steps<Value>): Promise<Value> {
    return run(steps, this.#context.jobs.signal);
  }

  async #open(): Promise<Opened> {
    if (this.opened !== undefined) return this.opened;
    const context = this.#context;
    const { acknowledgements, changed, connection, jobs, options, replica, runtime, setting } = context;
    const { adapter, notes } = await connection.load();
    const { parts, readersParts } = await notes.summaries(this.keys.name);
    // A part is read again if what it had was not stored.
    if (parts.some(([, { acknowledged }]) => acknowledged)) await acknowledgements.table.load();
    const isKept = ({ acknowledged = [] }: Summary): boolean =>
      acknowledged.every(
        ([deviceId, number]) => acknowledgements.table.numberOf(deviceId as DeviceId) >= number,
      );
    jobs.signal.throwIfAborted();
    const uploadKey = (name: string) => notes.uploadKey(name);
    const keepers = new Keepers(runtime, uploadKey);
    // The device may go offline in the middle of a round.
    const send = (request: Request): Promise<Reply> =>
      replica.isOnline
        ? connection
            .request(connection.server, request, jobs.signal)
            .finally(() => jobs.signal.throwIfAborted())
        : Promise.resolve({ type: 'refused', reason: 'unreachable' });
    const ports = portsOf(runtime, {
      ...adapter,
      request: request => keepers.request(request, send),
      uploadKey,
      keeperOf: keys => keepers.keeperOf(keys),
    });
    const exchange = new Exchange(
      { ...ports, receiveAcknowledgements: items => acknowledgements.receive(items) },
      replica,
      this.keys,
      parts.filter(([, summary]) => isKept(summary)),
    );
    const readers = this.keys.readers && new ReadersMailbox(ports, replica, this.keys.readers, readersParts);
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
        broken: () => this.onTransferBroken(),
        source: options.files,
        isOn: () => setting.isOn && replica.isOnline,
        earlier: () => handover.earlierKeys,
      },
    );
    this.opened = { exchange, readers, handover, files, notes, keepers, ports };
    setting.offNotices = () => exchange.offNotices;
    return this.opened;
  }
}
