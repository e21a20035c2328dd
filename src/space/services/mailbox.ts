/**
 * The mailbox of an open space. Each key gets its own schedule, exchange and handover (`../mailbox`), which
 * are cancelled with it. This class starts them, and answers screens and programs.
 *
 * A device polls the mailbox even if its copy of the space has none: the news that somebody has switched it
 * on may be waiting there. It uploads only while the space has it switched on.
 */
import { deadlineMs, type Deadline } from '../../base/deadlines.ts';
import { Listeners } from '../../base/listeners.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { GuestEndings } from '../../services/guest-links/endings.ts';
import type { Request } from '../../services/mailbox/messages.ts';
import type { Reply } from '../../services/mailbox/ports.ts';
import { MailboxConnection, unreachable } from '../mailbox/connection.ts';
import type { MailboxContext, MailboxOptions } from '../mailbox/context.ts';
import { KeyExchange } from '../mailbox/key-exchange.ts';
import type { Mailbox, MailboxStatus } from '../mailbox/mailbox.ts';
import { MailboxSchedule } from '../mailbox/schedule.ts';
import { MailboxSetting } from '../mailbox/setting.ts';
import { statusOf } from '../mailbox/status.ts';
import { Jobs } from '../runtime/jobs.ts';
import type { HostEvent } from '../runtime/platform.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { endsWithin, within } from '../until.ts';
import { useAcknowledgements, type AcknowledgementService } from './acknowledgements.ts';
import { startedFiles, startedNames } from './started.ts';

/** Closing lets a step of archiving run this long. A script may never stay for longer. */
const archivedWithinMs = 2000;
/** It waits this long for the last acknowledgement, which the next visit can also upload. */
const acknowledgedWithinMs = 3000;
/** How long a key rotation, or closing, waits for the mailbox: a slow host must prevent neither. */
const catchUpDeadline: Deadline = { minMs: 10_000, roundTrips: 12, maxMs: 60_000 };

/** Everything that belongs to one replica and its key. */
interface KeySession {
  readonly context: MailboxContext;
  readonly exchange: KeyExchange;
  readonly schedule: MailboxSchedule;
}

export class MailboxService implements Mailbox, Service {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Mailbox';
  readonly #runtime: SpaceRuntime;
  readonly #shared: Omit<MailboxContext, 'replica' | 'jobs' | 'acknowledgements'>;
  readonly #acknowledgements: AcknowledgementService;
  readonly #subscribers = new Listeners();
  readonly #closing = new AbortController();
  #latest: KeySession;
  #status: MailboxStatus;

  /** Starts the service. It works with the runtime's names, which must be started first, and with its files. */
  constructor(runtime: SpaceRuntime, given: MailboxOptions = {}) {
    const options = {
      servers: runtime.platform.network.servers.urls,
      isUnattended: false,
      isOnByDefault: false,
      files: () => startedFiles.get(runtime),
      isCutOff: () => false,
      ...given,
    };
    this.#runtime = runtime;
    this.#acknowledgements = useAcknowledgements(runtime);
    this.#shared = {
      runtime,
      options,
      setting: new MailboxSetting(runtime),
      connection: new MailboxConnection(runtime, options.isCutOff),
      guestEndings: new GuestEndings(request => this.request(request)),
      switchOn: () => this.setOn(true),
      changed: () => this.#updateStatus(),
    };
    this.#latest = this.#startSession();
    this.#status = statusOf(this.#latest.context, this.#latest.exchange, false);
    runtime.locks.catchUp = () => this.catchUp();
    runtime.locks.check.isWatching = () => !this.#isClosed && this.#session.schedule.isWatching;
    const names = startedNames.get(runtime);
    if (names !== undefined) names.mailbox = this;
    let wasPaused = false;
    const resumeAfterOffer = (): void => {
      const isPaused = runtime.locks.loaded?.isPaused === true;
      if (isPaused !== wasPaused) void this.sync();
      wasPaused = isPaused;
    };
    const stepped = (): void => this.#session.schedule.stepped(this.#status.isOn);
    const subscriptions = [
      runtime.driver.subscribe(stepped),
      runtime.locks.subscribe(resumeAfterOffer),
      this.#acknowledgements.subscribe(deviceId => {
        if (deviceId === runtime.replica.deviceId) void this.#session.schedule.uploadAcknowledgements();
      }),
      runtime.platform.network.mesh.subscribe(event => {
        if (!this.#isClosed) this.#session.schedule.onTransportEvent(event);
      }),
    ];
    for (const unsubscribe of subscriptions) this.#closing.signal.addEventListener('abort', unsubscribe);
    runtime.use(this);
  }

  get status(): MailboxStatus {
    return this.#status;
  }
  /** `status` follows a new replica only after its first step. */
  get latestStatus(): MailboxStatus {
    const { context, exchange } = this.#session;
    return statusOf(context, exchange, this.#status.isFirstFetchDone);
  }
  /** @internal The server, for others that use it. */
  get host(): Readonly<Pick<MailboxConnection, 'fetchedFrom' | 'keptDays' | 'expires'>> {
    return this.#shared.connection;
  }
  /** @internal It does not double: the requests go on, and their late answers lengthen it. */
  get catchUpMs(): number {
    return deadlineMs(catchUpDeadline, this.#shared.connection.roundTripMs);
  }
  /** The ids of the mailbox's parts, as last listed. */
  get partIds(): string[] {
    return this.#session.exchange.opened?.exchange.parts.map(({ id }) => id) ?? [];
  }
  subscribe(notify: () => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  setOn(isOn: boolean): void {
    const { connection, options, setting } = this.#shared;
    if (isOn === setting.isOn || this.#isClosed || this.#runtime.replica.isReader) return;
    setting.write(isOn && (connection.server ?? options.servers[0] ?? ''));
    this.#updateStatus();
    void this.sync();
  }

  async sync(): Promise<MailboxStatus> {
    this.#session.exchange.doubt();
    await this.#round();
    return this.#status;
  }
  /** Like `sync`, but it waits only some seconds. `status` says how far it has come. */
  async catchUp(): Promise<void> {
    if (this.#shared.connection.isOffered === false) return;
    if (await endsWithin(this.#runtime.platform, this.catchUpMs, this.#round())) return;
    this.#session.exchange.isFetched = false;
    this.#updateStatus();
  }
  async withdrawEarlier(): Promise<MailboxStatus> {
    await this.#round();
    const handover = this.#session.exchange.opened?.handover;
    if (handover !== undefined) handover.withdrawsAtOnce = true;
    return this.sync();
  }
  /** Ingests what the mailbox holds although a key rotation has retired its key (MAIL22). */
  async salvage(): Promise<void> {
    const { exchange, schedule } = this.#session;
    await schedule.job.between('reading an ended mailbox', () => exchange.salvage());
  }

  /**
   * Whether the host has acknowledged all batches that `clock` counts, and any access list that led to this
   * key.
   */
  holds(clock: ReadonlyVectorClock): boolean {
    const { opened, failure } = this.#session.exchange;
    if (opened === undefined || opened.handover.earlier.state === 'pending') return false;
    if (!this.#session.exchange.servesReaders(clock)) return false;
    if (!opened.files.isDelivered(own => opened.exchange.holds(own))) return false;
    return failure !== 'not-offered' && failure !== 'locked' && opened.exchange.holds(clock);
  }
  /** Like `holds`, without waiting for attached files or earlier keys. */
  holdsChanges(clock: ReadonlyVectorClock): boolean {
    return this.#session.exchange.opened?.exchange.holds(clock) === true;
  }

  /** @internal What the mailbox held when it was last listed, also in an earlier visit. It is only for screens. */
  lastKnown(): ReadonlyVectorClock | undefined {
    return this.#session.exchange.lastKnown();
  }
  /** @internal Signs and uploads this device's acknowledgement now, before it leaves. Never rejects. */
  async acknowledge(): Promise<void> {
    const { context, schedule } = this.#session;
    await context.acknowledgements.flush();
    await schedule.uploadAcknowledgements(true);
  }

  /** A request to another mailbox on the same server. */
  async request(request: Request): Promise<Reply> {
    const { connection, jobs, replica } = this.#session.context;
    if (connection.isOffered === false) return { type: 'refused', reason: 'not-offered' };
    return replica.isOnline ? connection.request(connection.fetchedFrom, request, jobs.signal) : unreachable;
  }

  /** This copy has all that the mailbox of the space's present key held at the last fetch. */
  get isCaughtUp(): boolean {
    const { replica, locks } = this.#runtime;
    if (!this.#shared.setting.isOn || !this.#session.exchange.isFetched) return false;
    // A newcomer that found the mailbox empty may have switched it on itself.
    const hasContent = replica.status().devices.length > 0;
    return hasContent && !locks.isRemoved && !locks.state.isMoving && !this.latestStatus.isIncomplete;
  }

  /** The mailbox is on and answers, and has yet to acknowledge changes that were made here. */
  get isSending(): boolean {
    const { clock, isBatching, isOnline, replicaId } = this.#runtime.replica;
    if (!this.#shared.setting.uploads || !isOnline || this.#status.failure !== undefined) return false;
    return isBatching || !this.holds(new Map([[replicaId, clock.get(replicaId) ?? 0]]));
  }

  /**
   * For the last device of a space: deletes its changes from the server, and closes. Resolves to false, and
   * stays open, if the server still has some.
   */
  async withdraw(): Promise<boolean> {
    if (!this.#status.wasEverOn) return true;
    await this.#round();
    const { exchange, schedule } = this.#session;
    const attempt = await schedule.job.between('emptying the mailbox', async () => {
      const { isLockPending, isLockRefused, hasLeftovers, keepsEarlier, isFetched } = this.latestStatus;
      if (!isFetched || isLockPending || isLockRefused || hasLeftovers || keepsEarlier) return false;
      const isGone = await exchange.withdraw();
      // Before the next round could fill it again.
      if (isGone) this.close();
      return isGone;
    });
    return attempt.ok && attempt.value;
  }

  attach(): void {
    this.#updateStatus();
  }
  onHostEvent(event: HostEvent): void {
    if (event !== 'visibility') return;
    const { schedule } = this.#session;
    const { isCurrent, isFirstFetchDone } = this.#status;
    if (this.#runtime.platform.host.isVisible()) schedule.wake();
    else if (this.#shared.setting.uploads && isFirstFetchDone) {
      if (!isCurrent) schedule.uploadNow();
      void this.acknowledge();
    }
  }
  tick(): void {
    this.#session.schedule.tick();
  }

  /** Uploads what is left, as far as that goes quickly, and closes. */
  async finish(): Promise<void> {
    const { options, runtime, setting } = this.#shared;
    const { driver, platform } = runtime;
    if (this.#isClosed) return;
    // Only the next replica can upload a new access list to the old mailbox.
    await within(platform, this.catchUpMs, driver, () => runtime.mustReopen || !runtime.locks.state.isMoving);
    const { isCurrent, isLockPending, keepsEarlier } = this.#status;
    if (isLockPending || keepsEarlier || (!isCurrent && (setting.uploads || options.isOnByDefault)))
      await this.catchUp();
    const { exchange, schedule } = this.#session;
    if (exchange.isFetched && this.isSending && exchange.opened?.files.isDelivered(() => false) === false)
      await within(platform, this.catchUpMs, driver, () => !this.isSending);
    // The round that has sent the last file also empties the earlier mailbox.
    if (exchange.isFetched && this.#status.keepsEarlier && this.#status.isCurrent) await this.catchUp();
    if (exchange.isFetched && setting.uploads)
      await endsWithin(platform, acknowledgedWithinMs, this.acknowledge());
    if (runtime.replica.history !== undefined)
      await endsWithin(platform, archivedWithinMs, schedule.job.drained());
    this.close();
  }
  close(): void {
    this.#closing.abort();
    this.#latest.context.jobs.cancel();
  }

  get #isClosed(): boolean {
    return this.#closing.signal.aborted || this.#runtime.driver.isClosed;
  }

  /**
   * The session of the runtime's current replica. Others may ask about a new one before `attach` is called.
   */
  get #session(): KeySession {
    if (this.#latest.context.replica !== this.#runtime.replica) this.#latest = this.#startSession();
    return this.#latest;
  }
  #startSession(): KeySession {
    const { jobs, platform, replica } = this.#runtime;
    const acknowledgements = this.#acknowledgements.current;
    const context = { ...this.#shared, replica, acknowledgements, jobs: new Jobs(platform, jobs.signal) };
    if (this.#isClosed) context.jobs.cancel();
    const exchange = new KeyExchange(context);
    return { context, exchange, schedule: new MailboxSchedule(context, exchange) };
  }

  /** A round that a new key has cancelled does not count. */
  async #round(): Promise<void> {
    let session: KeySession;
    do {
      session = this.#session;
      await session.schedule.job.run();
    } while (session !== this.#session);
  }

  #updateStatus(): void {
    if (this.#isClosed) return;
    const status = this.latestStatus;
    if (JSON.stringify(status) === JSON.stringify(this.#status)) return;
    this.#status = status;
    // Subscribers may edit, which must wait until the replica's step is over.
    queueMicrotask(() => {
      this.#subscribers.notify();
    });
  }
}
