/** What a server lends to its role, leader or follower, which does the rest. */
import type { MemberId } from '../member.ts';
import type { StepResult } from '../results.ts';
import type { Entry, History, HistoryChange } from './history.ts';
import type { ZabMessage } from './messages.ts';

export type Phase = 'election' | 'discovery' | 'synchronization' | 'broadcast';

/** No honest server sends this: a leader that does is left. */
export const lie: StepResult = { ok: false, reason: 'acknowledges-unknown' };

export interface RoleHost {
  readonly id: MemberId;
  readonly history: History;
  phase: Phase;
  readonly leaderId: MemberId;
  /** What the leader says is committed. It counts while this server broadcasts. */
  committed: number;
  /** As much of its log as it has in common with its leader. */
  begunWith: number;
  /** All up to here was committed at some time, and stays so. */
  readonly delivered: number;

  send(to: MemberId, message: ZabMessage): void;
  /** Sent when all that was changed before is on disk. */
  promise(to: MemberId, message: ZabMessage): void;
  change(change: Partial<HistoryChange>): void;
  append(entry: Entry): void;
  /** It has its leader's log, or its followers have its own, of which so much is committed. */
  broadcast(committed: number): void;
  /** While it broadcasts: all up to here is committed. */
  commit(index: number): void;
  /** Known for good, no matter who says so. */
  settle(index: number): void;
  /** Back to looking for a leader. */
  look(): void;
}
