/**
 * Linked peers introduce their peers to each other, and carry the encrypted signals with which these connect.
 * So a newcomer that reaches one peer reaches all, and a mesh goes on growing while its server is down.
 *
 * The signals are encrypted from end to end (signals.ts), and the resulting link proves its ends like any
 * other. So an introducer can refuse and delay, as a server can, but do no more. It carries a signal for one
 * hop, at a bounded rate.
 *
 * It is pure: the caller passes the time in. Lists are complete and are repeated, so if one is lost on a
 * switched-off link, the next one repairs that.
 */
import { introductionBytesMax, introductionBytesPerSecond, knownPeersMax, linksMax } from '../base/limits.ts';
import type { Random } from '../base/ports.ts';
import { decodeIntroductionMessage, encodeIntroductionMessage } from './introduction-messages.ts';
import type { LinkId } from './transport.ts';

export const listEveryMs = 10_000;
/** A neighbour that has links with all our peers needs no introduction, so it gets fewer repeats. */
export const needlessListEveryMs = 60_000;

export type IntroductionEffect =
  | { readonly type: 'send'; readonly linkId: LinkId; readonly bytes: Uint8Array }
  /** An encrypted signal came from a peer that we may have no link with. */
  | { readonly type: 'signal'; readonly from: LinkId; readonly body: string }
  | { readonly type: 'known'; readonly peer: LinkId }
  /** Nobody names this peer any more. */
  | { readonly type: 'forgotten'; readonly peer: LinkId }
  | { readonly type: 'refuse'; readonly reason: string };

interface Neighbour {
  peers: ReadonlySet<LinkId>;
  /** When we last sent it our list. */
  listedMs: number;
  /** How many bytes it may still ask us to carry, as of `filledMs`. */
  tokens: number;
  filledMs: number;
}

export class Introductions {
  readonly #self: LinkId;
  readonly #random: Random;
  readonly #neighbours = new Map<LinkId, Neighbour>();
  /**
   * The neighbour that carries signals to each peer: the last one that brought us a signal from
   * there, or a random one that knows it.
   */
  readonly #routes = new Map<LinkId, LinkId>();
  #changed = false;
  #listedMs = -Infinity;

  constructor(self: LinkId, random: Random) {
    this.#self = self;
    this.#random = random;
  }

  /** Whether one of our peers has a link with it. */
  knows(peer: LinkId): boolean {
    return this.#introducers(peer).length > 0;
  }
  *known(): Iterable<LinkId> {
    const all = new Set<LinkId>();
    for (const { peers } of this.#neighbours.values()) for (const peer of peers) all.add(peer);
    yield* all;
  }

  linkUp(linkId: LinkId, nowMs: number): void {
    this.#neighbours.set(linkId, {
      peers: new Set(),
      listedMs: -Infinity,
      tokens: introductionBytesMax,
      filledMs: nowMs,
    });
    this.#changed = true;
  }

  linkDown(linkId: LinkId): IntroductionEffect[] {
    const neighbour = this.#neighbours.get(linkId);
    if (neighbour === undefined) return [];
    this.#neighbours.delete(linkId);
    this.#changed = true;
    for (const [peer, via] of this.#routes) if (via === linkId || peer === linkId) this.#routes.delete(peer);
    return this.#forgotten(neighbour.peers);
  }

  /** Call a few times a second. Sends our list of peers, when that has changed and every ten seconds. */
  tick(nowMs: number): IntroductionEffect[] {
    if (!this.#changed && nowMs - this.#listedMs < listEveryMs) return [];
    const isRepeat = !this.#changed;
    this.#changed = false;
    this.#listedMs = nowMs;
    const all = [...this.#neighbours].slice(0, linksMax + 1);
    return all.flatMap(([linkId, neighbour]) => {
      const peers = all.flatMap(([other]) => (other === linkId ? [] : [other])).slice(0, linksMax);
      const isNeedless = isRepeat && peers.every(peer => neighbour.peers.has(peer));
      if (isNeedless && nowMs - neighbour.listedMs < needlessListEveryMs) return [];
      neighbour.listedMs = nowMs;
      return { type: 'send', linkId, bytes: encodeIntroductionMessage({ type: 'peers', peers }) };
    });
  }

  /** Sends an encrypted signal towards a peer that somebody knows; empty if nobody does. */
  signal(to: LinkId, body: string): IntroductionEffect[] {
    const linkId = this.#routeTo(to);
    if (linkId === undefined) return [];
    return [{ type: 'send', linkId, bytes: encodeIntroductionMessage({ type: 'relay', to, body }) }];
  }

  /** An attempt is over: the next one may take another way. */
  reroute(peer: LinkId): void {
    this.#routes.delete(peer);
  }

  received(linkId: LinkId, bytes: Uint8Array, nowMs: number): IntroductionEffect[] {
    const neighbour = this.#neighbours.get(linkId);
    if (neighbour === undefined) return [];
    const decoded = decodeIntroductionMessage(bytes);
    if (!decoded.ok) return [refuse(decoded.reason)];
    const message = decoded.value;
    if (!this.#spend(neighbour, bytes.length, nowMs)) return [refuse('too-fast')];
    switch (message.type) {
      case 'peers': {
        const before = neighbour.peers;
        const named = message.peers.filter(peer => peer !== this.#self && peer !== linkId);
        const room = knownPeersMax - [...this.known()].length;
        const unknown = named.filter(peer => !this.knows(peer));
        const fresh = unknown.slice(0, Math.max(0, room));
        const crowd = new Set(unknown.slice(fresh.length));
        neighbour.peers = new Set(named.filter(peer => !crowd.has(peer)));
        const effects: IntroductionEffect[] = fresh.map(peer => ({ type: 'known', peer }));
        if (crowd.size > 0) effects.push(refuse('crowd'));
        return [...effects, ...this.#forgotten(before)];
      }
      case 'relay': {
        if (!this.#neighbours.has(message.to)) return [refuse('not-linked')];
        const relayed = encodeIntroductionMessage({ type: 'relayed', from: linkId, body: message.body });
        return [{ type: 'send', linkId: message.to, bytes: relayed }];
      }
      case 'relayed':
        // The neighbour may not have listed the sender, because they were linked only a moment ago.
        // Decryption authenticates it.
        if (message.from === this.#self) return [refuse('ourselves')];
        if (neighbour.peers.has(message.from)) this.#routes.set(message.from, linkId);
        return [{ type: 'signal', from: message.from, body: message.body }];
    }
  }

  #introducers(peer: LinkId): LinkId[] {
    return [...this.#neighbours].filter(([, { peers }]) => peers.has(peer)).map(([linkId]) => linkId);
  }

  #routeTo(peer: LinkId): LinkId | undefined {
    const introducers = this.#introducers(peer);
    const known = this.#routes.get(peer);
    if (known !== undefined && introducers.includes(known)) return known;
    const drawn = introducers[introducers.length === 0 ? 0 : this.#random.below(introducers.length)];
    if (drawn === undefined) this.#routes.delete(peer);
    else this.#routes.set(peer, drawn);
    return drawn;
  }

  #forgotten(peers: Iterable<LinkId>): IntroductionEffect[] {
    return [...peers].filter(peer => !this.knows(peer)).map(peer => ({ type: 'forgotten', peer }));
  }

  /** A token bucket in bytes (as in RFC 2697, with one rate), because honest signals come in bursts. */
  #spend(neighbour: Neighbour, bytes: number, nowMs: number): boolean {
    const gained = ((nowMs - neighbour.filledMs) / 1000) * introductionBytesPerSecond;
    const tokens = Math.min(introductionBytesMax, neighbour.tokens + gained);
    neighbour.filledMs = nowMs;
    neighbour.tokens = tokens < bytes ? tokens : tokens - bytes;
    return tokens >= bytes;
  }
}

function refuse(reason: string): IntroductionEffect {
  return { type: 'refuse', reason };
}
