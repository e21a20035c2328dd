import type { Clock } from '../../base/ports.ts';
import type { IntervalClock } from '../../clocks/interval-clock.ts';
import type { MemberId } from '../member.ts';

/** The configuration of `AtomicCommit`. */
export interface CommitConfig {
  readonly id: MemberId;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  /** The number of phases of the transactions that this member coordinates. The default is 2. */
  readonly phases?: 2 | 3;
  /**
   * How long a member waits for an answer. Two-phase commit is safe with any value. Three-phase
   * commit takes silence for death, so it must exceed a round trip plus two disk writes at each end.
   */
  readonly timeoutMs: number;
  /** Gives each commit a timestamp: this clock's `latest` once all have voted yes. */
  readonly trueTime?: Pick<IntervalClock, 'now'>;
  /** With `trueTime`: tell nobody of a commit until `earliest` has passed its timestamp. On by default. */
  readonly commitWait?: boolean;
  /** With commit wait: no timestamp is taken from a wider interval, since locks are held for its width. Default: 5 s. */
  readonly uncertaintyMsMax?: number;
}
