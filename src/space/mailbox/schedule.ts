/** Decides when the mailbox of one key is fetched from and uploaded to. docs/keeping-safe.md has the table. */
import type { TransportEvent } from '../../net/transport.ts';
import type { Announcement } from '../../services/mailbox/announcements.ts';
import { TransientFailure } from '../runtime/failures.ts';
import { RecurringJob } from '../runtime/jobs.ts';
import type { MailboxContext } from './context.ts';
import type { KeyExchange } from './key-exchange.ts';
import { MailboxWatch } from './watch.ts';

/** Own changes are uploaded after a pause this long, so that the host does not see the rhythm of typing. */
const quietMs = 2000;
/** A phone closes a page without asking, and may give it no time to upload then. */
const mobileQuietMs = 400;
/** Every member of a large room has at least this many links. */
const crowdLinksMin = 5;
/** Authors upload their own changes. After one to two times this long, any member does. */
const leftToAuthorMs = 6000;
/** Somebody who never pauses uploads this often. */
const delayMaxMs = 20_000;
const pollMs = { quick: 15_000, slow: 60_000 };
/**
 * The host's announcements of new uploads within this time share one fetch. It also lets the answer to our
 * own upload arrive first.
 */
const announcedMs = 500;
/** Between two steps of archiving, so that the page and the connection get a pause. */
const archiveRestMs = 500;
/** After a file's transfer has broken. */
const resumeMs = 2000;
/** A longer gap between two ticks means that the device has slept. */
const sleptMs = 30_000;

/** The changes since the last upload began. Own ones set the time for all. */
type Pending = { readonly type: 'none' } | { readonly type: 'own' | 'others'; readonly sinceMs: number };

export class MailboxSchedule {
  readonly job: RecurringJob;
  readonly #context: MailboxContext;
  readonly #exchange: KeyExchange;
  readonly #quietMs: number;
  /** The announcements since they were last handled. */
  readonly #announced: Announcement[] = [];
  #pending: Pending = { type: 'none' };
  #watch: MailboxWatch | undefined;
  /** By the wall clock: the monotonic one, and with it every timer, may stop during sleep. */
  #tickedMs = Infinity;
  /** The signaling servers were lost, and none has answered since. */
  #isInOutage = false;
  /** As of the replica's last step. */
  #seen: ReturnType<typeof factsOf>;

  constructor(context: MailboxContext, exchange: KeyExchange) {
    this.#context = context;
    this.#exchange = exchange;
    this.#quietMs = context.runtime.platform.host.traits().isMobile ? mobileQuietMs : quietMs;
    this.#seen = factsOf(context);
    exchange.onTransferBroken = () => this.job.runWithin(resumeMs);
    this.job = new RecurringJob(context.jobs, 'exchanging with the mailbox', () => this.#round());
    void this.job.run();
  }

  /** The mailbox was read, and the host announces what is added to it. */
  get isWatching(): boolean {
    return this.#watch?.state === 'open' && this.#exchange.isFetched && this.#announced.length === 0;
  }

  /** Call it after every step of the replica. It does little unless the log has grown. */
  stepped(wasOn: boolean): void {
    const { replica, runtime, setting, changed } = this.#context;
    const before = this.#seen;
    const now = factsOf(this.#context);
    const isBack = (before.isPromised && !now.isPromised) || (now.isOnline && !before.isOnline);
    const hasGrown = now.length !== before.length;
    this.#seen = now;
    if (!isBack && !hasGrown && now.isOnline === before.isOnline && now.isBatching === before.isBatching)
      return;
    if (!now.isOnline) this.#unwatch();
    const hasFirstCode = runtime.locks.loaded === undefined && setting.hasCodes;
    if (isBack || hasFirstCode || (setting.isOn && !wasOn)) {
      this.#exchange.doubt();
      void this.job.run();
    } else if (hasGrown && setting.uploads)
      this.#grew(replica.delivered.at(-1)?.replicaId === replica.replicaId);
    changed();
  }

  /** For a page that may be about to close. */
  uploadNow(): void {
    void this.job
      .between('uploading to the mailbox', () => this.#exchange.uploadWithoutFetching())
      .then(attempt => {
        if (!attempt.ok || !attempt.value) void this.job.run();
      });
  }

  /** `isLeaving`: the page may be about to close. Until then, a crowd gets this device's own on its links. */
  uploadAcknowledgements(isLeaving = false): Promise<unknown> {
    const withOwn = isLeaving || [...this.#context.replica.links].length < crowdLinksMin;
    return this.job.between('uploading acknowledgements', () =>
      this.#exchange.uploadAcknowledgements(withOwn),
    );
  }

  tick(): void {
    const wallMs = this.#context.runtime.platform.clock.wallMs();
    if (wallMs - this.#tickedMs > sleptMs) this.wake();
    this.#tickedMs = wallMs;
  }

  /** After sleep or a time in the background, when the socket may have died without a sign. The round opens another. */
  wake(): void {
    if (!this.#context.setting.isOn) return;
    this.#unwatch();
    this.#exchange.doubt();
    void this.job.run();
  }

  /**
   * The signaling socket notices an outage and its end within seconds, so the mailbox follows it. In between it has no
   * socket of its own, which a browser would make the other one wait for.
   */
  onTransportEvent(event: TransportEvent): void {
    if (event.type === 'joining') this.#context.connection.reconnected(event.server);
    if (event.type !== 'signaling') return;
    const wasInOutage = this.#isInOutage;
    this.#isInOutage = event.state === 'unreachable';
    if (this.#isInOutage) this.#unwatch();
    if (!wasInOutage || event.state !== 'connected') return;
    // A joiner does not know yet that the space has a mailbox.
    if (this.#context.setting.isOn || this.#exchange.failure !== undefined) void this.job.run();
    this.#exchange.doubt();
  }

  #unwatch(): void {
    this.#watch?.close();
    this.#watch = undefined;
  }

  #grew(isOwn: boolean): void {
    const pending = this.#pending;
    if (pending.type === 'own' && !isOwn) return;
    const sinceMs = pending.type === 'none' ? this.#context.jobs.nowMs : pending.sinceMs;
    this.#pending = { type: isOwn ? 'own' : 'others', sinceMs };
    if (!this.job.isBackingOff) this.job.runIn(this.#pauseMs(this.#pending));
  }

  #pauseMs({ type, sinceMs }: Exclude<Pending, { type: 'none' }>): number {
    const { jobs, replica, runtime } = this.#context;
    // In a classroom, phones would use up their shared address's rate limit. There, peers have each
    // keystroke, and upload it if need be.
    const ownMs = [...replica.links].length >= crowdLinksMin ? quietMs : this.#quietMs;
    const pauseMs = type === 'own' ? ownMs : leftToAuthorMs + runtime.platform.random.below(leftToAuthorMs);
    return Math.min(pauseMs, sinceMs + delayMaxMs - jobs.nowMs);
  }

  async #round(): Promise<void> {
    const { connection, replica, setting } = this.#context;
    const exchange = this.#exchange;
    const { movedBytes } = connection;
    await exchange.round(() => (this.#pending = { type: 'none' }));
    if (connection.movedBytes > movedBytes) this.job.progressed();
    this.#updateWatch();
    // Coming back online starts a round, and so does switching it on.
    if (!replica.isOnline || (connection.isOffered === false && !setting.isOn)) return;
    // Until a server has answered, a space without a mailbox is in no hurry.
    if (exchange.failure !== undefined && (setting.isOn || connection.isOffered === true))
      throw new TransientFailure(`the exchange has failed: ${exchange.failure}`);
    if (exchange.holdsAll || !setting.uploads) this.#pending = { type: 'none' };
    this.job.runIn(this.#pending.type === 'none' ? this.#pollMs : this.#pauseMs(this.#pending));
    void this.uploadAcknowledgements();
    // Nobody waits for it, so it gives way to the next round.
    void this.job.between('archiving in the mailbox', async () => {
      if (!this.job.isQueued && (await exchange.archive(() => this.job.isQueued)))
        this.job.runIn(archiveRestMs);
    });
  }

  get #pollMs(): number {
    if (this.#watch?.state === 'open' && this.#exchange.isAtRest) return pollMs.slow;
    return this.#context.setting.isOn || this.#isAwaited ? pollMs.quick : pollMs.slow;
  }
  /** Nothing of anybody else is here yet. */
  get #isAwaited(): boolean {
    const { connection, replica } = this.#context;
    return connection.isOffered === true && replica.status().devices.length === 0;
  }

  #updateWatch(): void {
    const { connection, jobs, options, replica, runtime, setting } = this.#context;
    const expectsParts = setting.isOn || (this.#isAwaited && !runtime.locks.state.isFounder);
    const isWanted =
      expectsParts && replica.isOnline && !options.isUnattended && this.#exchange.failure !== 'locked';
    const server = isWanted && !this.#isInOutage ? connection.fetchedFrom : undefined;
    if (server === this.#watch?.server) return;
    this.#unwatch();
    if (server === undefined) return;
    let wasOpen = false;
    const events = {
      opened: () => {
        // The server may have restarted on a restored folder (MAIL27).
        if (wasOpen) this.#exchange.doubt();
        if (wasOpen || this.job.isBackingOff) void this.job.run();
        else this.#fetchIf(() => true);
        wasOpen = true;
      },
      announced: (announcement: Announcement) => this.#onAnnouncement(announcement),
      lost: () => this.job.runWithin(pollMs.quick),
    };
    this.#watch = new MailboxWatch(runtime.platform, server, this.#exchange.keys.name, events, jobs.signal);
  }

  #onAnnouncement(announcement: Announcement): void {
    const { jobs } = this.#context;
    const exchange = this.#exchange;
    void jobs.attempt('reading a label', () => exchange.receive(announcement));
    if (this.#announced.push(announcement) > 1) return;
    jobs.after(announcedMs, () =>
      this.#fetchIf(() => this.#announced.splice(0).some(({ id }) => exchange.isNews(id))),
    );
  }

  /** It uploads nothing: two people who type would answer each other's uploads without a pause. */
  #fetchIf(isDue: () => boolean): void {
    void this.job.between('fetching from the mailbox', async () => {
      const isDone = !isDue() || (await this.#exchange.fetchOnly());
      if (!isDone && !this.job.isBackingOff) void this.job.run();
      else if (!this.#exchange.isAtRest) this.job.runWithin(pollMs.quick);
    });
  }
}

const factsOf = ({ replica: { delivered, history, isBatching, isOnline } }: MailboxContext) => ({
  length: delivered.length,
  isOnline,
  isBatching,
  isPromised: history?.unverified !== undefined,
});
