/**
 * Raft's leader election: pre-vote, candidacy and voting (Ongaro's thesis, sections 3.4, 3.6.1, 4.2.3, 6.4.1
 * and 9.6).
 */
import { assertNever } from '../../base/assert.ts';
import type { EntryId } from './entry.ts';
import type { MemberId } from '../member.ts';
import type { VoteRequest, VoteResponse } from './messages.ts';
import { broadcastAppend } from './replicate.ts';
import type { RaftState } from './state.ts';

/**
 * `transfer`: the leader asked for this election, so it needs no first round, and no lease forbids
 * it.
 */
export type Campaign = 'pre-election' | 'election' | 'transfer';

/** Stands for election, if this member may. */
export function beginElection(raft: RaftState, campaign: Campaign): void {
  if (raft.role === 'leader' || !raft.promotable) return;
  // It would ask the wrong members: a configuration counts once it is applied.
  if (hasUnappliedChange(raft)) return;
  askForVotes(raft, campaign);
}

function hasUnappliedChange({ log, config }: RaftState): boolean {
  for (let low = log.applied + 1; low <= log.committed;) {
    const page = log.slice(low, log.committed + 1, config.applyingBytesMax);
    if (page.some(({ type }) => type === 'configuration')) return true;
    low += page.length;
  }
  return false;
}

function askForVotes(raft: RaftState, campaign: Campaign): void {
  // A candidate votes for itself.
  if (campaign === 'election' && raft.isPromised) return;
  const asksFirst = campaign === 'pre-election';
  if (asksFirst) raft.becomePreCandidate();
  else raft.becomeCandidate();
  const { id: from, log } = raft;
  // The first round asks about the next term.
  const term = asksFirst ? raft.term + 1 : raft.term;
  const { index: lastLogIndex, term: lastLogTerm } = log.last;
  for (const to of raft.tracker.voters) {
    if (to === from) {
      // Its own vote, too, counts only once it is on disk.
      const type = asksFirst ? 'pre-vote-response' : 'request-vote-response';
      raft.sendAfterPersist({ type, from, to, term, granted: true });
    } else {
      const type = asksFirst ? 'pre-vote' : 'request-vote';
      raft.send({ type, from, to, term, lastLogIndex, lastLogTerm, transfer: campaign === 'transfer' });
    }
  }
}

/**
 * Whether to ignore a vote request. We heard from a leader within an election timeout, and an
 * election would disturb it, or break its lease.
 */
export function refusesToHear(raft: RaftState, { transfer }: VoteRequest): boolean {
  if (transfer) return false;
  const { checkQuorum, electionTicks } = raft.config;
  const heardOfLeader = raft.leaderId !== 0 && raft.electionElapsed < electionTicks;
  return (checkQuorum && heardOfLeader) || raft.isPromised;
}

/**
 * Learners answer too: one may have been promoted without knowing it yet, and its vote may be
 * needed.
 */
export function onVoteRequest(raft: RaftState, request: VoteRequest): void {
  const { type, from: candidate, term } = request;
  const last: EntryId = { index: request.lastLogIndex, term: request.lastLogTerm };
  const free =
    raft.votedFor === candidate ||
    (raft.votedFor === 0 && raft.leaderId === 0) ||
    (type === 'pre-vote' && term > raft.term);
  const granted = free && raft.log.isUpToDate(last);
  raft.sendAfterPersist({
    type: type === 'pre-vote' ? 'pre-vote-response' : 'request-vote-response',
    from: raft.id,
    to: candidate,
    // If granted, the answer names the term that was asked about. In the first round that is not
    // our term yet.
    term: granted ? term : raft.term,
    granted,
  });
  if (!granted) tellCommit(raft, candidate, last.index);
  if (!granted || type === 'pre-vote') return;
  raft.electionElapsed = 0;
  raft.votedFor = candidate;
}

/**
 * A refused candidate may stand under a configuration that is over. It may need the vote of a
 * member that knows this and no longer stands. For example, a removed leader whose last appends
 * were lost has the longest log. The others have the entry that removes it, and hear here that this
 * entry is committed. TiKV's raft-rs says so in the votes themselves.
 */
function tellCommit({ log, config, id, messages }: RaftState, to: MemberId, lastLogIndex: number): void {
  const index = Math.min(log.committed, lastLogIndex);
  const indexTerm = log.term(index);
  if (!config.tellsCommit || index === 0 || indexTerm === undefined || to === id) return;
  messages.push({ type: 'commit-notice', from: id, to, term: 0, index, indexTerm });
}

export function onVoteResponse(raft: RaftState, { from, type, granted }: VoteResponse): void {
  // Answers to the first round still arrive during the second.
  const asked = raft.role === 'pre-candidate' ? 'pre-vote-response' : 'request-vote-response';
  if (type !== asked) return;
  raft.tracker.recordVote(from, granted);
  const result = raft.tracker.voteResult();
  switch (result) {
    case 'pending':
      return;
    case 'lost':
      raft.becomeFollower(raft.term, 0);
      return;
    case 'won':
      // The remaining members elected it, but meanwhile it heard that it was removed, or became a
      // learner.
      if (!raft.promotable) {
        raft.becomeFollower(raft.term, 0);
        return;
      }
      if (raft.role === 'pre-candidate') {
        askForVotes(raft, 'election');
        return;
      }
      raft.becomeLeader();
      broadcastAppend(raft);
      return;
    default:
      assertNever(result);
  }
}
