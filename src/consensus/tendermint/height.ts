/**
 * How one member comes to the decision of one height: algorithm 1 of "The latest gossip on BFT
 * consensus" (Buchman, Kwon, Milosevic 2018), whose lines stand beside the rules. Pure: inputs in,
 * acts out. Signatures, disks and who may propose are seen to around it.
 *
 *     propose ──proposal or timeout──▶ prevote ──two thirds or timeout──▶ precommit ──▶ decided
 *        ▲                                                                   │ timeout
 *        └───────────────────────── next round ◀─────────────────────────────┘
 */
import type { ValueId } from '../bft/value.ts';
import { isTwoThirds } from '../bft/quorum.ts';
import { Votes, weightOf, type Counted, type Vote, type VoteType, type Weights } from './votes.ts';
import type { MemberId } from '../member.ts';

export interface Proposal {
  readonly round: number;
  readonly value: ValueId;
  /** The round in which two thirds have prevoted for it; -1 for a new value. */
  readonly validRound: number;
}
export interface InRound {
  readonly value: ValueId;
  readonly round: number;
}
export type Stage = 'unstarted' | 'propose' | 'prevote' | 'precommit' | 'decided';

export type Act =
  /** Asks the caller to call `begin`, and to say whether we propose in that round. */
  | { readonly type: 'new-round'; readonly round: number }
  | { readonly type: 'schedule'; readonly stage: TimedStage; readonly round: number }
  /** Asks the caller for a new value, to be passed to `propose`. */
  | { readonly type: 'get-value'; readonly round: number }
  | { readonly type: 'propose'; readonly proposal: Proposal }
  | { readonly type: 'vote'; readonly vote: Omit<Vote, 'by'> }
  | { readonly type: 'decide'; readonly proposal: Proposal };
export type TimedStage = 'propose' | 'prevote' | 'precommit';

interface Known extends Proposal {
  readonly isValid: boolean;
  readonly isWelcome: boolean;
}

export class Height {
  readonly votes: Votes;
  readonly #weights: Weights;
  readonly #proposals = new Map<number, Known[]>();
  /**
   * Votes of two thirds that came as one certificate. They count even if their members have also voted
   * otherwise.
   */
  readonly #certified = new Set<string>();
  /** The rules that fire only once a round, and have fired. */
  readonly #done = new Set<string>();
  #round = 0;
  #stage: Stage = 'unstarted';
  #locked: InRound | undefined;
  #valid: InRound | undefined;
  #decided: InRound | undefined;
  #acts: Act[] = [];

  constructor(weights: Weights) {
    this.#weights = weights;
    this.votes = new Votes(weights);
  }

  get round(): number {
    return this.#round;
  }
  get stage(): Stage {
    return this.#stage;
  }
  /**
   * The paper's locked value. It prevotes for no other, unless two thirds are shown to have done so in a
   * later round.
   */
  get locked(): InRound | undefined {
    return this.#locked;
  }
  /** The paper's valid value, which it would propose again. */
  get valid(): InRound | undefined {
    return this.#valid;
  }
  get decided(): InRound | undefined {
    return this.#decided;
  }

  /** After a restart: what was on the disk when the last vote left. */
  resume(round: number, stage: Stage, locked: InRound | undefined, valid: InRound | undefined): void {
    [this.#round, this.#stage, this.#locked, this.#valid] = [round, stage, locked, valid];
  }

  /** Lines 11 to 21. */
  begin(round: number, isProposer: boolean): readonly Act[] {
    if (this.#decided !== undefined || round < this.#round) return [];
    [this.#round, this.#stage] = [round, 'propose'];
    if (isProposer && this.#valid !== undefined) {
      const { value, round: validRound } = this.#valid;
      this.#acts.push({ type: 'propose', proposal: { round, value, validRound } });
    } else {
      this.#acts.push({ type: 'schedule', stage: 'propose', round });
      if (isProposer) this.#acts.push({ type: 'get-value', round });
    }
    return this.#work();
  }
  /** Answers `get-value`. */
  propose(round: number, value: ValueId): readonly Act[] {
    if (round !== this.#round || this.#stage !== 'propose') return [];
    return [{ type: 'propose', proposal: { round, value, validRound: -1 } }];
  }

  /**
   * A proposal from its round's proposer. `isValid`: the application's check, whose result is the same
   * everywhere. `isWelcome`: this member's own check of a new value, by its clock for example. A value that
   * is proposed again has passed that at two thirds already.
   */
  proposed(proposal: Proposal, isValid: boolean, isWelcome = true): readonly Act[] {
    const known = this.#proposals.get(proposal.round) ?? [];
    const isKnown = known.some(
      ({ value, validRound }) => value === proposal.value && validRound === proposal.validRound,
    );
    if (!isKnown) this.#proposals.set(proposal.round, [...known, { ...proposal, isValid, isWelcome }]);
    return this.#work();
  }
  voted(vote: Vote): { readonly counted: Counted; readonly acts: readonly Act[] } {
    const counted = this.votes.add(vote);
    return { counted, acts: counted === 'counted' ? this.#work() : [] };
  }
  /** Undefined: these are not two thirds. */
  certified(
    type: VoteType,
    round: number,
    value: ValueId,
    by: readonly MemberId[],
  ): readonly Act[] | undefined {
    let weight = 0;
    for (const member of new Set(by)) weight += this.#weights.get(member) ?? 0;
    if (!isTwoThirds(weight, weightOf(this.#weights))) return undefined;
    this.#certified.add(`${type} ${round} ${value}`);
    return this.#work();
  }
  /** Lines 57 to 67. */
  elapsed(stage: TimedStage, round: number): readonly Act[] {
    if (round !== this.#round || this.#decided !== undefined) return [];
    if (stage === 'propose' && this.#stage === 'propose') this.#vote('prevote', undefined);
    if (stage === 'prevote' && this.#stage === 'prevote') this.#vote('precommit', undefined);
    if (stage === 'precommit') this.#newRound(round + 1);
    return this.#work();
  }

  // ── Rules ─────────────────────────────────────────────────────────────────────────────────────────────────

  #work(): readonly Act[] {
    while (this.#stage !== 'unstarted' && this.#decided === undefined && this.#rule());
    const acts = this.#acts;
    this.#acts = [];
    return acts;
  }
  /** Applies one rule. False if none applies. */
  #rule(): boolean {
    return (
      this.#skips() ||
      this.#decides() ||
      this.#prevotes() ||
      this.#locks() ||
      this.#givesUp() ||
      this.#waits()
    );
  }

  /** Line 55: a round in which somebody honest is. */
  #skips(): boolean {
    let latest = this.#round;
    for (const round of this.votes.rounds())
      if (round > latest && this.votes.isUnderWay(round)) latest = round;
    if (latest === this.#round) return false;
    this.#newRound(latest);
    return true;
  }
  /** Line 49. */
  #decides(): boolean {
    for (const [round, proposals] of this.#proposals) {
      if (round > this.#round) continue;
      const proposal = proposals.find(
        ({ value, isValid }) => isValid && this.#isFor('precommit', round, value),
      );
      if (proposal === undefined) continue;
      const { value, validRound } = proposal;
      this.#decided = { value, round };
      this.#stage = 'decided';
      this.#acts.push({ type: 'decide', proposal: { round, value, validRound } });
      return true;
    }
    return false;
  }
  /** Lines 22 and 28. */
  #prevotes(): boolean {
    if (this.#stage !== 'propose') return false;
    for (const { value, validRound, isValid, isWelcome } of this.#proposals.get(this.#round) ?? []) {
      const isShown =
        validRound < 0 || (validRound < this.#round && this.#isFor('prevote', validRound, value));
      if (!isShown) continue;
      const isFree =
        this.#locked === undefined || this.#locked.value === value || this.#locked.round <= validRound;
      const isGood = isValid && (isWelcome || validRound >= 0);
      this.#vote('prevote', isGood && isFree ? value : undefined);
      return true;
    }
    return false;
  }
  /** Line 36. */
  #locks(): boolean {
    if (this.#stage !== 'prevote' && this.#stage !== 'precommit') return false;
    const round = this.#round;
    for (const { value, isValid } of this.#proposals.get(round) ?? []) {
      if (!isValid || !this.#isFor('prevote', round, value) || !this.#once(`locks ${value}`)) continue;
      this.#valid = { value, round };
      if (this.#stage === 'prevote') {
        this.#locked = { value, round };
        this.#vote('precommit', value);
      }
      return true;
    }
    return false;
  }
  /** Line 44. */
  #givesUp(): boolean {
    if (this.#stage !== 'prevote' || !this.votes.isFor('prevote', this.#round, undefined)) return false;
    this.#vote('precommit', undefined);
    return true;
  }
  /** Lines 34 and 47: others may still come. */
  #waits(): boolean {
    for (const type of ['prevote', 'precommit'] as const) {
      if (type === 'prevote' && this.#stage !== 'prevote') continue;
      if (!this.votes.isAny(type, this.#round) || !this.#once(`waits ${type}`)) continue;
      this.#acts.push({ type: 'schedule', stage: type, round: this.#round });
      return true;
    }
    return false;
  }

  #isFor(type: VoteType, round: number, value: ValueId): boolean {
    return this.votes.isFor(type, round, value) || this.#certified.has(`${type} ${round} ${value}`);
  }
  #once(what: string): boolean {
    const name = `${this.#round} ${what}`;
    if (this.#done.has(name)) return false;
    this.#done.add(name);
    return true;
  }
  #vote(type: VoteType, value: ValueId | undefined): void {
    this.#stage = type;
    this.#acts.push({ type: 'vote', vote: { type, round: this.#round, value } });
  }
  #newRound(round: number): void {
    [this.#round, this.#stage] = [round, 'unstarted'];
    this.#acts.push({ type: 'new-round', round });
  }
}
