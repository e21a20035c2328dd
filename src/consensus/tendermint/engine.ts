/**
 * Tendermint as an implementation of the engine interface (`../engine.ts`). Nobody leads: a member broadcasts
 * the requests that it gets, and each member in turn proposes those that wait. One height is decided after
 * the other, and only when there is something to decide.
 */
import { toHex } from '../../base/bytes.ts';
import type { Decision } from '../bft/decisions.ts';
import { BftEngine, type BftConfig } from '../bft/engine.ts';
import type { Signing } from '../bft/outside.ts';
import { toldBy } from '../bft/time.ts';
import { encodeItem, encodeValue, type Decided, type ValueId } from '../bft/value.ts';
import type { EngineHost } from '../engine.ts';
import type { MemberId } from '../member.ts';
import { MemoryChain, silent, type ChainChange, type StoredChain } from './chain.ts';
import { decodeMessage, encodeMessage } from './codec.ts';
import { Deciding, type Agenda } from './deciding.ts';
import { votedBytes, type Message, type SignedVote } from './messages.ts';

type HeightMessage = Extract<Message, { type: 'proposal' | 'votes' | 'status' }>;

const nothing = new Uint8Array(0);
/** How many messages of one sender are buffered for a height that has not begun here yet. */
const earlyMax = 16;
/** As parts of an election timeout: a round's first stage, and how long a proposal of voters lasts. */
export const waitShare = 3;
const proposalTimeouts = 4;
/**
 * How many rounds' worth the first timeouts may grow. Without that, the first rounds of every height would
 * fail on a slow network. With more, an absent member would hold everybody up.
 */
export const patienceMax = 3;

export class TendermintEngine
  extends BftEngine<ChainChange, Message, SignedVote, MemoryChain>
  implements Agenda
{
  /** How many rounds the last heights took beyond their first. */
  #patience = 0;
  #deciding: Deciding | undefined = undefined;
  #early: { readonly from: MemberId; readonly message: HeightMessage }[] = [];
  #proposedVoters: { readonly item: Uint8Array; leftTicks: number } | undefined = undefined;

  constructor(
    config: BftConfig,
    stored: StoredChain,
    host: EngineHost<ChainChange, Signing<SignedVote>>,
    before: Uint8Array,
    timeCounts: () => boolean,
  ) {
    super(config, MemoryChain.restored(stored), host, before, timeCounts, {
      encode: encodeMessage,
      decode: decodeMessage,
    });
  }

  get round(): number {
    return this.#deciding?.round ?? 0;
  }
  decidedBytes(height: number, round: number, value: ValueId): Uint8Array {
    return votedBytes(height, { type: 'precommit', round, value });
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  protected onTick(): void {
    this.#deciding?.tick();
    if (this.#proposedVoters !== undefined && --this.#proposedVoters.leftTicks <= 0)
      this.#proposedVoters = undefined;
  }
  /**
   * It is decided when two thirds propose the same at the same time, so one Byzantine member changes nothing.
   */
  wishVoters(voters: readonly MemberId[]): void {
    this.isDirty = true;
    const item = encodeItem({ type: 'members', voters: [...new Set(voters)].sort((a, b) => a - b) });
    this.#proposedVoters = { item, leftTicks: proposalTimeouts * this.config.electionTicks };
  }

  protected proposedIn(message: Message): Uint8Array | undefined {
    return message.type === 'proposal' ? message.value : undefined;
  }
  protected step(from: MemberId, message: Message): void {
    if (message.type === 'proposal' || message.type === 'votes') {
      this.catchUp.heard(from, message.height, undefined);
      this.#onHeight(from, message);
      return;
    }
    this.stepLog(from, message);
    if (message.type === 'status') this.#onHeight(from, message);
  }
  #onHeight(from: MemberId, message: HeightMessage): void {
    const { height } = message;
    if (height < this.next || height > this.next + 1) return;
    if (height === this.#deciding?.height) this.#toHeight(this.#deciding, from, message);
    else if (this.#early.filter(early => early.from === from).length < earlyMax)
      this.#early.push({ from, message });
  }
  #toHeight(deciding: Deciding, from: MemberId, message: HeightMessage): void {
    // An early message is handled long after it came.
    this.outside.from = from;
    if (!deciding.step(from, message)) this.host.misread(from, 'misnamed', 'not its turn to propose');
  }

  // ── What is proposed ──────────────────────────────────────────────────────────────────────────────────────

  /**
   * The others may refuse an entry of elapsed time or a change of voters. Once every member has had its turn
   * to propose, those are left out so that the rest is decided. If nothing is left, the value is empty.
   */
  value(round: number): Uint8Array | undefined {
    const commands = this.pool.take(this.valueBytesMax);
    const isOpen = round < this.voters.length || commands.length === 0;
    const told = isOpen && this.timeTicks >= 0 ? this.time.tell() : undefined;
    const proposed = isOpen ? this.#proposedVoters?.item : undefined;
    const items = [
      ...(told === undefined ? [] : [encodeItem({ type: 'command', data: told })]),
      ...commands,
      ...(proposed === undefined ? [] : [proposed]),
    ];
    if (items.length === 0 && round > 0) return encodeValue([encodeItem({ type: 'command', data: nothing })]);
    return items.length === 0 ? undefined : encodeValue(items);
  }
  isWelcome(items: readonly Decided[]): boolean {
    let toldMs = 0;
    for (const { item, bytes } of items) {
      if (item.type === 'command') toldMs += toldBy(item.data);
      else if (item.type === 'members' && toHex(bytes) !== toHex(this.#proposedVoters?.item ?? nothing))
        return false;
    }
    return toldMs === 0 || this.time.believes(toldMs);
  }
  /**
   * If only an entry of elapsed time is due, the next proposer begins the height, unless it seems to be away.
   */
  #isDue(deciding: Deciding): boolean {
    if (!this.pool.isEmpty || this.#proposedVoters !== undefined) return true;
    if (this.timeTicks < 0 || this.time.tell() === undefined) return false;
    return deciding.proposer(0) === this.config.id || this.timeTicks > this.config.electionTicks;
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  protected agree(): void {
    const deciding = (this.#deciding ??= this.#open());
    if (this.#isDue(deciding)) deciding.begin();
    if (deciding.decided !== undefined) this.decide(deciding.decided);
  }
  #open(): Deciding {
    const { next } = this;
    const { said } = this.chain;
    const waitTicks = Math.ceil(this.config.electionTicks / waitShare);
    const mine = said?.height === next ? said : silent(next);
    const waits = { waitTicks, patience: this.#patience };
    const deciding = new Deciding(mine, this.voters, waits, this.outside, this);
    const early = this.#early;
    this.#early = early.filter(({ message }) => message.height > next);
    for (const { from, message } of early)
      if (message.height === next) this.#toHeight(deciding, from, message);
    return deciding;
  }
  protected override decide(decided: Decision): boolean {
    const isNews = super.decide(decided);
    if (isNews) this.#deciding = undefined;
    return isNews;
  }
  protected override apply(decision: Decision): void {
    const { round } = decision;
    const { voters } = this;
    this.#patience = Math.min(patienceMax, Math.max(0, this.#patience + (round === 0 ? -1 : round)));
    super.apply(decision);
    if (this.voters !== voters) this.#proposedVoters = undefined;
  }
  protected onRestored(): void {
    this.#deciding = undefined;
  }
}
