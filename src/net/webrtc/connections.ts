/**
 * Makes the links of a mesh, at most one to each peer. A link begins as a tunnel (tunnel/) where there is a pipe.
 * A direct connection is dialled (../dialer.ts), answered, or made from two codes (nearby-links.ts), and takes
 * over from the tunnel. Each is used only after its own handshake (proven-link.ts).
 */
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { fullMeshMax, linksMax } from '../../base/limits.ts';
import type { Counters } from '../../base/trace.ts';
import type { Dialer, DialStep } from '../dialer.ts';
import { anyone } from '../anyone.ts';
import { askToDial, readSignalData, type Signal } from '../signals.ts';
import type { Lane, LinkId } from '../transport.ts';
import type { Carrier, CarrierEvents } from './carrier.ts';
import type { MeshConfig } from './mesh-config.ts';
import type { NearbyLinks, NearbyPorts } from './nearby-links.ts';
import { PeerLink } from './peer-link.ts';
import { ProvenLink, type ProvenLinkEvents } from './proven-link.ts';
import type { Room } from './room.ts';
import { LocalRoom } from './local-room.ts';
import { decodeResent } from './tunnel/messages.ts';
import type { Tunnel } from './tunnel/tunnel.ts';
import { Tunnels, type TunnelLink } from './tunnel/tunnels.ts';

/** `slowed`: relayed, and held up by the server's limits. `local`: to a tab of this browser. */
export type Route = 'direct' | 'relayed' | 'slowed' | 'local';

/** In a crowd, membership chooses the links. A tab of this browser that no server lists after this has no server. */
const listedWithinMs = 3_000;

export type DirectLink = ProvenLink<PeerLink>;

/** `refused`: the handshake has failed. */
export type AttemptOutcome = 'up' | 'unreachable' | 'other-version' | 'refused';

/** A link whose other end may not be known yet. */
export interface Attempt {
  peer: LinkId;
  readonly dial: string;
  readonly initiator: boolean;
  /** Only for a link from codes. The first call has the outcome. */
  readonly report?: (outcome: AttemptOutcome) => void;
}

export interface ConnectionEvents {
  readonly up: (peer: LinkId, replicaId: ReplicaId) => void;
  readonly down: (peer: LinkId, reason: string) => void;
  readonly rerouted: (peer: LinkId) => void;
  readonly frame: (peer: LinkId, lane: Lane, frame: Uint8Array) => void;
  readonly drained: (peer: LinkId) => void;
  /** A peer has asked to be dialled, which should not wait for the next tick. */
  readonly hurried: () => void;
  readonly note: (from: LinkId, text: string) => void;
}

export class Connections {
  readonly tunnels: Tunnels;
  readonly #self: LinkId;
  readonly #config: MeshConfig;
  readonly #dialer: Dialer;
  readonly #room: Room;
  readonly #refusals: Counters;
  readonly #events: ConnectionEvents;
  /** Direct links, and attempts at them. */
  readonly #links = new Map<LinkId, DirectLink>();
  readonly #local: LocalRoom | undefined;
  /** The links that were made from codes. */
  readonly #fromCodes = new WeakSet<DirectLink>();
  #nearby: NearbyLinks | undefined;

  constructor(
    config: MeshConfig,
    self: LinkId,
    dialer: Dialer,
    room: Room,
    refusals: Counters,
    events: ConnectionEvents,
  ) {
    this.#config = config;
    this.#dialer = dialer;
    this.#room = room;
    this.#refusals = refusals;
    this.#events = events;
    this.#self = self;
    this.tunnels = new Tunnels({
      self,
      secret: Promise.resolve(config.identity).then(({ authentication }) => authentication),
      random: config.random,
      pipeTo: peer => this.#local?.pipeTo(peer) ?? room.pipeTo(peer),
      hasDirectLink: peer => this.#hasDirectLink(peer),
      hasAnyLink: () => this.peers().some(peer => this.open(peer) !== undefined),
      isCrowd: () => dialer.isCrowd,
      prove: (peer, make, timeouts) => this.#makeTunnel(peer, make, timeouts),
      dialDirect: peer => dialer.wanted(peer, performance.now()),
      refused: reason => refusals.add(reason),
    });
    if (config.hasLocalLinks !== true) return;
    this.#local = new LocalRoom(config.topic, self, {
      present: peer => {
        room.setLocal(peer, true);
        events.hurried();
      },
      absent: peer => room.setLocal(peer, false),
      frame: (from, pipe, body) => this.tunnels.received(from, pipe, body),
    });
  }

  /** Made on first use, by code that loads then. `isLinked`: as in `NearbyPorts`. */
  nearby(make: (ports: NearbyPorts) => NearbyLinks, isLinked: NearbyPorts['isLinked']): NearbyLinks {
    return (this.#nearby ??= make({
      self: this.#self,
      signals: this.#config.signals,
      make: attempt => this.#make(attempt, () => undefined),
      adopt: (attempt, link) => {
        this.end(attempt.peer, 'redialled');
        this.#fromCodes.add(link);
        this.#adopt(attempt, link);
      },
      isLinked,
      note: this.#events.note,
    }));
  }
  /** Whether the link or the attempt is from codes. It needs no more than a local network. */
  isNearby(peer: LinkId): boolean {
    const link = this.#links.get(peer);
    return link !== undefined && this.#fromCodes.has(link);
  }

  #hasDirectLink(peer: LinkId): boolean {
    return this.#links.get(peer)?.isOpen === true;
  }

  /** Whether tabs of this browser are met. */
  setLocal(isOn: boolean): void {
    this.#local?.setOn(isOn);
  }
  /** The browser is offline, so direct links carry nothing. Those to its own tabs give way to local ones. */
  preferLocal(): void {
    for (const peer of this.#local?.peers() ?? []) this.#links.get(peer)?.close('offline');
  }

  /** Peers with which there is a link or an attempt, of any kind. */
  peers(): LinkId[] {
    return [...new Set([...this.#links.keys(), ...this.tunnels.peers()])];
  }

  routeOf(linkId: LinkId): Route | undefined {
    const tunnel = this.tunnels.get(linkId);
    if (tunnel?.isOpen === true) return tunnel.carrier.isSlowed ? 'slowed' : tunnel.carrier.pipe.route;
    return this.open(linkId) && 'direct';
  }

  /** Dials whom it is time to dial, directly or through a tunnel. */
  dialDue(nowMs: number): void {
    this.#nearby?.tick(nowMs);
    if (this.#room.isOnline) for (const step of this.#dialer.due(nowMs)) this.#execute(step);
    this.#local?.tick(nowMs);
    this.tunnels.tick(nowMs, new Set([...this.#dialer.unreached(), ...this.#tabsWithoutServer(nowMs)]));
  }

  /** The dialer knows nothing of these, and all of them are linked. */
  #tabsWithoutServer(nowMs: number): LinkId[] {
    const { meetingPoints } = this.#room;
    const isCrowd = this.#dialer.isCrowd || (this.#local?.peers().length ?? 0) >= fullMeshMax;
    const tabs = this.#local?.peers(isCrowd ? nowMs - listedWithinMs : Infinity) ?? [];
    return tabs.filter(peer => !meetingPoints.has(peer) && !this.#room.hasOtherVersion(peer));
  }

  tick(nowMs: number): void {
    for (const link of [...this.#links.values()]) link.tick(nowMs);
  }

  close(): void {
    this.#nearby?.cancel();
    this.tunnels.close();
    this.#local?.close();
    for (const link of [...this.#links.values()]) link.close('closed');
  }

  giveUpAll(reason: string, sparesNearby: boolean): void {
    for (const peer of [...this.#links.keys()])
      if (!sparesNearby || !this.isNearby(peer)) this.giveUp(peer, reason);
    this.#dialer.clear();
  }

  /**
   * Ends an attempt that has not opened. Once we stop dialling a peer, nobody watches the attempt,
   * and it would stay for ever.
   */
  giveUp(peer: LinkId, reason: string): void {
    const link = this.#links.get(peer);
    if (link?.isOpen === false) link.close(reason);
  }

  #execute(step: DialStep): void {
    if (step.type === 'give-up') this.#timeOut(step.peer);
    else if (step.type === 'ask') this.#room.sendSignal(step.peer, { dial: '', data: askToDial });
    else if (this.#links.size < linksMax)
      this.#connect(step.peer, toHex(crypto.getRandomValues(new Uint8Array(8))), true);
    // Names cost nothing, but connections do. We try again when its wait is over.
    else this.#refusals.add('dial: crowd');
  }

  #timeOut(peer: LinkId): void {
    // Where ICE has found no way, the line is cut or blocked, and a longer deadline would only delay the next try.
    if (this.#links.get(peer)?.carrier.hasWay === true) this.#dialer.timedOut(peer);
    this.giveUp(peer, 'no answer');
  }

  /** A signal from the room. */
  signal(from: LinkId, { dial, data }: Signal): void {
    if (data === askToDial) {
      if (this.#links.get(from)?.isOpen === true) this.#links.get(from)?.close('asked to redial');
      this.#room.connect(from);
      this.#dialer.hurry(performance.now(), from);
      this.#events.hurried();
      return;
    }
    if (data.type === 'note') {
      this.#events.note(from, data.text);
      return;
    }
    if (data.type === 'offer' && this.#links.get(from)?.carrier.dial !== dial) {
      if (!this.#links.has(from) && this.#links.size >= linksMax) {
        this.#refusals.add('signal: crowd');
        return;
      }
      const isReplacing = this.#hasDirectLink(from);
      this.#connect(from, dial, false);
      // A tunnel can carry the link until the new connection stands.
      if (isReplacing) this.#events.hurried();
    }
    const link = this.#links.get(from)?.carrier;
    const refused = link?.dial === dial ? link.signal(data) : 'stale';
    if (refused !== undefined) this.#refusals.add(`signal: ${refused}`);
    else if (data.type === 'answer') this.#dialer.answered(from, performance.now());
  }

  /** What carries the link that is up. There is at most one, since a direct link takes over from a tunnel. */
  open(peer: LinkId): DirectLink | TunnelLink | undefined {
    return [this.tunnels.get(peer), this.#links.get(peer)].find(link => link?.isOpen);
  }

  /** Ends the link to this peer, and every attempt. */
  end(peer: LinkId, reason: string): void {
    this.tunnels.get(peer)?.close(reason);
    this.#links.get(peer)?.close(reason);
  }

  #connect(peer: LinkId, dial: string, initiator: boolean): void {
    this.#links.get(peer)?.close('redialled');
    this.#dialer.dialling(peer, performance.now());
    const attempt = { peer, dial, initiator };
    const signal = (data: unknown): void => {
      const known = readSignalData(data);
      if (known !== undefined) this.#room.sendSignal(peer, { dial, data: known });
    };
    try {
      this.#adopt(attempt, this.#make(attempt, signal));
    } catch {
      // A policy or an extension forbids connections. A relayed link may still be made.
      this.#refusals.add('dial: no WebRTC');
      this.#dialer.closed(peer, this.#room.isWanted(peer), performance.now());
    }
  }

  #adopt({ peer }: Attempt, link: DirectLink): void {
    this.#links.get(peer)?.close('redialled');
    this.#links.set(peer, link);
  }

  /** A link that belongs to nobody yet. `meeting.peer` may change until the link is adopted. */
  #make(attempt: Attempt, signal: (data: unknown) => void): DirectLink {
    const { dial, initiator } = attempt;
    const { makePeer } = this.#config.platform;
    const config = { dial, initiator, iceServers: this.#room.meetingPoints.iceServers(), makePeer };
    const make = (events: CarrierEvents) => new PeerLink(config, { ...events, signal });
    const link = this.#prove(attempt, make, this.#dialer.timeoutsOf(attempt.peer), {
      up: replicaId => {
        this.#dialer.opened(attempt.peer);
        this.#takeOver(attempt.peer, link, replicaId);
      },
      frame: (lane, frame) => {
        const resent = decodeResent(frame);
        const tunnel = this.tunnels.get(attempt.peer)?.carrier;
        // If the tunnel never came up at this end, it has delivered nothing.
        if (resent === undefined || tunnel === undefined)
          this.#events.frame(attempt.peer, lane, resent?.frame ?? frame);
        else tunnel.deliver(resent);
      },
      closed: reason => {
        if (this.#links.get(attempt.peer) !== link) return;
        this.#links.delete(attempt.peer);
        this.#room.reroute(attempt.peer);
        this.#dialer.closed(attempt.peer, this.#room.isWanted(attempt.peer), performance.now());
        if (reason === undefined) return;
        this.tunnels.get(attempt.peer)?.close(reason);
        this.#events.down(attempt.peer, reason);
      },
    });
    // The outbox is handed over once, and under a name. An end whose name is not known yet sends
    // everything on the data lane.
    if (attempt.peer !== anyone) this.#config.outbox.adopt(attempt.peer, () => link.carrier.lendOutbox());
    return link;
  }

  /** A direct connection has passed its handshake. If a tunnel to the same replica is up, its link goes on. */
  #takeOver(peer: LinkId, direct: DirectLink, replicaId: ReplicaId): void {
    const tunnel = this.tunnels.get(peer);
    if (tunnel?.isOpen === true && tunnel.peer?.replicaId === replicaId) {
      tunnel.carrier.moveTo(direct.carrier.queue);
      this.#events.rerouted(peer);
    } else {
      tunnel?.close('direct');
      this.#up(peer, replicaId);
    }
  }

  #up(peer: LinkId, replicaId: ReplicaId): void {
    this.#events.up(peer, replicaId);
    this.tunnels.answerDue(performance.now());
  }

  #makeTunnel(peer: LinkId, make: (events: CarrierEvents) => Tunnel, timeouts: number): TunnelLink {
    const link = this.#prove({ peer }, make, timeouts, {
      up: replicaId => this.#up(peer, replicaId),
      frame: (lane, frame) => this.#events.frame(peer, lane, frame),
      closed: reason => {
        const wasTheLink = reason !== undefined && !link.carrier.hasMoved;
        this.tunnels.ended(peer, wasTheLink);
        if (!wasTheLink) return;
        if (!this.#hasDirectLink(peer)) {
          // The other end may have moved already, and must not go on alone. And the network may be another one now.
          this.giveUp(peer, reason);
          this.#dialer.opened(peer);
          this.#dialer.closed(peer, this.#room.isWanted(peer), performance.now());
        }
        this.#events.down(peer, reason);
      },
    });
    return link;
  }

  /** `own.closed` has no reason if it never was up. */
  #prove<Under extends Carrier>(
    attempt: Pick<Attempt, 'peer' | 'report'>,
    make: (events: CarrierEvents) => Under,
    timeouts: number,
    own: Pick<ProvenLinkEvents, 'frame'> & {
      readonly up: (replicaId: ReplicaId) => void;
      readonly closed: (reason: string | undefined) => void;
    },
  ): ProvenLink<Under> {
    let isUp = false;
    const events: ProvenLinkEvents = {
      open: ({ replicaId }) => {
        isUp = true;
        attempt.report?.('up');
        own.up(replicaId);
      },
      copied: () => {
        attempt.report?.('refused');
        this.#room.copied(attempt.peer, true);
      },
      otherVersion: peer => {
        attempt.report?.('other-version');
        this.#room.refuseVersion(attempt.peer, peer);
      },
      refused: reason => {
        attempt.report?.(reason === 'too-late' ? 'unreachable' : 'refused');
        if (reason === 'too-late') this.#dialer.timedOut(attempt.peer);
        this.#refusals.add(`handshake: ${reason}`);
      },
      misreceipted: () => {
        this.#refusals.add('frame: receipt');
      },
      frame: own.frame,
      drained: () => {
        this.#events.drained(attempt.peer);
      },
      closed: reason => {
        attempt.report?.('unreachable');
        own.closed(isUp ? reason : undefined);
      },
    };
    return new ProvenLink(this.#config.identity, events, make, timeouts);
  }
}
