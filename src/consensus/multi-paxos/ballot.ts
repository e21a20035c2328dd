/**
 * Ballot numbers. Every ballot belongs to one member, and all of them are in one order (van Renesse and
 * Altinbuken, *Paxos Made Moderately Complex*, section 2.2).
 */
import { nobody, type MemberId } from '../member.ts';

/** A Paxos ballot number, made unique by its owner. */
export interface Ballot {
  readonly round: number;
  readonly owner: MemberId;
}

/** Below all others: nothing was promised, and nothing accepted. */
export const noBallot: Ballot = { round: 0, owner: nobody };

export const isAbove = (one: Ballot, other: Ballot): boolean =>
  one.round > other.round || (one.round === other.round && one.owner > other.owner);
export const isSame = (one: Ballot, other: Ballot): boolean =>
  one.round === other.round && one.owner === other.owner;
