/**
 * When tunnels are offered and answered. Two peers that want a link open one as soon as they have a pipe, and a
 * direct link takes over if it comes about (../connections.ts). Protocol: docs/protocols/relay.md.
 */
import { backoffMs, jitteredMs, type Backoff } from '../../../base/backoff.ts';
import { deadlineMs } from '../../../base/deadlines.ts';
import { linksMax } from '../../../base/limits.ts';
import type { Random } from '../../../base/ports.ts';
import { dialDeadline, redialMs } from '../../dialer.ts';
import type { LinkId } from '../../transport.ts';
import type { CarrierEvents } from '../carrier.ts';
import type { ProvenLink } from '../proven-link.ts';
import { decodeTunnelMessage, type Offer } from './messages.ts';
import type { Pipe } from './pipe.ts';
import { Tunnel } from './tunnel.ts';

/** The end that does not offer first waits this long for the other's offer. */
export const secondOffersAfterMs = 1_000;
/** A device without links opens one tunnel, and the others once that link is up, or after this (NET175). */
export const firstLinkMs = 500;
/** A peer may be frozen, or unable to answer, so we ask ever more seldom. */
const offerBackoff: Backoff = { firstMs: 2_000, maxMs: 30_000 };
/** In a crowd nobody dials unasked. So we ask this often whether a direct link can stand by now. */
const directEveryMs = 30_000;

export type TunnelLink = ProvenLink<Tunnel>;

export interface TunnelPorts {
  readonly self: LinkId;
  /** The space's authentication key. */
  readonly secret: Promise<Uint8Array>;
  readonly random: Random;
  /** The best pipe to this peer. None while the switches are off. */
  readonly pipeTo: (peer: LinkId) => Pipe | undefined;
  readonly hasDirectLink: (peer: LinkId) => boolean;
  readonly hasAnyLink: () => boolean;
  /** Then only one end knows that a link is wanted. */
  readonly isCrowd: () => boolean;
  /** Puts the handshake on a tunnel, whose end is reported to `ended`. `timeouts`: as in `ProvenLink`. */
  readonly prove: (peer: LinkId, make: (events: CarrierEvents) => Tunnel, timeouts: number) => TunnelLink;
  readonly dialDirect: (peer: LinkId) => void;
  readonly refused: (reason: string) => void;
}

/** When to offer a tunnel on this pipe. */
interface Schedule {
  readonly pipe: Pipe;
  dueMs: number;
  tries: number;
  timeouts: number;
}

export class Tunnels {
  readonly #ports: TunnelPorts;
  /** `dueMs`: when our offer is given up, or when a link that is up asks for a direct one. */
  readonly #links = new Map<LinkId, { readonly link: TunnelLink; dueMs: number }>();
  readonly #schedules = new Map<LinkId, Schedule>();
  /** Each peer's last offer, until it is answered or its maker has given it up. */
  readonly #offers = new Map<LinkId, { readonly pipe: Pipe; readonly offer: Offer; readonly atMs: number }>();

  constructor(ports: TunnelPorts) {
    this.#ports = ports;
  }

  /** The link to this peer, the attempt, or the tunnel from which its direct link has taken over. */
  get(peer: LinkId): TunnelLink | undefined {
    return this.#links.get(peer)?.link;
  }
  peers(): LinkId[] {
    return [...this.#links.keys()];
  }

  /** `wanted`: the peers to which we want a link. */
  tick(nowMs: number, wanted: ReadonlySet<LinkId>): void {
    for (const peer of this.peers()) this.#watch(peer, nowMs);
    this.answerDue(nowMs);
    for (const peer of this.#schedules.keys()) if (!wanted.has(peer)) this.#schedules.delete(peer);
    for (const peer of wanted) this.#offerIfDue(peer, nowMs);
  }

  #watch(peer: LinkId, nowMs: number): void {
    const entry = this.#links.get(peer);
    if (entry === undefined || entry.link.carrier.hasMoved) return;
    const { link } = entry;
    const { pipe, isOffering } = link.carrier;
    const hasPipe = this.#ports.pipeTo(peer) !== undefined;
    link.tick(nowMs);
    if (!link.isOpen) {
      const schedule = this.#schedules.get(peer);
      const isLate = isOffering && nowMs >= entry.dueMs;
      if (isLate && schedule !== undefined) schedule.timeouts++;
      if (isLate || !hasPipe || !pipe.isOpen()) link.close('no answer');
    } else if (hasPipe && !pipe.isOpen()) link.close('connection failed');
    else if (nowMs >= entry.dueMs && this.#ports.self > peer) {
      entry.dueMs = nowMs + directEveryMs;
      this.#ports.dialDirect(peer);
    }
  }

  #offerIfDue(peer: LinkId, nowMs: number): void {
    const { pipeTo, hasDirectLink, isCrowd, random } = this.#ports;
    const pipe = pipeTo(peer);
    if (pipe === undefined || this.#links.has(peer) || this.#offers.has(peer) || hasDirectLink(peer)) return;
    let schedule = this.#schedules.get(peer);
    if (schedule?.pipe !== pipe) {
      const waitMs = pipe.offersFirst || isCrowd() ? 0 : secondOffersAfterMs;
      schedule = { pipe, dueMs: nowMs + waitMs, tries: 0, timeouts: 0 };
      this.#schedules.set(peer, schedule);
    }
    if (nowMs < schedule.dueMs || (isCrowd() && this.#awaitsFirstLink(nowMs, 'any'))) return;
    schedule.dueMs = nowMs + jitteredMs(random, backoffMs(offerBackoff, schedule.tries++));
    this.#begin(peer, pipe, undefined, nowMs + deadlineMs(dialDeadline, 0, schedule.timeouts));
  }

  /** Call it when a link has come up, too. */
  answerDue(nowMs: number): void {
    for (const [peer, { pipe, offer, atMs }] of this.#offers) {
      const isStale = !pipe.isOpen() || nowMs - atMs > dialDeadline.minMs;
      // An offer may have crossed the direct link's handshake. If that link is dead instead, a redial ends it.
      if (!isStale && (this.#ports.hasDirectLink(peer) || this.#awaitsFirstLink(nowMs, 'answered'))) continue;
      this.#offers.delete(peer);
      if (!isStale) this.#begin(peer, pipe, offer, nowMs + directEveryMs);
    }
  }

  /** An answer never waits for an offer of ours, or two devices without links could wait for each other. */
  #awaitsFirstLink(nowMs: number, among: 'any' | 'answered'): boolean {
    if (this.#ports.hasAnyLink()) return false;
    const tunnels = [...this.#links.values()].map(({ link }) => link.carrier);
    const begun = tunnels.filter(({ initiator }) => among === 'any' || !initiator);
    return begun.length > 0 && begun.every(({ begunMs }) => nowMs < begunMs + firstLinkMs);
  }

  /** A body has come in this pipe. */
  received(peer: LinkId, pipe: Pipe, body: string): void {
    const decoded = decodeTunnelMessage(body);
    if (!decoded.ok) {
      this.#ports.refused('tunnel: malformed');
      return;
    }
    const message = decoded.value;
    const link = this.get(peer);
    if (message.type !== 'offer') {
      // Otherwise an earlier tunnel has left it on the way.
      if (link?.carrier.pipe === pipe && link.carrier.dial === message.dial) link.carrier.received(message);
      return;
    }
    // Of two offers that cross, that of the greater session id is answered.
    if (link?.carrier.isOffering === true && this.#ports.self > peer) return;
    if (link?.carrier.hasMoved === false) link.close('redialled');
    this.#offers.set(peer, { pipe, offer: message, atMs: performance.now() });
    this.answerDue(performance.now());
  }

  /** A link that was up is offered again soon, since no direct one has replaced it. */
  ended(peer: LinkId, wasUp: boolean): void {
    const pipe = this.get(peer)?.carrier.pipe;
    this.#links.delete(peer);
    const dueMs = performance.now() + redialMs(this.#ports.random, 1);
    if (wasUp && pipe !== undefined) this.#schedules.set(peer, { pipe, dueMs, tries: 0, timeouts: 0 });
  }

  close(): void {
    this.#offers.clear();
    for (const { link } of [...this.#links.values()]) link.close('closed');
  }

  #begin(peer: LinkId, pipe: Pipe, offer: Offer | undefined, dueMs: number): void {
    const { secret, prove, refused } = this.#ports;
    if (this.#links.size >= linksMax) {
      refused('tunnel: crowd');
      return;
    }
    // The end that answers has measured nothing, so it waits longest (NET170).
    const timeouts = offer === undefined ? (this.#schedules.get(peer)?.timeouts ?? 0) : Infinity;
    const link = prove(peer, events => new Tunnel({ pipe, offer, secret, refused }, events), timeouts);
    this.#links.set(peer, { link, dueMs });
  }
}
