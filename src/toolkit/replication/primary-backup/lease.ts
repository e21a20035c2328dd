/**
 * A replica's permission to serve. A replica that is cut off cannot know that it was removed, so
 * it stops by itself: half the master's timeout after it *sent* the last heartbeat that was answered.
 */
import type { Clock } from '../../../base/ports.ts';

const beatsPerLease = 5;

interface Instant {
  readonly monotonicMs: number;
  readonly wallMs: number;
}

export class Lease {
  /** When the next heartbeat is due. */
  dueMs = -Infinity;
  readonly #clock: Clock;
  readonly #lengthMs: number;
  /** Heartbeats that are recent enough to renew the lease. */
  readonly #sent = new Map<number, Instant>();
  #beat = 0;
  #since: Instant | undefined;

  constructor(clock: Clock, failoverMs: number) {
    this.#clock = clock;
    this.#lengthMs = failoverMs / 2;
  }

  /** The monotonic clock may stop while a device sleeps, so the wall clock must agree. */
  get isHeld(): boolean {
    if (this.#since === undefined) return false;
    const elapsedMs = this.#clock.monotonicMs() - this.#since.monotonicMs;
    return Math.max(elapsedMs, Math.abs(this.#clock.wallMs() - this.#since.wallMs)) < this.#lengthMs;
  }

  /** Returns the number of a heartbeat that is about to be sent. */
  nextBeat(): number {
    const monotonicMs = this.#clock.monotonicMs();
    this.#sent.set(++this.#beat, { monotonicMs, wallMs: this.#clock.wallMs() });
    this.#sent.delete(this.#beat - 2 * beatsPerLease);
    this.dueMs = monotonicMs + this.#lengthMs / beatsPerLease;
    return this.#beat;
  }
  renew(beat: number): void {
    const sent = this.#sent.get(beat);
    if (sent !== undefined && sent.monotonicMs >= (this.#since?.monotonicMs ?? -Infinity)) this.#since = sent;
  }
}
