/**
 * The Transport port on WebRTC: links between the peers in one room, or all links if there are few
 * peers (dialer.ts). Peers meet through the signaling server and then no longer need it. The
 * conditioner sits between the channels and the listener. So "cut this link" is the same lever for
 * the app, the tests and the simulator (framed-links.ts). Where no direct link comes about, one
 * through the server stands in until it does (relayed-links.ts).
 *
 * The file is long because every event of the port comes through here; files beside it do the work.
 */
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { linksMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import { Counters } from '../../base/trace.ts';
import type { Conditioner } from '../conditioner.ts';
import { Dialer, type DialStep } from '../dialer.ts';
import { FramedLinks, type Traffic } from '../framed-links.ts';
import { anyone, type PastedDone, type PastedText } from '../pasted.ts';
import { isIntroductionWord } from '../introduction-words.ts';
import { Introductions, type IntroductionEffect } from '../introductions.ts';
import { Sessions } from '../sessions.ts';
import { askToDial, isKeyShare, readSignalData, type Signal } from '../signals.ts';
import type { Lane, LinkId, SendResult, Transport, TransportEvent } from '../transport.ts';
import type { Carrier, CarrierEvents } from './carrier.ts';
import { MeetingPoints } from './meeting-points.ts';
import { PastedLinks, type DirectLink, type Meeting } from './pasted-links.ts';
import { PeerLink } from './peer-link.ts';
import type { Platform } from './platform.ts';
import { ProvenLink, type LinkIdentity, type ProvenLinkEvents } from './proven-link.ts';
import { RelayedLinks, type RelayConfig, type RelayedLink } from './relayed-links.ts';
import type { RelayedCarrier } from './relay/relayed-carrier.ts';
import type { SealedSignals } from './sealed-signals.ts';

export interface MeshConfig {
  readonly platform: Platform;
  /** Addresses of signaling servers; all are used at once, until `setServers` says otherwise. */
  readonly signalingUrls: readonly string[];
  readonly topic: string;
  readonly signals: SealedSignals;
  /**
   * With this, our end proves itself on every link. Until it is there, channels open but no link
   * comes up.
   */
  readonly identity: LinkIdentity | Promise<LinkIdentity>;
  readonly random: Random;
  /** The seed for the conditioner's draws. */
  readonly seed: number;
  readonly outbox: OutboxCarrier;
  /** Without it no link goes through the server. */
  readonly relay?: RelayConfig;
  /**
   * Our session's id, 32 hex digits. It decides who dials whom. Only tests set it; otherwise it is
   * drawn.
   */
  readonly self?: LinkId;
}

/** Sends on the outbox lanes. */
export interface OutboxCarrier {
  /**
   * `lend` gives away the sending end of a link's outbox lane. Call it once, now or later, and
   * transfer the channel in the same turn or leave it. Undefined if the link is gone.
   */
  adopt(linkId: LinkId, lend: () => RTCDataChannel | undefined): void;
  /** A relayed link's outbox lane leads to this port, until it is called without one. */
  divert?(linkId: LinkId, port: MessagePort | undefined): void;
  /** These links were switched off: do not send what has not left yet. */
  recall(linkIds: readonly LinkId[]): void;
}

/** `slowed`: relayed, and held up by the server's limits. */
export type Route = 'direct' | 'relayed' | 'slowed';

export class Mesh implements Transport {
  /** Frames, signals and server messages that were malformed or dropped, by reason. */
  readonly refusals = new Counters();
  readonly #framed: FramedLinks;
  /** Our name in the room, and the name of our end of every link. */
  readonly self: LinkId;
  readonly #config: MeshConfig;
  readonly #meeting: MeetingPoints;
  readonly #dialer: Dialer;
  /** Direct links, and attempts at them. */
  readonly #links = new Map<LinkId, DirectLink>();
  readonly #relayed: RelayedLinks;
  readonly #sessions = new Sessions();
  readonly #introductions: Introductions;
  readonly #pasted: PastedLinks;
  readonly #subscribers = new Set<(event: TransportEvent) => void>();
  /** Sessions that we have reported as ones that can be dialled. */
  readonly #met = new Set<LinkId>();
  /** Sessions that are this very replica: copies of our store, running elsewhere. */
  readonly #copies = new Set<LinkId>();
  #online = true;
  #signalWork: Promise<void> = Promise.resolve();
  #dueTimer: ReturnType<typeof setTimeout> | undefined;
  #closed = false;

  constructor(config: MeshConfig) {
    this.#config = config;
    this.self = config.self ?? toHex(crypto.getRandomValues(new Uint8Array(16)));
    this.#framed = new FramedLinks(config.seed, {
      carry: (linkId, lane, frames) => this.#open(linkId)?.send(lane, frames) === true,
      message: (linkId, lane, bytes) => {
        if (isIntroductionWord(bytes))
          this.#introduced(this.#introductions.received(linkId, bytes, performance.now()));
        else this.#notify({ type: 'message', linkId, lane, bytes });
      },
      part: linkId => {
        this.#notify({ type: 'alive', linkId });
      },
      refusals: this.refusals,
    });
    this.#dialer = new Dialer(this.self, config.random);
    this.#introductions = new Introductions(this.self, config.random);
    this.#pasted = new PastedLinks({
      self: this.self,
      signals: config.signals,
      make: meeting => this.#make(meeting, () => undefined),
      adopt: (meeting, link) => {
        this.#adopt(meeting, link);
      },
      isLinked: peer => this.#links.get(peer)?.isOpen === true,
      nowMs: () => performance.now(),
    });
    const { platform, signalingUrls: urls, topic, random } = config;
    this.#relayed = new RelayedLinks(config.relay, {
      self: this.self,
      topic,
      random,
      serversOf: peer => (this.#links.get(peer)?.isOpen === true ? [] : this.#meeting.servers(peer)),
      signal: (peer, dial, data) => {
        this.#sendSignal(peer, { dial, data });
      },
      prove: (peer, make) => this.#makeRelayed(peer, make),
      dialDirect: peer => {
        this.#dialer.wanted(peer, performance.now());
      },
      refused: reason => {
        this.refusals.add(reason);
      },
    });
    const { openSocket } = platform;
    this.#meeting = new MeetingPoints(
      { urls, topic, self: this.self, random, openSocket },
      {
        refused: reason => {
          this.refusals.add(reason);
        },
        state: state => {
          this.#notify({ type: 'signaling', state });
        },
        present: peer => {
          this.#meet(peer);
          this.tick();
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

  /** The levers of each link. */
  get conditioner(): Conditioner {
    return this.#framed.conditioner;
  }

  // ── Transport ─────────────────────────────────────────────────────────────────────────────────────────────

  send(linkId: LinkId, lane: Lane, bytes: Uint8Array): SendResult {
    if (this.#open(linkId) === undefined) return { ok: false, reason: 'closed' };
    const sent = this.#framed.send(linkId, lane, bytes, performance.now());
    this.#scheduleDue();
    return sent;
  }

  /**
   * Whether a message sent on this link now leaves at once and unchanged, so the outbox lane may
   * carry it.
   */
  isClear(linkId: LinkId): boolean {
    const route = this.routeOf(linkId);
    return route !== undefined && route !== 'slowed' && this.conditioner.isClear(linkId, 'out');
  }

  drop(linkId: LinkId, reason: string): void {
    this.#close(linkId, reason);
    // Most links are dropped because they fell silent, and the cause may have hit the sockets too.
    this.#meeting.probe();
  }

  /** STUN and TURN servers that the meeting points have named. */
  iceServers(): readonly RTCIceServer[] {
    return this.#meeting.iceServers();
  }

  /** See `MeetingPoints.setServers`. */
  setServers(urls: readonly string[], wanted: number): void {
    this.#meeting.setServers(urls, wanted);
  }

  /** The addresses of the signaling servers that answer. */
  servers(): readonly string[] {
    return this.#meeting.servers();
  }

  dial(session: LinkId): void {
    this.#dialer.wanted(session, performance.now());
    this.tick();
  }

  subscribe(notify: (event: TransportEvent) => void): () => void {
    this.#subscribers.add(notify);
    return () => this.#subscribers.delete(notify);
  }

  close(): void {
    this.#closed = true;
    this.#meeting.close();
    this.#pasted.close();
    this.#relayed.close();
    for (const link of [...this.#links.values()]) link.close('closed');
    clearTimeout(this.#dueTimer);
    this.#subscribers.clear();
  }

  // ── What passes ───────────────────────────────────────────────────────────────────────────────────────────

  traffic(linkId: LinkId): Traffic | undefined {
    return this.#framed.traffic(linkId);
  }
  /** Undefined if the link is not up. */
  routeOf(linkId: LinkId): Route | undefined {
    const relayed = this.#relayed.get(linkId);
    if (relayed?.isOpen === true) return relayed.carrier.isSlowed ? 'slowed' : 'relayed';
    return this.#open(linkId) && 'direct';
  }
  /** The Worker has sent this frame on the link's outbox lane. */
  leftOnOutbox(linkId: LinkId, frame: Uint8Array): void {
    this.#framed.leftBeside(linkId, frame.length);
  }
  /** The other peers that this one last said it has links with. */
  neighboursOf(linkId: LinkId): ReadonlySet<LinkId> {
    return this.#introductions.wordOf(linkId);
  }

  // ── Without a server ──────────────────────────────────────────────────────────────────────────────────────

  /**
   * A text for somebody who has the space's link: an offer to connect. Undefined if none can be
   * made.
   */
  offerText(): Promise<string | undefined> {
    return this.#pasted.offer();
  }
  /** The answer to an offer that we were given, to give back. */
  answerText(offer: string): Promise<PastedText> {
    return this.#pasted.answer(offer);
  }
  /** Takes the answer to our last offer. */
  acceptText(answer: string): Promise<PastedDone> {
    return this.#pasted.accept(answer);
  }

  // ── Levers ────────────────────────────────────────────────────────────────────────────────────────────────

  /**
   * Starts signaling; after that it is the network switch of the tab. While off, nothing passes in
   * either direction.
   */
  setOnline(online: boolean): void {
    this.#online = online;
    this.conditioner.setOnline(online);
    this.#meeting.setOnline(online);
    if (online) {
      this.#dialer.hurry(performance.now());
      for (const peer of this.#introductions.known()) this.#meet(peer);
    } else {
      this.#takeBack([...this.#links.keys(), ...this.#relayed.peers()]);
      for (const peer of [...this.#links.keys()]) this.#giveUp(peer, 'switched off');
      this.#dialer.clear();
    }
  }

  /**
   * The switch of one link. When it goes on again, a link that was given up meanwhile is dialled at
   * once.
   */
  setLink(linkId: LinkId, on: boolean): void {
    this.conditioner.set(linkId, 'both', { cut: !on });
    if (!on) this.#takeBack([linkId]);
    if (on) this.#dialer.hurry(performance.now(), linkId);
    this.tick();
  }

  /**
   * Discards what has not left yet, here or in the Worker: everything that is sent while a link is
   * off is lost.
   */
  #takeBack(linkIds: readonly LinkId[]): void {
    this.#config.outbox.recall(linkIds);
    for (const linkId of linkIds) this.#open(linkId)?.discardQueue();
  }

  /**
   * Call about four times a second. It redials, gives up attempts, and expires unfinished messages.
   */
  tick(): void {
    if (this.#closed) return;
    const nowMs = performance.now();
    this.#framed.expire(nowMs);
    for (const link of [...this.#links.values()]) link.tick(nowMs);
    this.#introduced(this.#introductions.tick(nowMs));
    for (const session of this.#met) if (!this.#reachable(session)) this.#noLonger(session);
    for (const session of this.#copies) if (!this.#reachable(session)) this.#copied(session, false);
    this.#pasted.tick();
    if (this.#online) for (const step of this.#dialer.due(nowMs)) this.#take(step);
    const unreached = this.#dialer.unreached().filter(peer => this.#links.get(peer)?.carrier.hasWay !== true);
    this.#relayed.tick(nowMs, unreached);
    this.#deliverDue();
  }

  /**
   * Ends an attempt that has not opened. Once we stop dialling a peer, nobody watches the attempt,
   * and it would stay for ever.
   */
  #giveUp(peer: LinkId, reason: string): void {
    const link = this.#links.get(peer);
    if (link?.isOpen === false) link.close(reason);
  }

  #take(step: DialStep): void {
    if (step.type === 'give-up') this.#giveUp(step.peer, 'no answer');
    else if (step.type === 'ask') this.#sendSignal(step.peer, { dial: '', data: askToDial });
    else if (this.#links.size < linksMax)
      this.#connect(step.peer, toHex(crypto.getRandomValues(new Uint8Array(8))), true);
    // Names cost nothing, but connections do. We try again when its wait is over.
    else this.refusals.add('dial: crowd');
  }

  // ── Signaling ─────────────────────────────────────────────────────────────────────────────────────────────

  /** The server or a peer says that somebody is there. */
  #meet(peer: LinkId): void {
    if (!this.#online || this.#sessions.isOld(peer) || this.#copies.has(peer) || !this.#reachable(peer))
      return;
    this.#dialer.present(peer, performance.now());
    if (this.#met.has(peer)) return;
    this.#met.add(peer);
    this.#notify({ type: 'met', session: peer, isMet: true });
  }
  #noLonger(session: LinkId): void {
    if (this.#met.delete(session)) this.#notify({ type: 'met', session, isMet: false });
  }
  /**
   * We have nothing to say to a copy, so we do not dial it again. The room shows how long it stays.
   */
  #copied(session: LinkId, isThere: boolean): void {
    if (this.#copies.has(session) === isThere) return;
    if (isThere) this.#copies.add(session);
    else this.#copies.delete(session);
    this.#notify({ type: 'copy', session, isThere });
  }
  #reachable(peer: LinkId): boolean {
    return this.#meeting.has(peer) || this.#introductions.knows(peer);
  }

  /** Nobody that we hear from is with it any more. */
  #leave(peer: LinkId): void {
    this.#giveUp(peer, 'left');
    this.#dialer.absent(peer);
    this.#noLonger(peer);
  }

  #introduced(effects: readonly IntroductionEffect[]): void {
    for (const effect of effects) {
      switch (effect.type) {
        case 'send':
          this.send(effect.linkId, 'data', effect.bytes);
          break;
        case 'signal':
          this.#inOrder(() => this.#openSignal(effect.from, effect.body));
          break;
        case 'known':
          this.#meet(effect.peer);
          break;
        case 'forgotten':
          if (!this.#meeting.has(effect.peer)) this.#leave(effect.peer);
          break;
        case 'refuse':
          this.refusals.add(`introduction: ${effect.reason}`);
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
    const opened = await this.#config.signals.open(from, this.self, body);
    if (this.#closed || !this.#online) return;
    if (opened.ok) this.#opened(from, opened.signal);
    else this.refusals.add(`signal: ${opened.reason}`);
  }

  #opened(from: LinkId, { dial, data }: Signal): void {
    if (this.#sessions.isOld(from)) {
      this.refusals.add('signal: old-session');
      return;
    }
    if (data === askToDial) {
      if (this.#links.get(from)?.isOpen === true) this.#links.get(from)?.close('asked to redial');
      this.#meet(from);
      this.#dialer.hurry(performance.now(), from);
      this.tick();
      return;
    }
    if (isKeyShare(data)) {
      this.#relayed.signal(from, dial, data);
      return;
    }
    if (data.type === 'offer' && this.#links.get(from)?.carrier.dial !== dial) {
      if (!this.#links.has(from) && this.#links.size >= linksMax) {
        this.refusals.add('signal: crowd');
        return;
      }
      this.#connect(from, dial, false);
    }
    const link = this.#links.get(from)?.carrier;
    const refused = link?.dial === dial ? link.signal(data) : 'stale';
    if (refused !== undefined) this.refusals.add(`signal: ${refused}`);
  }

  #sendSignal(to: LinkId, signal: Signal): void {
    this.#inOrder(async () => {
      const body = await this.#config.signals.seal(this.self, to, signal);
      if (this.#meeting.has(to)) this.#meeting.send(to, body);
      else this.#introduced(this.#introductions.signal(to, body));
    });
  }

  // ── Connections ───────────────────────────────────────────────────────────────────────────────────────────

  /** The link that is up. There is at most one, since a direct link ends a relayed one. */
  #open(peer: LinkId): DirectLink | RelayedLink | undefined {
    return [this.#relayed.get(peer), this.#links.get(peer)].find(link => link?.isOpen);
  }

  /** Ends the link to this peer, and every attempt. */
  #close(peer: LinkId, reason: string): void {
    this.#relayed.get(peer)?.close(reason);
    this.#links.get(peer)?.close(reason);
  }

  #connect(peer: LinkId, dial: string, initiator: boolean): void {
    this.#links.get(peer)?.close('redialled');
    this.#dialer.dialling(peer, performance.now());
    const meeting = { peer, dial, initiator };
    const signal = (data: unknown): void => {
      const known = readSignalData(data);
      if (known !== undefined) this.#sendSignal(peer, { dial, data: known });
    };
    try {
      this.#adopt(meeting, this.#make(meeting, signal));
    } catch {
      // A policy or an extension forbids connections. A relayed link may still be made.
      this.refusals.add('dial: no WebRTC');
      this.#dialer.closed(peer, this.#isWanted(peer), performance.now());
    }
  }

  #adopt({ peer }: Meeting, link: DirectLink): void {
    this.#links.get(peer)?.close('redialled');
    this.#links.set(peer, link);
  }

  /** A link that belongs to nobody yet. `meeting.peer` may change until the link is adopted. */
  #make(meeting: Meeting, signal: (data: unknown) => void): DirectLink {
    const { dial, initiator } = meeting;
    const { makePeer } = this.#config.platform;
    const config = { dial, initiator, iceServers: this.#meeting.iceServers(), makePeer };
    const link = this.#prove(meeting, events => new PeerLink(config, { ...events, signal }), {
      up: () => {
        this.#dialer.opened(meeting.peer);
        this.#relayed.get(meeting.peer)?.close('direct');
      },
      closed: reason => {
        if (this.#links.get(meeting.peer) !== link) return;
        this.#links.delete(meeting.peer);
        this.#introductions.reroute(meeting.peer);
        this.#dialer.closed(meeting.peer, this.#isWanted(meeting.peer), performance.now());
        if (reason !== undefined) this.#down(meeting.peer, reason);
      },
    });
    // The outbox is handed over once, and under a name. An end whose name is not known yet sends
    // everything on the data lane.
    if (meeting.peer !== anyone) this.#config.outbox.adopt(meeting.peer, () => link.carrier.lendOutbox());
    return link;
  }

  #makeRelayed(peer: LinkId, make: (events: CarrierEvents) => RelayedCarrier): RelayedLink {
    const { outbox } = this.#config;
    const link = this.#prove({ peer }, make, {
      up: () => outbox.divert?.(peer, link.carrier.lendOutbox()),
      closed: reason => {
        this.#relayed.ended(peer, reason !== undefined);
        if (reason === undefined) return;
        // What waits for the disk must not leave on a direct link that is not proven yet.
        outbox.recall([peer]);
        outbox.divert?.(peer, undefined);
        if (this.#links.get(peer)?.isOpen !== true) {
          // The network may be another one now, so dialling begins afresh, as after any link.
          this.#giveUp(peer, reason);
          this.#dialer.opened(peer);
          this.#dialer.closed(peer, this.#isWanted(peer), performance.now());
        }
        this.#down(peer, reason);
      },
    });
    return link;
  }

  /** `own.up` runs before the layer above hears of the link. `own.closed` has no reason if it never did. */
  #prove<Under extends Carrier>(
    meeting: Pick<Meeting, 'peer'>,
    make: (events: CarrierEvents) => Under,
    own: { readonly up: () => void; readonly closed: (reason: string | undefined) => void },
  ): ProvenLink<Under> {
    let isUp = false;
    const events: ProvenLinkEvents = {
      open: ({ replicaId }) => {
        own.up();
        isUp = true;
        this.#up(meeting.peer, replicaId);
      },
      copied: () => {
        this.#copied(meeting.peer, true);
      },
      refused: reason => {
        this.refusals.add(`handshake: ${reason}`);
      },
      misreceipted: () => {
        this.refusals.add('frame: receipt');
      },
      frame: (lane, frame) => {
        this.#framed.arrived(meeting.peer, lane, frame, performance.now());
        this.#scheduleDue();
      },
      drained: () => {
        this.#notify({ type: 'drained', linkId: meeting.peer });
      },
      closed: reason => {
        own.closed(isUp ? reason : undefined);
      },
    };
    return new ProvenLink(this.#config.identity, events, make);
  }

  #up(peer: LinkId, replicaId: ReplicaId): void {
    this.#framed.opened(peer);
    const older = this.#sessions.proven(peer, replicaId);
    if (older !== undefined) {
      this.#meeting.forget(older);
      this.#dialer.absent(older);
      this.#noLonger(older);
      this.#close(older, 'replaced');
    }
    this.#introductions.linkUp(peer, performance.now());
    this.#notify({ type: 'link-up', linkId: peer, replicaId });
  }

  #down(peer: LinkId, reason: string): void {
    this.#framed.closed(peer);
    this.#sessions.ended(peer);
    this.#introduced(this.#introductions.linkDown(peer));
    this.#notify({ type: 'link-down', linkId: peer, reason });
  }

  #isWanted(peer: LinkId): boolean {
    return !this.#sessions.isOld(peer) && !this.#copies.has(peer) && this.#reachable(peer);
  }

  // ── What the conditioner holds ────────────────────────────────────────────────────────────────────────────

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
    for (const notify of [...this.#subscribers]) notify(event);
  }
}
