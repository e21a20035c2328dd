/**
 * Votes of one height, by weight. Of two different votes of one member for the same thing the first
 * counts, and both are evidence.
 */
import { isThird, isTwoThirds } from '../bft/quorum.ts';
import type { ValueId } from '../bft/value.ts';
import type { MemberId } from '../member.ts';

export type Weights = ReadonlyMap<MemberId, number>;
export const weightOf = (weights: Weights): number => {
  let sum = 0;
  for (const weight of weights.values()) sum += weight;
  return sum;
};

export type VoteType = 'prevote' | 'precommit';
export interface Vote {
  readonly type: VoteType;
  readonly round: number;
  /** Undefined is a vote for nothing. */
  readonly value: ValueId | undefined;
  readonly by: MemberId;
}

/** `twice`: it differs from an earlier one of the same member. */
export type Counted = 'counted' | 'again' | 'twice' | 'no-member';

const noValue = '';

class RoundVotes {
  readonly first = new Map<MemberId, ValueId | undefined>();
  readonly #byValue = new Map<ValueId, number>();
  any = 0;

  add(by: MemberId, value: ValueId | undefined, weight: number): void {
    this.first.set(by, value);
    this.any += weight;
    const name = value ?? noValue;
    this.#byValue.set(name, (this.#byValue.get(name) ?? 0) + weight);
  }
  for(value: ValueId | undefined): number {
    return this.#byValue.get(value ?? noValue) ?? 0;
  }
}

export class Votes {
  readonly #weights: Weights;
  readonly #all: number;
  readonly #rounds = new Map<string, RoundVotes>();
  readonly #spoken = new Map<number, Set<MemberId>>();
  readonly evidence: (readonly [Vote, Vote])[] = [];

  constructor(weights: Weights) {
    this.#weights = weights;
    this.#all = weightOf(weights);
  }

  add(vote: Vote): Counted {
    const { type, round, value, by } = vote;
    const weight = this.#weights.get(by);
    if (weight === undefined) return 'no-member';
    const votes = this.#of(type, round);
    if (votes.first.has(by)) {
      const first = votes.first.get(by);
      if (first === value) return 'again';
      this.evidence.push([{ ...vote, value: first }, vote]);
      return 'twice';
    }
    votes.add(by, value, weight);
    const spoken = this.#spoken.get(round) ?? new Set();
    this.#spoken.set(round, spoken.add(by));
    return 'counted';
  }

  /** More than two thirds voted for this. */
  isFor(type: VoteType, round: number, value: ValueId | undefined): boolean {
    return isTwoThirds(this.#of(type, round).for(value), this.#all);
  }
  /** More than two thirds voted, for whatever it was. */
  isAny(type: VoteType, round: number): boolean {
    return isTwoThirds(this.#of(type, round).any, this.#all);
  }
  /** Whether at least one honest member has voted in this round. */
  isUnderWay(round: number): boolean {
    let weight = 0;
    for (const member of this.#spoken.get(round) ?? []) weight += this.#weights.get(member) ?? 0;
    return isThird(weight, this.#all);
  }
  /** The rounds in which anybody has voted. */
  rounds(): Iterable<number> {
    return this.#spoken.keys();
  }
  /** Who gave this vote, for a certificate. */
  by(type: VoteType, round: number, value: ValueId): readonly MemberId[] {
    return [...this.#of(type, round).first].filter(([, voted]) => voted === value).map(([member]) => member);
  }

  #of(type: VoteType, round: number): RoundVotes {
    const name = `${type} ${round}`;
    let votes = this.#rounds.get(name);
    if (votes === undefined) this.#rounds.set(name, (votes = new RoundVotes()));
    return votes;
  }
}
