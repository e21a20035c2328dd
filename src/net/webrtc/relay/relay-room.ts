/**
 * One socket for relayed links, in a room beside the one for signals. On the socket for signals,
 * a ping or an offer would wait behind a picture, and a Worker could not send on it.
 */
import { assertNever } from '../../../base/assert.ts';
import { roomPeersMax } from '../../../base/limits.ts';
import { meansRelayOff, type ServerMessage } from '../../signaling.ts';
import type { LinkId } from '../../transport.ts';
import { SignalingClient, type SignalingConfig } from '../signaling-client.ts';

export interface RelayRoomEvents {
  readonly joined: (peer: LinkId) => void;
  readonly left: (peer: LinkId) => void;
  readonly frame: (from: LinkId, body: string) => void;
  readonly pause: (forMs: number) => void;
  /** What was under way is lost. The socket comes back unless it is closed. */
  readonly lost: (reason: 'connection failed' | 'relay-off') => void;
}

export class RelayRoom {
  readonly #client: SignalingClient;
  readonly #events: RelayRoomEvents;
  readonly #peers = new Set<LinkId>();

  constructor(config: SignalingConfig, events: RelayRoomEvents) {
    this.#events = events;
    this.#client = new SignalingClient(config, {
      refused: () => undefined,
      state: state => {
        if (state !== 'unreachable') return;
        this.#peers.clear();
        events.lost('connection failed');
      },
      message: message => {
        this.#received(message);
      },
    });
    this.#client.setOnline(true);
  }

  has(peer: LinkId): boolean {
    return this.#peers.has(peer);
  }
  send(to: LinkId, body: string): void {
    this.#client.send({ type: 'frame', to, body });
  }
  /** A link has ended, perhaps because the socket is half open. */
  probe(): void {
    this.#client.probe();
  }
  close(): void {
    this.#client.close();
  }

  #received(message: ServerMessage): void {
    switch (message.type) {
      case 'welcome':
        for (const peer of message.peers) this.#joined(peer);
        break;
      case 'joined':
        this.#joined(message.peer);
        break;
      case 'left':
        this.#peers.delete(message.peer);
        this.#events.left(message.peer);
        break;
      case 'frame':
        this.#events.frame(message.from, message.body);
        break;
      case 'pause':
        this.#events.pause(message.forMs);
        break;
      case 'refused':
        if (meansRelayOff(message.reason)) this.#events.lost('relay-off');
        else if (message.reason === 'relay-full') this.#events.pause(message.retryAfterMs ?? 0);
        break;
      case 'ice':
      case 'signal':
      case 'pong':
        break;
      default:
        assertNever(message);
    }
  }

  #joined(peer: LinkId): void {
    if (this.#peers.size >= roomPeersMax) return;
    this.#peers.add(peer);
    this.#events.joined(peer);
  }
}
