/**
 * Who can be dialled, and the encrypted signals to and from them. A peer is in the room while a signaling
 * server (meeting-points.ts) or a neighbour (../introductions.ts) lists it. Its signals take the same way.
 * The room notifies the dialer of who comes and goes; it makes no link itself.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { Counters } from '../../base/trace.ts';
import type { Dialer } from '../dialer.ts';
import { Introductions, type IntroductionEffect } from '../introductions.ts';
import { Sessions } from '../sessions.ts';
import type { Signal } from '../signals.ts';
import type { LinkId, OtherVersion, TransportEvent } from '../transport.ts';
import { MeetingPoints } from './meeting-points.ts';
import type { MeshConfig } from './mesh-config.ts';
import type { EncryptedSignals } from './encrypted-signals.ts';
import type { Pipe } from './tunnel/pipe.ts';

/** Making a connection takes the thread longer than a tunnel takes to sync, so the tunnel goes first (NET167). */
export const directAfterMs = 250;

export interface RoomEvents {
  readonly notify: (event: TransportEvent) => void;
  /** A server has named a peer. */
  readonly arrived: () => void;
  /** A socket has fallen silent, and is being replaced. */
  readonly socketSilent: () => void;
  readonly left: (peer: LinkId) => void;
  /** Opened, and from a session that is not known to be old. */
  readonly signal: (from: LinkId, signal: Signal) => void;
  /** A body for a tunnel, from a session that is not known to be old. */
  readonly frame: (from: LinkId, pipe: Pipe, body: string) => void;
  /** An introduction, for the data lane of this link. */
  readonly send: (linkId: LinkId, bytes: Uint8Array) => void;
}

export class Room {
  readonly meetingPoints: MeetingPoints;
  readonly #self: LinkId;
  readonly #signals: EncryptedSignals;
  readonly #dialer: Dialer;
  readonly #refusals: Counters;
  readonly #events: RoomEvents;
  readonly #mayRelay: boolean;
  readonly #sessions = new Sessions();
  readonly #introductions: Introductions;
  /** Sessions that we have reported as ones that can be dialled. */
  readonly #discovered = new Set<LinkId>();
  /** Sessions that are this very replica: copies of our store, running elsewhere. */
  readonly #copies = new Set<LinkId>();
  /** Sessions that speak another protocol version. */
  readonly #otherVersions = new Set<LinkId>();
  /** Tabs of this browser. They are reported like any session, and need no dial. */
  readonly #local = new Set<LinkId>();
  #online = true;
  #signalWork: Promise<void> = Promise.resolve();
  #closed = false;

  constructor(config: MeshConfig, self: LinkId, dialer: Dialer, refusals: Counters, events: RoomEvents) {
    const { signalingUrls: urls, topic, random } = config;
    const { openSocket } = config.platform;
    this.#self = self;
    this.#signals = config.signals;
    this.#dialer = dialer;
    this.#refusals = refusals;
    this.#events = events;
    this.#mayRelay = config.withoutRelay !== true;
    this.#introductions = new Introductions(self, random);
    this.meetingPoints = new MeetingPoints(
      { urls, topic, self, random, openSocket },
      {
        refused: reason => {
          refusals.add(reason);
        },
        state: state => {
          events.notify({ type: 'signaling', state });
        },
        joining: server => events.notify({ type: 'joining', server }),
        silent: events.socketSilent,
        present: peers => {
          for (const peer of peers) this.connect(peer);
          events.arrived();
        },
        frame: (from, pipe, body) => {
          if (this.#mayRelay && !this.#sessions.isOld(from)) events.frame(from, pipe, body);
        },
        absent: peer => {
          // Runs after its signals, since the last of them may still be opening: otherwise an offer
          // would be answered to nobody.
          this.#inOrder(() => {
            if (!this.#reachable(peer)) this.#leave(peer);
          });
        },
        signal: (from, body) => {
          this.#inOrder(() => this.#openSignal(from, body));
        },
      },
    );
  }

  get isOnline(): boolean {
    return this.#online;
  }

  setOnline(online: boolean): void {
    this.#online = online;
    this.meetingPoints.setOnline(online);
    if (!online) return;
    this.#dialer.hurry(performance.now());
    for (const peer of this.#introductions.known()) this.connect(peer);
  }

  tick(nowMs: number): void {
    this.#introduced(this.#introductions.tick(nowMs));
    for (const session of this.#discovered)
      if (!this.#reachable(session) && !this.#local.has(session)) this.#noLonger(session);
    for (const session of this.#copies) if (!this.#reachable(session)) this.copied(session, false);
    for (const session of this.#otherVersions) {
      if (this.#reachable(session) || this.#local.has(session)) continue;
      this.#otherVersions.delete(session);
      this.#events.notify({ type: 'other-version', session, peer: undefined });
    }
  }

  close(): void {
    this.#closed = true;
    this.meetingPoints.close();
  }

  // ── What links tell ───────────────────────────────────────────────────────────────────────────

  /** `end` closes the links of the replica's older session, if it had one. */
  linkUp(peer: LinkId, replicaId: ReplicaId, end: (older: LinkId) => void): void {
    const older = this.#sessions.proven(peer, replicaId);
    if (older !== undefined) {
      this.meetingPoints.forget(older);
      this.#dialer.absent(older);
      this.#noLonger(older);
      end(older);
    }
    this.#introductions.linkUp(peer, performance.now());
  }

  linkDown(peer: LinkId): void {
    this.#sessions.ended(peer);
    this.#introduced(this.#introductions.linkDown(peer));
  }

  /** A direct link or an attempt has ended: the next signals to this peer take another way. */
  reroute(peer: LinkId): void {
    this.#introductions.reroute(peer);
  }

  /** An introduction has come on this link. */
  received(linkId: LinkId, bytes: Uint8Array): void {
    this.#introduced(this.#introductions.received(linkId, bytes, performance.now()));
  }

  // ── Peers and their signals ───────────────────────────────────────────────────────────────────

  /** The server or a peer reports that this peer is there. */
  connect(peer: LinkId): void {
    if (!this.#online || !this.isWanted(peer)) return;
    this.#dialer.present(peer, performance.now() + (this.pipeTo(peer) === undefined ? 0 : directAfterMs));
    this.#discover(peer);
  }
  pipeTo(peer: LinkId): Pipe | undefined {
    return this.#mayRelay ? this.meetingPoints.pipeTo(peer) : undefined;
  }
  setLocal(peer: LinkId, isPresent: boolean): void {
    if (isPresent) {
      this.#local.add(peer);
      this.#discover(peer);
    } else this.#local.delete(peer);
  }
  #discover(peer: LinkId): void {
    if (this.#discovered.has(peer) || this.#otherVersions.has(peer)) return;
    this.#discovered.add(peer);
    this.#events.notify({ type: 'met', session: peer, isMet: true });
  }
  #noLonger(session: LinkId): void {
    if (this.#discovered.delete(session)) this.#events.notify({ type: 'met', session, isMet: false });
  }
  /** We have nothing to send to a copy, so we do not dial it again. The room shows how long it stays. */
  copied(session: LinkId, isThere: boolean): void {
    if (this.#copies.has(session) === isThere) return;
    if (isThere) this.#copies.add(session);
    else this.#copies.delete(session);
    this.#events.notify({ type: 'copy', session, isThere });
  }
  /** It is not dialled again, and nobody waits for it. Its own offers are answered, so it learns our version. */
  refuseVersion(session: LinkId, peer: OtherVersion): void {
    if (this.#otherVersions.has(session)) return;
    this.#otherVersions.add(session);
    this.#events.notify({ type: 'other-version', session, peer });
    this.#noLonger(session);
  }
  hasOtherVersion(session: LinkId): boolean {
    return this.#otherVersions.has(session);
  }
  #reachable(peer: LinkId): boolean {
    return this.meetingPoints.has(peer) || this.#introductions.knows(peer);
  }

  /** No server and no neighbour lists it any more. */
  #leave(peer: LinkId): void {
    this.#events.left(peer);
    this.#dialer.absent(peer);
    if (!this.#local.has(peer)) this.#noLonger(peer);
  }

  #introduced(effects: readonly IntroductionEffect[]): void {
    for (const effect of effects) {
      switch (effect.type) {
        case 'send':
          this.#events.send(effect.linkId, effect.bytes);
          break;
        case 'signal':
          this.#inOrder(() => this.#openSignal(effect.from, effect.body));
          break;
        case 'known':
          this.connect(effect.peer);
          break;
        case 'forgotten':
          if (!this.meetingPoints.has(effect.peer)) this.#leave(effect.peer);
          break;
        case 'refuse':
          this.#refusals.add(`introduction: ${effect.reason}`);
          break;
      }
    }
  }

  /**
   * One at a time and in order: WebCrypto's answers may overtake each other, but sequences must
   * rise.
   */
  #inOrder(work: () => Promise<void> | void): void {
    this.#signalWork = this.#signalWork.then(work, work);
  }

  async #openSignal(from: LinkId, body: string): Promise<void> {
    const opened = await this.#signals.open(from, this.#self, body);
    if (this.#closed || !this.#online) return;
    if (!opened.ok) this.#refusals.add(`signal: ${opened.reason}`);
    else if (this.#sessions.isOld(from)) this.#refusals.add('signal: old-session');
    else this.#events.signal(from, opened.signal);
  }

  sendSignal(to: LinkId, signal: Signal): void {
    this.#inOrder(async () => {
      const body = await this.#signals.encrypt(this.#self, to, signal);
      if (this.meetingPoints.has(to)) this.meetingPoints.send(to, body);
      else this.#introduced(this.#introductions.signal(to, body));
    });
  }

  isWanted(peer: LinkId): boolean {
    const isRefused = this.#sessions.isOld(peer) || this.#copies.has(peer) || this.#otherVersions.has(peer);
    return !isRefused && this.#reachable(peer);
  }
}
