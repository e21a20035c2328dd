/**
 * Makes the links of a mesh, and keeps at most one open to each peer. A direct link is dialled
 * (../dialer.ts), answered, or made from two texts (pasted-links.ts). Where none comes about, one
 * through the server stands in until it does (relayed-links.ts), or between tabs a local one (local-links.ts). A link of any kind is up only
 * after the handshake (proven-link.ts).
 */
import { toHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { linksMax } from '../../base/limits.ts';
import type { Counters } from '../../base/trace.ts';
import type { Dialer, DialStep } from '../dialer.ts';
import { anyone } from '../anyone.ts';
import { askToDial, isKeyShare, readSignalData, type Signal } from '../signals.ts';
import type { Lane, LinkId } from '../transport.ts';
import type { Carrier, CarrierEvents } from './carrier.ts';
import type { MeshConfig } from './mesh-config.ts';
import type { DirectLink, Attempt, PastedLinks } from './pasted-links.ts';
import { PeerLink } from './peer-link.ts';
import { ProvenLink, type ProvenLinkEvents } from './proven-link.ts';
import type { RelayedCarrier } from './relay/relayed-carrier.ts';
import { RelayedLinks, type RelayedLink } from './relayed-links.ts';
import type { Room } from './room.ts';
import { LocalLinks } from './local-links.ts';

/** `slowed`: relayed, and held up by the server's limits. `local`: to a tab of this browser. */
export type Route = 'direct' | 'relayed' | 'slowed' | 'local';

export interface ConnectionEvents {
  readonly up: (peer: LinkId, replicaId: ReplicaId) => void;
  readonly down: (peer: LinkId, reason: string) => void;
  readonly frame: (peer: LinkId, lane: Lane, frame: Uint8Array) => void;
  readonly drained: (peer: LinkId) => void;
  /** A peer has asked to be dialled, which should not wait for the next tick. */
  readonly hurried: () => void;
  readonly note: (from: LinkId, text: string) => void;
}

export class Connections {
  readonly pasted: PastedLinks | undefined;
  readonly #config: MeshConfig;
  readonly #dialer: Dialer;
  readonly #room: Room;
  readonly #refusals: Counters;
  readonly #events: ConnectionEvents;
  /** Direct links, and attempts at them. */
  readonly #links = new Map<LinkId, DirectLink>();
  readonly #relayed: RelayedLinks;
  readonly #local: LocalLinks | undefined;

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
    this.pasted = config.pasted?.({
      self,
      signals: config.signals,
      make: attempt => this.#make(attempt, () => undefined),
      adopt: (attempt, link) => {
        this.#adopt(attempt, link);
      },
      isLinked: peer => this.#links.get(peer)?.isOpen === true,
      nowMs: () => performance.now(),
      note: events.note,
    });
    const standIn = {
      self,
      topic: config.topic,
      random: config.random,
      dialDirect: (peer: LinkId) => this.#dialer.wanted(peer, performance.now()),
      refused: (reason: string) => this.#refusals.add(reason),
    };
    this.#relayed = new RelayedLinks(config.relay, {
      ...standIn,
      serversOf: peer =>
        this.#hasDirectLink(peer) || this.#local?.room.has(peer) === true
          ? []
          : this.#room.meetingPoints.servers(peer),
      signal: (peer, dial, data) => {
        this.#room.sendSignal(peer, { dial, data });
      },
      prove: (peer, make) => this.#makeRelayed(peer, make),
    });
    if (config.hasLocalLinks !== true) return;
    this.#local = new LocalLinks({
      ...standIn,
      hasDirectLink: peer => this.#hasDirectLink(peer),
      directWayTo: peer => {
        if (room.hasOtherVersion(peer)) return 'unwanted';
        if (!room.meetingPoints.mayAnswer) return 'none';
        return room.meetingPoints.has(peer) && !dialer.unreached().includes(peer) ? 'unwanted' : 'dialling';
      },
      prove: (peer, make) => this.#makeLocal(peer, make),
      present: peer => {
        room.setLocal(peer, true);
        events.hurried();
      },
      absent: peer => room.setLocal(peer, false),
    });
  }

  #hasDirectLink(peer: LinkId): boolean {
    return this.#links.get(peer)?.isOpen === true;
  }

  /** Whether tabs of this browser are met. */
  setLocal(isOn: boolean): void {
    this.#local?.room.setOn(isOn);
  }
  /** The browser is offline, so direct links carry nothing. Those to its own tabs give way to local ones. */
  preferLocal(): void {
    for (const peer of this.#local?.room.peers() ?? []) this.#links.get(peer)?.close('offline');
  }

  /** Peers with which there is a link or an attempt, of any kind. */
  peers(): LinkId[] {
    return [...this.#links.keys(), ...this.#relayed.peers(), ...(this.#local?.links.peers() ?? [])];
  }

  routeOf(linkId: LinkId): Route | undefined {
    if (this.#local?.links.get(linkId)?.isOpen === true) return 'local';
    const relayed = this.#relayed.get(linkId);
    if (relayed?.isOpen === true) return relayed.carrier.isSlowed ? 'slowed' : 'relayed';
    return this.open(linkId) && 'direct';
  }

  /** Dials whom it is time to dial, directly or through the server. */
  dialDue(nowMs: number): void {
    this.pasted?.tick();
    if (this.#room.isOnline) for (const step of this.#dialer.due(nowMs)) this.#execute(step);
    const unreached = this.#dialer.unreached().filter(peer => this.#links.get(peer)?.carrier.hasWay !== true);
    this.#relayed.tick(nowMs, unreached);
    this.#local?.tick(nowMs);
  }

  tick(nowMs: number): void {
    for (const link of [...this.#links.values()]) link.tick(nowMs);
  }

  close(): void {
    this.pasted?.close();
    this.#relayed.close();
    this.#local?.close();
    for (const link of [...this.#links.values()]) link.close('closed');
  }

  giveUpAll(reason: string): void {
    for (const peer of [...this.#links.keys()]) this.giveUp(peer, reason);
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
    if (isKeyShare(data)) {
      this.#relayed.signal(from, dial, data);
      return;
    }
    if (data.type === 'offer' && this.#links.get(from)?.carrier.dial !== dial) {
      if (!this.#links.has(from) && this.#links.size >= linksMax) {
        this.#refusals.add('signal: crowd');
        return;
      }
      this.#connect(from, dial, false);
    }
    const link = this.#links.get(from)?.carrier;
    const refused = link?.dial === dial ? link.signal(data) : 'stale';
    if (refused !== undefined) this.#refusals.add(`signal: ${refused}`);
    else if (data.type === 'answer') {
      this.#dialer.answered(from, performance.now());
      this.#relayed.answered(from, performance.now());
    }
  }

  /** The link that is up. There is at most one, since a direct link ends any other. */
  open(peer: LinkId): DirectLink | RelayedLink | undefined {
    return [this.#local?.links.get(peer), this.#relayed.get(peer), this.#links.get(peer)].find(
      link => link?.isOpen,
    );
  }

  /** Ends the link to this peer, and every attempt. */
  end(peer: LinkId, reason: string): void {
    this.#local?.links.get(peer)?.close(reason);
    this.#relayed.get(peer)?.close(reason);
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
    const link = this.#prove(attempt, events => new PeerLink(config, { ...events, signal }), {
      up: () => {
        this.#dialer.opened(attempt.peer);
        this.#relayed.get(attempt.peer)?.close('direct');
        this.#local?.links.get(attempt.peer)?.close('direct');
      },
      closed: reason => {
        if (this.#links.get(attempt.peer) !== link) return;
        this.#links.delete(attempt.peer);
        this.#room.reroute(attempt.peer);
        this.#dialer.closed(attempt.peer, this.#room.isWanted(attempt.peer), performance.now());
        if (reason !== undefined) this.#events.down(attempt.peer, reason);
      },
    });
    // The outbox is handed over once, and under a name. An end whose name is not known yet sends
    // everything on the data lane.
    if (attempt.peer !== anyone) this.#config.outbox.adopt(attempt.peer, () => link.carrier.lendOutbox());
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
          this.giveUp(peer, reason);
          this.#dialer.opened(peer);
          this.#dialer.closed(peer, this.#room.isWanted(peer), performance.now());
        }
        this.#events.down(peer, reason);
      },
    });
    return link;
  }

  /** The page sends everything on it: the commit Worker has no lane to another tab. */
  #makeLocal(peer: LinkId, make: (events: CarrierEvents) => RelayedCarrier): RelayedLink {
    return this.#prove({ peer }, make, {
      up: () => this.#relayed.get(peer)?.close('direct'),
      closed: reason => {
        this.#local?.links.ended(peer, reason !== undefined);
        if (reason !== undefined) this.#events.down(peer, reason);
      },
    });
  }

  /**
   * `own.up` runs before the layer above is notified of the link. `own.closed` has no reason if it never did.
   */
  #prove<Under extends Carrier>(
    attempt: Pick<Attempt, 'peer'>,
    make: (events: CarrierEvents) => Under,
    own: { readonly up: () => void; readonly closed: (reason: string | undefined) => void },
  ): ProvenLink<Under> {
    let isUp = false;
    const events: ProvenLinkEvents = {
      open: ({ replicaId }) => {
        own.up();
        isUp = true;
        this.#events.up(attempt.peer, replicaId);
      },
      copied: () => {
        this.#room.copied(attempt.peer, true);
      },
      otherVersion: peer => {
        this.#room.refuseVersion(attempt.peer, peer);
      },
      refused: reason => {
        if (reason === 'too-late') this.#dialer.timedOut(attempt.peer);
        this.#refusals.add(`handshake: ${reason}`);
      },
      misreceipted: () => {
        this.#refusals.add('frame: receipt');
      },
      frame: (lane, frame) => {
        this.#events.frame(attempt.peer, lane, frame);
      },
      drained: () => {
        this.#events.drained(attempt.peer);
      },
      closed: reason => {
        own.closed(isUp ? reason : undefined);
      },
    };
    return new ProvenLink(this.#config.identity, events, make, this.#dialer.timeoutsOf(attempt.peer));
  }
}
