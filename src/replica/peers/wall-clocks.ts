/** Exchanges wall-clock times with peers. clock-offsets.ts decides from them whose clock is wrong. */
import type { ReplicaId } from '../../base/ids.ts';
import { clockDriftMaxMs } from '../../base/limits.ts';
import type { LinkId } from '../../net/transport.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import type { Effect } from '../effects.ts';
import { sendClockEveryMs } from './clock-offsets.ts';
import type { Link } from './peers.ts';

export interface WallClocksContext {
  readonly replicaId: ReplicaId;
  readonly log: Pick<BatchLog, 'lastOf'>;
  readonly links: ReadonlyMap<LinkId, Link>;
  nowMs(): number;
  wallMs(): number;
  /** Sends it to everyone soon, with our presence. */
  sendClock(isRoutine?: boolean): void;
  sendData(link: Link, message: SyncMessage): void;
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
    this.#note(link, wallMs, true);
    // The peer's clock was set, and the peer has forgotten how ours differs from it.
    const changedMs = before?.isReported === true ? Math.abs((link.clockOffset?.byMs ?? 0) - before.byMs) : 0;
    if (changedMs > clockDriftMaxMs / 2) this.#context.sendClock();
  }

  /**
   * The peer has just written something. If it does not send its time, it cannot read ours either, so we
   * notify it when its clock is ahead.
   */
  stamped(link: Link, stampMs: number): void {
    if (link.clockOffset?.isReported === true) return;
    this.#note(link, stampMs, false);
    const [nowMs, byMs] = [this.#context.nowMs(), stampMs - this.#context.wallMs()];
    if (byMs <= clockDriftMaxMs || nowMs - link.reportedAheadMs < sendClockEveryMs) return;
    link.reportedAheadMs = nowMs;
    this.#context.sendData(link, { type: 'ahead', byMs: Math.floor(byMs) });
  }

  /**
   * Our last stamp was this far ahead of the peer's clock. That is the stamp and not our clock,
   * which may have been set since.
   */
  reportedAhead(link: Link, byMs: number): void {
    const last = this.#context.log.lastOf(this.#context.replicaId);
    if (last === undefined || link.clockOffset?.isReported === true) return;
    this.#note(link, last.stamp.wallMs - byMs, false);
    this.#context.emit({ type: 'status-changed' });
  }

  #note(link: Link, theirWallMs: number, isSaid: boolean): void {
    const context = this.#context;
    link.clockOffset = { byMs: theirWallMs - context.wallMs(), atMs: context.nowMs(), isReported: isSaid };
  }
}
