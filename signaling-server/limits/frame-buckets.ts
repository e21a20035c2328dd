/**
 * Limits how much the server relays for peers that have no direct link. A frame takes its bytes from four
 * buckets: its socket's, its room's, its address's, and the one of the whole server. Signals have other
 * buckets, so a busy relayed link never keeps a direct one from being made.
 *
 * The obvious bucket drops what it cannot pay for. But a lost frame ends its link, and no sender knows what
 * the others in its room take. So the last quarter of each bucket is a reserve: a frame that reaches into it
 * is still passed on, and its sender is asked to pause. The reserve pays for what was under way, and for
 * heartbeats. Only senders that do not pause find a bucket empty.
 *
 * Pure and synchronous: the clock is injected.
 */
import { TokenBucket, TokenBuckets, type Rate } from '../../src/base/token-buckets.ts';
import type { ServerLimits } from './limits.mjs';

/** What the shortest frame costs: to parse it and pass it on is not free. */
export const frameBytesMin = 256;
const reserve = 1 / 4;

type Bucket = 'socket' | 'room' | 'address' | 'server';

export type Verdict =
  | { readonly type: 'pass' }
  /** `waitMs`: until the bucket has its reserve again. */
  | { readonly type: 'pause' | 'drop'; readonly bucket: Bucket; readonly waitMs: number };

export interface Sender {
  /** The socket's bucket. */
  readonly own: TokenBucket;
  readonly topic: string;
  readonly address: string;
}

export class FrameBuckets {
  readonly #rates: Readonly<Record<Bucket, Rate>>;
  /** They outlast the rooms: to leave and join again fills no bucket. */
  readonly #rooms: TokenBuckets;
  readonly #addresses: TokenBuckets;
  readonly #server = new TokenBucket();

  constructor(limits: ServerLimits) {
    this.#rates = {
      socket: { burst: limits.frameBytesBurst, perSecond: limits.frameBytesPerSecond },
      room: { burst: limits.frameBytesPerRoomBurst, perSecond: limits.frameBytesPerRoomPerSecond },
      address: { burst: limits.frameBytesPerAddressBurst, perSecond: limits.frameBytesPerAddressPerSecond },
      server: { burst: limits.frameBytesInAllBurst, perSecond: limits.frameBytesInAllPerSecond },
    };
    this.#rooms = new TokenBuckets(this.#rates.room, limits.rooms);
    this.#addresses = new TokenBuckets(this.#rates.address, limits.addresses);
  }

  /** Another process has passed on a frame of this room: the ceiling is one for all of them. */
  crossed(topic: string, bytes: number, nowMs: number): void {
    this.#rooms.take(topic, Math.max(bytes, frameBytesMin), nowMs);
  }

  /** The narrow buckets come first: what one of them drops costs the wider ones nothing. */
  take({ own, topic, address }: Sender, bytes: number, nowMs: number): Verdict {
    const buckets = [
      ['socket', own],
      ['room', this.#rooms.of(topic)],
      ['address', this.#addresses.of(address)],
      ['server', this.#server],
    ] as const;
    let verdict: Verdict = { type: 'pass' };
    for (const [bucket, tokens] of buckets) {
      const { burst, perSecond } = this.#rates[bucket];
      const emptyMs = tokens.take({ burst, perSecond }, Math.max(bytes, frameBytesMin), nowMs);
      const waitMs = tokens.take({ burst: burst * (1 - reserve), perSecond }, 0, nowMs);
      if (emptyMs > 0) return { type: 'drop', bucket, waitMs: Math.max(emptyMs, waitMs) };
      if (waitMs > (verdict.type === 'pass' ? 0 : verdict.waitMs))
        verdict = { type: 'pause', bucket, waitMs };
    }
    return verdict;
  }
}
