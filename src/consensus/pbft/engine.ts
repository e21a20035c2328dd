/**
 * PBFT (Castro and Liskov 1999, section 4) as an implementation of the engine interface (`../engine.ts`). One
 * primary orders batches for as long as it serves requests; the backups watch it and replace it by a view
 * change. This file decides what the primary proposes, what a backup accepts, and when it suspects the
 * primary. Rules: SPEC.md.
 */
import { assertNever } from '../../base/assert.ts';
import { messageBytesMax } from '../../base/limits.ts';
import { BftEngine, type BftConfig } from '../bft/engine.ts';
import type { LogMessage } from '../bft/messages.ts';
import type { Signing } from '../bft/outside.ts';
import { toldBy } from '../bft/time.ts';
import { decodeValue, encodeItem, encodeValue, type ValueId } from '../bft/value.ts';
import type { EngineHost } from '../engine.ts';
import type { MemberId } from '../member.ts';
import { Checkpoints } from './checkpoints.ts';
import { PbftLog, type PbftChange, type StoredPbftLog } from './log.ts';
import {
  decodePbftMessage,
  encodePbftMessage,
  voteBytes,
  type PbftMessage,
  type PbftVote,
} from './messages.ts';
import { Ordering, type Judge } from './ordering.ts';
import { Replica } from './replica.ts';
import { inheritanceOf, ViewChanges, type Inheritance } from './view-changes.ts';

/** The paper's null request. */
const emptyBatch = encodeValue([encodeItem({ type: 'command', data: new Uint8Array(0) })]);
/** A batch must also fit into a message with the signatures of its decision. */
const batchBytesMax = messageBytesMax / 2;
/** Batches that the primary has in flight. Requests that come meanwhile share the next one. */
const pipelineMax = 4;
const resendTicks = 2;
/** The timeout doubles with each view change, up to this many times. */
const doublingsMax = 4;

type AgreementMessage = Exclude<PbftMessage, LogMessage>;
const logTypes = new Set(['pending', 'status', 'ask', 'decisions', 'vouch', 'fetch', 'snapshot']);
const isOfAgreement = (message: PbftMessage): message is AgreementMessage => !logTypes.has(message.type);

export class PbftEngine extends BftEngine<PbftChange, PbftMessage, PbftVote, PbftLog> {
  readonly replica: Replica;
  readonly #ordering: Ordering;
  readonly #checkpoints: Checkpoints;
  readonly #viewChanges: ViewChanges;
  readonly #isVoter: boolean;
  #isResumed = false;
  #inherited: { readonly view: number } & Inheritance;
  /** Items that this primary has proposed in this view. */
  #proposed = new WeakSet<Uint8Array>();
  /** What the timer is waiting for, and for how long it has. */
  #timer = { view: 0, isActive: true, turn: Infinity, ticks: 0 };
  #doublings = 0;
  #ticks = 0;

  constructor(
    config: BftConfig,
    stored: StoredPbftLog,
    host: EngineHost<PbftChange, Signing<PbftVote>>,
    before: Uint8Array,
    timeCounts: () => boolean,
  ) {
    super(config, PbftLog.restored(stored), host, before, timeCounts, {
      encode: encodePbftMessage,
      decode: decodePbftMessage,
    });
    this.replica = new Replica(this.voters, config.snapshotEveryEntries, this.chain, this.outside);
    this.#ordering = new Ordering(this.replica);
    this.#checkpoints = new Checkpoints(this.replica);
    this.#viewChanges = new ViewChanges(this.replica);
    this.#isVoter = this.voters.includes(config.id);
    this.#inherited = { view: stored.newView.view, ...inheritanceOf(stored.newView) };
    this.#timer.view = stored.view;
  }

  get round(): number {
    return this.chain.view;
  }
  get timeoutTicks(): number {
    return this.config.electionTicks * 2 ** this.#doublings;
  }
  override get wantsSnapshot(): boolean {
    const { snapshot } = this.chain;
    return (
      super.wantsSnapshot ||
      (snapshot !== undefined && this.next > snapshot.height + this.replica.checkpointEvery)
    );
  }
  /** Above the stable checkpoint too few may have a snapshot to vouch for, so others need the decisions. */
  protected override get compactable(): number {
    return this.#isVoter ? Math.min(super.compactable, this.chain.stable.sequence) : super.compactable;
  }
  decidedBytes(sequence: number, view: number, digest: ValueId): Uint8Array {
    return voteBytes('commit', { view, sequence, digest });
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  protected proposedIn(message: PbftMessage): Uint8Array | undefined {
    return message.type === 'pre-prepare' ? message.value : undefined;
  }
  protected step(from: MemberId, message: PbftMessage): void {
    if (!isOfAgreement(message)) {
      this.stepLog(from, message, true);
      // A status from further ahead may be the answer to ours, which names no view.
      const isBehind = message.type === 'status' && message.round < this.round && message.height <= this.next;
      if (isBehind && this.voters.includes(from)) this.#viewChanges.showView([from]);
    } else if (!this.voters.includes(from) || (this.#isVoter && !this.#stepAgreement(from, message)))
      this.host.misread(from, 'misnamed', `a ${message.type} that this member may not send`);
  }
  /** Returns false if no honest member sends this. */
  #stepAgreement(from: MemberId, message: AgreementMessage): boolean {
    const { replica, chain, outside } = this;
    switch (message.type) {
      case 'pre-prepare':
        if (from !== replica.primaryOf(message.view) || message.value.length > batchBytesMax) return false;
        if (message.sequence >= this.next) this.#ordering.onPrePrepare(from, message);
        return true;
      case 'prepare':
      case 'commit':
        if (message.sequence >= this.next) this.#ordering.onVote(from, message);
        // A replica that is outside the others' view still learns their decisions.
        if (message.type === 'commit' && (message.view !== chain.view || !replica.isActive))
          this.catchUp.heard(from, message.sequence + 1, undefined);
        return true;
      case 'checkpoint':
        this.#checkpoints.onVote(from, message);
        return true;
      case 'stable':
        this.#checkpoints.onStable(message);
        return true;
      case 'view-change':
        return message.by === from && this.#viewChanges.onViewChange(message);
      case 'new-view':
        return from === replica.primaryOf(message.view) && this.#viewChanges.onNewView(message);
      case 'fetch-batch': {
        const value = chain.slots.get(message.sequence)?.batches.get(message.digest);
        if (value !== undefined) outside.send([from], { type: 'batch', sequence: message.sequence, value });
        return true;
      }
      case 'batch':
        if (
          this.#unproposed().includes(message.sequence) &&
          outside.hash(message.value) === this.#digestFor(message.sequence)
        )
          this.#ordering.accept(message.sequence, message.value);
        return true;
      default:
        return assertNever(message);
    }
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  protected onTick(): void {
    if (!this.#isVoter || !this.#isResumed) return;
    this.#watchPrimary();
    if (++this.#ticks % resendTicks > 0) return;
    this.#ordering.resend();
    this.#checkpoints.resend();
    this.#viewChanges.resend();
    this.#fetchBatches();
    if (this.#ordering.isBusy || !this.pool.isEmpty || this.next <= this.chain.stable.sequence)
      this.sendStatus();
  }
  /** The timer runs for the oldest request, so a primary cannot stay by serving only the others. */
  #watchPrimary(): void {
    const { replica, chain } = this;
    const [{ view }, { isActive }, before] = [chain, replica, this.#timer];
    const turn = isActive ? this.pool.oldestTurn : Infinity;
    const isSameView = view === before.view && isActive === before.isActive;
    if (view > before.view) this.#doublings = Math.min(doublingsMax, this.#doublings + 1);
    else if (isSameView && turn > before.turn && 8 * before.ticks < this.timeoutTicks)
      this.#doublings = Math.max(0, this.#doublings - 1);
    if (!isSameView || turn !== before.turn) this.#timer = { view, isActive, turn, ticks: 0 };
    const timer = this.#timer;
    if (isActive ? replica.isPrimary : !this.#viewChanges.isExpected) return;
    const isTimeOverdue = isActive && this.timeCounts() && this.timeTicks > 2 * this.timeoutTicks;
    if (!isActive || turn < Infinity) timer.ticks++;
    if (timer.ticks > this.timeoutTicks || isTimeOverdue) this.#viewChanges.start(view + 1);
    else if (isActive && timer.ticks > resendTicks && timer.ticks % resendTicks === 1) {
      // The primary may never have heard of it.
      const items = this.pool.take(this.valueBytesMax);
      this.outside.send([replica.primaryOf(view)], { type: 'pending', height: this.next, items });
    }
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  protected agree(): void {
    if (!this.#isVoter) return;
    const { replica, chain, snapshot, snapshotHash } = this;
    if (!this.#isResumed) {
      this.#isResumed = true;
      this.#ordering.resume(this.next);
      if (!replica.isActive) this.#viewChanges.start(chain.view);
    }
    if (snapshot && snapshotHash)
      this.#checkpoints.announce({ sequence: snapshot.height, digest: snapshotHash });
    if (this.#inherited.view !== chain.newView.view) {
      this.#inherited = { view: chain.newView.view, ...inheritanceOf(chain.newView) };
      this.#proposed = new WeakSet();
      this.timeTicks = Math.min(this.timeTicks, 0);
      this.#proposeInherited();
      this.#fetchBatches();
    }
    if (replica.isActive && replica.isPrimary) {
      this.#proposeInherited();
      this.#proposeNew();
    }
    const decision = this.#ordering.advance(this.next, this.#judge);
    if (decision !== undefined) this.decide(decision);
  }
  protected onRestored(): void {
    // The snapshot may hold the effect of items that are still in the pool.
    this.#proposed = new WeakSet();
    this.#timer.ticks = 0;
  }

  /** As primary: the sequence numbers from earlier views that it has not proposed again yet. */
  #unproposed(): readonly number[] {
    const { replica, chain } = this;
    const open = [];
    if (replica.isActive && replica.isPrimary && this.#inherited.view === chain.view)
      for (let at = Math.max(this.next, chain.stable.sequence + 1); at <= this.#inherited.last; at++)
        if (!this.#ordering.hasAccepted(at)) open.push(at);
    return open;
  }
  #digestFor(sequence: number): ValueId {
    return this.#inherited.prepared.get(sequence)?.digest ?? this.outside.hash(emptyBatch);
  }
  #proposeInherited(): void {
    for (const sequence of this.#unproposed()) {
      const digest = this.#digestFor(sequence);
      const value =
        digest === this.outside.hash(emptyBatch)
          ? emptyBatch
          : this.chain.slots.get(sequence)?.batches.get(digest);
      if (value !== undefined) this.#ordering.accept(sequence, value, digest);
    }
  }
  #fetchBatches(): void {
    for (const sequence of this.#unproposed())
      this.outside.send(this.others, { type: 'fetch-batch', sequence, digest: this.#digestFor(sequence) });
  }
  /**
   * An entry of elapsed time (../bft/time.ts) goes only into the next batch to be applied, so the pipeline
   * drains when one is due.
   */
  #proposeNew(): void {
    // Inherited batches may hold requests that are still in the pool.
    if (this.next <= this.#inherited.last) return;
    for (let sequence = this.next; sequence < this.next + pipelineMax; sequence++) {
      if (this.#ordering.hasAccepted(sequence)) continue;
      const told = this.timeTicks >= 0 ? this.time.tell() : undefined;
      if (!this.replica.isInWindow(sequence) || (told !== undefined && sequence > this.next)) return;
      const items = this.pool.take(this.valueBytesMax, this.#proposed);
      if (told === undefined && items.length === 0) return;
      for (const item of items) this.#proposed.add(item);
      this.#ordering.accept(
        sequence,
        encodeValue(told ? [encodeItem({ type: 'command', data: told }), ...items] : items),
      );
    }
  }
  readonly #judge: Judge = ({ sequence, digest, value }, isVouched) => {
    if (sequence <= this.#inherited.last) return digest === this.#digestFor(sequence);
    const items = decodeValue(value);
    if (!items.ok || items.value.some(({ item }) => item.type === 'members')) return false;
    let toldMs = 0;
    for (const { item } of items.value) if (item.type === 'command') toldMs += toldBy(item.data);
    return toldMs === 0 || isVouched || (sequence === this.next && this.time.believes(toldMs));
  };
}
