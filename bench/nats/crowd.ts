/**
 * Many peers in rooms of two, each on the app's own signaling client with its timeouts and backoff.
 * They come from many addresses of this machine, 127.0.0.0/8, as they would from many households.
 */
import { randomInt } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { SignalingClient } from '../../src/net/webrtc/signaling-client.ts';

const socketsPerAddress = 128;
const patienceMs = 180_000;

export const hex = (n: number, digits: number): string => n.toString(16).padStart(digits, '0');

class Peer {
  readonly client: SignalingClient;
  socket: WebSocket | undefined;
  seesPartner = false;
  /** The body of the partner's last signal. */
  heard = '';

  constructor(n: number, portOf: (n: number) => number) {
    const place = Math.floor(n / socketsPerAddress);
    const localAddress = `127.0.${1 + (place >> 7)}.${1 + (place & 127)}`;
    const openSocket = (_url: string, join: string) => {
      const socket = new WebSocket(`ws://127.0.0.1:${portOf(n)}/signal`, { localAddress });
      socket.on('error', () => undefined);
      socket.on('open', () => {
        socket.send(join);
      });
      this.socket = socket;
      return socket as unknown as globalThis.WebSocket;
    };
    this.client = new SignalingClient(
      { url: '', topic: hex(n >> 1, 64), peer: hex(n, 32), random: { below: randomInt }, openSocket },
      {
        refused: () => undefined,
        state: state => {
          if (state !== 'connected') this.seesPartner = false;
        },
        message: message => {
          if (message.type === 'welcome') this.seesPartner = message.peers.length > 0;
          if (message.type === 'joined' || message.type === 'left')
            this.seesPartner = message.type === 'joined';
          if (message.type === 'signal') this.heard = message.body;
        },
      },
    );
    this.client.setOnline(true);
  }
}

export class Crowd {
  readonly #peers: readonly Peer[];
  #round = 0;

  /** `portOf` stands for the load balancer, and is asked for each socket. */
  constructor(size: number, portOf: (n: number) => number) {
    this.#peers = Array.from({ length: size }, (_, n) => new Peer(n, portOf));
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
        if (partner?.seesPartner === true) partner.client.send({ type: 'signal', to: hex(n, 32), body });
      }
      await wait(500);
    }
  }

  close(): void {
    for (const { client } of this.#peers) client.close();
  }
}
