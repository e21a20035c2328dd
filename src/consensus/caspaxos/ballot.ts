/**
 * Ballots order attempts to change a register. A classic ballot belongs to one member; in a fast one any
 * member may propose.
 */
import { nobody, type MemberId } from '../member.ts';

export interface Ballot {
  readonly round: number;
  /** Whose it is; `nobody`: a fast ballot, in which everybody may propose. */
  readonly proposer: MemberId;
}

/** Below all that are used. */
export const noBallot: Ballot = { round: 0, proposer: nobody };

export const isFast = ({ round, proposer }: Ballot): boolean => round > 0 && proposer === nobody;

export function compareBallots(a: Ballot, b: Ballot): number {
  return a.round - b.round || a.proposer - b.proposer;
}
export const laterBallot = (a: Ballot, b: Ballot): Ballot => (compareBallots(a, b) < 0 ? b : a);

/**
 * Quorum sizes for so many acceptors. Any two classic quorums intersect, and so do two fast ones and a
 * classic one.
 */
export const classicQuorum = (acceptors: number): number => Math.floor(acceptors / 2) + 1;
export const fastQuorum = (acceptors: number): number => Math.ceil((3 * acceptors) / 4);
export const quorumOf = (ballot: Ballot, acceptors: number): number =>
  isFast(ballot) ? fastQuorum(acceptors) : classicQuorum(acceptors);
