/**
 * What Tendermint and PBFT share as implementations of the engine interface (`../engine.ts`). Any member
 * takes requests and broadcasts them. A decision is a batch with the signatures of two thirds, and its height
 * is its number in the sequence. A member that is behind catches up from anybody. A subclass adds how the
 * batch for a height is agreed on.
 */
import { assert } from '../../base/assert.ts';
import type { Decoded } from '../../base/codec.ts';
import { messageBytesMax, snapshotBytesMax } from '../../base/limits.ts';
import type { Engine, EngineHost, IsReadable, Write } from '../engine.ts';
import { nobody, type MemberId } from '../member.ts';
import type { ProposeResult } from '../results.ts';
import { CatchUp, type Progress } from './catch-up.ts';
import type { Decision, DecisionChange, DecisionLog, Snapshot } from './decisions.ts';
import type { LogMessage } from './messages.ts';
import { Outside, type Signing } from './outside.ts';
import { fitting, Pool } from './pool.ts';
import { fitsVersion, requestBytes } from './signed-requests.ts';
import { toldBy, UntoldTime } from './time.ts';
import { decodeItem, decodeValue, encodeItem, type Decided, type Item, type ValueId } from './value.ts';

export interface BftConfig {
  readonly id: MemberId;
  readonly tickMs: number;
  readonly electionTicks: number;
  /**
   * The same for all members, so that they take snapshots at the same heights and can vouch for each other's.
   */
  readonly snapshotEveryEntries: number;
  /** SHA-256, 32 bytes. */
  readonly hash: (bytes: Uint8Array) => Uint8Array;
  /** The most bytes of commands in one batch. */
  readonly messageBytesMax?: number;
}

interface Codec<Message> {
  encode(message: Message | LogMessage, before?: Uint8Array): Uint8Array;
  decode(bytes: Uint8Array, bytesMax?: number): Decoded<Message>;
}

const nothing = new Uint8Array(0);

export abstract class BftEngine<
  Change extends DecisionChange = DecisionChange,
  Message = unknown,
  Vote = unknown,
  Log extends DecisionLog = DecisionLog,
>
  implements Engine<Change>, Progress
{
  /** Any member that has a snapshot sends it. */
  readonly sendsSnapshots = true;
  /** Constant, since there is no leader whose term could end. */
  readonly era = 0;
  readonly chain: Log;
  next: number;
  voters: readonly MemberId[];
  snapshotHash: ValueId | undefined = undefined;
  readonly time: UntoldTime;
  protected readonly config: BftConfig;
  protected readonly valueBytesMax: number;
  protected readonly host: EngineHost<Change, Signing<Vote>>;
  /** Whether leases depend on the elapsed time that is proposed for the log (time.ts). */
  protected readonly timeCounts: () => boolean;
  protected readonly outside: Outside<Change, Message, Vote>;
  protected readonly catchUp: CatchUp;
  protected readonly pool: Pool;
  /** For how many ticks an entry of elapsed time has been due; -1 if none is. */
  protected timeTicks = -1;
  /** An input has come since `work` last found nothing to do. */
  protected isDirty = true;
  readonly #codec: Codec<Message>;
  #index: number;
  /** Requests made here that are not broadcast yet. */
  #news: Uint8Array[] = [];
  #ticks = 0;
  readonly #sendingSnapshot = new Set<MemberId>();

  constructor(
    config: BftConfig,
    chain: Log,
    host: EngineHost<Change, Signing<Vote>>,
    before: Uint8Array,
    timeCounts: () => boolean,
    codec: Codec<Message>,
  ) {
    this.config = config;
    this.valueBytesMax = Math.min(config.messageBytesMax ?? messageBytesMax / 4, messageBytesMax / 4);
    this.host = host;
    this.timeCounts = timeCounts;
    this.chain = chain;
    this.#codec = codec;
    const { snapshot } = chain;
    this.next = (snapshot?.height ?? -1) + 1;
    this.voters = snapshot?.voters ?? chain.trusted;
    this.#index = snapshot?.index ?? 0;
    this.time = new UntoldTime(config.tickMs);
    this.outside = new Outside(config, host, message => codec.encode(message, before));
    this.pool = new Pool(bytes => this.outside.hash(bytes));
    this.catchUp = new CatchUp(chain, this, this.valueBytesMax, this.outside, decision => {
      this.decide(decision);
    });
    this.#hashSnapshot();
  }

  /** Tendermint's round, or PBFT's view. */
  abstract readonly round: number;
  abstract decidedBytes(height: number, round: number, value: ValueId): Uint8Array;
  /** Handles the engine's own messages, and passes the others to `stepLog`. */
  protected abstract step(from: MemberId, message: Message): void;
  /** The batch that this message proposes, if any. */
  protected abstract proposedIn(message: Message): Uint8Array | undefined;
  /** Called when everything decided is applied, to continue with the next height. */
  protected abstract agree(): void;
  /** A snapshot has taken the place of the heights that this member was working on. */
  protected abstract onRestored(): void;

  /** This member itself: it takes requests, and broadcasts them. */
  get leaderId(): MemberId {
    return this.isLeader ? this.config.id : nobody;
  }
  get isLeader(): boolean {
    return this.chain.snapshot !== undefined;
  }
  get snapshot(): Snapshot | undefined {
    return this.chain.snapshot;
  }
  /** True at heights that are the same for all members. */
  get wantsSnapshot(): boolean {
    const { snapshot } = this.chain;
    return snapshot !== undefined && this.#index >= snapshot.index + this.config.snapshotEveryEntries;
  }
  protected get others(): readonly MemberId[] {
    return this.voters.filter(voter => voter !== this.config.id);
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    this.isDirty = true;
    this.catchUp.tick();
    this.onTick();
    if (this.timeTicks >= 0) this.timeTicks++;
    if (++this.#ticks % this.config.electionTicks === 0) this.sendStatus();
  }
  protected abstract onTick(): void;
  protected sendStatus(): void {
    this.outside.send(this.others, { type: 'status', height: this.next, round: this.round });
  }
  propose(data: Uint8Array): ProposeResult {
    this.isDirty = true;
    if (toldBy(data) === 0) return this.#request({ type: 'command', data });
    // The proposer measures the elapsed time itself, when it proposes.
    if (this.timeTicks < 0) this.timeTicks = 0;
    return { ok: true };
  }
  read(context: Uint8Array): void {
    this.isDirty = true;
    this.#request({ type: 'read', by: this.config.id, context });
  }
  #request(item: Item): ProposeResult {
    const [by, isRead] = [this.config.id, item.type === 'read'];
    if (this.chain.version === 1) return this.#ask(encodeItem(item), isRead);
    this.outside.sign(requestBytes(by, item), signature => {
      this.#ask(encodeItem({ ...item, author: { by, signature } }), isRead);
    });
    return { ok: true };
  }
  #ask(item: Uint8Array, isRead: boolean): ProposeResult {
    if (!this.pool.add(this.config.id, item, this.next, isRead))
      return { ok: false, reason: 'too-much-pending' };
    this.#news.push(item);
    return { ok: true };
  }

  receive(from: MemberId, bytes: Uint8Array): void {
    const decoded = this.#codec.decode(bytes);
    if (!decoded.ok) {
      this.host.misread(from, 'malformed', decoded.reason);
      return;
    }
    this.isDirty = true;
    this.outside.from = from;
    const value = this.proposedIn(decoded.value);
    const items = value && decodeValue(value);
    this.#authenticate(from, items?.ok ? items.value : [], () => this.step(from, decoded.value));
  }
  /** Calls `then` if every request is its author's. Those in the pool were verified on their way in. */
  #authenticate(from: MemberId, items: readonly Decided[], then: () => void): void {
    const { version } = this.chain;
    if (!items.every(({ item }) => fitsVersion(item, version))) {
      this.host.misread(from, 'malformed', `a request that is not of version ${version}`);
      return;
    }
    const claims = items.flatMap(({ item, bytes }) =>
      item.author && !this.pool.has(bytes)
        ? [{ ...item.author, bytes: requestBytes(item.author.by, item) }]
        : [],
    );
    if (claims.length === 0) then();
    else this.outside.verify(claims, then);
  }
  /** `isForwarded`: a `pending` may hold reads of others. */
  protected stepLog(from: MemberId, message: LogMessage, isForwarded = false): void {
    switch (message.type) {
      case 'pending':
        for (const item of message.items) this.#onPending(from, item, message.height, isForwarded);
        return;
      case 'status':
        this.catchUp.heard(from, message.height, message.round);
        return;
      case 'fetch':
        this.#sendSnapshot(from, message.hash);
        return;
      case 'snapshot':
        // A snapshot arrives in pieces, never as one message.
        this.host.refused(from, 'acknowledges-unknown');
        return;
      default:
        this.catchUp.step(from, message);
    }
  }
  #onPending(from: MemberId, item: Uint8Array, height: number, isForwarded: boolean): void {
    const decoded = decodeItem(item);
    const reader = decoded.ok && decoded.value.type === 'read' ? decoded.value.by : undefined;
    const isCommand = decoded.ok && decoded.value.type === 'command' && toldBy(decoded.value.data) === 0;
    if (decoded.ok && (isCommand || reader === from || (isForwarded && reader !== undefined)))
      this.#authenticate(from, [{ item: decoded.value, bytes: item }], () => {
        this.pool.add(from, item, height, reader === from);
      });
    else this.host.misread(from, 'malformed', decoded.ok ? 'not for it to ask' : decoded.reason);
  }

  signed(token: number, signature: Uint8Array): void {
    this.isDirty = true;
    this.outside.signed(token, signature);
  }
  verified(token: number, areGenuine: boolean): void {
    this.isDirty = true;
    this.outside.verified(token, areGenuine);
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  hasWork(): boolean {
    // A snapshot is taken before anything else is applied.
    return this.isDirty && !this.wantsSnapshot;
  }
  work(): void {
    while (this.#news.length > 0) {
      const items = fitting(this.#news, this.valueBytesMax);
      this.#news = this.#news.slice(items.length);
      this.outside.send(this.others, { type: 'pending', height: this.next, items });
    }
    const decision = this.chain.at(this.next);
    if (decision !== undefined) {
      this.apply(decision);
      return;
    }
    this.isDirty = false;
    if (this.isLeader) this.agree();
  }
  /** Returns false unless it is a new decision for the next height. */
  protected decide(decided: Decision): boolean {
    if (decided.height !== this.next || this.chain.at(this.next) !== undefined) return false;
    this.isDirty = true;
    this.chain.decide(decided);
    this.outside.write({ decided } as Change);
    return true;
  }
  protected apply({ height, value }: Decision): void {
    const decoded = decodeValue(value);
    // Two thirds have validated it.
    assert(decoded.ok, 'what is decided can be read');
    for (const { item, bytes } of decoded.value) {
      this.#index++;
      this.pool.decided(bytes, height, item.type === 'read' ? item.by : undefined);
      const counted = this.timeCounts();
      const data = item.type === 'command' ? item.data : nothing;
      this.host.decided(this.#index, data, item.author?.by);
      if (item.type === 'read' && item.by === this.config.id) this.host.readable(item.context, this.#index);
      if (item.type === 'members') this.voters = item.voters;
      const isTold = toldBy(data) > 0;
      if (isTold) this.timeTicks = -1;
      if (isTold || (!counted && this.timeCounts())) this.time.restart();
    }
    this.next = height + 1;
    this.catchUp.learn();
  }

  // ── The disk ──────────────────────────────────────────────────────────────────────────────────────────────

  written(write: Write<Change>): void {
    this.isDirty = true;
    this.outside.written(write);
  }
  /** A snapshot is written after all that led to it. */
  hasStored(): boolean {
    return true;
  }
  keep(index: number, data: Uint8Array): void {
    assert(index === this.#index, 'a snapshot is of a whole height');
    this.isDirty = true;
    const snapshot = { height: this.next - 1, index, voters: this.voters, data };
    this.#keep(snapshot, this.compactable);
  }
  /** What came since the last snapshot stays, for a member that is a little behind. */
  protected get compactable(): number {
    return this.chain.snapshot?.height ?? 0;
  }
  #keep(snapshot: Snapshot, compactTo: number): void {
    this.chain.keep(snapshot, compactTo);
    this.pool.forget(compactTo);
    this.#hashSnapshot();
    this.outside.write({ kept: { snapshot, compactTo } } as Change);
  }
  #hashSnapshot(): void {
    const { snapshot } = this.chain;
    if (snapshot === undefined) return;
    this.snapshotHash = this.outside.hash(this.#codec.encode({ type: 'snapshot', snapshot }));
  }

  #sendSnapshot(to: MemberId, hash: ValueId): void {
    const { snapshot } = this.chain;
    if (snapshot === undefined || hash !== this.snapshotHash || this.#sendingSnapshot.has(to)) return;
    this.#sendingSnapshot.add(to);
    this.host.sendSnapshot(to, this.#codec.encode({ type: 'snapshot', snapshot }));
  }
  snapshotSent(to: MemberId): void {
    this.#sendingSnapshot.delete(to);
  }
  receiveSnapshot(_from: MemberId, bytes: Uint8Array, isReadable: IsReadable): void {
    this.isDirty = true;
    // Not a sign of a faulty sender: since we asked, another copy may have come, or those who vouched may
    // have moved on.
    if (!this.catchUp.believes(this.outside.hash(bytes))) return;
    const decoded = this.#codec.decode(bytes, snapshotBytesMax);
    const message = decoded.ok ? (decoded.value as LogMessage) : undefined;
    if (message?.type !== 'snapshot') return;
    const { snapshot } = message;
    const { height, index, voters, data } = snapshot;
    if (height < this.next || !isReadable(index, data)) return;
    this.#keep(snapshot, height);
    [this.next, this.#index, this.voters] = [height + 1, index, voters];
    this.time.restart();
    this.catchUp.restored();
    this.onRestored();
    this.host.restore(index, data);
  }
}
