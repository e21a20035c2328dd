/**
 * What members say to each other: the remote procedures of Raft as messages. Requests and answers
 * are separate, so each may be lost, doubled or overtaken (Ongaro's thesis, figures 3.1, 3.11 and
 * 5.3; sections 3.10, 6.4 and 9.6 for the rest).
 *
 * `term` is the sender's, except in the two rounds of an election, where it is the term voted on.
 * Proposals and reads on their way to the leader belong to no term, so theirs is 0.
 */
import type { Entry, Proposal, Snapshot } from './entry.ts';
import type { MemberId } from '../member.ts';

interface Envelope {
  readonly from: MemberId;
  readonly to: MemberId;
  readonly term: number;
}

/** May I, before my term rises (`pre-vote`)? Will you (`request-vote`)? */
export interface VoteRequest extends Envelope {
  readonly type: 'pre-vote' | 'request-vote';
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** The leader asked for this election, so its lease is no reason to refuse. */
  readonly transfer: boolean;
}

export interface VoteResponse extends Envelope {
  readonly type: 'pre-vote-response' | 'request-vote-response';
  readonly granted: boolean;
}

export interface AppendEntries extends Envelope {
  readonly type: 'append-entries';
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly leaderCommit: number;
  readonly entries: readonly Entry[];
  /**
   * The leader's name for this session of replication; it comes back with the answer. 0 if sessions
   * are off.
   */
  readonly session: number;
}

export interface AppendResponse extends Envelope {
  readonly type: 'append-response';
  /**
   * The follower has stored everything up to here. If it refused, this is the index after which the
   * entries were to stand.
   */
  readonly index: number;
  /** Where the sender's log might match the leader's. `hintTerm` is 0 if unknown. */
  readonly refused?: { readonly hintIndex: number; readonly hintTerm: number };
  readonly session: number;
}

export interface InstallSnapshot extends Envelope {
  readonly type: 'install-snapshot';
  readonly snapshot: Snapshot;
  readonly session: number;
}

export interface Heartbeat extends Envelope {
  readonly type: 'heartbeat';
  /** Never above what the receiver is known to have stored. */
  readonly leaderCommit: number;
  /** The number of this round of heartbeats in its term, from 1. */
  readonly round: number;
}

export interface HeartbeatResponse extends Envelope {
  readonly type: 'heartbeat-response';
  readonly round: number;
}

/** Begin an election at once: the sender hands leadership over. */
export interface TimeoutNow extends Envelope {
  readonly type: 'timeout-now';
}

/** A request for a transfer, forwarded to the leader. */
export interface ForwardedTransfer extends Envelope {
  readonly type: 'transfer-leadership';
  readonly transferee: MemberId;
}

export interface ForwardedProposal extends Envelope {
  readonly type: 'propose';
  readonly proposals: readonly Proposal[];
}

export interface ReadIndexRequest extends Envelope {
  readonly type: 'read-index';
  /** The asker's name for this read; comes back with the answer. */
  readonly context: Uint8Array;
}

export interface ReadIndexResponse extends Envelope {
  readonly type: 'read-index-response';
  readonly index: number;
  readonly context: Uint8Array;
}

/**
 * Sent with a refused vote: what the sender knows to be committed. This is a fact, and belongs to
 * no term. If the receiver's log has the same entry, it is committed there, too. A removed member
 * may be the only one that knows of its removal, and may have the longest log of those that the
 * others still ask.
 */
export interface CommitNotice extends Envelope {
  readonly type: 'commit-notice';
  readonly index: number;
  readonly indexTerm: number;
}

/** A Raft message. */
export type Message =
  | VoteRequest
  | VoteResponse
  | AppendEntries
  | AppendResponse
  | InstallSnapshot
  | Heartbeat
  | HeartbeatResponse
  | TimeoutNow
  | ForwardedTransfer
  | ForwardedProposal
  | ReadIndexRequest
  | ReadIndexResponse
  | CommitNotice;

/** These reach anyone who can use them, whatever the term. */
export function isOfNoTerm(type: Message['type']): boolean {
  return type === 'propose' || type === 'read-index' || type === 'commit-notice';
}

/** Answers make sense only from members: we know nothing of others that an answer could change. */
export function isResponse({ type }: Message): boolean {
  return (
    type === 'append-response' ||
    type === 'request-vote-response' ||
    type === 'pre-vote-response' ||
    type === 'heartbeat-response' ||
    type === 'read-index-response' ||
    type === 'commit-notice'
  );
}
