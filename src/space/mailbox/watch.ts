/** A socket on which the host announces one mailbox's new parts (uploads) (MAIL25). */
import { deadlineMs, RoundTripEstimate, type Deadline } from '../../base/deadlines.ts';
import {
  decodeAnnouncement,
  encodeWatch,
  watchingText,
  type Announcement,
} from '../../services/mailbox/announcements.ts';
import { TransientFailure } from '../runtime/failures.ts';
import { Jobs } from '../runtime/jobs.ts';
import type { Platform } from '../runtime/platform.ts';

/** A page cannot send WebSocket pings, so it repeats its request. A socket that leaves one unanswered is dead. */
const probeEveryMs = 25_000;
/** A browser opens its sockets to one server in turn, so this one may wait for two others. */
const openDeadline: Deadline = { minMs: 25_000, roundTrips: 12, maxMs: 60_000 };
/** A host that is back from a restore must be noticed within a minute (MAIL27). */
const retryMsMax = 30_000;
/** After one to two times this long, so that a server's restart does not bring all devices back at once. */
const reconnectMs = 2000;

export interface WatchEvents {
  /** Parts that were stored before this are not announced. */
  opened(): void;
  announced(announcement: Announcement): void;
  lost(): void;
}

export class MailboxWatch {
  state: 'connecting' | 'open' = 'connecting';
  readonly server: string;
  readonly #platform: Platform;
  readonly #jobs: Jobs;
  readonly #request: string;
  readonly #events: WatchEvents;
  readonly #roundTrip = new RoundTripEstimate();
  /** Sockets in a row that have missed `openDeadline`. */
  #timeouts = 0;

  constructor(platform: Platform, server: string, name: string, events: WatchEvents, signal: AbortSignal) {
    this.server = server;
    this.#platform = platform;
    this.#jobs = new Jobs(platform, signal);
    this.#request = encodeWatch(name);
    this.#events = events;
    this.#connect();
  }

  close(): void {
    this.#jobs.cancel();
  }

  #connect(): void {
    void this.#jobs.retry(
      'watching the mailbox',
      async signal => {
        await this.#listen();
        signal.throwIfAborted();
        if (this.state !== 'open') throw new TransientFailure('the server has not accepted the socket');
        this.state = 'connecting';
        this.#events.lost();
        this.#jobs.after(reconnectMs + this.#platform.random.below(reconnectMs), () => this.#connect());
      },
      retryMsMax,
    );
  }

  /** Resolves when the socket has ended. */
  async #listen(): Promise<void> {
    const socket = this.#platform.network.servers.openSocket(this.server, this.#request);
    const lifetime = new Jobs(this.#platform, this.#jobs.signal);
    let isAnswered = false;
    let probedMs: number | undefined;
    const probe = (): void => {
      if (this.state === 'connecting') this.#timeouts++;
      probedMs = lifetime.nowMs;
      if (isAnswered) socket.send(this.#request);
      else lifetime.cancel();
      isAnswered = false;
      lifetime.after(probeEveryMs, probe);
    };
    lifetime.after(deadlineMs(openDeadline, this.#roundTrip.ms, this.#timeouts), probe);
    socket.onclose = () => lifetime.cancel();
    socket.onmessage = ({ data }) => {
      const announcement = decodeAnnouncement(String(data));
      if (announcement !== undefined) this.#events.announced(announcement);
      if (data !== watchingText) return;
      isAnswered = true;
      this.#timeouts = 0;
      if (probedMs !== undefined) this.#roundTrip.sample(lifetime.nowMs - probedMs);
      if (this.state === 'open') return;
      this.state = 'open';
      this.#events.opened();
    };
    await new Promise(resolve => lifetime.signal.addEventListener('abort', resolve));
    socket.onmessage = null;
    socket.close();
  }
}
