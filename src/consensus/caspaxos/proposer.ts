/**
 * One member's attempts to change one register, one change after the other. Pure: what is to be
 * asked of all acceptors comes out, their answers go in.
 *
 *     idle ──propose──▶ preparing ──promises of a quorum──▶ accepting ──quorum──▶ committed
 *                          ▲    a quorum has become impossible    │
 *                          └──────── a higher ballot ◀────────────┘
 */
import type { MemberId } from '../member.ts';
import type { AcceptorAnswer } from './acceptor.ts';
import { classicQuorum, compareBallots, laterBallot, noBallot, quorumOf, type Ballot } from './ballot.ts';
import { valueToGoOnFrom, type Promised } from './choice.ts';

/**
 * `classic`: promises, then the value. `leader`: the next ballot is promised together with a value,
 * so that a member that goes on alone needs one round trip. `fast`: in such a ballot anybody may
 * propose, for larger quorums.
 */
export type ProposerMode = 'classic' | 'leader' | 'fast';

/** Computes the new value. Returning the same object means no change. */
export type Change = (value: Uint8Array | undefined) => Uint8Array;

export type ProposerStep =
  | { readonly type: 'prepare'; readonly ballot: Ballot }
  | {
      readonly type: 'accept';
      readonly ballot: Ballot;
      readonly value: Uint8Array;
      readonly next: Ballot | undefined;
    }
  | { readonly type: 'committed'; readonly value: Uint8Array };

interface Attempt {
  readonly change: Change;
  readonly ballot: Ballot;
  /** Undefined while promises are gathered. */
  readonly value: Uint8Array | undefined;
  readonly next: Ballot | undefined;
  readonly promises: Map<MemberId, Promised>;
  readonly accepted: Set<MemberId>;
  readonly promisedNext: Set<MemberId>;
  readonly refused: Set<MemberId>;
}

export class Proposer {
  readonly #id: MemberId;
  readonly #acceptors: number;
  readonly #mode: ProposerMode;
  /** The highest ballot that was used or seen here. */
  #highest: Ballot;
  #attempt: Attempt | undefined;
  /** What was committed here last, and the ballot that a quorum has promised since. */
  #known: { readonly value: Uint8Array | undefined; readonly next: Ballot } | undefined;

  /** `from`: no ballot of a round up to this one is used. */
  constructor(id: MemberId, acceptors: number, mode: ProposerMode, from = 0) {
    this.#id = id;
    this.#acceptors = acceptors;
    this.#mode = mode;
    this.#highest = { ...noBallot, round: from };
    if (mode === 'fast' && from === 0) this.#known = { value: undefined, next: { ...noBallot, round: 1 } };
  }

  get isBusy(): boolean {
    return this.#attempt !== undefined;
  }

  /** Every change is proposed on what was accepted before; `isRead` spares a guess at that. */
  propose(change: Change, isRead = false): ProposerStep {
    const known = this.#known;
    this.#known = undefined;
    if (known === undefined) return this.#prepare(change, this.#own());
    return isRead ? this.#prepare(change, known.next) : this.#accept(change, known.next, known.value);
  }
  /** Retries in a higher ballot, after answers have not come. */
  again(): ProposerStep | undefined {
    return this.#attempt && this.#prepare(this.#attempt.change, this.#own());
  }
  giveUp(): void {
    this.#attempt = undefined;
  }

  /** Undefined: nothing follows yet. What belongs to an earlier ballot or phase is ignored. */
  answered(by: MemberId, answer: AcceptorAnswer): ProposerStep | undefined {
    const attempt = this.#attempt;
    if (answer.type === 'refused') this.#highest = laterBallot(this.#highest, answer.conflict);
    if (attempt === undefined || compareBallots(answer.ballot, attempt.ballot) !== 0) return undefined;
    if (answer.type === 'refused') return this.#refused(attempt, by);
    if (answer.type === 'promise') return this.#promised(attempt, by, answer);
    return this.#accepted(attempt, by, answer.promised);
  }

  #promised(attempt: Attempt, by: MemberId, { accepted, value }: Promised): ProposerStep | undefined {
    if (attempt.value !== undefined) return undefined;
    attempt.promises.set(by, { accepted, value });
    if (attempt.promises.size < classicQuorum(this.#acceptors)) return undefined;
    const from = valueToGoOnFrom([...attempt.promises.values()], this.#acceptors);
    return this.#accept(attempt.change, attempt.ballot, from);
  }
  #accepted(attempt: Attempt, by: MemberId, promised: Ballot): ProposerStep | undefined {
    const { ballot, value, next } = attempt;
    if (value === undefined) return undefined;
    attempt.accepted.add(by);
    if (next !== undefined && compareBallots(promised, next) === 0) attempt.promisedNext.add(by);
    const quorum = quorumOf(ballot, this.#acceptors);
    if (attempt.accepted.size < quorum) return undefined;
    this.#attempt = undefined;
    if (next !== undefined && attempt.promisedNext.size >= quorum) this.#known = { value, next };
    return { type: 'committed', value };
  }
  #refused(attempt: Attempt, by: MemberId): ProposerStep | undefined {
    attempt.refused.add(by);
    const quorum =
      attempt.value === undefined
        ? classicQuorum(this.#acceptors)
        : quorumOf(attempt.ballot, this.#acceptors);
    if (this.#acceptors - attempt.refused.size >= quorum) return undefined;
    return this.#prepare(attempt.change, this.#own());
  }

  /** A ballot that nobody else may use, above all that are known. */
  #own(): Ballot {
    return { round: this.#highest.round + 1, proposer: this.#id };
  }
  #prepare(change: Change, ballot: Ballot): ProposerStep {
    this.#begin(change, ballot, undefined, undefined);
    return { type: 'prepare', ballot };
  }
  #accept(change: Change, ballot: Ballot, from: Uint8Array | undefined): ProposerStep {
    const value = change(from);
    const next = this.#next(ballot);
    this.#begin(change, ballot, value, next);
    return { type: 'accept', ballot, value, next };
  }
  #next({ round }: Ballot): Ballot | undefined {
    if (this.#mode === 'classic') return undefined;
    return { round: round + 1, proposer: this.#mode === 'fast' ? noBallot.proposer : this.#id };
  }
  #begin(change: Change, ballot: Ballot, value: Uint8Array | undefined, next: Ballot | undefined): void {
    this.#highest = laterBallot(this.#highest, ballot);
    this.#attempt = {
      change,
      ballot,
      value,
      next,
      promises: new Map(),
      accepted: new Set(),
      promisedNext: new Set(),
      refused: new Set(),
    };
  }
}
