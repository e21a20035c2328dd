/**
 * Tendermint's invariants of heights, rounds and votes (Buchman, Kwon and Milosevic, section 3). They are
 * checked after every event at an honest member and for every message sent, with a global view of all votes.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { Decision } from '../../consensus/bft/decisions.ts';
import type { ChainChange } from '../../consensus/tendermint/chain.ts';
import { decodeMessage } from '../../consensus/tendermint/codec.ts';
import type { SignedVote } from '../../consensus/tendermint/messages.ts';
import { decodeValue, type Item, type ValueId } from '../../consensus/bft/value.ts';
import { must } from '../checker.ts';
import type { TendermintDevice } from './tendermint-world.ts';
import type { EngineChecker } from './world.ts';

/** As the paper defines it, independently of the code under test. */
const isTwoThirds = (part: number, all: number): boolean => part > (2 * all) / 3;

/** Everything that anybody has sent for one height. */
class Height {
  readonly voters: readonly MemberId[];
  /** By stage, round and value. */
  readonly #votes = new Map<string, Set<MemberId>>();
  /** By stage, round and member: what honest members sent. */
  readonly #honest = new Map<string, ValueId | undefined>();
  readonly #locked = new Map<MemberId, { readonly value: ValueId; readonly round: number }>();
  readonly proposed = new Set<string>();

  constructor(voters: readonly MemberId[]) {
    this.voters = voters;
  }
  add({ type, round, value, by }: SignedVote): void {
    const name = `${type} ${round} ${value ?? ''}`;
    const votes = this.#votes.get(name) ?? new Set();
    this.#votes.set(name, votes.add(by));
  }
  #isPrevoted(round: number, value: ValueId): boolean {
    const by = [...(this.#votes.get(`prevote ${round} ${value}`) ?? [])];
    return isTwoThirds(by.filter(member => this.voters.includes(member)).length, this.voters.length);
  }
  checkHonest({ type, round, value, by }: SignedVote): void {
    const name = `${type} ${round} ${by}`;
    const before = this.#honest.has(name) ? this.#honest.get(name) : value;
    must(before === value, 'one vote for one thing', () => `${by} gave two ${type}s in round ${round}`);
    if (this.#honest.has(name)) return;
    this.#honest.set(name, value);
    if (value === undefined) return;
    if (type === 'precommit') {
      const isShown = this.#isPrevoted(round, value);
      must(isShown, 'two thirds prevote before anybody precommits', () => `${by} in round ${round}`);
      this.#locked.set(by, { value, round });
      return;
    }
    const proposer = 'only the proposer of a round proposes';
    must(this.proposed.has(`${round} ${value}`), proposer, () => `${by} prevoted in round ${round}`);
    const locked = this.#locked.get(by);
    if (locked === undefined || locked.value === value || locked.round >= round) return;
    let isShown = false;
    for (let at = locked.round; at < round; at++) isShown ||= this.#isPrevoted(at, value);
    must(isShown, 'a lock holds until two thirds are shown', () => `${by} in round ${round}`);
  }
}

export class HeightChecker implements EngineChecker<TendermintDevice, ChainChange> {
  readonly #isHonest: (device: TendermintDevice) => boolean;
  readonly #onDecided: (index: number, item: Item) => void;
  readonly #heights: Height[] = [];
  /** By height. */
  readonly #decided: (Uint8Array | undefined)[] = [undefined];
  readonly #reached = new Map<TendermintDevice, number>();
  #lastFrame: Uint8Array | undefined = undefined;
  committedIndex = 1;
  /** Rounds that failed before something was decided. */
  leaders = 0;

  constructor(
    founders: readonly MemberId[],
    isHonest: (device: TendermintDevice) => boolean,
    onDecided: (index: number, item: Item) => void,
  ) {
    this.#heights[1] = new Height(founders);
    this.#isHonest = isHonest;
    this.#onDecided = onDecided;
  }
  /** The voters of the first undecided height. */
  get voters(): readonly MemberId[] {
    return this.#heights.at(-1)?.voters ?? [];
  }

  opened(device: TendermintDevice): void {
    this.#reached.set(device, device.disk.snapshot?.height ?? 0);
  }
  /** Even what a liar decides must be signed by two thirds. */
  after(device: TendermintDevice): void {
    const { member, driver } = device;
    if (driver === undefined) return;
    const reached = this.#reached.get(device) ?? 0;
    const height = driver.height - 1;
    if (height < 0) return;
    must(height >= reached, 'heights never fall', () => `of ${member}`);
    for (let at = reached + 1; at <= height; at++) {
      // Decisions that a snapshot has replaced are checked by comparing state machines instead.
      const decision = driver.decision(at);
      if (decision !== undefined) this.#onDecision(member, decision);
    }
    must(height < this.#decided.length, 'decisions are seen', () => `${member} reached ${height}`);
    this.#reached.set(device, height);
  }
  #onDecision(member: MemberId, { height, round, value, signatures }: Decision): void {
    const known = this.#decided[height];
    if (known !== undefined) {
      must(equalBytes(known, value), 'all decide the same', () => `${member} at ${height}`);
      return;
    }
    must(height === this.#decided.length, 'decisions are seen', () => `${member} decided ${height} first`);
    let { voters } = this;
    const signers = new Set(signatures.map(({ by }) => by).filter(by => voters.includes(by)));
    must(isTwoThirds(signers.size, voters.length), 'two thirds sign a decision', () => `${height}`);
    this.#decided.push(value);
    this.leaders += round;
    const items = decodeValue(value);
    must(items.ok, 'what is decided passes the check', () => `at ${height}`);
    for (const { item } of items.ok ? items.value : []) {
      if (item.type === 'members') ({ voters } = item);
      this.#onDecided(++this.committedIndex, item);
    }
    this.#heights[height + 1] = new Height(voters);
  }

  written(): void {
    // A disk is checked when a vote relies on it.
  }
  lost(): void {
    // A member that lost its store comes back under another id, and has sent nothing.
  }
  sends(device: TendermintDevice, frame: Uint8Array): void {
    if (frame === this.#lastFrame || frame[1] !== 0) return;
    this.#lastFrame = frame;
    const decoded = decodeMessage(frame.subarray(2));
    if (!decoded.ok) return;
    const message = decoded.value;
    if (message.type !== 'votes' && message.type !== 'proposal') return;
    const height = this.#heights[message.height];
    if (height === undefined) return;
    const { member, disk } = device;
    if (message.type === 'proposal') {
      const { round } = message;
      const proposer = height.voters[(message.height + round) % height.voters.length];
      if (member === proposer) height.proposed.add(`${round} ${device.hash(message.value)}`);
      return;
    }
    for (const vote of message.votes) {
      if (vote.by !== member) continue;
      height.add(vote);
      if (!this.#isHonest(device)) continue;
      height.checkHonest(vote);
      const isStored = disk.said?.votes.some(
        ({ type, round, value }) => type === vote.type && round === vote.round && value === vote.value,
      );
      must(
        disk.next > message.height || (disk.said?.height === message.height && isStored === true),
        'a vote is durable',
        () => `${member} gave a ${vote.type} at ${message.height} that it may forget`,
      );
    }
  }
}
