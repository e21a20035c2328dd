/** A member of a group that PBFT orders. */
import { foundingSnapshot, type BftOptions } from '../bft/decisions.ts';
import { BftDriver, type BftDriverConfig } from '../bft/driver.ts';
import type { Signing } from '../bft/outside.ts';
import type { EngineKind } from '../driver/driver.ts';
import type { EngineDriverEffect } from '../driver/effects.ts';
import type { MemberId } from '../member.ts';
import { PbftEngine } from './engine.ts';
import { changePbftLog, PbftLog, type PbftChange, type StoredPbftLog } from './log.ts';
import type { PbftVote } from './messages.ts';

/** What `PbftDriver` asks its host to do. */
export type PbftDriverEffect = EngineDriverEffect<PbftChange, Signing<PbftVote>>;

/** Runs the replicated state machine on PBFT. */
export class PbftDriver extends BftDriver<PbftChange, PbftEngine, PbftVote> {
  constructor(config: BftDriverConfig, stored: StoredPbftLog, nowMs: number) {
    super(config, (...wiring) => new PbftEngine(config, stored, ...wiring), nowMs);
  }

  get view(): number {
    return this.engine.round;
  }
  /** Who orders in this view. Requests may go to any member. */
  get primary(): MemberId {
    return this.engine.replica.primaryOf(this.view);
  }
  /** It has left the last view, and `view` has not begun here. */
  get isChangingView(): boolean {
    return !this.engine.replica.isActive;
  }
  /** It votes on sequence numbers above `low`, the stable checkpoint, up to `high`. */
  get watermarks(): { readonly low: number; readonly high: number } {
    const low = this.engine.chain.stable.sequence;
    return { low, high: low + this.engine.replica.window };
  }
  /** How long a backup waits for a request at present before it suspects the primary. */
  get timeoutTicks(): number {
    return this.engine.timeoutTicks;
  }
}

/** The store of a voter. The voters of a PBFT group never change. */
export function foundingPbftLog(voters: readonly MemberId[], options?: BftOptions): StoredPbftLog {
  const log = new PbftLog([], options);
  log.keep(foundingSnapshot(voters), 0);
  return log.stored();
}

/** A member that is not among `voters` starts empty, follows the decisions, and may make requests. */
export const pbft = (
  hash: BftDriverConfig['hash'],
  voters: readonly MemberId[],
  options?: BftOptions,
): EngineKind<PbftChange, PbftLog, PbftDriver> => ({
  founded: founders => PbftLog.restored(foundingPbftLog(founders, options)),
  empty: () =>
    new PbftLog(
      voters.toSorted((a, b) => a - b),
      options,
    ),
  inherited: disk => PbftLog.restored({ ...disk.stored(), slots: [] }),
  write: changePbftLog,
  run: (config, disk, nowMs) => new PbftDriver({ ...config, hash }, disk.stored(), nowMs),
});
