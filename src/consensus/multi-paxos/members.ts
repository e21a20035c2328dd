/**
 * Who votes, slot by slot. A change of members that is decided in slot n counts from slot n + w on
 * (Lamport, Malkhi and Zhou, *Reconfiguring a State Machine*, 2010): so a member that knows what
 * was decided up to some slot knows the voters of the next w, and may send out in these at once.
 * The old voters and the new ones need have nobody in common, and no change is joint.
 */
import type { MemberId } from '../member.ts';

export interface Voters {
  /** The first slot on which they vote. */
  readonly from: number;
  /** Ascending, none twice. */
  readonly ids: readonly MemberId[];
}

/** Which members vote on which Multi-Paxos slots. */
export interface Members {
  /**
   * w: how many slots a change of voters takes to come into effect. It is fixed when the group is founded.
   */
  readonly window: number;
  /** Ascending. Empty until a joining member has received anything. */
  readonly voters: readonly Voters[];
}

export const unknownMembers: Members = { window: 1, voters: [] };
const nobodyVotes: readonly MemberId[] = [];

export function votersAt({ voters }: Members, slot: number): readonly MemberId[] {
  for (let at = voters.length - 1; at >= 0; at--) {
    const { from, ids } = voters[at] as Voters;
    if (from <= slot) return ids;
  }
  return nobodyVotes;
}

/** `ids` was decided in `slot`. Voter sets that only earlier slots used are dropped. */
export function changeMembers({ window, voters }: Members, slot: number, ids: readonly MemberId[]): Members {
  return { window, voters: since([...voters, { from: slot + window, ids }], slot + 1) };
}
/** The voter sets that slots from `slot` on use. */
export function since(voters: readonly Voters[], slot: number): readonly Voters[] {
  return voters.filter((_, at) => (voters[at + 1]?.from ?? Infinity) > slot);
}

/** Everybody who votes on a slot that may be sent out once all up to `decidedTo` is decided. */
export function audienceOf({ voters }: Members, decidedTo: number): ReadonlySet<MemberId> {
  return new Set(since(voters, decidedTo + 1).flatMap(({ ids }) => ids));
}
