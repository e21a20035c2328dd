/**
 * The WebSocket to the signaling server. It joins a room, relays encrypted signals, and reconnects by itself.
 * If a server is down, the client reports it (`unreachable`) and retries (socket-dialer.ts); existing
 * links go on. If a server closes on purpose, it gives each peer another time to come back, and the client
 * obeys.
 */
import { fromBase64Url, toBase64Url } from '../../base/bytes.ts';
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
import type { Platform } from './platform.ts';
import { roundTripTo } from './server-round-trips.ts';
import { closeSocket, SocketDialer } from './socket-dialer.ts';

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
/** A socket that still delivers this long after its welcome has shown that the line carries its messages in time. */
const provenAfterMs = 1000;
/** A timer this late has waited for a busy thread, and so may the pong. */
const lateTimerMs = 250;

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
  /** `join` has just left on a new socket. */
  readonly joining: () => void;
  /** The socket was replaced because it had fallen silent, as it does when the device's address changes. */
  readonly silent: () => void;
}

export class SignalingClient {
  readonly #url: string;
  readonly #random: Random;
  readonly #events: SignalingEvents;
  readonly #dialer: SocketDialer;
  /** It is open, and `join` has left. */
  #socket: WebSocket | undefined;
  /** Undefined until the server has welcomed the socket. */
  #welcomedMs: number | undefined;
  #receivedMs = -Infinity;
  #pongTimer: ReturnType<typeof setTimeout> | undefined;
  #provingTimer: ReturnType<typeof setTimeout> | undefined;
  #pingTimer: ReturnType<typeof setInterval> | undefined;
  /** When the socket is given up unless a pong comes. A later ping never postpones that. */
  #pongDueMs = Infinity;
  /** When each unanswered ping left, the oldest first. */
  #pingsMs: number[] = [];
  /** Sockets in a row that fell silent before they were proven. On a very slow line, one frame may take that long. */
  #pongTimeouts = 0;
  /** Of the requests to the mailbox, which the server answers in order. */
  readonly #answers: ((answer: Uint8Array | undefined) => void)[] = [];
  /** The wait that the server asked for, if its last message was a refusal. */
  #retryAfterMs: number | undefined;
  #closed = false;

  constructor({ url, topic, peer, random, openSocket }: SignalingConfig, events: SignalingEvents) {
    const join = joinOf(topic, peer);
    this.#url = url;
    this.#random = random;
    this.#events = events;
    this.#dialer = new SocketDialer(
      { url, random, open: () => openSocket(url, join) },
      { state: events.state, opened: socket => this.#opened(socket), late: () => this.#disconnect() },
    );
  }

  /** Off closes the socket; on connects at once. Also begins the first connection. */
  setOnline(online: boolean): void {
    this.#dialer.reset();
    this.#disconnect();
    if (online && !this.#closed) this.#dialer.dial();
    else this.#events.state('off');
  }

  send(message: ClientMessage): void {
    if (this.#welcomedMs !== undefined) this.#socket?.send(encodeClientMessage(message));
  }

  /**
   * Sends a request to the server's mailboxes, without waiting for `welcome`. Resolves with the answer, which is empty if
   * the server has no mailboxes. Undefined if there is no socket, or it is lost first.
   */
  askMailbox(request: Uint8Array): Promise<Uint8Array | undefined> {
    const socket = this.#socket;
    if (socket === undefined) return Promise.resolve(undefined);
    return new Promise(resolve => {
      this.#answers.push(resolve);
      socket.send(encodeClientMessage({ type: 'mailbox', body: toBase64Url(request) }));
    });
  }

  /**
   * Something suggests that the socket is half open. Unless it has delivered something within `quietMs`, we ping it, and
   * replace it if it does not answer soon.
   */
  probe(minMs = probeTimeoutMs, quietMs = 0): void {
    const isAsked = quietMs > 0 && this.#pongDueMs <= performance.now() + this.#pongTimeoutMs(minMs);
    if (this.#welcomedMs === undefined || isAsked || performance.now() - this.#receivedMs < quietMs) return;
    this.#ping(minMs);
  }

  close(): void {
    this.#closed = true;
    this.#dialer.reset();
    this.#disconnect();
  }

  get #isProven(): boolean {
    return this.#receivedMs - (this.#welcomedMs ?? Infinity) >= provenAfterMs;
  }

  #opened(socket: WebSocket): void {
    this.#socket = socket;
    socket.onmessage = event => {
      if (this.#socket === socket) this.#received(event.data);
    };
    socket.onclose = () => this.#lost(this.#retryAfterMs);
    this.#events.joining();
  }

  #pongTimeoutMs(minMs: number): number {
    return deadlineMs({ ...pongDeadline, minMs }, roundTripTo(this.#url).ms, this.#pongTimeouts);
  }

  #ping(minMs: number): void {
    const timeoutMs = this.#pongTimeoutMs(minMs);
    this.#pingsMs.push(performance.now());
    this.send({ type: 'ping' });
    if (performance.now() + timeoutMs < this.#pongDueMs) this.#awaitPong(timeoutMs);
  }

  #awaitPong(timeoutMs: number): void {
    this.#pongDueMs = performance.now() + timeoutMs;
    clearTimeout(this.#pongTimer);
    this.#pongTimer = setTimeout(() => {
      if (performance.now() - this.#pongDueMs < lateTimerMs) this.#fellSilent();
      else this.#pongTimer = setTimeout(() => this.#fellSilent(), lateTimerMs);
    }, timeoutMs);
  }

  #fellSilent(): void {
    if (!this.#isProven) this.#pongTimeouts++;
    // Devices do not lose their networks together, so it needs no jitter.
    this.#lost(0);
    this.#events.silent();
  }

  #patience({ reason, retryAfterMs }: Extract<ServerMessage, { type: 'refused' }>): number | undefined {
    if (reason !== 'replaced') return retryAfterMs;
    return replacedPauseMs + this.#random.below(replacedPauseMs);
  }

  #received(data: unknown): void {
    const decoded =
      typeof data === 'string' ? decodeServerMessage(data) : { ok: false as const, reason: 'not text' };
    if (!decoded.ok) {
      this.#events.refused(`signaling: ${decoded.reason}`);
      return;
    }
    const message = decoded.value;
    this.#receivedMs = performance.now();
    if (this.#isProven) this.#pongTimeouts = 0;
    if (message.type === 'welcome') this.#welcomed();
    if (message.type === 'mailbox') this.#answers.shift()?.(fromBase64Url(message.body));
    // A pong may wait behind the frames of several links, each of which shows as much.
    if (message.type === 'pong' || message.type === 'frame' || message.type === 'mailbox')
      this.#answered(message.type === 'pong');
    // Only the last message before the end counts: if a socket goes on after a refusal, it is not
    // closing.
    this.#retryAfterMs = message.type === 'refused' ? this.#patience(message) : undefined;
    this.#events.message(message);
  }

  #welcomed(): void {
    this.#welcomedMs = performance.now();
    this.#dialer.reset();
    clearInterval(this.#pingTimer);
    this.#pingTimer = setInterval(() => this.#ping(pongDeadline.minMs), pingEveryMs);
    // Beside direct links a socket is quiet, and only a pong can prove it.
    if (this.#pongTimeouts > 0)
      this.#provingTimer = setTimeout(() => this.#ping(pongDeadline.maxMs), provenAfterMs);
    // The first ping measures the line.
    this.#ping(pongDeadline.maxMs);
    this.#events.state('connected');
  }

  /** A frame that overtakes the pong shows what the round trip is at least. */
  #answered(isPong: boolean): void {
    const roundTrip = roundTripTo(this.#url);
    const sentMs = isPong ? this.#pingsMs.shift() : this.#pingsMs[0];
    const tookMs = performance.now() - (sentMs ?? Infinity);
    // What is read after its deadline has waited for a sleeping device, not for the line.
    if (performance.now() <= this.#pongDueMs && tookMs >= (isPong ? 0 : roundTrip.ms))
      roundTrip.sample(tookMs);
    clearTimeout(this.#pongTimer);
    this.#pongDueMs = Infinity;
  }

  #lost(pauseMs: number | undefined): void {
    this.#disconnect();
    this.#dialer.redial(pauseMs);
    this.#events.state('unreachable');
  }

  #disconnect(): void {
    clearTimeout(this.#pongTimer);
    clearTimeout(this.#provingTimer);
    clearInterval(this.#pingTimer);
    if (this.#socket !== undefined) closeSocket(this.#socket);
    this.#socket = this.#welcomedMs = this.#retryAfterMs = undefined;
    this.#pingsMs = [];
    this.#pongDueMs = Infinity;
    for (const resolve of this.#answers.splice(0)) resolve(undefined);
  }
}
