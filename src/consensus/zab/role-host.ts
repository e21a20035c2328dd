/** The part of a Zab server that its present role, leader or follower, may use. */
import type { MemberId } from '../member.ts';
import type { StepResult } from '../results.ts';
import type { Entry, History, HistoryChange } from './history.ts';
import type { ZabMessage } from './messages.ts';

export type Phase = 'election' | 'discovery' | 'synchronization' | 'broadcast';

/** The result for a message that no correct server sends. A follower leaves a leader that sends one. */
export const lie: StepResult = { ok: false, reason: 'acknowledges-unknown' };

export interface RoleHost {
  readonly id: MemberId;
  readonly history: History;
  phase: Phase;
  readonly leaderId: MemberId;
  /** What the leader says is committed. It counts while this server broadcasts. */
  committed: number;
  /** The length of the prefix that its log has in common with its leader's. */
  begunWith: number;
  /** All up to here was committed at some time, and stays so. */
  readonly delivered: number;

  send(to: MemberId, message: ZabMessage): void;
  /** Sent when all that was changed before is on disk. */
  promise(to: MemberId, message: ZabMessage): void;
  change(change: Partial<HistoryChange>): void;
  append(entry: Entry): void;
  /** Enters the broadcast phase: the logs are synchronised, and committed up to this index. */
  broadcast(committed: number): void;
  /** While it broadcasts: all up to here is committed. */
  commit(index: number): void;
  /** Records that all up to here is committed, whoever reported it. */
  settle(index: number): void;
  /** Returns to leader election. */
  look(): void;
}
