/**
 * Lets a member that was away for long verify today's decision. It starts from voters that it once trusted,
 * and checks certificates, without needing every one in between.
 */
import type { MemberId } from '../member.ts';
import { isThird, isTwoThirds } from '../bft/quorum.ts';
import { weightOf, type Weights } from './votes.ts';

/** A decision, with the signatures that prove it. */
export interface Certificate {
  readonly height: number;
  readonly timeMs: number;
  /** Who voted at this height. */
  readonly voters: Weights;
  /** Who votes at the next. */
  readonly next: Weights;
  readonly signed: ReadonlySet<MemberId>;
}
/** The certificate from which a late joiner verifies later ones. */
export type Trusted = Pick<Certificate, 'height' | 'timeMs' | 'next'>;

/** `not-enough`: it may be genuine, but a certificate in between is needed first. */
export type Belief = 'believed' | 'not-enough' | 'invalid';

/** `trustMs`: for how long the voters of a trusted certificate stay trusted. */
export function believe(
  trusted: Trusted,
  { height, timeMs, voters, signed }: Certificate,
  nowMs: number,
  trustMs: number,
): Belief {
  const isLate = nowMs - trusted.timeMs >= trustMs;
  if (isLate || timeMs > nowMs || height <= trusted.height || timeMs <= trusted.timeMs) return 'invalid';
  if ([...signed].some(member => !voters.has(member))) return 'invalid';
  const signers = (of: Weights): number =>
    [...signed].reduce((sum, member) => sum + (of.get(member) ?? 0), 0);
  if (height === trusted.height + 1) {
    if (!areSame(voters, trusted.next)) return 'invalid';
  } else if (!isThird(signers(trusted.next), weightOf(trusted.next))) return 'not-enough';
  return isTwoThirds(signers(voters), weightOf(voters)) ? 'believed' : 'invalid';
}

function areSame(some: Weights, others: Weights): boolean {
  return some.size === others.size && [...some].every(([member, weight]) => others.get(member) === weight);
}
