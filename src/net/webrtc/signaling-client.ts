/**
 * The WebSocket to the signaling server. It joins a room, relays encrypted signals, and reconnects by itself.
 * If a server is down, the client reports it (`unreachable`) and retries with jittered backoff; existing
 * links go on. If a server closes on purpose, it gives each peer another time to come back, and the client
 * obeys.
 */
import { backoffMs, jitteredMs, type Backoff } from '../../base/backoff.ts';
import { deadlineMs, type Deadline } from '../../base/deadlines.ts';
import type { Random } from '../../base/ports.ts';
import { joinOf } from '../join.ts';
import {
  decodeServerMessage,
  encodeClientMessage,
  type ClientMessage,
  type ServerMessage,
} from '../signaling.ts';
import type { SignalingState } from '../transport.ts';
import { OutageProbe } from './outage-probe.ts';
import type { Platform } from './platform.ts';
import { roundTripTo } from './server-round-trips.ts';

/**
 * Together with the time that an attempt may take, this is below five seconds: that soon after the network is
 * back, we are connected again.
 */
export const reconnectBackoff: Backoff = { firstMs: 250, maxMs: 3_000 };
/** TCP, TLS, the upgrade and `join` take four round trips. A lost SYN is sent again after 1 and 3 s. */
const welcomeDeadline: Deadline = { minMs: 4_000, roundTrips: 8, maxMs: 40_000 };
const pongDeadline: Deadline = { minMs: 4_000, roundTrips: 3, maxMs: 20_000 };
/**
 * A page cannot see WebSocket pings. Without pings of its own, a half-open socket would look alive
 * for minutes.
 */
const pingEveryMs = 15_000;
/** How long a suspected socket has to answer, on a fast line. */
const probeTimeoutMs = 2_000;
/**
 * Another socket of the same name took our place. If we came back at once, we would take it back,
 * and so on for ever. After this pause the other one has either gone, or is the one that works.
 */
const replacedPauseMs = 30_000;
/** After this many failures in a row, the server is polled over HTTP until it answers. */
const socketFailuresMax = 2;

export interface SignalingConfig {
  readonly url: string;
  readonly topic: string;
  /** This session's id, which is its name in the room. */
  readonly peer: string;
  readonly random: Random;
  readonly openSocket: Platform['openSocket'];
}

export interface SignalingEvents {
  /** The server sent something that is not in the protocol. */
  readonly refused: (reason: string) => void;
  readonly state: (state: SignalingState) => void;
  readonly message: (message: ServerMessage) => void;
}

export class SignalingClient {
  readonly #url: string;
  readonly #openSocket: Platform['openSocket'];
  readonly #join: string;
  readonly #random: Random;
  readonly #events: SignalingEvents;
  #socket: WebSocket | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #pingTimer: ReturnType<typeof setInterval> | undefined;
  /** When the socket is given up unless a pong comes. A later ping never postpones that. */
  #pongDueMs = Infinity;
  /** When each unanswered ping left, the oldest first. */
  #pingsMs: number[] = [];
  #failures = 0;
  /** Attempts in a row that have missed `welcomeDeadline`. One that is refused says nothing about the line. */
  #timeouts = 0;
  /** Present during an outage, in a browser. */
  #outage: OutageProbe | undefined;
  /** The wait that the server asked for, if its last message was a refusal. */
  #retryAfterMs: number | undefined;
  #online = true;
  #closed = false;
  #joined = false;

  constructor({ url, topic, peer, random, openSocket }: SignalingConfig, events: SignalingEvents) {
    this.#url = url;
    this.#openSocket = openSocket;
    this.#join = joinOf(topic, peer);
    this.#random = random;
    this.#events = events;
  }

  /** Off closes the socket; on connects at once. Also begins the first connection. */
  setOnline(online: boolean): void {
    this.#online = online;
    this.#failures = 0;
    this.#timeouts = 0;
    this.#retryAfterMs = this.#outage = undefined;
    this.#disconnect();
    if (online && !this.#closed) this.#connect();
    else this.#events.state('off');
  }

  send(message: ClientMessage): void {
    if (this.#joined) this.#socket?.send(encodeClientMessage(message));
  }

  /**
   * Something suggests that the socket is half open. We ping it, and replace it if it does not
   * answer soon.
   */
  probe(minMs = probeTimeoutMs): void {
    if (this.#joined) this.#ping(minMs);
  }

  close(): void {
    this.#closed = true;
    this.#outage = undefined;
    this.#disconnect();
  }

  #ping(minMs: number): void {
    const timeoutMs = deadlineMs({ ...pongDeadline, minMs }, roundTripTo(this.#url).ms);
    this.#pingsMs.push(performance.now());
    this.send({ type: 'ping' });
    const dueMs = performance.now() + timeoutMs;
    if (dueMs >= this.#pongDueMs) return;
    this.#pongDueMs = dueMs;
    const socket = this.#socket;
    this.#setTimer(() => {
      if (socket !== undefined) this.#lost(socket);
    }, timeoutMs);
  }

  #patience({ reason, retryAfterMs }: Extract<ServerMessage, { type: 'refused' }>): number | undefined {
    if (reason !== 'replaced') return retryAfterMs;
    return replacedPauseMs + this.#random.below(replacedPauseMs);
  }

  #connect(): void {
    this.#events.state(this.#failures === 0 ? 'connecting' : 'unreachable');
    const socket = this.#openSocket(this.#url, this.#join);
    this.#socket = socket;
    this.#awaitWelcome(socket);
    socket.onmessage = event => {
      if (this.#socket === socket) this.#received(event.data);
    };
    socket.onclose = () => {
      this.#lost(socket);
    };
  }

  /**
   * A late server is reported as unreachable, so that another one stands in. The attempt itself may go on to the cap
   * where it is probably just slow: on a line that is new to us, or to a server that has just answered over HTTP.
   */
  #awaitWelcome(socket: WebSocket): void {
    const waitMs = deadlineMs(welcomeDeadline, roundTripTo(this.#url).ms, this.#timeouts);
    const mayBeSlow = this.#failures === 0 || this.#outage?.hasAnswered === true;
    const giveUp = (): void => {
      this.#timeouts++;
      this.#lost(socket);
    };
    const reportLate = (): void => {
      this.#setTimer(giveUp, welcomeDeadline.maxMs - waitMs);
      this.#events.state('unreachable');
    };
    this.#setTimer(mayBeSlow ? reportLate : giveUp, waitMs);
  }

  #received(data: unknown): void {
    const decoded =
      typeof data === 'string' ? decodeServerMessage(data) : { ok: false as const, reason: 'not text' };
    if (!decoded.ok) {
      this.#events.refused(`signaling: ${decoded.reason}`);
      return;
    }
    const message = decoded.value;
    if (message.type === 'welcome') {
      this.#joined = true;
      this.#failures = 0;
      this.#timeouts = 0;
      this.#outage = undefined;
      clearTimeout(this.#timer);
      this.#pingTimer = setInterval(() => {
        this.#ping(pongDeadline.minMs);
      }, pingEveryMs);
      // The first ping measures the line.
      this.#ping(pongDeadline.maxMs);
      this.#events.state('connected');
    }
    if (message.type === 'pong') {
      const sentMs = this.#pingsMs.shift();
      // A pong that is read after its deadline has waited for a sleeping device, not for the line.
      if (sentMs !== undefined && performance.now() <= this.#pongDueMs)
        roundTripTo(this.#url).sample(performance.now() - sentMs);
    }
    // A pong may wait behind the frames of several links, each of which shows as much.
    if (message.type === 'pong' || (message.type === 'frame' && this.#joined)) {
      clearTimeout(this.#timer);
      this.#pongDueMs = Infinity;
    }
    // Only the last message before the end counts: if a socket goes on after a refusal, it is not
    // closing.
    this.#retryAfterMs = message.type === 'refused' ? this.#patience(message) : undefined;
    this.#events.message(message);
  }

  #lost(socket: WebSocket): void {
    if (this.#socket !== socket) return;
    this.#disconnect();
    if (this.#closed || !this.#online) return;
    this.#events.state('unreachable');
    if (++this.#failures >= socketFailuresMax) this.#outage ??= OutageProbe.of(socket);
    this.#retryLater();
  }

  #retryLater(): void {
    const waitMs =
      this.#retryAfterMs ?? jitteredMs(this.#random, backoffMs(reconnectBackoff, this.#failures));
    this.#retryAfterMs = undefined;
    this.#setTimer(() => void this.#retry(), waitMs);
  }

  async #retry(): Promise<void> {
    const outage = this.#outage;
    const isWorthDialling = outage === undefined || (await outage.isWorthDialling());
    // Closed or switched meanwhile.
    if (outage !== this.#outage) return;
    if (isWorthDialling) this.#connect();
    else {
      this.#failures++;
      this.#retryLater();
    }
  }

  #disconnect(): void {
    clearTimeout(this.#timer);
    clearInterval(this.#pingTimer);
    const socket = this.#socket;
    this.#socket = undefined;
    this.#joined = false;
    this.#pingsMs = [];
    this.#pongDueMs = Infinity;
    if (socket !== undefined) {
      socket.onopen = socket.onmessage = socket.onclose = null;
      socket.close();
    }
  }

  #setTimer(then: () => void, ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(then, ms);
  }
}
