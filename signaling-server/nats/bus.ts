/**
 * The connection to NATS: subjects with texts, delivered at most once and in the order of their publisher. It
 * connects again for as long as it is open. Nothing waits for NATS: what cannot be sent now is dropped and
 * counted.
 *
 * The client library could reconnect too. But it notices a silent server only after minutes, then waits for a
 * socket that is full to drain, and buffers without a bound meanwhile. So a round trip is always due here,
 * which also shows how many bytes NATS has received.
 */
import { setTimeout as wait } from 'node:timers/promises';
import type { NatsConnection } from '@nats-io/transport-node';
import type { Metrics } from '../limits/metrics.ts';
import type { ServerLimits } from '../limits/limits.mjs';
import { connectTo } from './connect.ts';
import { errorMessage } from '../../src/base/errors.ts';

const retryMs = 500;
/** A round trip is asked for after this many bytes, so that a burst does not wait for the next. */
const confirmEveryBytes = 256 * 1024;

export interface BusOptions {
  /** Servers of one NATS cluster, tried in turn. */
  readonly urls: readonly string[];
  readonly limits: Pick<ServerLimits, 'busBufferedBytes' | 'busSilenceMs'>;
  readonly metrics: Metrics;
  readonly log: (line: string) => void;
  /** Called with each connection, once it has all subscriptions: messages may have been missed. */
  readonly connected: () => void;
}

interface Session {
  readonly connection: NatsConnection;
  readonly subscriptions: Map<string, { unsubscribe(): void }>;
  /** Any message counts: in a busy process the answer to a round trip waits behind thousands. */
  hasReceived: boolean;
  sentBytes: number;
  /** Up to where a round trip was begun, and up to where one has ended. */
  askedBytes: number;
  confirmedBytes: number;
}

export class Bus {
  readonly #options: BusOptions;
  readonly #listeners = new Map<string, (text: string) => void>();
  #closed = false;
  #session: Session | undefined;
  /** Each reason is logged once per outage. */
  readonly #logged = new Set<string>();

  constructor(options: BusOptions) {
    this.#options = options;
  }

  get isConnected(): boolean {
    return this.#session !== undefined;
  }

  open(): void {
    void this.#stayConnected();
  }

  /** A subject has one listener. */
  subscribe(subject: string, listener: (text: string) => void): void {
    this.#listeners.set(subject, listener);
    this.#listen(subject, listener);
  }

  unsubscribe(subject: string): void {
    this.#listeners.delete(subject);
    this.#session?.subscriptions.get(subject)?.unsubscribe();
    this.#session?.subscriptions.delete(subject);
  }

  /** False if the text was dropped. The publisher's own listener does not get it. */
  publish(subject: string, text: string): boolean {
    const { metrics, limits } = this.#options;
    const dropped = (reason: string): false => {
      metrics.add('natsDropped', reason);
      return false;
    };
    const session = this.#session;
    if (session === undefined) return dropped('not connected');
    if (session.sentBytes - session.confirmedBytes > limits.busBufferedBytes) return dropped('too slow');
    const bytes = Buffer.from(text);
    try {
      session.connection.publish(subject, bytes);
    } catch {
      // The connection has just ended, or NATS has a `max_payload` below that of our messages.
      return dropped('refused');
    }
    metrics.add('natsSent');
    session.sentBytes += bytes.length;
    if (session.sentBytes - session.askedBytes >= confirmEveryBytes) void confirm(session);
    return true;
  }

  /** What was published before still leaves, unless NATS is silent. */
  async close(): Promise<void> {
    const session = this.#session;
    if (session !== undefined) await Promise.race([confirm(session), wait(retryMs, false, { ref: false })]);
    this.#closed = true;
    this.#end();
  }

  async #stayConnected(): Promise<void> {
    const { urls, limits } = this.#options;
    for (let attempt = 0; !this.#isClosed(); attempt++) {
      const url = new URL(urls[attempt % urls.length] ?? '');
      let reason: string;
      try {
        const connection = await connectTo(url, limits.busSilenceMs);
        if (this.#isClosed()) {
          await connection.close();
          return;
        }
        reason = await this.#watch(this.#begin(connection, url));
      } catch (error) {
        reason = errorMessage(error);
      }
      this.#end();
      if (this.#isClosed()) return;
      this.#logOnce(
        `Can’t use NATS at ${url.host} (${JSON.stringify(reason)}). Trying again. ` +
          'Until then, browsers only meet those on this process.',
      );
      await wait(retryMs, undefined, { ref: false });
    }
  }

  /** A method, since the compiler takes a field for unchanged after an `await`. */
  #isClosed(): boolean {
    return this.#closed;
  }

  #begin(connection: NatsConnection, url: URL): Session {
    const session = {
      connection,
      subscriptions: new Map(),
      hasReceived: true,
      sentBytes: 0,
      askedBytes: 0,
      confirmedBytes: 0,
    };
    this.#session = session;
    this.#logged.clear();
    this.#options.metrics.add('natsConnects');
    this.#options.log(`Connected to NATS at ${url.host}.`);
    void this.#logRefusals(connection);
    for (const [subject, listener] of this.#listeners) this.#listen(subject, listener);
    this.#options.connected();
    return session;
  }

  /** Resolves with the reason when the connection is of no use any more. */
  #watch(session: Session): Promise<string> {
    return new Promise(resolve => {
      const timer = setInterval(() => {
        if (!session.hasReceived) end('no answer');
        session.hasReceived = false;
        void confirm(session);
      }, this.#options.limits.busSilenceMs).unref();
      const end = (reason: string): void => {
        clearInterval(timer);
        resolve(reason);
      };
      void session.connection.closed().then(error => {
        end(error instanceof Error ? error.message : 'connection closed');
      });
    });
  }

  /** NATS keeps a connection whose user may not publish or subscribe. Its message would name a room. */
  async #logRefusals(connection: NatsConnection): Promise<void> {
    for await (const status of connection.status())
      if (status.type === 'error' && status.error.name === 'PermissionViolationError')
        this.#logOnce('NATS refuses a subject. Allow this user to publish and subscribe to "peerloom.>".');
  }

  #logOnce(line: string): void {
    if (!this.#logged.has(line)) this.#options.log(line);
    this.#logged.add(line);
  }

  #listen(subject: string, listener: (text: string) => void): void {
    const session = this.#session;
    if (session === undefined || session.connection.isClosed()) return;
    const subscription = session.connection.subscribe(subject, {
      callback: (error, message) => {
        if (error !== null || this.#session !== session) return;
        session.hasReceived = true;
        this.#options.metrics.add('natsReceived');
        listener(message.string());
      },
    });
    session.subscriptions.set(subject, subscription);
  }

  /** Does not wait: a connection to a silent server may take long to close. */
  #end(): void {
    this.#session?.connection.close().catch(() => undefined);
    this.#session = undefined;
  }
}

/** One round trip; false if the connection ended first. */
async function confirm(session: Session): Promise<boolean> {
  const upTo = (session.askedBytes = session.sentBytes);
  try {
    await session.connection.flush();
  } catch {
    return false;
  }
  session.hasReceived = true;
  session.confirmedBytes = upTo;
  return true;
}
