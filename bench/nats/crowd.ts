/**
 * Many peers in rooms of two. They come from many addresses of this machine, 127.0.0.0/8, as they
 * would from many households, and dial as the app does: four seconds for a welcome, then backoff.
 *
 * The app's own client would not do. Ten thousand dials in one turn of one event loop outlast their
 * own timeouts, whatever the server does. So each turn begins a few of the dials that are due, and
 * none waits for another to end.
 */
import { randomInt } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { backoffMs, jitteredMs } from '../../src/base/backoff.ts';
import { joinOf } from '../../src/net/join.ts';
import { encodeClientMessage, type ServerMessage } from '../../src/net/signaling.ts';
import { reconnectBackoff } from '../../src/net/webrtc/socket-dialer.ts';

const socketsPerAddress = 128;
const dialsPerTurn = 50;
const welcomeTimeoutMs = 4000;
const patienceMs = 180_000;

const hex = (n: number, digits: number): string => n.toString(16).padStart(digits, '0');

interface Peer {
  readonly n: number;
  socket?: WebSocket;
  failures: number;
  seesPartner: boolean;
  /** The body of the partner's last signal. */
  heard: string;
}

export class Crowd {
  readonly #peers: readonly Peer[];
  readonly #portOf: (n: number) => number;
  readonly #due: Peer[];
  readonly #dialling: NodeJS.Timeout;
  #round = 0;

  /** `portOf` stands for the load balancer, and is asked for each socket. */
  constructor(size: number, portOf: (n: number) => number) {
    this.#peers = Array.from({ length: size }, (_, n) => ({ n, failures: 0, seesPartner: false, heard: '' }));
    this.#portOf = portOf;
    this.#due = [...this.#peers];
    this.#dialling = setInterval(() => {
      for (const peer of this.#due.splice(0, dialsPerTurn)) this.#dial(peer);
    }, 1);
  }

  cutAll(): void {
    for (const { socket } of this.#peers) socket?.terminate();
  }

  /** Resolves when every peer has got a new signal from its partner. */
  async allBack(): Promise<void> {
    const body = `round-${++this.#round}`;
    const giveUpMs = performance.now() + patienceMs;
    for (;;) {
      const missing = [...this.#peers.keys()].filter(n => this.#peers[n]?.heard !== body);
      if (missing.length === 0) return;
      if (performance.now() > giveUpMs) throw new Error(`${missing.length} peers did not come back`);
      for (const n of missing) {
        const partner = this.#peers[n ^ 1];
        if (partner?.seesPartner === true)
          partner.socket?.send(encodeClientMessage({ type: 'signal', to: hex(n, 32), body }));
      }
      await wait(500);
    }
  }

  close(): void {
    clearInterval(this.#dialling);
    this.cutAll();
  }

  #dial(peer: Peer): void {
    const { n } = peer;
    const place = Math.floor(n / socketsPerAddress);
    const socket = new WebSocket(`ws://127.0.0.1:${this.#portOf(n)}/signal`, {
      localAddress: `127.0.${1 + (place >> 7)}.${1 + (place & 127)}`,
      perMessageDeflate: false,
    });
    peer.socket = socket;
    const timer = setTimeout(() => {
      socket.terminate();
    }, welcomeTimeoutMs);
    socket.on('error', () => undefined);
    socket.on('open', () => {
      socket.send(joinOf(hex(n >> 1, 64), hex(n, 32)));
    });
    socket.on('message', (data: Buffer) => {
      const message = JSON.parse(data.toString()) as ServerMessage;
      if (message.type === 'signal') peer.heard = message.body;
      if (message.type === 'joined' || message.type === 'left') peer.seesPartner = message.type === 'joined';
      if (message.type !== 'welcome') return;
      clearTimeout(timer);
      peer.failures = 0;
      peer.seesPartner = message.peers.length > 0;
    });
    socket.on('close', () => {
      clearTimeout(timer);
      peer.seesPartner = false;
      setTimeout(
        () => this.#due.push(peer),
        jitteredMs({ below: randomInt }, backoffMs(reconnectBackoff, ++peer.failures)),
      );
    });
  }
}
