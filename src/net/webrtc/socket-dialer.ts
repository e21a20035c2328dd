/**
 * Opens a socket to a signaling server, and tries until the server has welcomed it (NET90, NET92).
 *
 * One attempt cannot tell a slow line from a dead one: a short deadline never lets the first finish, and a long one
 * outlasts the outage. So quick attempts run beside the patient one, as in Happy Eyeballs (RFC 8305). The first
 * socket that opens closes the other, so only one sends `join`. In a browser the quick attempts are HTTP requests
 * (outage-probe.ts).
 */
import { backoffMs, jitteredMs, type Backoff } from '../../base/backoff.ts';
import { deadlineMs, type Deadline } from '../../base/deadlines.ts';
import type { Random } from '../../base/ports.ts';
import { OutageProbe } from './outage-probe.ts';
import { roundTripTo } from './server-round-trips.ts';

/** The pause after a refused attempt. */
export const reconnectBackoff: Backoff = { firstMs: 125, maxMs: 2500 };
/** The most time between two attempts. Most outages are short, so it grows to its cap only over a minute. */
const pace = { firstMs: 1000, maxMs: reconnectBackoff.maxMs, growth: 1 / 40 };
/** TCP, TLS, the upgrade and `join` take four round trips. A lost SYN is sent again after 1 and 3 s. */
const patientDeadline: Deadline = { minMs: 4_000, roundTrips: 8, maxMs: 40_000 };
/** A socket opens within three round trips. */
const quickDeadline = { roundTrips: 4, maxMs: 3000 };
/** From an open socket to `welcome`. The time that it took to open stands for the round trip. */
const welcomeDeadline: Deadline = { minMs: 2_000, roundTrips: 2, maxMs: 40_000 };
/** After this many failures in a row, a browser polls the server over HTTP until it answers. */
const socketFailuresMax = 2;
/** `WebSocket.OPEN`. Node's sockets are not the global class. */
const openState = 1;

export interface SocketDialerConfig {
  readonly url: string;
  readonly random: Random;
  /** It sends `join` as soon as it is open. */
  readonly open: () => WebSocket;
}

export interface SocketDialerEvents {
  readonly state: (state: 'connecting' | 'unreachable') => void;
  /** `join` has left on this socket, which now belongs to the listener. */
  readonly opened: (socket: WebSocket) => void;
  /** The server has not welcomed that socket in time. */
  readonly late: () => void;
}

export function closeSocket(socket: WebSocket): void {
  socket.onopen = socket.onmessage = socket.onclose = null;
  socket.close();
}

export class SocketDialer {
  readonly #config: SocketDialerConfig;
  readonly #events: SocketDialerEvents;
  /** The sockets that are not open yet. */
  #patient: WebSocket | undefined;
  #quick: WebSocket | undefined;
  /** The patient attempt's deadline, or the pause before it. */
  #timer: ReturnType<typeof setTimeout> | undefined;
  #quickTimer: ReturnType<typeof setTimeout> | undefined;
  /** Rises whenever attempts are given up, so that a poll's late answer starts nothing. */
  #round = 0;
  #failures = 0;
  /** Attempts in a row that have missed their deadline. One that is refused says nothing about the line. */
  #timeouts = { patient: 0, welcome: 0 };
  #outageBeganMs: number | undefined;
  /** Present during an outage, in a browser. */
  #probe: OutageProbe | undefined;

  constructor(config: SocketDialerConfig, events: SocketDialerEvents) {
    this.#config = config;
    this.#events = events;
  }

  /** Ends all attempts, and forgets their failures. */
  reset(): void {
    this.#stop();
    this.#failures = 0;
    this.#timeouts = { patient: 0, welcome: 0 };
    this.#outageBeganMs = this.#probe = undefined;
  }

  dial(): void {
    const { url } = this.#config;
    this.#outageBeganMs ??= performance.now();
    // A late server is reported as unreachable, so that another one stands in. The attempt itself may go on to the cap
    // where it is probably just slow: on a line that is new to us, or to a server that has just answered over HTTP.
    const mayBeSlow = this.#failures === 0 || this.#probe?.answerMs !== undefined;
    const waitMs = deadlineMs(patientDeadline, roundTripTo(url).ms, this.#timeouts.patient);
    const reportLate = (): void => {
      this.#setTimer(() => this.#timedOut('patient'), patientDeadline.maxMs - waitMs);
      this.#events.state('unreachable');
    };
    this.#events.state(this.#failures === 0 ? 'connecting' : 'unreachable');
    this.#setTimer(mayBeSlow ? reportLate : () => this.#timedOut('patient'), waitMs);
    const socket = (this.#patient = this.#attempt());
    const beganMs = performance.now();
    socket.onclose = () => {
      this.redial();
      this.#events.state('unreachable');
    };
    this.#probe ??= OutageProbe.of(socket);
    this.#quickTimer = setTimeout(() => void this.#tryBeside(beganMs), this.#quickMs);
    // The page's first script may have opened it.
    if (socket.readyState === openState) this.#opened(socket, 0);
  }

  /** After a failure. `pauseMs`: by default a jittered backoff. */
  redial(pauseMs?: number): void {
    this.#stop();
    this.#failures++;
    this.#setTimer(() => void this.#retry(), pauseMs ?? this.#backoffMs);
  }

  get #paceMs(): number {
    const outageMs = performance.now() - (this.#outageBeganMs ?? performance.now());
    return Math.min(pace.maxMs, pace.firstMs + Math.floor(outageMs * pace.growth));
  }
  get #quickMs(): number {
    return deadlineMs({ ...quickDeadline, minMs: this.#paceMs }, roundTripTo(this.#config.url).ms);
  }
  get #backoffMs(): number {
    const backoff = { ...reconnectBackoff, maxMs: this.#paceMs };
    return jitteredMs(this.#config.random, backoffMs(backoff, this.#failures));
  }

  #attempt(): WebSocket {
    const socket = this.#config.open();
    const beganMs = performance.now();
    const sendJoin = socket.onopen;
    socket.onopen = event => {
      sendJoin?.call(socket, event);
      this.#opened(socket, performance.now() - beganMs);
    };
    return socket;
  }

  #opened(socket: WebSocket, tookMs: number): void {
    this.#closeAttempts(socket);
    // A first attempt keeps its patient deadline: it may have begun before we timed it.
    if (this.#failures > 0)
      this.#setTimer(
        () => this.#timedOut('welcome'),
        deadlineMs(welcomeDeadline, tookMs, this.#timeouts.welcome),
      );
    this.#events.opened(socket);
  }

  #timedOut(step: 'patient' | 'welcome'): void {
    this.#timeouts[step]++;
    this.#events.late();
    this.redial(0);
    this.#events.state('unreachable');
  }

  /** `beganMs`: when the patient attempt began. */
  async #tryBeside(beganMs: number): Promise<void> {
    const [probe, round, waitMs] = [this.#probe, this.#round, this.#quickMs];
    this.#quickTimer = setTimeout(() => void this.#tryBeside(beganMs), waitMs);
    if (probe === undefined) {
      if (this.#quick !== undefined) closeSocket(this.#quick);
      this.#quick = this.#attempt();
      return;
    }
    await probe.poll(waitMs);
    if (round !== this.#round || probe.answerMs === undefined) return;
    // On a slow line, the answer is slow too.
    if (performance.now() - beganMs < patientDeadline.roundTrips * probe.answerMs) return;
    this.#stop();
    this.#failures++;
    this.dial();
  }

  async #retry(): Promise<void> {
    const probe = this.#failures >= socketFailuresMax ? this.#probe : undefined;
    const [round, beganMs] = [this.#round, performance.now()];
    if (probe !== undefined) await probe.poll(this.#quickMs);
    if (round !== this.#round) return;
    if (probe?.isWorthDialling() === false)
      this.redial(Math.max(0, this.#backoffMs - (performance.now() - beganMs)));
    else this.dial();
  }

  #stop(): void {
    clearTimeout(this.#timer);
    this.#closeAttempts();
  }
  #closeAttempts(except?: WebSocket): void {
    this.#round++;
    clearTimeout(this.#quickTimer);
    for (const socket of [this.#patient, this.#quick])
      if (socket !== undefined && socket !== except) closeSocket(socket);
    this.#patient = this.#quick = undefined;
  }
  #setTimer(then: () => void, ms: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(then, ms);
  }
}
