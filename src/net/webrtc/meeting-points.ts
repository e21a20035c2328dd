/**
 * Connects to several signaling servers of a space at once, its meeting points. Losing one does not matter
 * while another one lives.
 *
 * We do not try them one after another. Two peers that found different servers alive would then sit on
 * different servers and never find each other. So a peer is in its room on every server, or on the first few
 * in an order that all members share (server-ranks.ts). The room is the union of these, and a signal goes
 * through the first server that has its receiver.
 */
import { iceServersMax, roomPeersMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import type { IceServer } from '../ice.ts';
import type { ServerMessage } from '../signaling.ts';
import type { LinkId, SignalingState } from '../transport.ts';
import type { Platform } from './platform.ts';
import { SignalingClient } from './signaling-client.ts';
import type { Pipe } from './tunnel/pipe.ts';

export interface MeetingPointsConfig {
  /** WebSocket addresses of signaling servers, the preferred ones first. */
  readonly urls: readonly string[];
  readonly topic: string;
  readonly self: LinkId;
  readonly random: Random;
  readonly openSocket: Platform['openSocket'];
}

export interface MeetingPointsEvents {
  /** The state of all servers together: connected if one is. Called when it changes. */
  readonly state: (state: SignalingState) => void;
  readonly present: (peers: readonly LinkId[]) => void;
  /** The peer is no longer in any of the rooms. */
  readonly absent: (peer: LinkId) => void;
  readonly signal: (from: LinkId, body: string) => void;
  readonly frame?: (from: LinkId, pipe: Pipe, body: string) => void;
  /** As in `SignalingEvents`. */
  readonly joining?: (url: string) => void;
  readonly silent?: () => void;
  /** A server refused us, or sent something that is not in the protocol. */
  readonly refused: (reason: string) => void;
}

interface Point {
  readonly url: string;
  readonly client: SignalingClient;
  readonly room: Map<LinkId, Pipe>;
  state: SignalingState;
  /** False if the server has said so on this socket. */
  isRelaying: boolean;
  pausedUntilMs: number;
  iceServers: readonly IceServer[];
}

export class MeetingPoints {
  /** Every server that we may join, the preferred ones first. */
  #points: readonly Point[];
  readonly #config: MeetingPointsConfig;
  readonly #events: MeetingPointsEvents;
  #state: SignalingState = 'off';
  #wanted = Infinity;
  #isOnline = false;

  constructor(config: MeetingPointsConfig, events: MeetingPointsEvents) {
    this.#config = config;
    this.#events = events;
    this.#points = config.urls.map(url => this.#pointAt(url));
  }

  /** Off closes every socket; on connects at once. Also begins the first connections. */
  setOnline(online: boolean): void {
    this.#isOnline = online;
    for (const [at, point] of this.#points.entries()) this.#switch(point, online && at < this.#wanted);
    if (this.#points.length > 0) this.#notifyState();
  }

  /**
   * From now on we are on the first `wanted` of these that answer. Those before them are tried again
   * and again, and when one is back, the last is left. Sockets that stay are not touched.
   */
  setServers(urls: readonly string[], wanted: number): void {
    const before = this.#points;
    this.#points = urls.map(url => before.find(point => point.url === url) ?? this.#pointAt(url));
    this.#wanted = wanted;
    for (const point of before) if (!this.#points.includes(point)) this.#switch(point, false);
    if (this.#isOnline) this.#choose();
  }

  /** A link has fallen silent, so the sockets may be dead as well. */
  probe(timeoutMs?: number, quietMs?: number): void {
    for (const { client } of this.#points) client.probe(timeoutMs, quietMs);
  }

  /** As `SignalingClient.askMailbox`, on the socket to this very server. */
  async askMailbox(url: string, request: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#points.find(point => point.url === url)?.client.askMailbox(request);
  }

  close(): void {
    this.#isOnline = false;
    for (const { client } of this.#points) client.close();
  }

  has(peer: LinkId): boolean {
    return this.#points.some(({ room }) => room.has(peer));
  }

  /** The addresses of the servers that answer. */
  servers(): string[] {
    return this.#points.filter(({ state }) => state === 'connected').map(({ url }) => url);
  }

  /** Through the first server that has the peer, and relays. */
  pipeTo(peer: LinkId): Pipe | undefined {
    return this.#points.find(({ room, isRelaying }) => isRelaying && room.has(peer))?.room.get(peer);
  }

  /** Ignores this peer from now on, whatever the servers still report about it. */
  forget(peer: LinkId): void {
    for (const { room } of this.#points) room.delete(peer);
  }

  /** The servers last named these; those of preferred servers come first. */
  iceServers(): RTCIceServer[] {
    const servers = this.#points.flatMap(({ iceServers }) => iceServers);
    return servers.slice(0, iceServersMax).map(server => ({ ...server, urls: [...server.urls] }));
  }

  /** If no server has the receiver, the signal is lost, and the dialler tries again. */
  send(to: LinkId, body: string): void {
    const point =
      this.#points.find(({ room }) => room.has(to)) ??
      this.#points.find(({ state }) => state === 'connected');
    point?.client.send({ type: 'signal', to, body });
  }

  #pointAt(url: string): Point {
    const { topic, self: peer, random, openSocket } = this.#config;
    const client = new SignalingClient(
      { url, topic, peer, random, openSocket },
      {
        refused: this.#events.refused,
        joining: () => this.#events.joining?.(url),
        silent: () => this.#events.silent?.(),
        state: state => {
          if (state !== 'connected') {
            point.room.clear();
            point.isRelaying = true;
          }
          const isNews = state !== point.state;
          point.state = state;
          if (isNews) this.#choose();
        },
        message: message => {
          this.#received(point, message);
        },
      },
    );
    const point: Point = {
      url,
      client,
      room: new Map(),
      state: 'off',
      isRelaying: true,
      pausedUntilMs: -Infinity,
      iceServers: [],
    };
    return point;
  }

  /** The state is set first, so the client's answer is no news. */
  #switch(point: Point, on: boolean): void {
    point.state = on ? 'connecting' : 'off';
    point.client.setOnline(on);
  }

  #choose(): void {
    let hoped = 0;
    for (const point of this.#points) {
      const isNeeded = hoped < this.#wanted;
      if (isNeeded !== (point.state !== 'off')) this.#switch(point, isNeeded);
      if (point.state !== 'unreachable') hoped++;
    }
    this.#notifyState();
  }

  #received(point: Point, message: ServerMessage): void {
    switch (message.type) {
      case 'ice':
        point.iceServers = message.servers;
        break;
      case 'welcome':
        point.room.clear();
        for (const peer of message.peers) this.#enter(point, peer, false);
        this.#events.present(message.peers);
        break;
      case 'joined':
        if (this.#enter(point, message.peer, true)) this.#events.present([message.peer]);
        break;
      case 'left':
        point.room.delete(message.peer);
        if (!this.has(message.peer)) this.#events.absent(message.peer);
        break;
      case 'signal':
        this.#events.signal(message.from, message.body);
        break;
      case 'frame': {
        const pipe = point.room.get(message.from);
        if (pipe !== undefined) this.#events.frame?.(message.from, pipe, message.body);
        break;
      }
      case 'pause':
        point.pausedUntilMs = performance.now() + message.forMs;
        break;
      case 'refused':
        if (message.reason === 'relay-off') point.isRelaying = false;
        else this.#events.refused(`signaling refused: ${message.reason}`);
        if (message.reason === 'relay-full')
          point.pausedUntilMs = performance.now() + (message.retryAfterMs ?? 0);
        break;
      case 'mailbox':
      case 'pong':
        break;
    }
  }

  /** False if the room is full. */
  #enter(point: Point, to: LinkId, wereWeFirst: boolean): boolean {
    if (point.room.size >= roomPeersMax) {
      this.#events.refused('signaling: crowd');
      return false;
    }
    const pipe: Pipe = {
      route: 'relayed',
      offersFirst: wereWeFirst,
      isOpen: () => point.room.get(to) === pipe,
      pausedUntilMs: () => point.pausedUntilMs,
      send: body => {
        if (pipe.isOpen()) point.client.send({ type: 'frame', to, body });
      },
    };
    point.room.set(to, pipe);
    return true;
  }

  #notifyState(): void {
    const states = new Set(this.#points.map(({ state }) => state));
    const order = ['connected', 'connecting', 'unreachable'] as const;
    const state = order.find(one => states.has(one)) ?? 'off';
    // `off` answers a switch, so we report it each time: the listener may have received something else from
    // above meanwhile.
    if (state === this.#state && state !== 'off') return;
    this.#state = state;
    this.#events.state(state);
  }
}
