/**
 * Tendermint below the port (`../engine.ts`). Nobody leads: a member that is asked for something
 * tells all, and each proposes in its turn what waits. One height is decided after the other, and
 * only when there is something to decide.
 */
import { toHex } from '../../base/bytes.ts';
import { messageBytesMax, snapshotBytesMax } from '../../base/limits.ts';
import { assert } from '../../base/assert.ts';
import type { Engine, EngineHost, IsReadable, Write } from '../engine.ts';
import { nobody, type MemberId } from '../member.ts';
import type { ProposeResult } from '../results.ts';
import { CatchUp, type Progress } from './catch-up.ts';
import {
  MemoryChain,
  silent,
  type ChainChange,
  type Decision,
  type Snapshot,
  type StoredChain,
} from './chain.ts';
import { decodeMessage, encodeMessage } from './codec.ts';
import { Deciding, type Agenda } from './deciding.ts';
import type { Message } from './messages.ts';
import { Outside, type Signing } from './outside.ts';
import { fitting, Pool } from './pool.ts';
import { toldBy, UntoldTime } from './time.ts';
import { decodeItem, decodeValue, encodeItem, encodeValue, type Decided } from './value.ts';
import type { ValueId } from './votes.ts';

export interface TendermintConfig {
  readonly id: MemberId;
  readonly tickMs: number;
  readonly electionTicks: number;
  /**
   * The same for all: so their snapshots are of the same heights, and they vouch for each other's.
   */
  readonly snapshotEveryEntries: number;
  /** SHA-256, 32 bytes. */
  readonly hash: (bytes: Uint8Array) => Uint8Array;
  /** Of the commands in one value. */
  readonly messageBytesMax?: number;
}

type HeightMessage = Extract<Message, { type: 'proposal' | 'votes' | 'status' }>;

const nothing = new Uint8Array(0);
/** Of one sender: what it says of a height that begins here in a moment. */
const earlyMax = 16;
/**
 * As parts of an election timeout: a round's first stage, and how long a wish for members holds.
 */
export const waitShare = 3;
const wishTimeouts = 4;
/**
 * On a slow network the first rounds of every height would come to nothing. More than this, and
 * a member that is away holds everybody up.
 */
export const patienceMax = 3;

export class TendermintEngine implements Engine<ChainChange>, Progress, Agenda {
  /** Any member that has a snapshot sends it. */
  readonly sendsSnapshots = true;
  /** Nobody's time to lead ends. */
  readonly era = 0;
  readonly chain: MemoryChain;
  next: number;
  voters: readonly MemberId[];
  snapshotHash: ValueId | undefined = undefined;
  readonly time: UntoldTime;
  readonly #config: TendermintConfig;
  readonly #valueBytesMax: number;
  /** How many rounds the last heights took beyond their first. */
  #patience = 0;
  readonly #host: EngineHost<ChainChange, Signing>;
  /** Whether leases count on what it tells of time. */
  readonly #timeCounts: () => boolean;
  readonly #outside: Outside;
  readonly #catchUp: CatchUp;
  readonly #pool: Pool;
  #index: number;
  #deciding: Deciding | undefined = undefined;
  #early: { readonly from: MemberId; readonly message: HeightMessage }[] = [];
  /** Asked here, and not told to the others yet. */
  #news: Uint8Array[] = [];
  #wish: { readonly item: Uint8Array; leftTicks: number } | undefined = undefined;
  /** Since when time is to be told. */
  #timeTicks = -1;
  #ticks = 0;
  readonly #sendingSnapshot = new Set<MemberId>();
  #hasWork = true;

  constructor(
    config: TendermintConfig,
    stored: StoredChain,
    host: EngineHost<ChainChange, Signing>,
    before: Uint8Array,
    timeCounts: () => boolean,
  ) {
    this.#config = config;
    this.#valueBytesMax = Math.min(config.messageBytesMax ?? messageBytesMax / 4, messageBytesMax / 4);
    this.#host = host;
    this.#timeCounts = timeCounts;
    this.chain = MemoryChain.restored(stored);
    const { snapshot } = this.chain;
    this.next = (snapshot?.height ?? -1) + 1;
    this.voters = snapshot?.voters ?? stored.trusted;
    this.#index = snapshot?.index ?? 0;
    this.time = new UntoldTime(config.tickMs);
    this.#outside = new Outside(config, host, before);
    this.#pool = new Pool(bytes => this.#outside.hash(bytes));
    this.#catchUp = new CatchUp(this.chain, this, this.#valueBytesMax, this.#outside, decision => {
      this.#decide(decision);
    });
    this.#hashSnapshot();
  }

  get #isFounded(): boolean {
    return this.chain.snapshot !== undefined;
  }
  /** Whom to ask: itself, who tells all. */
  get leaderId(): MemberId {
    return this.#isFounded ? this.#config.id : nobody;
  }
  get isLeader(): boolean {
    return this.#isFounded;
  }
  get snapshot(): Snapshot | undefined {
    return this.chain.snapshot;
  }
  /** At heights that are the same for all. */
  get wantsSnapshot(): boolean {
    const { snapshot } = this.chain;
    return snapshot !== undefined && this.#index >= snapshot.index + this.#config.snapshotEveryEntries;
  }
  get round(): number {
    return this.#deciding?.round ?? 0;
  }
  get #others(): readonly MemberId[] {
    return this.voters.filter(voter => voter !== this.#config.id);
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    this.#hasWork = true;
    this.#catchUp.tick();
    this.#deciding?.tick();
    if (this.#timeTicks >= 0) this.#timeTicks++;
    if (this.#wish !== undefined && --this.#wish.leftTicks <= 0) this.#wish = undefined;
    if (++this.#ticks % this.#config.electionTicks > 0) return;
    this.#outside.send(this.#others, { type: 'status', height: this.next, round: this.round });
  }
  propose(data: Uint8Array): ProposeResult {
    this.#hasWork = true;
    if (toldBy(data) === 0) return this.#ask(encodeItem({ type: 'command', data }));
    // The proposer says how much by then.
    if (this.#timeTicks < 0) this.#timeTicks = 0;
    return { ok: true };
  }
  read(context: Uint8Array): void {
    this.#hasWork = true;
    this.#ask(encodeItem({ type: 'read', by: this.#config.id, context }), true);
  }
  #ask(item: Uint8Array, isRead = false): ProposeResult {
    if (!this.#pool.add(this.#config.id, item, this.next, isRead))
      return { ok: false, reason: 'too-much-pending' };
    this.#news.push(item);
    return { ok: true };
  }
  /** It is decided when two thirds wish the same at the same time: a liar alone changes nobody. */
  wishVoters(voters: readonly MemberId[]): void {
    this.#hasWork = true;
    const item = encodeItem({ type: 'members', voters: [...new Set(voters)].sort((a, b) => a - b) });
    this.#wish = { item, leftTicks: wishTimeouts * this.#config.electionTicks };
  }

  receive(from: MemberId, bytes: Uint8Array): void {
    const decoded = decodeMessage(bytes);
    if (!decoded.ok) {
      this.#host.misread(from, 'malformed', decoded.reason);
      return;
    }
    this.#hasWork = true;
    this.#outside.from = from;
    const message = decoded.value;
    switch (message.type) {
      case 'pending':
        for (const item of message.items) this.#onPending(from, item, message.height);
        return;
      case 'proposal':
      case 'votes':
        this.#catchUp.heard(from, message.height, undefined);
        this.#onHeight(from, message);
        return;
      case 'status':
        this.#catchUp.heard(from, message.height, message.round);
        this.#onHeight(from, message);
        return;
      case 'fetch':
        this.#sendSnapshot(from, message.hash);
        return;
      case 'snapshot':
        // It comes in pieces.
        this.#host.refused(from, 'acknowledges-unknown');
        return;
      default:
        this.#catchUp.step(from, message);
    }
  }
  #onPending(from: MemberId, item: Uint8Array, height: number): void {
    const decoded = decodeItem(item);
    const isRead = decoded.ok && decoded.value.type === 'read' && decoded.value.by === from;
    const isCommand = decoded.ok && decoded.value.type === 'command' && toldBy(decoded.value.data) === 0;
    if (isRead || isCommand) this.#pool.add(from, item, height, isRead);
    else this.#host.misread(from, 'malformed', decoded.ok ? 'not for it to ask' : decoded.reason);
  }
  #onHeight(from: MemberId, message: HeightMessage): void {
    const { height } = message;
    if (height < this.next || height > this.next + 1) return;
    if (height === this.#deciding?.height) this.#toHeight(this.#deciding, from, message);
    else if (this.#early.filter(early => early.from === from).length < earlyMax)
      this.#early.push({ from, message });
  }
  #toHeight(deciding: Deciding, from: MemberId, message: HeightMessage): void {
    if (!deciding.step(from, message)) this.#host.misread(from, 'misnamed', 'not its turn to propose');
  }

  signed(token: number, signature: Uint8Array): void {
    this.#hasWork = true;
    this.#outside.signed(token, signature);
  }
  verified(token: number, areGenuine: boolean): void {
    this.#hasWork = true;
    this.#outside.verified(token, areGenuine);
  }

  // ── What is proposed ──────────────────────────────────────────────────────────────────────────────────────

  /**
   * Time and members are for others to agree with, who may not: after each had its turn they are
   * left out, and the rest goes on. A height that goes on for nothing ends with nothing.
   */
  value(round: number): Uint8Array | undefined {
    const commands = this.#pool.take(this.#valueBytesMax);
    const isOpen = round < this.voters.length || commands.length === 0;
    const told = isOpen && this.#timeTicks >= 0 ? this.time.tell() : undefined;
    const wish = isOpen ? this.#wish?.item : undefined;
    const items = [
      ...(told === undefined ? [] : [encodeItem({ type: 'command', data: told })]),
      ...commands,
      ...(wish === undefined ? [] : [wish]),
    ];
    if (items.length === 0 && round > 0) return encodeValue([encodeItem({ type: 'command', data: nothing })]);
    return items.length === 0 ? undefined : encodeValue(items);
  }
  isWelcome(items: readonly Decided[]): boolean {
    let toldMs = 0;
    for (const { item, bytes } of items) {
      if (item.type === 'command') toldMs += toldBy(item.data);
      else if (item.type === 'members' && toHex(bytes) !== toHex(this.#wish?.item ?? nothing)) return false;
    }
    return toldMs === 0 || this.time.believes(toldMs);
  }
  /** Time alone is told by the next proposer, unless that one seems to be away. */
  #isDue(deciding: Deciding): boolean {
    if (!this.#pool.isEmpty || this.#wish !== undefined) return true;
    if (this.#timeTicks < 0 || this.time.tell() === undefined) return false;
    return deciding.proposer(0) === this.#config.id || this.#timeTicks > this.#config.electionTicks;
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  hasWork(): boolean {
    // A snapshot is taken before anything else is applied.
    return this.#hasWork && !this.wantsSnapshot;
  }
  work(): void {
    while (this.#news.length > 0) {
      const items = fitting(this.#news, this.#valueBytesMax);
      this.#news = this.#news.slice(items.length);
      this.#outside.send(this.#others, { type: 'pending', height: this.next, items });
    }
    const decision = this.chain.at(this.next);
    if (decision !== undefined) {
      this.#apply(decision);
      return;
    }
    this.#hasWork = false;
    if (!this.#isFounded) return;
    const deciding = (this.#deciding ??= this.#open());
    if (this.#isDue(deciding)) deciding.begin();
    if (deciding.decided !== undefined) this.#decide(deciding.decided);
  }
  #open(): Deciding {
    const { next } = this;
    const { said } = this.chain;
    const waitTicks = Math.ceil(this.#config.electionTicks / waitShare);
    const mine = said?.height === next ? said : silent(next);
    const waits = { waitTicks, patience: this.#patience };
    const deciding = new Deciding(mine, this.voters, waits, this.#outside, this);
    const early = this.#early;
    this.#early = early.filter(({ message }) => message.height > next);
    for (const { from, message } of early)
      if (message.height === next) this.#toHeight(deciding, from, message);
    return deciding;
  }
  #decide(decided: Decision): void {
    if (decided.height !== this.next || this.chain.at(this.next) !== undefined) return;
    this.#hasWork = true;
    this.#deciding = undefined;
    this.chain.decide(decided);
    this.#outside.write({ decided });
  }
  #apply({ height, round, value }: Decision): void {
    this.#patience = Math.min(patienceMax, Math.max(0, this.#patience + (round === 0 ? -1 : round)));
    const decoded = decodeValue(value);
    // Two thirds have looked at it.
    assert(decoded.ok, 'what is decided can be read');
    for (const { item, bytes } of decoded.value) {
      this.#index++;
      this.#pool.decided(bytes, height, item.type === 'read' ? item.by : undefined);
      const counted = this.#timeCounts();
      const data = item.type === 'command' ? item.data : nothing;
      this.#host.decided(this.#index, data);
      if (item.type === 'read' && item.by === this.#config.id) this.#host.readable(item.context, this.#index);
      if (item.type === 'members') {
        this.voters = item.voters;
        this.#wish = undefined;
      }
      const isTold = toldBy(data) > 0;
      if (isTold) this.#timeTicks = -1;
      if (isTold || (!counted && this.#timeCounts())) this.time.restart();
    }
    this.next = height + 1;
    this.#catchUp.learn();
  }

  // ── The disk ──────────────────────────────────────────────────────────────────────────────────────────────

  written(write: Write<ChainChange>): void {
    this.#hasWork = true;
    this.#outside.written(write);
  }
  /** A snapshot is written behind all that led to it. */
  hasStored(): boolean {
    return true;
  }
  keep(index: number, data: Uint8Array): void {
    assert(index === this.#index, 'a snapshot is of a whole height');
    this.#hasWork = true;
    const snapshot = { height: this.next - 1, index, voters: this.voters, data };
    // What came since the last one stays, for a member that is a little behind.
    this.#keep(snapshot, this.chain.snapshot?.height ?? 0);
  }
  #keep(snapshot: Snapshot, compactTo: number, then?: () => void): void {
    this.chain.keep(snapshot, compactTo);
    this.#pool.forget(compactTo);
    this.#hashSnapshot();
    this.#outside.write({ kept: { snapshot, compactTo } }, then);
  }
  #hashSnapshot(): void {
    const { snapshot } = this.chain;
    if (snapshot === undefined) return;
    this.snapshotHash = this.#outside.hash(encodeMessage({ type: 'snapshot', snapshot }));
  }

  #sendSnapshot(to: MemberId, hash: ValueId): void {
    const { snapshot } = this.chain;
    if (snapshot === undefined || hash !== this.snapshotHash || this.#sendingSnapshot.has(to)) return;
    this.#sendingSnapshot.add(to);
    this.#host.sendSnapshot(to, encodeMessage({ type: 'snapshot', snapshot }));
  }
  snapshotSent(to: MemberId): void {
    this.#sendingSnapshot.delete(to);
  }
  receiveSnapshot(from: MemberId, bytes: Uint8Array, isReadable: IsReadable): void {
    this.#hasWork = true;
    if (!this.#catchUp.believes(this.#outside.hash(bytes))) {
      this.#host.misread(from, 'misnamed', 'a snapshot that too few vouch for');
      return;
    }
    const decoded = decodeMessage(bytes, snapshotBytesMax);
    if (!decoded.ok || decoded.value.type !== 'snapshot') return;
    const { snapshot } = decoded.value;
    const { height, index, voters, data } = snapshot;
    if (height < this.next || !isReadable(index, data)) return;
    this.#deciding = undefined;
    this.#keep(snapshot, height);
    [this.next, this.#index, this.voters] = [height + 1, index, voters];
    this.time.restart();
    this.#catchUp.restored();
    this.#host.restore(index, data);
  }
}
