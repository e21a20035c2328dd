/**
 * The links that go through the signaling server, because no direct one came about. This file says
 * when: the side that dials offers one after it has tried for `directPatienceMs`, or for
 * `icePatienceMs` since the answer. It ends when a direct link stands. The mesh goes on dialling beside it. The code that carries them (relay/) is
 * loaded at the first offer, which most pages never see. Protocol: docs/protocols/relay.md.
 */
import { backoffMs, jitteredMs, type Backoff } from '../../base/backoff.ts';
import { toHex } from '../../base/bytes.ts';
import { deadlineMs } from '../../base/deadlines.ts';
import { linksMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import { dialDeadline, redialMs } from '../dialer.ts';
import type { KeyShare } from '../signals.ts';
import type { LinkId } from '../transport.ts';
import type { CarrierEvents } from './carrier.ts';
import type { ProvenLink } from './proven-link.ts';
import type { Relay } from './relay/relay.ts';
import type { RelayedCarrier } from './relay/relayed-carrier.ts';

/** A direct link that can stand mostly does within a second; people begin to wonder after five. */
export const directPatienceMs = 3_000;
/** Once both ends have each other's description, ICE needs two or three round trips, if UDP passes. */
const icePatienceMs = 700;
/** A server may relay nothing, so we ask ever more seldom. */
const offerBackoff: Backoff = { firstMs: 2_000, maxMs: 30_000 };
/** In a crowd nobody dials unasked. So we ask this often whether a direct link can stand by now. */
const directEveryMs = 30_000;

export interface RelayConfig {
  /** Called when the first relayed link is needed, and again if it rejects. */
  readonly load: () => Promise<Relay>;
  /** Instead of both waits, for tests. */
  readonly patienceMs?: number;
}

export type RelayedLink = ProvenLink<RelayedCarrier>;

export interface RelayedPorts {
  readonly self: LinkId;
  readonly topic: string;
  readonly random: Random;
  /** The servers on which we see this peer. None while the network is off, or if a direct link stands. */
  readonly serversOf: (peer: LinkId) => readonly string[];
  readonly signal: (peer: LinkId, dial: string, share: KeyShare) => void;
  /** Puts the handshake on a carrier. Its end is reported to `ended`. */
  readonly prove: (peer: LinkId, make: (events: CarrierEvents) => RelayedCarrier) => RelayedLink;
  readonly dialDirect: (peer: LinkId) => void;
  readonly refused: (reason: string) => void;
}

export class RelayedLinks {
  readonly #config: RelayConfig | undefined;
  readonly #ports: RelayedPorts;
  /** `dueMs`: when an attempt is given up, or when a link that is up asks for a direct one. */
  readonly #links = new Map<
    LinkId,
    { readonly link: RelayedLink; readonly beganMs: number; dueMs: number }
  >();
  /** The peers that we dial, and when to offer them a relayed link. */
  readonly #offers = new Map<LinkId, { dueMs: number; tries: number; timeouts: number }>();
  #relay: Promise<Relay> | undefined;
  #closed = false;

  /** Without `config` no link is relayed. */
  constructor(config: RelayConfig | undefined, ports: RelayedPorts) {
    this.#config = config;
    this.#ports = ports;
  }

  /** The link to this peer, or the attempt. */
  get(peer: LinkId): RelayedLink | undefined {
    return this.#links.get(peer)?.link;
  }
  peers(): LinkId[] {
    return [...this.#links.keys()];
  }

  /** `unreached`: the peers that we dial, and to which no direct way has been found. */
  tick(nowMs: number, unreached: readonly LinkId[]): void {
    for (const [peer, entry] of [...this.#links]) {
      const { link } = entry;
      link.tick(nowMs);
      if (!link.isOpen) {
        const offer = this.#offers.get(peer);
        if (offer !== undefined && nowMs >= entry.dueMs) offer.timeouts++;
        if (nowMs >= entry.dueMs || this.#ports.serversOf(peer).length === 0) link.close('no answer');
      } else if (nowMs >= entry.dueMs && link.carrier.initiator) {
        entry.dueMs = nowMs + directEveryMs;
        this.#ports.dialDirect(peer);
      }
    }
    for (const peer of this.#offers.keys())
      if (!unreached.includes(peer) && !this.#links.has(peer)) this.#offers.delete(peer);
    for (const peer of unreached) {
      const patienceMs = this.#config?.patienceMs ?? directPatienceMs;
      const offer = this.#offers.get(peer) ?? { dueMs: nowMs + patienceMs, tries: 0, timeouts: 0 };
      this.#offers.set(peer, offer);
      if (nowMs < offer.dueMs || this.#links.has(peer) || this.#ports.serversOf(peer).length === 0) continue;
      offer.dueMs = nowMs + jitteredMs(this.#ports.random, backoffMs(offerBackoff, offer.tries++));
      void this.#begin(peer, toHex(crypto.getRandomValues(new Uint8Array(8))));
    }
  }

  /** The peer has answered our direct offer, so it is not just slow to load. */
  answered(peer: LinkId, nowMs: number): void {
    const offer = this.#offers.get(peer);
    if (offer?.tries === 0)
      offer.dueMs = Math.min(offer.dueMs, nowMs + (this.#config?.patienceMs ?? icePatienceMs));
  }

  /** The other end's half of the key exchange has come. */
  signal(peer: LinkId, dial: string, { type, key }: KeyShare): void {
    const entry = this.#links.get(peer);
    if (type === 'relay-offer') void this.#begin(peer, dial, key);
    else if (entry?.link.carrier.dial !== dial || !entry.link.carrier.answered(key))
      this.#ports.refused('signal: stale');
    else entry.dueMs = entry.beganMs + this.#deadlineMs(peer, performance.now() - entry.beganMs);
  }

  #deadlineMs(peer: LinkId, roundTripMs: number): number {
    return deadlineMs(dialDeadline, roundTripMs, this.#offers.get(peer)?.timeouts);
  }

  /** A link that was up is offered again soon: we know by now that no direct way may be found. */
  ended(peer: LinkId, wasUp: boolean): void {
    this.#links.delete(peer);
    const dueMs = performance.now() + redialMs(this.#ports.random, 1);
    if (wasUp) this.#offers.set(peer, { dueMs, tries: 0, timeouts: 0 });
  }

  close(): void {
    this.#closed = true;
    for (const { link } of [...this.#links.values()]) link.close('closed');
    this.#relay?.then(relay => relay.close()).catch(() => undefined);
  }

  /** `offered`: the key of the other end, if that is the one that dials. */
  async #begin(peer: LinkId, dial: string, offered?: string): Promise<void> {
    if (this.#config === undefined) return;
    const { self, topic, serversOf, signal, prove, refused } = this.#ports;
    const relay = await (this.#relay ??= this.#config.load()).catch(() => undefined);
    if (relay === undefined) {
      this.#relay = undefined;
      refused('relay did not load');
      return;
    }
    const urls = serversOf(peer);
    if (this.#closed || urls.length === 0) return;
    this.get(peer)?.close('redialled');
    if (this.#links.size >= linksMax) {
      refused('relay: crowd');
      return;
    }
    const config = { self, topic, peer, dial, urls, offered };
    const link = prove(peer, events =>
      relay.carrier(config, { ...events, refused, signal: share => signal(peer, dial, share) }),
    );
    const beganMs = performance.now();
    // The dialler gives up after its measured deadline, and the other side only after the cap (NET42).
    const waitMs = offered === undefined ? this.#deadlineMs(peer, 0) : dialDeadline.maxMs;
    this.#links.set(peer, { link, beganMs, dueMs: beganMs + waitMs });
  }
}
