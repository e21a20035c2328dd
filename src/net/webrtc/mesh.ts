/**
 * The Transport port on WebRTC: links between the peers in one room, or all links if there are few peers
 * (dialer.ts). Peers connect through the signaling server and then no longer need it. The conditioner sits
 * between the channels and the listener. So "cut this link" is the same switch for the app, the tests and the
 * simulator (framed-links.ts).
 *
 * room.ts knows who can be dialled, and connections.ts makes the links. This file has what passes on them,
 * and the switches.
 */
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import { Counters } from '../../base/trace.ts';
import type { Conditioner } from '../conditioner.ts';
import { Dialer } from '../dialer.ts';
import { FramedLinks, type Traffic } from '../framed-links.ts';
import { isIntroductionMessage } from '../introduction-messages.ts';
import type { Lane, LinkId, SendResult, Transport, TransportEvent } from '../transport.ts';
import { linkAnswerMs, LinkCheck, socketAnswerMs } from '../link-check.ts';
import { Connections, type Route } from './connections.ts';
import type { MeshConfig } from './mesh-config.ts';
import { directAfterMs, Room } from './room.ts';
import type { NearbyLinks, NearbyPorts } from './nearby-links.ts';

export type { Route } from './connections.ts';
export type { MeshConfig, OutboxCarrier } from './mesh-config.ts';

export class Mesh implements Transport {
  /** Frames, signals and server messages that were malformed or dropped, by reason. */
  readonly refusals = new Counters();
  readonly #framed: FramedLinks;
  /** Our name in the room, and the name of our end of every link. */
  readonly self: LinkId;
  readonly #config: MeshConfig;
  readonly #dialer: Dialer;
  readonly #room: Room;
  readonly #connections: Connections;
  readonly #subscribers = new Listeners<[event: TransportEvent]>();
  readonly #check = new LinkCheck();
  #dueTimer: ReturnType<typeof setTimeout> | undefined;
  #dialTimer: ReturnType<typeof setTimeout> | undefined;
  #isOnline = true;
  #isLocalOn = false;
  #closed = false;

  constructor(config: MeshConfig) {
    this.#config = config;
    this.self = config.self ?? toHex(crypto.getRandomValues(new Uint8Array(16)));
    this.#framed = new FramedLinks(config.seed, {
      carry: (linkId, lane, frames) =>
        this.#isCutOff(linkId) || this.#connections.open(linkId)?.send(lane, frames) === true,
      message: (linkId, lane, bytes) => {
        if (isIntroductionMessage(bytes)) this.#room.received(linkId, bytes);
        else this.#notify({ type: 'message', linkId, lane, bytes });
      },
      part: (linkId, kind) => {
        this.#notify({ type: 'alive', linkId, kind });
      },
      refusals: this.refusals,
    });
    this.#dialer = new Dialer(this.self, config.random);
    this.#room = new Room(config, this.self, this.#dialer, this.refusals, {
      notify: event => {
        if (event.type === 'joining') this.#check.rejoined();
        this.#notify(event);
      },
      socketSilent: () => this.#check.begin(performance.now()),
      arrived: () => {
        this.tick();
        clearTimeout(this.#dialTimer);
        this.#dialTimer = setTimeout(() => this.tick(), directAfterMs + 1);
      },
      left: peer => {
        this.#connections.giveUp(peer, 'left');
      },
      signal: (from, signal) => {
        this.#connections.signal(from, signal);
      },
      frame: (from, pipe, body) => {
        this.#connections.tunnels.received(from, pipe, body);
      },
      send: (linkId, bytes) => this.send(linkId, 'data', bytes),
    });
    this.#connections = new Connections(config, this.self, this.#dialer, this.#room, this.refusals, {
      up: (peer, replicaId) => {
        this.#up(peer, replicaId);
      },
      down: (peer, reason) => {
        this.#down(peer, reason);
      },
      frame: (peer, lane, frame) => {
        this.#noteLife(peer);
        if (this.#isCutOff(peer)) return;
        this.#framed.arrived(peer, lane, frame, performance.now());
        this.#scheduleDue();
      },
      rerouted: linkId => {
        this.#notify({ type: 'rerouted', linkId });
      },
      drained: linkId => {
        this.#notify({ type: 'drained', linkId });
      },
      note: (from, text) => config.note?.(from, text),
      hurried: () => {
        this.tick();
      },
    });
  }

  /** The network conditions of each link. */
  get conditioner(): Conditioner {
    return this.#framed.conditioner;
  }

  // ── Transport ──────────────────────────────────────────────────────────────────────────────────

  send(linkId: LinkId, lane: Lane, bytes: Uint8Array): SendResult {
    if (this.#connections.open(linkId) === undefined) return { ok: false, reason: 'closed' };
    const sent = this.#framed.send(linkId, lane, bytes, performance.now());
    this.#scheduleDue();
    return sent;
  }

  /**
   * Whether a message sent on this link now leaves at once and unchanged, so the outbox lane may
   * carry it.
   */
  isClear(linkId: LinkId): boolean {
    return this.#isOnline && this.routeOf(linkId) === 'direct' && this.conditioner.isClear(linkId, 'out');
  }

  drop(linkId: LinkId, reason: string): void {
    this.#connections.end(linkId, reason);
    // Most links are dropped because they fell silent, and the cause may have hit the sockets too.
    this.#room.meetingPoints.probe();
  }

  /** STUN and TURN servers that the meeting points have named. */
  iceServers(): readonly RTCIceServer[] {
    return this.#room.meetingPoints.iceServers();
  }

  /** See `MeetingPoints.setServers`. */
  setServers(urls: readonly string[], wanted: number): void {
    this.#room.meetingPoints.setServers(urls, wanted);
  }

  /** The addresses of the signaling servers that answer. */
  servers(): readonly string[] {
    return this.#room.meetingPoints.servers();
  }

  /** See `MeetingPoints.askMailbox`. */
  askMailbox(server: string, request: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#room.meetingPoints.askMailbox(server, request);
  }

  /** To a session in the room, linked or not. */
  sendNote(to: LinkId, text: string): void {
    this.#room.sendSignal(to, { dial: '', data: { type: 'note', text } });
  }

  dial(session: LinkId): void {
    this.#dialer.wanted(session, performance.now());
    this.tick();
  }

  subscribe(notify: (event: TransportEvent) => void): () => void {
    return this.#subscribers.subscribe(notify);
  }

  close(): void {
    this.#closed = true;
    // The goodbyes of tunnels need the sockets.
    this.#connections.close();
    this.#room.close();
    clearTimeout(this.#dialTimer);
    clearTimeout(this.#dueTimer);
    this.#subscribers.clear();
  }

  // ── What passes ────────────────────────────────────────────────────────────────────────────────

  traffic(linkId: LinkId): Traffic | undefined {
    return this.#framed.traffic(linkId);
  }
  /** Undefined if the link is not up. */
  routeOf(linkId: LinkId): Route | undefined {
    return this.#connections.routeOf(linkId);
  }
  /** The Worker has sent this frame on the link's outbox lane. */
  leftOnOutbox(linkId: LinkId, frame: Uint8Array): void {
    this.#framed.leftBeside(linkId, frame.length);
  }

  // ── Without a server ───────────────────────────────────────────────────────────────────────────

  /** Links from two codes that people carry. `make` is called once. */
  nearby(make: (ports: NearbyPorts) => NearbyLinks): NearbyLinks {
    return this.#connections.nearby(make, peer => this.routeOf(peer) !== undefined && !this.#isCutOff(peer));
  }

  // ── Levers ─────────────────────────────────────────────────────────────────────────────────────

  /**
   * Starts signaling; after that it is the network switch of the tab. While off, nothing passes in
   * either direction, except on local and nearby links.
   */
  setOnline(online: boolean): void {
    this.#isOnline = online;
    this.conditioner.setOnline(online || this.#isLocalOn);
    this.#room.setOnline(online);
    if (online) return;
    this.#discardUnsent(this.#connections.peers().filter(peer => !this.#isLocalOn || this.#isCutOff(peer)));
    this.#connections.giveUpAll('switched off', this.#isLocalOn);
  }

  /**
   * The switch of the links to this browser's other tabs and to nearby devices, which need no internet. Call it
   * before `setOnline`.
   */
  setLocal(isOn: boolean): void {
    this.#isLocalOn = isOn;
    this.#connections.setLocal(isOn);
  }
  /** The switch is on, but this link needs a network and the browser has none. Its frames are lost. */
  #isCutOff(linkId: LinkId): boolean {
    if (this.#isOnline || !this.#isLocalOn) return false;
    return this.routeOf(linkId) !== 'local' && !this.#connections.isNearby(linkId);
  }

  /** The device may have another address now. Sockets and links that stay silent are replaced (NET45). */
  checkLinks(): void {
    this.#check.begin(performance.now());
    this.#room.meetingPoints.probe(socketAnswerMs);
  }

  /**
   * The switch of one link. When it goes on again, a link that was given up meanwhile is dialled at
   * once.
   */
  setLink(linkId: LinkId, on: boolean): void {
    this.conditioner.set(linkId, 'both', { cut: !on });
    if (!on) this.#discardUnsent([linkId]);
    if (on) this.#dialer.hurry(performance.now(), linkId);
    this.tick();
  }

  /**
   * Discards what has not left yet, here or in the Worker: everything that is sent while a link is
   * off is lost.
   */
  #discardUnsent(linkIds: readonly LinkId[]): void {
    this.#config.outbox.recall(linkIds);
    for (const linkId of linkIds) this.#connections.open(linkId)?.discardQueue();
  }

  /**
   * Call about four times a second. It redials, gives up attempts, and expires unfinished messages.
   */
  tick(): void {
    if (this.#closed) return;
    const nowMs = performance.now();
    if (this.#check.hasSlept(nowMs, Date.now())) this.checkLinks();
    else if (this.#check.areAllSilent(nowMs)) this.#room.meetingPoints.probe(linkAnswerMs, linkAnswerMs);
    for (const peer of this.#check.failed(nowMs)) this.#redial(peer, nowMs);
    this.#framed.expire(nowMs);
    if (!this.#isOnline) this.#connections.preferLocal();
    this.#connections.tick(nowMs);
    this.#room.tick(nowMs);
    this.#connections.dialDue(nowMs);
    this.#deliverDue();
  }

  /** Without a server the link could not be made again, so it keeps its chance to recover. */
  #redial(peer: LinkId, nowMs: number): void {
    if (!this.#room.meetingPoints.has(peer)) return;
    this.#connections.end(peer, 'silent');
    this.#dialer.hurry(nowMs, peer);
  }

  #noteLife(peer: LinkId): void {
    const route = this.routeOf(peer);
    if (route !== undefined && route !== 'local') this.#check.received(peer, performance.now());
  }

  #up(peer: LinkId, replicaId: ReplicaId): void {
    this.#noteLife(peer);
    this.#framed.opened(peer);
    this.#room.linkUp(peer, replicaId, older => {
      this.#connections.end(older, 'replaced');
    });
    this.#notify({
      type: 'link-up',
      linkId: peer,
      replicaId,
      ...(this.#connections.isNearby(peer) && { isNearby: true }),
    });
  }

  #down(peer: LinkId, reason: string): void {
    this.#check.forget(peer);
    this.#framed.closed(peer);
    this.#room.linkDown(peer);
    this.#notify({ type: 'link-down', linkId: peer, reason });
  }

  // ── What the conditioner holds ─────────────────────────────────────────────────────────────────

  #scheduleDue(): void {
    const dueMs = this.#framed.nextDueMs();
    if (dueMs === undefined || this.#dueTimer !== undefined) return;
    this.#dueTimer = setTimeout(
      () => {
        this.#dueTimer = undefined;
        this.#deliverDue();
      },
      Math.max(1, dueMs - performance.now()),
    );
  }

  #deliverDue(): void {
    this.#framed.deliverDue(performance.now());
    this.#scheduleDue();
  }

  #notify(event: TransportEvent): void {
    this.#subscribers.notify(event);
  }
}
