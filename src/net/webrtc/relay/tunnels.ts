/**
 * The lower half of relayed links: records encrypted, and carried through signaling servers. It receives and
 * sends plain messages (tunnel-messages.ts), so it runs in a Worker as well as beside the mesh.
 *
 * Two ends may know one server by different addresses, so they cannot name it to each other. Both join on
 * every server that they share. The dialler picks the first on which it sees the other end, and that end
 * answers where the first record came. A tunnel stays on its socket and ends with it.
 */
import { assertNever } from '../../../base/assert.ts';
import { deadlineMs, type Deadline } from '../../../base/deadlines.ts';
import type { Random } from '../../../base/ports.ts';
import type { LinkId } from '../../transport.ts';
import type { Platform } from '../platform.ts';
import { longestRoundTripMs } from '../server-round-trips.ts';
import { Records, type LinkRecord } from './records.ts';
import { RelayRoom } from './relay-room.ts';
import type { FromTunnel, ToTunnel, TunnelConfig, TunnelEnd, TunnelEvent } from './tunnel-messages.ts';

/** A socket without tunnels stays this long: goodbyes leave, and a link that was lost comes back. */
const linger: Deadline = { minMs: 5_000, roundTrips: 4, maxMs: 20_000 };
/** How long we believe a server that relays nothing. */
const relayOffMs = 60_000;

const random: Random = { below: bound => Math.floor(Math.random() * bound) };
const nothing = new Uint8Array();

interface Tunnel {
  readonly peer: LinkId;
  readonly dial: string;
  readonly initiator: boolean;
  readonly records: Records;
  /** Several until it is open, then one. */
  urls: readonly string[];
  room?: RelayRoom;
  outbox?: MessagePort;
}

export class Tunnels {
  readonly #openSocket: Platform['openSocket'];
  readonly #notify: (message: FromTunnel) => void;
  readonly #tunnels = new Map<LinkId, Tunnel>();
  readonly #rooms = new Map<string, RelayRoom>();
  /** Until when each of these servers is not asked. */
  readonly #off = new Map<string, number>();
  #lingering: ReturnType<typeof setTimeout> | undefined;

  constructor(openSocket: Platform['openSocket'], notify: (message: FromTunnel) => void) {
    this.#openSocket = openSocket;
    this.#notify = notify;
  }

  obey(message: ToTunnel): void {
    if (message.type === 'open') {
      this.#open(message.peer, message.dial, message.config);
      return;
    }
    const tunnel = this.#tunnels.get(message.peer);
    if (tunnel?.dial !== message.dial) return;
    switch (message.type) {
      case 'send':
        this.#send(tunnel, message.record);
        break;
      case 'outbox':
        tunnel.outbox = message.port;
        message.port.onmessage = ({ data: bytes }: MessageEvent<Uint8Array>) => {
          this.#send(tunnel, { kind: 'outbox', bytes });
        };
        break;
      case 'close':
        if (message.saysGoodbye) {
          this.#send(tunnel, { kind: 'goodbye', bytes: nothing });
          tunnel.room?.probe();
        }
        this.#forget(tunnel);
        break;
      default:
        assertNever(message);
    }
  }

  /** The others learn from the server that we have left. */
  close(): void {
    for (const tunnel of this.#tunnels.values()) this.#forget(tunnel);
    clearTimeout(this.#lingering);
    this.#leaveUnused();
  }

  #open(peer: LinkId, dial: string, config: TunnelConfig): void {
    const urls = config.urls.filter(url => (this.#off.get(url) ?? 0) <= performance.now());
    const tunnel = { peer, dial, initiator: config.initiator, urls, records: new Records(dial, config.keys) };
    this.#tunnels.set(peer, tunnel);
    this.#notifyTunnel(tunnel, { type: 'listening' });
    if (urls.length === 0) this.#end(tunnel, 'relay-off');
    for (const url of urls) {
      if (!this.#rooms.has(url)) this.#rooms.set(url, this.#join(url, config));
      if (tunnel.initiator && this.#rooms.get(url)?.has(peer) === true) this.#settle(tunnel, url);
    }
  }

  #join(url: string, { self, room: topic }: TunnelConfig): RelayRoom {
    const here = (): Tunnel[] => [...this.#tunnels.values()].filter(({ urls }) => urls.includes(url));
    return new RelayRoom(
      { url, topic, peer: self, random, openSocket: this.#openSocket },
      {
        joined: peer => {
          const tunnel = this.#tunnels.get(peer);
          if (tunnel?.initiator === true) this.#settle(tunnel, url);
        },
        left: peer => {
          const tunnel = this.#tunnels.get(peer);
          if (tunnel?.room !== undefined && tunnel.urls.includes(url)) this.#end(tunnel, 'goodbye');
        },
        frame: (from, body) => {
          const tunnel = this.#tunnels.get(from);
          if (tunnel?.records.owns(body) !== true) return;
          this.#settle(tunnel, url);
          if (tunnel.urls.includes(url)) void this.#receive(tunnel, body);
        },
        pause: forMs => {
          for (const tunnel of here()) this.#notifyTunnel(tunnel, { type: 'pause', forMs });
        },
        lost: reason => {
          if (reason === 'relay-off') this.#off.set(url, performance.now() + relayOffMs);
          for (const tunnel of here()) if (tunnel.room !== undefined) this.#end(tunnel, reason);
        },
      },
    );
  }

  /** The tunnel goes through this server, unless it has one. */
  #settle(tunnel: Tunnel, url: string): void {
    const room = this.#rooms.get(url);
    if (room === undefined || tunnel.room !== undefined || !tunnel.urls.includes(url)) return;
    tunnel.room = room;
    tunnel.urls = [url];
    this.#notifyTunnel(tunnel, { type: 'opened' });
    this.#linger();
  }

  #send({ peer, room, records }: Tunnel, record: LinkRecord): void {
    if (room !== undefined) void records.encrypt(record).then(body => room.send(peer, body));
  }

  async #receive(tunnel: Tunnel, body: string): Promise<void> {
    const record = await tunnel.records.open(body);
    if (this.#tunnels.get(tunnel.peer) !== tunnel) return;
    if (record === undefined) {
      this.#send(tunnel, { kind: 'broken', bytes: nothing });
      this.#end(tunnel, 'broken-record');
    } else if (record.kind === 'goodbye') this.#end(tunnel, 'goodbye');
    else if (record.kind === 'broken') this.#end(tunnel, 'connection failed');
    else this.#notifyTunnel(tunnel, { type: 'record', record });
  }

  #end(tunnel: Tunnel, reason: TunnelEnd): void {
    this.#forget(tunnel);
    this.#notifyTunnel(tunnel, { type: 'closed', reason });
  }

  #forget({ peer, outbox }: Tunnel): void {
    this.#tunnels.delete(peer);
    outbox?.close();
    this.#linger();
  }

  #linger(): void {
    clearTimeout(this.#lingering);
    this.#lingering = setTimeout(
      () => {
        this.#leaveUnused();
      },
      deadlineMs(linger, longestRoundTripMs([...this.#rooms.keys()])),
    );
  }

  #leaveUnused(): void {
    const used = new Set([...this.#tunnels.values()].flatMap(({ urls }) => urls));
    for (const [url, room] of this.#rooms) {
      if (used.has(url)) continue;
      room.close();
      this.#rooms.delete(url);
    }
  }

  #notifyTunnel({ peer, dial }: Tunnel, event: TunnelEvent): void {
    this.#notify({ peer, dial, ...event });
  }
}
