/**
 * Runs one height: algorithm 1 (`height.ts`) with signatures, a disk and a clock around it. This member's
 * votes and proposals are signed while the disk writes them, and sent when both are done. After a restart it
 * sends the same again, and nothing that contradicts them.
 *
 * The paper assumes that what one honest member has received, all receive in the end. Here each member
 * periodically resends what it knows of its round, including others' votes. A member in a later round sends
 * those who are behind what it knows of their round. And a member that proposes a value again attaches the
 * prevotes that justify it.
 */
import { assert, assertNever } from '../../base/assert.ts';
import type { MemberId } from '../member.ts';
import type { Decision, Signatures } from '../bft/decisions.ts';
import { sayAlso, type ChainChange, type OwnVote, type Said, type Saying } from './chain.ts';
import { Height, type Act, type Proposal, type Stage, type TimedStage } from './height.ts';
import { claimsOf, votedBytes, type Message, type SignedVote } from './messages.ts';
import type { Outside } from '../bft/outside.ts';
import { decodeValue, type Decided, type ValueId } from '../bft/value.ts';
import type { Vote, VoteType } from './votes.ts';

type TendermintOutside = Outside<ChainChange, Message, SignedVote>;

/** What is to be decided, and what this member thinks of what others propose. */
export interface Agenda {
  /** Undefined: nothing waits. */
  value(round: number): Uint8Array | undefined;
  isWelcome(items: readonly Decided[]): boolean;
}

/** Ticks between retransmissions. */
const remindTicks = 2;
/** Votes for rounds far ahead would fill the memory: nobody honest is so much earlier. */
const roundsAheadMax = 1024;
/**
 * Proposals kept for one round. A liar may propose something different to everybody; a member that missed the
 * winning one learns it from the decision.
 */
const proposalsMax = 2;
/** Values kept for one height. The locked value is kept in any case. */
const valuesMax = 32;

const voteName = ({ type, round, by }: Omit<Vote, 'value'>): string => `${type} ${round} ${by}`;

export class Deciding {
  readonly height: number;
  readonly voters: readonly MemberId[];
  /** The decision, with the signatures that prove it. */
  decided: Decision | undefined = undefined;
  readonly #others: readonly MemberId[];
  readonly #outside: TendermintOutside;
  readonly #agenda: Agenda;
  readonly #waitTicks: number;
  readonly #patience: number;
  readonly #rounds: Height;
  readonly #values = new Map<ValueId, Uint8Array>();
  /** The first of each member in each stage and round. */
  readonly #votes = new Map<string, SignedVote>();
  /** Prevotes of two thirds that came with a proposal. */
  readonly #proofs = new Map<string, Signatures>();
  readonly #caught = new Set<string>();
  readonly #proposals = new Map<number, Set<string>>();
  #timers: { readonly stage: TimedStage; readonly round: number; left: number }[] = [];
  /** This member's own votes and proposals, on disk or being written. */
  #said: Said;
  #isBegun = false;
  /** The round in which we have nothing to propose yet. */
  #wants = -1;
  #ticks = 0;

  /**
   * `waitTicks`: how long a round's first stage waits at least. `patience`: how many rounds longer
   * the first one waits already.
   */
  constructor(
    { height, ...said }: Said,
    voters: readonly MemberId[],
    { waitTicks, patience }: { readonly waitTicks: number; readonly patience: number },
    outside: TendermintOutside,
    agenda: Agenda,
  ) {
    this.height = height;
    this.voters = voters;
    this.#said = { height, ...said };
    this.#waitTicks = waitTicks;
    this.#patience = patience;
    this.#outside = outside;
    this.#agenda = agenda;
    this.#others = voters.filter(voter => voter !== outside.id);
    this.#rounds = new Height(new Map(voters.map(voter => [voter, 1])));
    if (said.votes.length + said.proposals.length > 0) this.#resume();
  }
  get round(): number {
    return this.#rounds.round;
  }
  get isBegun(): boolean {
    return this.#isBegun;
  }
  get #isVoter(): boolean {
    return this.voters.includes(this.#outside.id);
  }
  /** The proposer rotates with each round, and from one height to the next. */
  proposer(round: number): MemberId {
    return this.voters[(this.height + round) % this.voters.length] as MemberId;
  }

  /** There is something to decide. */
  begin(): void {
    if (!this.#isVoter) return;
    if (!this.#isBegun) {
      this.#isBegun = true;
      this.#enter(this.#rounds.round);
    } else if (this.#wants === this.#rounds.round) this.#proposeNew();
  }
  #resume(): void {
    const { votes, proposals, locked, valid, values } = this.#said;
    const round = Math.max(...[...votes, ...proposals].map(said => said.round));
    const last = votes.filter(vote => vote.round === round).map(({ type }) => type);
    const stage: Stage = last.includes('precommit') ? 'precommit' : (last[0] ?? 'unstarted');
    for (const [id, value] of values) this.#values.set(id, value);
    this.#rounds.resume(round, stage, locked, valid);
    if (valid !== undefined) this.#prove(valid.round, valid.value, valid.proof);
    this.#isBegun = stage !== 'unstarted';
    // The proposal may not have been sent before the restart.
    const proposal = proposals.find(said => said.round === round);
    if (this.#isBegun && proposal !== undefined) this.#sendProposal(this.#others, proposal);
    for (const vote of votes) this.#sign(vote, signature => this.#cast(vote, signature));
    this.begin();
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    if (!this.#isBegun || this.decided !== undefined) return;
    for (const timer of this.#timers) timer.left--;
    const due = this.#timers.filter(({ left }) => left <= 0);
    this.#timers = this.#timers.filter(({ left }) => left > 0);
    for (const { stage, round } of due) this.#do(this.#rounds.elapsed(stage, round));
    if (++this.#ticks % remindTicks === 0) this.#remind();
  }
  /** Timeouts grow with each round, until they exceed what the network and the disks take. */
  #ticksOf(stage: TimedStage, round: number): number {
    const ticks = stage === 'propose' ? this.#waitTicks : Math.ceil(this.#waitTicks / 2);
    // The next tick may come at once.
    return 1 + ticks * (1 + this.#patience + round);
  }
  #remind(): void {
    const { height, round } = this;
    this.#tell(this.#others, round);
    this.#outside.send(this.#others, { type: 'status', height, round });
    const proposal = this.#said.proposals.find(said => said.round === round);
    const untold = this.#others.filter(by => !this.#votes.has(voteName({ type: 'prevote', round, by })));
    if (proposal !== undefined) this.#sendProposal(untold, proposal);
  }
  #tell(to: readonly MemberId[], round: number): void {
    const votes = [...this.#votes.values()].filter(vote => vote.round === round);
    if (votes.length > 0) this.#outside.send(to, { type: 'votes', height: this.height, votes });
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  /** Returns false if no honest member sends this. */
  step(from: MemberId, message: Extract<Message, { type: 'proposal' | 'votes' | 'status' }>): boolean {
    if (!this.#isVoter) return true;
    switch (message.type) {
      case 'proposal':
        if (from !== this.proposer(message.round)) return false;
        this.begin();
        this.#onProposal(message);
        return true;
      case 'votes':
        this.begin();
        for (const vote of message.votes) this.#onVote(vote);
        return true;
      case 'status':
        if (message.round < this.round) this.#tell([from], message.round);
        return true;
      default:
        return assertNever(message);
    }
  }
  #onProposal({ round, value, validRound, proof }: Extract<Message, { type: 'proposal' }>): void {
    const id = this.#outside.hash(value);
    const known = this.#proposals.get(round) ?? new Set();
    const name = `${validRound} ${id}`;
    if (known.has(name) || known.size >= proposalsMax || round > this.round + roundsAheadMax) return;
    const take = (): void => {
      this.#proposals.set(round, known.add(name));
      this.#take({ round, value: id, validRound }, value);
    };
    if (validRound < 0 || this.#rounds.votes.isFor('prevote', validRound, id)) {
      take();
      return;
    }
    const claims = claimsOf(this.height, { type: 'prevote', round: validRound, value: id }, proof);
    this.#outside.verify(claims, () => {
      if (this.#prove(validRound, id, proof)) take();
    });
  }
  /** Returns false if `proof` is not from two thirds of the voters. */
  #prove(round: number, value: ValueId, proof: Signatures): boolean {
    const by = proof.map(one => one.by);
    const acts = this.#rounds.certified('prevote', round, value, by);
    if (acts === undefined) return false;
    this.#proofs.set(`${round} ${value}`, proof);
    this.#do(acts);
    return true;
  }
  #take(proposal: Proposal, value: Uint8Array): void {
    const items = decodeValue(value);
    this.#keepValue(proposal.value, value);
    this.#do(this.#rounds.proposed(proposal, items.ok, items.ok && this.#agenda.isWelcome(items.value)));
  }
  #keepValue(id: ValueId, value: Uint8Array): void {
    this.#values.set(id, value);
    const { locked, valid } = this.#rounds;
    for (const old of this.#values.keys()) {
      if (this.#values.size <= valuesMax) return;
      if (old !== locked?.value && old !== valid?.value && old !== id) this.#values.delete(old);
    }
  }

  #onVote(vote: SignedVote): void {
    const name = voteName(vote);
    const known = this.#votes.get(name);
    const isNews = known === undefined || (known.value !== vote.value && !this.#caught.has(name));
    if (!isNews || !this.voters.includes(vote.by) || vote.round > this.round + roundsAheadMax) return;
    const claims = claimsOf(this.height, vote, [vote]);
    this.#outside.verify(claims, () => {
      this.#count(vote);
    });
  }
  #count(vote: SignedVote): void {
    const name = voteName(vote);
    const known = this.#votes.get(name);
    if (known === undefined) this.#votes.set(name, vote);
    else if (known.value === vote.value || this.#caught.has(name)) return;
    const { counted, acts } = this.#rounds.voted(vote);
    if (counted === 'twice' && known !== undefined) {
      this.#caught.add(name);
      this.#outside.caught(vote.by, [known, vote]);
    }
    this.#do(acts);
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  #do(acts: readonly Act[]): void {
    for (const act of acts) this.#act(act);
    // The valid value, which it would propose again, can change without any message being sent.
    if (this.#rounds.valid?.round !== this.#said.valid?.round) this.#outside.write(this.#say({}));
  }
  #act(act: Act): void {
    switch (act.type) {
      case 'new-round':
        this.#enter(act.round);
        return;
      case 'schedule': {
        const { stage, round } = act;
        this.#timers.push({ stage, round, left: this.#ticksOf(stage, round) });
        return;
      }
      case 'get-value':
        this.#wants = act.round;
        this.#proposeNew();
        return;
      case 'propose':
        this.#propose(act.proposal);
        return;
      case 'vote':
        this.#vote(act.vote);
        return;
      case 'decide':
        this.#decide(act.proposal);
        return;
      default:
        assertNever(act);
    }
  }
  #enter(round: number): void {
    this.#do(this.#rounds.begin(round, this.proposer(round) === this.#outside.id));
  }

  #proposeNew(): void {
    const round = this.#wants;
    // What it has proposed in this round it proposes, whatever came since.
    const said = this.#said.proposals.find(one => one.round === round);
    const value = said === undefined ? this.#agenda.value(round) : undefined;
    if (said !== undefined) this.#propose(said);
    else if (value === undefined) return;
    else {
      const id = this.#outside.hash(value);
      this.#keepValue(id, value);
      this.#do(this.#rounds.propose(round, id));
    }
    this.#wants = -1;
  }
  #propose(wanted: Proposal): void {
    const { round } = wanted;
    const said = this.#said.proposals.find(one => one.round === round);
    const proposal = said ?? wanted;
    const value = this.#values.get(proposal.value);
    assert(value !== undefined, 'what is proposed is at hand');
    const send = (): void => {
      this.#sendProposal(this.#others, proposal);
    };
    if (said === undefined) this.#outside.write(this.#say({ proposal }), send);
    else send();
    this.#take(proposal, value);
  }
  #sendProposal(to: readonly MemberId[], { round, value: id, validRound }: Proposal): void {
    const value = this.#values.get(id);
    if (value === undefined || to.length === 0) return;
    const proof = validRound < 0 ? [] : this.#signatures('prevote', validRound, id);
    this.#outside.send(to, { type: 'proposal', height: this.height, round, value, validRound, proof });
  }

  #vote(vote: OwnVote): void {
    const isSaid = this.#said.votes.some(({ type, round }) => type === vote.type && round === vote.round);
    assert(!isSaid, 'nobody votes twice for the same thing');
    this.#outside.writeAndSign(this.#say({ vote }), votedBytes(this.height, vote), signature => {
      this.#cast(vote, signature);
    });
  }
  #sign(vote: OwnVote, then: (signature: Uint8Array) => void): void {
    this.#outside.sign(votedBytes(this.height, vote), then);
  }
  #cast(own: OwnVote, signature: Uint8Array): void {
    const vote = { ...own, by: this.#outside.id, signature };
    this.#outside.send(this.#others, { type: 'votes', height: this.height, votes: [vote] });
    this.#count(vote);
  }

  /** The disk change that records a vote or a proposal, with the present lock. */
  #say(news: Pick<Saying, 'vote' | 'proposal'>): ChainChange {
    const { height } = this;
    const { locked, valid } = this.#rounds;
    const isLocked = locked !== undefined && locked.round !== this.#said.locked?.round;
    const isValid = valid !== undefined && valid.round !== this.#said.valid?.round;
    const id = news.proposal?.value ?? (isValid ? valid.value : undefined);
    const value = id === undefined || this.#said.values.has(id) ? undefined : this.#values.get(id);
    const proven = isValid && {
      ...valid,
      proof: this.#signatures('prevote', valid.round, valid.value),
    };
    const said: Saying = {
      height,
      ...news,
      ...(isLocked ? { locked } : {}),
      ...(proven === false ? {} : { valid: proven }),
      ...(id === undefined || value === undefined ? {} : { value: [id, value] }),
    };
    this.#said = sayAlso(this.#said, said);
    return { said };
  }

  #decide({ round, value: id }: Proposal): void {
    const value = this.#values.get(id);
    // The bytes of an old value may have been dropped. The others have them, with the proof.
    if (value === undefined) return;
    const signatures = this.#signatures('precommit', round, id);
    this.decided = { height: this.height, round, value, signatures };
  }
  /** The signatures of two thirds, ascending by member. */
  #signatures(type: VoteType, round: number, value: ValueId): Signatures {
    const { votes } = this.#rounds;
    if (!votes.isFor(type, round, value)) return this.#proofs.get(`${round} ${value}`) ?? [];
    return [...votes.by(type, round, value)]
      .sort((a, b) => a - b)
      .flatMap(by => {
        const vote = this.#votes.get(voteName({ type, round, by }));
        return vote === undefined ? [] : [{ by, signature: vote.signature }];
      });
  }
}
