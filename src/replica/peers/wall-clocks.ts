/** Exchanges wall-clock times with peers. clock-offsets.ts decides from them whose clock is wrong. */
import { clockDriftMaxMs } from '../../base/limits.ts';
import type { LinkId } from '../../net/transport.ts';
import type { Effect } from '../effects.ts';
import { sendClockEveryMs } from './clock-offsets.ts';
import type { Link } from './peers.ts';

export interface WallClocksContext {
  readonly links: ReadonlyMap<LinkId, Link>;
  nowMs(): number;
  wallMs(): number;
  /** Sends it to everyone soon, with our presence. */
  sendClock(isRoutine?: boolean): void;
  emit(effect: Effect): void;
}

/** Sends our wall-clock time, and records those of peers. */
export class WallClocks {
  readonly #context: WallClocksContext;
  /**
   * The wall clock minus the monotonic one. It changes when somebody sets the clock, or when the
   * device has slept.
   */
  #differenceMs: number | undefined;
  #sentMs = -Infinity;

  constructor(context: WallClocksContext) {
    this.#context = context;
  }

  tick(nowMs: number): void {
    const differenceMs = this.#context.wallMs() - nowMs;
    const before = (this.#differenceMs ??= differenceMs);
    const hasJumped = Math.abs(differenceMs - before) > clockDriftMaxMs / 2;
    if (!hasJumped && nowMs - this.#sentMs < sendClockEveryMs) return;
    this.#sentMs = nowMs;
    this.#context.sendClock(!hasJumped);
    if (!hasJumped) return;
    // Earlier comparisons with our clock are no longer valid.
    this.#differenceMs = differenceMs;
    for (const link of this.#context.links.values()) link.clockOffset = undefined;
    this.#context.emit({ type: 'status-changed' });
  }

  /** The peer's clock shows this now. */
  received(link: Link, wallMs: number | undefined): void {
    if (wallMs === undefined) return;
    const before = link.clockOffset;
    const byMs = wallMs - this.#context.wallMs();
    link.clockOffset = { byMs, atMs: this.#context.nowMs() };
    // The peer's clock was set, and the peer has forgotten how ours differs from it.
    const changedMs = before === undefined ? 0 : Math.abs(byMs - before.byMs);
    if (changedMs > clockDriftMaxMs / 2) this.#context.sendClock();
  }
}
