/** The faults of the network that are in effect, and what they do between two peers. Peers are numbers. */
import type { LinkConditions } from '../space/runtime/peer-conditions.ts';

export type NetworkFault =
  | { readonly kind: 'offline' | 'one-way'; readonly peers: readonly number[] }
  | { readonly kind: 'slow'; readonly peers: readonly number[]; readonly delayMs: number }
  /** A peer that is in several groups is a bridge between them. */
  | { readonly kind: 'partition'; readonly groups: readonly (readonly number[])[] };

/** Undefined is the mailbox, or a replica outside the fixture. Those are in no group. */
type End = number | undefined;

function cuts(fault: NetworkFault, from: End, to: End): boolean {
  const has = (peers: readonly number[], end: End): boolean => end !== undefined && peers.includes(end);
  switch (fault.kind) {
    case 'offline':
      return has(fault.peers, from) || has(fault.peers, to);
    case 'one-way':
      return has(fault.peers, from);
    case 'slow':
      return false;
    case 'partition': {
      const groups = fault.groups.filter(group => has(group, from) || has(group, to));
      return groups.length > 0 && !groups.some(group => has(group, from) && has(group, to));
    }
  }
}

/**
 * What `own` applies to its link with `other`. Both ends cut, so a cut holds while one of them is frozen. Only the
 * slow end delays.
 */
export function conditionsOf(faults: readonly NetworkFault[], own: number, other: End): LinkConditions {
  const delayMs = faults.reduce(
    (sum, fault) => sum + (fault.kind === 'slow' && fault.peers.includes(own) ? fault.delayMs : 0),
    0,
  );
  const between = (from: End, to: End) =>
    own === other ? {} : { cut: faults.some(fault => cuts(fault, from, to)), delayMs };
  return { in: between(other, own), out: between(own, other) };
}
