/** A socket on which the host announces one mailbox's new parts (MAIL25). */
import {
  decodeAnnouncement,
  encodeWatch,
  watchingText,
  type Announcement,
} from '../../mailbox/announcements.ts';
import { TransientFailure } from '../runtime/failures.ts';
import { Jobs } from '../runtime/jobs.ts';
import type { Platform } from '../runtime/platform.ts';

/** A page cannot send WebSocket pings, so it repeats its request. A socket that leaves one unanswered is dead. */
const probeEveryMs = 25_000;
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
    void this.#jobs.retry('watching the mailbox', async signal => {
      await this.#listen();
      signal.throwIfAborted();
      if (this.state !== 'open') throw new TransientFailure('the server has not accepted the socket');
      this.state = 'connecting';
      this.#events.lost();
      this.#jobs.after(reconnectMs + this.#platform.random.below(reconnectMs), () => this.#connect());
    });
  }

  /** Resolves when the socket has ended. */
  async #listen(): Promise<void> {
    const socket = this.#platform.network.servers.openSocket(this.server, this.#request);
    const lifetime = new Jobs(this.#platform, this.#jobs.signal);
    let isAnswered = false;
    const probe = (): void => {
      if (isAnswered) socket.send(this.#request);
      else lifetime.cancel();
      isAnswered = false;
      lifetime.after(probeEveryMs, probe);
    };
    lifetime.after(probeEveryMs, probe);
    socket.onclose = () => lifetime.cancel();
    socket.onmessage = ({ data }) => {
      const announcement = decodeAnnouncement(String(data));
      if (announcement !== undefined) this.#events.announced(announcement);
      if (data !== watchingText) return;
      isAnswered = true;
      if (this.state === 'open') return;
      this.state = 'open';
      this.#events.opened();
    };
    await new Promise(resolve => lifetime.signal.addEventListener('abort', resolve));
    socket.onmessage = null;
    socket.close();
  }
}
