/**
 * Membership changes for engines that are given the whole set of voters at once. It turns the faults of a
 * plan into such sets, none of which leaves a group that cannot lose a member.
 */
import type { MemberId } from '../../consensus/member.ts';
import type { GroupFault } from './plan.ts';

/** Fewer voters cannot lose one. */
export const votersLeast = 3;

/**
 * Undefined: this change makes no sense now. `one`, `other`: the members that the fault is about.
 * `least`: voters that a group must keep.
 */
export function votersAfter(
  { kind }: Extract<GroupFault, { type: 'change' }>,
  voters: readonly MemberId[],
  [one, other]: readonly [MemberId, MemberId],
  isPresent: (member: MemberId) => boolean,
  least = votersLeast,
): readonly MemberId[] | undefined {
  const after = new Set(voters.filter(isPresent));
  // A voter that has gone for good is removed before anything else, in exchange where there would
  // be too few without it.
  if (after.size < voters.length) {
    if (after.size < least) after.add(one);
  } else if (kind === 'swap') {
    const [leaves, comes] = after.has(one) ? [one, other] : [other, one];
    if (!after.delete(leaves) || after.has(comes)) return undefined;
    after.add(comes);
  } else if (kind === 'remove' || kind === 'readd') after.delete(one);
  else after.add(one);
  // A small group only grows.
  const isSmall = after.size < least && after.size <= voters.length;
  const isSame = after.size === voters.length && voters.every(voter => after.has(voter));
  return isSmall || isSame ? undefined : [...after];
}
