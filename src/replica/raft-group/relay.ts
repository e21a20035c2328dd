/**
 * Words between members that have no link with each other: beyond eight members, and where a road
 * between two is blocked. Each goes to the neighbour through whom membership's records reach the
 * addressee, who passes it on in the same way (docs/adr/0021-relayed-notices.md).
 *
 *     send ──▶ signed ──▶ neighbour ── passed on, unread ──▶ … ──▶ addressee: verified ──▶ delivered as if it had come on a link
 *
 * On a link the handshake has proven who speaks. Here the peer that passes on could say anything,
 * so the sender's device signs over sender, addressee and word. What a neighbour can still do is
 * what a bad road does: lose, delay and repeat, which Raft bears.
 */
import { fromHex } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import {
  relayedBytesMax,
  relayedBytesPerSecond,
  relayedVerifyingMax,
  relayHopsMax,
} from '../../base/limits.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Token } from '../effects.ts';
import type { RaftGroupHost } from './config.ts';
import { encodeRelayed, type Relayed } from './messages.ts';

/** Above this a word goes where it is not lost: losing it costs more than its waiting. */
export const controlBytesMax = 4096;
export const laneOf = (bytes: Uint8Array): 'control' | 'data' =>
  bytes.length > controlBytesMax ? 'data' : 'control';

export class Relay {
  readonly #host: RaftGroupHost;
  readonly #deliver: (from: ReplicaId, bytes: Uint8Array) => void;
  readonly #signing = new Map<Token, { readonly to: ReplicaId; readonly bytes: Uint8Array }>();
  readonly #verifying = new Map<Token, { readonly from: ReplicaId; readonly bytes: Uint8Array }>();
  /** What each neighbour may still have us pass on, in bytes, as of then. */
  readonly #allowances = new Map<ReplicaId, { bytes: number; atMs: number }>();

  constructor(host: RaftGroupHost, deliver: (from: ReplicaId, bytes: Uint8Array) => void) {
    this.#host = host;
    this.#deliver = deliver;
  }

  /**
   * To one that is reached through others. Lost where it cannot be signed, or nobody leads there by
   * then.
   */
  send(to: ReplicaId, bytes: Uint8Array): void {
    // While earlier signatures do not come, more of them are of no use.
    if (this.#signing.size >= relayedVerifyingMax) return;
    const token = this.#host.newToken();
    this.#signing.set(token, { to, bytes });
    this.#host.emit({ type: 'sign', token, message: this.#signedBytes(this.#host.replicaId, to, bytes) });
  }
  /** False: this was not ours to answer. */
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    const waiting = this.#signing.get(token);
    if (waiting === undefined) return false;
    this.#signing.delete(token);
    if (signature === undefined) return true;
    const { to, bytes } = waiting;
    this.#pass({ from: this.#host.replicaId, to, hopsLeft: relayHopsMax, signature, bytes });
    return true;
  }

  /** `neighbour` passes it on to us, or begins it. */
  came(neighbour: ReplicaId, relayed: Relayed): void {
    const { from, to, hopsLeft } = relayed;
    if (from === this.#host.replicaId) this.#host.refuse('agreement: our own word came back', neighbour);
    else if (to === this.#host.replicaId) this.#verify(neighbour, relayed);
    else if (hopsLeft === 0) this.#host.refuse('agreement: passed on too often', neighbour);
    else if (!this.#allows(neighbour, relayed.bytes.length))
      this.#host.refuse('agreement: too much to pass on', neighbour);
    else this.#pass({ ...relayed, hopsLeft: hopsLeft - 1 }, neighbour);
  }
  #pass(relayed: Relayed, cameFrom?: ReplicaId): void {
    const through = this.#wayTo(relayed.to);
    // Back where it came from it would go round for as long as it may.
    if (through === undefined || through.replicaId === cameFrom) return;
    this.#emit(through.linkId, encodeRelayed(relayed));
  }
  #emit(linkId: LinkId, bytes: Uint8Array): void {
    this.#host.emit({ type: 'send', linkId, lane: laneOf(bytes), bytes });
  }
  #wayTo(to: ReplicaId): { readonly linkId: LinkId; readonly replicaId: ReplicaId } | undefined {
    for (const { replicaId, linkId, isConnected, through } of this.#host.reached())
      if (replicaId === to && isConnected) return { linkId, replicaId: through ?? replicaId };
    return undefined;
  }

  #verify(neighbour: ReplicaId, { from, to, signature, bytes }: Relayed): void {
    const deviceKey = this.#host.keyOf(from);
    // Not introduced yet: as if it had been lost.
    if (deviceKey === undefined) return;
    if (this.#verifying.size >= relayedVerifyingMax) {
      this.#host.refuse('agreement: too much to verify', neighbour);
      return;
    }
    const token = this.#host.newToken();
    this.#verifying.set(token, { from, bytes });
    const message = this.#signedBytes(from, to, bytes);
    this.#host.emit({ type: 'verify', token, deviceKey, signature, message });
  }
  /** False: this was not ours to answer. */
  verified(token: Token, holds: boolean): boolean {
    const waiting = this.#verifying.get(token);
    if (waiting === undefined) return false;
    this.#verifying.delete(token);
    if (holds) this.#deliver(waiting.from, waiting.bytes);
    else this.#host.refuse('agreement: signature of a relayed word', waiting.from);
    return true;
  }

  /** The space is part of it, so that a word of one is none of another. */
  #signedBytes(from: ReplicaId, to: ReplicaId, bytes: Uint8Array): Uint8Array {
    const ids = [this.#host.spaceId, from, to].map(fromHex);
    return this.#host.crypto.hashParts('peerloom/relayed', [...ids, bytes]);
  }
  /** A token bucket in bytes (RFC 2697's, with one rate). */
  #allows(neighbour: ReplicaId, bytes: number): boolean {
    const nowMs = this.#host.clock.monotonicMs();
    const before = this.#allowances.get(neighbour) ?? { bytes: relayedBytesMax, atMs: nowMs };
    const gained = ((nowMs - before.atMs) / 1000) * relayedBytesPerSecond;
    const left = Math.min(relayedBytesMax, before.bytes + gained) - bytes;
    if (left < 0) return false;
    this.#allowances.set(neighbour, { bytes: left, atMs: nowMs });
    return true;
  }
  /** A few times a second: of neighbours that are none any more nothing is kept. */
  tick(): void {
    if (this.#allowances.size === 0) return;
    const neighbours = new Set<ReplicaId>();
    for (const { replicaId, through } of this.#host.reached())
      if (through === undefined) neighbours.add(replicaId);
    for (const neighbour of this.#allowances.keys())
      if (!neighbours.has(neighbour)) this.#allowances.delete(neighbour);
  }
}
