/**
 * Who votes. A change of members is an entry of the log. Until it is known to be committed a
 * majority of the old voters and one of the new ones are needed for everything, so it does not
 * matter who knows of it; and there is one at a time.
 */
import { majorityReached, majorityVote } from '../majority.ts';
import type { MemberId } from '../member.ts';

export interface Change {
  readonly index: number;
  /** Ascending, none twice. */
  readonly voters: readonly MemberId[];
}
export interface Members {
  /** Empty until a joining member has received anything. */
  readonly voters: readonly MemberId[];
  /** A change that is not known to be committed yet. */
  readonly next?: Change;
}

export const isQuorum = ({ voters, next }: Members, has: (id: MemberId) => boolean): boolean =>
  majorityVote(voters, has) === 'won' && (next === undefined || majorityVote(next.voters, has) === 'won');

/** Up to which index enough members have the log. */
export function quorumReached(
  { voters, next }: Members,
  reachedBy: (id: MemberId) => number | undefined,
): number {
  const reached = majorityReached(voters, reachedBy);
  if (next === undefined || reached < next.index) return reached;
  return Math.min(reached, Math.max(next.index - 1, majorityReached(next.voters, reachedBy)));
}

export const everybody = ({ voters, next }: Members): readonly MemberId[] => [
  ...new Set([...voters, ...(next?.voters ?? [])]),
];
