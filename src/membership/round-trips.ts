/**
 * The round-trip time to each neighbour. A heartbeat echoes which of ours came last and how long ago, so this
 * needs no extra message. Times are smoothed as in TCP (RFC 6298, alpha 1/8): one late timer does not mean
 * that the line has changed.
 */
import type { ReplicaId } from '../base/ids.ts';

/**
 * For how many rounds of heartbeats we remember the time. A line on which an echo takes longer is
 * unusable.
 */
const roundsMax = 64;

interface Road {
  /** The last sequence number from there, and when it came. */
  sequence: number;
  cameMs: number;
  roundTripMs: number | undefined;
}

export class RoundTrips {
  readonly #sentMs = new Map<number, number>();
  readonly #roads = new Map<ReplicaId, Road>();

  ms(peer: ReplicaId): number | undefined {
    return this.#roads.get(peer)?.roundTripMs;
  }
  forget(peer: ReplicaId): void {
    this.#roads.delete(peer);
  }

  /** A round of heartbeats goes out. */
  beats(sequence: number, nowMs: number): void {
    this.#sentMs.set(sequence, nowMs);
    this.#sentMs.delete(sequence - roundsMax);
  }
  echoTo(peer: ReplicaId, nowMs: number): { readonly echo: number; readonly heldMs: number } {
    const road = this.#roads.get(peer);
    if (road === undefined) return { echo: 0, heldMs: 0 };
    return { echo: road.sequence + 1, heldMs: Math.max(0, Math.round(nowMs - road.cameMs)) };
  }

  came(
    peer: ReplicaId,
    { sequence, echo, heldMs }: { readonly sequence: number; readonly echo: number; readonly heldMs: number },
    nowMs: number,
  ): void {
    const before = this.#roads.get(peer);
    if (before !== undefined && sequence <= before.sequence) return;
    const sentMs = this.#sentMs.get(echo - 1);
    let roundTripMs = before?.roundTripMs;
    if (sentMs !== undefined) {
      const sample = Math.max(0, nowMs - sentMs - heldMs);
      roundTripMs = roundTripMs === undefined ? sample : roundTripMs + (sample - roundTripMs) / 8;
    }
    this.#roads.set(peer, { sequence, cameMs: nowMs, roundTripMs });
  }
}
