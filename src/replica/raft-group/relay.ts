/**
 * Relays Raft messages between members that have no link with each other: beyond eight members, and where the
 * path between two is blocked. Each goes to the neighbour through which membership's records reach the
 * addressee, who forwards it in the same way (docs/adr/0021-relayed-notices.md).
 *
 *     send ──▶ signed ──▶ neighbour ── forwarded, unread ──▶ … ──▶ addressee: verified ──▶ delivered as if it had come on a link
 *
 * On a link the handshake has authenticated the sender. Here the forwarding peer could forge anything, so the
 * sender's device signs sender, addressee and message. A neighbour can still do what a bad network does:
 * lose, delay and duplicate, which Raft tolerates.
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

/** A longer message uses the reliable lane: losing it costs more than its waiting. */
export const controlBytesMax = 4096;
export const laneOf = (bytes: Uint8Array): 'control' | 'data' =>
  bytes.length > controlBytesMax ? 'data' : 'control';

export class Relay {
  readonly #host: RaftGroupHost;
  readonly #deliver: (from: ReplicaId, bytes: Uint8Array) => void;
  readonly #signing = new Map<Token, { readonly to: ReplicaId; readonly bytes: Uint8Array }>();
  readonly #verifying = new Map<Token, { readonly from: ReplicaId; readonly bytes: Uint8Array }>();
  /** The bytes that each neighbour may still have us forward, and when that was computed. */
  readonly #allowances = new Map<ReplicaId, { bytes: number; atMs: number }>();

  constructor(host: RaftGroupHost, deliver: (from: ReplicaId, bytes: Uint8Array) => void) {
    this.#host = host;
    this.#deliver = deliver;
  }

  /**
   * To a member that is reached through others. The message is lost if it cannot be signed, or no route is
   * left by then.
   */
  send(to: ReplicaId, bytes: Uint8Array): void {
    // While earlier signatures do not come, more of them are of no use.
    if (this.#signing.size >= relayedVerifyingMax) return;
    const token = this.#host.newToken();
    this.#signing.set(token, { to, bytes });
    this.#host.emit({ type: 'sign', token, message: this.#signedBytes(this.#host.replicaId, to, bytes) });
  }
  /** False if the token is not ours. */
  signed(token: Token, signature: Uint8Array | undefined): boolean {
    const waiting = this.#signing.get(token);
    if (waiting === undefined) return false;
    this.#signing.delete(token);
    if (signature === undefined) return true;
    const { to, bytes } = waiting;
    this.#pass({ from: this.#host.replicaId, to, hopsLeft: relayHopsMax, signature, bytes });
    return true;
  }

  /** `neighbour` has forwarded it to us, or is its sender. */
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
    // If it were sent back where it came from, it would circle until its hops ran out.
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
  /** False if the token is not ours. */
  verified(token: Token, holds: boolean): boolean {
    const waiting = this.#verifying.get(token);
    if (waiting === undefined) return false;
    this.#verifying.delete(token);
    if (holds) this.#deliver(waiting.from, waiting.bytes);
    else this.#host.refuse('agreement: signature of a relayed word', waiting.from);
    return true;
  }

  /** The space is part of it, so that a message cannot be replayed in another. */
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
  /** Called a few times a second; forgets former neighbours. */
  tick(): void {
    if (this.#allowances.size === 0) return;
    const neighbours = new Set<ReplicaId>();
    for (const { replicaId, through } of this.#host.reached())
      if (through === undefined) neighbours.add(replicaId);
    for (const neighbour of this.#allowances.keys())
      if (!neighbours.has(neighbour)) this.#allowances.delete(neighbour);
  }
}
