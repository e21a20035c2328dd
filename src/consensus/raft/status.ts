/** What a member reports about itself, for people, metrics and tests. */
import type { Configuration } from './configuration.ts';
import type { MemberId } from '../member.ts';
import { leaseHolds } from './leader.ts';
import type { ProgressState } from './progress.ts';
import type { RaftState, Role } from './state.ts';

/** A Raft leader's view of one follower's progress. */
export interface MemberStatus {
  readonly state: ProgressState;
  readonly matchIndex: number;
  readonly nextIndex: number;
  readonly isLearner: boolean;
  readonly paused: boolean;
  /** 0 unless a snapshot is on its way. */
  readonly pendingSnapshot: number;
  readonly recentlyActive: boolean;
  readonly inflightCount: number;
  readonly inflightBytes: number;
  readonly inflightFull: boolean;
}

/** A Raft member's state, for inspection. */
export interface Status {
  readonly id: MemberId;
  readonly term: number;
  readonly votedFor: MemberId;
  readonly role: Role;
  readonly leaderId: MemberId;
  readonly commitIndex: number;
  readonly applied: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  readonly configuration: Configuration;
  readonly isVoter: boolean;
  readonly transferee: MemberId;
  readonly uncommittedBytes: number;
  readonly hasLease: boolean;
  /** Replication needs a snapshot of the currently applied state: take one. */
  readonly wantsSnapshot: boolean;
  /** All members, by ascending id; only the leader knows them. */
  readonly progress: ReadonlyMap<MemberId, MemberStatus>;
}

const noProgress: ReadonlyMap<MemberId, MemberStatus> = new Map();

export function statusOf(raft: RaftState): Status {
  const { id, term, votedFor, role, leaderId, log, tracker, isVoter, transferee, uncommittedBytes } = raft;
  let progress: ReadonlyMap<MemberId, MemberStatus> = noProgress;
  if (role === 'leader') {
    const members = new Map<MemberId, MemberStatus>();
    progress = members;
    for (const [member, known] of tracker.progress) {
      const { state, matchIndex, nextIndex, isLearner, paused, pendingSnapshot, recentlyActive, inflights } =
        known;
      members.set(member, {
        state,
        matchIndex,
        nextIndex,
        isLearner,
        paused,
        pendingSnapshot,
        recentlyActive,
        inflightCount: inflights.count,
        inflightBytes: inflights.bytes,
        inflightFull: inflights.full,
      });
    }
  }
  return {
    id,
    term,
    votedFor,
    role,
    leaderId,
    commitIndex: log.committed,
    applied: log.applied,
    firstIndex: log.firstIndex,
    lastIndex: log.lastIndex,
    configuration: tracker.configuration,
    isVoter,
    transferee,
    uncommittedBytes,
    wantsSnapshot: raft.snapshotWanted,
    hasLease: role === 'leader' && leaseHolds(raft),
    progress,
  };
}
