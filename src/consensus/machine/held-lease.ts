/**
 * The two ends of a lease outside the log: the holder, and what the lease guards.
 *
 * A holder must stop before the machine lets the next one in, although nobody compares their
 * clocks. The machine counts from when it applied the request. The holder counts from **before** it
 * asked, which is earlier, and subtracts what its clock may lose against a fast leader's. While a
 * device sleeps, its monotonic clock may stand still while the lease runs out. The wall clock goes
 * on and shows that. So a jump between the two clocks ends the lease for good, whichever of them
 * moved.
 */
import { assert } from '../../base/assert.ts';
import type { Clock } from '../../base/ports.ts';

/** The clock drift and jumps that a lease's holder allows for. */
export interface LeaseBounds {
  /**
   * How much two monotonic clocks may differ in rate, in thousandths each. A quartz has 0.1, and a
   * throttled tab uses the same quartz.
   */
  readonly driftPermille: number;
  /**
   * If |Δwall − Δmonotonic| is above this, it is a jump. While a wall clock is being slewed, it
   * stays below for minutes.
   */
  readonly jumpMs: number;
}
export const leaseBoundsDefault: LeaseBounds = { driftPermille: 5, jumpMs: 500 };

/** A holder's conservative view of how long its lease lasts. */
export class HeldLease {
  readonly #clock: Clock;
  readonly #ttlMs: number;
  readonly #bounds: LeaseBounds;
  #askedMonotonicMs: number;
  #askedWallMs: number;
  #isLost = false;

  /** Create it **before** you ask for the grant. It holds nothing until `granted`. */
  constructor(clock: Clock, ttlMs: number, bounds: LeaseBounds = leaseBoundsDefault) {
    assert(ttlMs > 0, 'a lease lasts');
    this.#clock = clock;
    this.#ttlMs = ttlMs;
    this.#bounds = bounds;
    this.#askedMonotonicMs = -Infinity;
    this.#askedWallMs = 0;
  }
  /** Call this just before you send a renewal, and pass the result to `granted`. */
  ask(): { readonly monotonicMs: number; readonly wallMs: number } {
    return { monotonicMs: this.#clock.monotonicMs(), wallMs: this.#clock.wallMs() };
  }
  /** The grant or renewal that was asked for then has been answered. */
  granted({ monotonicMs, wallMs }: ReturnType<HeldLease['ask']>): void {
    if (monotonicMs <= this.#askedMonotonicMs) return;
    this.#askedMonotonicMs = monotonicMs;
    this.#askedWallMs = wallMs;
  }
  /** The machine said so, or the holder gave it up. */
  lose(): void {
    this.#isLost = true;
  }
  /**
   * How many milliseconds are left, by this device's monotonic clock; 0 once it is over, for good.
   */
  get leftMs(): number {
    if (this.#isLost) return 0;
    const monotonicMs = this.#clock.monotonicMs() - this.#askedMonotonicMs;
    if (monotonicMs === Infinity) return 0;
    const wallMs = this.#clock.wallMs() - this.#askedWallMs;
    const jumpMs = Math.abs(wallMs - monotonicMs);
    // A sleep may be too short for a jump, but its time has passed all the same.
    const sinceMs = Math.max(monotonicMs, wallMs);
    const usableMs = (this.#ttlMs * (1000 - 2 * this.#bounds.driftPermille)) / 1000;
    const leftMs = usableMs - sinceMs;
    if (jumpMs <= this.#bounds.jumpMs && leftMs > 0) return leftMs;
    this.#isLost = true;
    return 0;
  }
  get holds(): boolean {
    return this.leftMs > 0;
  }
}

/**
 * Whatever a lock guards, at the point where it is written. It remembers the highest token, and
 * accepts none below.
 */
export class FencedResource {
  #highest = 0;
  get highestToken(): number {
    return this.#highest;
  }
  admits(token: number): boolean {
    if (token < this.#highest) return false;
    this.#highest = token;
    return true;
  }
}
