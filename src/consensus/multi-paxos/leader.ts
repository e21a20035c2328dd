/**
 * The leader of one Multi-Paxos ballot (*Paxos Made Moderately Complex*, figures 6 and 7: scout and
 * commander). It gathers promises, proposes again what others may have decided, fills holes, and then needs
 * one round trip per slot.
 *
 * A slot waits until a majority of **its** voters has promised the ballot and reported what it accepted
 * there. So new voters are asked once they are known, and nothing else is special about a reconfiguration.
 */
import { assert } from '../../base/assert.ts';
import { readIndexPendingMax } from '../../base/limits.ts';
import { majorityReached, majorityVote } from '../majority.ts';
import type { MemberId } from '../member.ts';
import { ReadRounds, type PendingRead } from '../read-rounds.ts';
import { bytesOf } from './acceptor.ts';
import { isAbove, type Ballot } from './ballot.ts';
import type { Learner } from './learner.ts';
import { votersAt } from './members.ts';
import type { Accept, PrepareResponse } from './messages.ts';
import { nothing, type Accepted, type Value } from './slots.ts';

interface Sent {
  readonly value: Value;
  readonly voters: readonly MemberId[];
  /** Who has it on disk. */
  readonly accepted: MemberId[];
  isDecided: boolean;
  atTick: number;
}

export class Leader {
  readonly ballot: Ballot;
  readonly #learner: Learner;
  /** The first slot that a member has not reported on; `Infinity` if it has reported on all. */
  readonly #toldTo = new Map<MemberId, number>();
  /** For slots without a proposal yet: what was accepted under the highest ballot. */
  readonly #found = new Map<number, Accepted>();
  #foundTo = 0;
  /** Undecided, or decided above one that is not: from `#first` on, without a hole. */
  #sent: Sent[] = [];
  #first: number;
  #queue: Value[] = [];
  #pendingBytes = 0;
  readonly rounds = new ReadRounds();
  /** Not waiting for a round yet. */
  #reads: { readonly from: MemberId; readonly context: Uint8Array }[] = [];
  /** The voters of which a majority has reported. Cached, since each slot asks and they rarely change. */
  #open: readonly MemberId[] | undefined = undefined;

  constructor(ballot: Ballot, learner: Learner) {
    this.ballot = ballot;
    this.#learner = learner;
    this.#first = learner.decidedTo + 1;
  }
  /** The first slot without a proposal. */
  get next(): number {
    return this.#first + this.#sent.length;
  }
  /** The bytes of all undecided values, proposed or not. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  // ── Promises ──────────────────────────────────────────────────────────────────────────────────────────────

  /** The first slot that this member still has to report on; undefined if it has reported on all. */
  untold(member: MemberId): number | undefined {
    const toldTo = this.#toldTo.get(member) ?? this.#learner.decidedTo + 1;
    return toldTo === Infinity ? undefined : Math.max(toldTo, this.#learner.decidedTo + 1);
  }
  hasPromised(member: MemberId): boolean {
    return this.#toldTo.has(member);
  }
  promised(from: MemberId, { slot, upTo, accepted }: PrepareResponse): void {
    if (slot > (this.untold(from) ?? 0)) return;
    this.#toldTo.set(from, upTo === 0 ? Infinity : upTo + 1);
    for (const one of accepted) {
      const known = this.#found.get(one.slot);
      if (one.slot < this.next || (known !== undefined && !isAbove(one.ballot, known.ballot))) continue;
      this.#found.set(one.slot, one);
      this.#foundTo = Math.max(this.#foundTo, one.slot);
    }
  }
  mayPropose(slot: number): boolean {
    const voters = votersAt(this.#learner.members, slot);
    if (voters === this.#open) return true;
    if (majorityVote(voters, voter => (this.#toldTo.get(voter) ?? 0) > slot) !== 'won') return false;
    if (majorityVote(voters, voter => this.#toldTo.get(voter) === Infinity) === 'won') this.#open = voters;
    return true;
  }
  /** Whatever was decided under ballots before is decided here, too: reads may begin. */
  get isCurrent(): boolean {
    const { decidedTo, members } = this.#learner;
    return (
      decidedTo >= this.#foundTo &&
      this.mayPropose(decidedTo + 1) &&
      votersAt(members, decidedTo + 1) === this.#open
    );
  }

  /** Who votes may be about to change. */
  get isChanging(): boolean {
    const changes = ({ type }: Value): boolean => type === 'members';
    return !this.isCurrent || this.#queue.some(changes) || this.#sent.some(({ value }) => changes(value));
  }

  // ── Reads ─────────────────────────────────────────────────────────────────────────────────────────────────

  /** Queues a read. Returns whether there was room for it. */
  read(from: MemberId, context: Uint8Array): boolean {
    if (this.#reads.length + this.rounds.pendingCount >= readIndexPendingMax) return false;
    this.#reads.push({ from, context });
    return true;
  }
  /** Reads wait for the next round of heartbeats, if there are any: whether one should begin. */
  beginReads(): boolean {
    if (this.#reads.length === 0 || !this.isCurrent) return false;
    const round = this.rounds.round + 1;
    for (const read of this.#reads) this.rounds.add({ ...read, index: this.#learner.decidedTo, round });
    this.#reads = [];
    return true;
  }
  confirmedReads(self: MemberId): readonly PendingRead[] {
    const { rounds } = this;
    const { decidedTo, members } = this.#learner;
    const answered = (id: MemberId): number | undefined =>
      id === self ? rounds.round : rounds.answeredBy(id);
    return rounds.confirm(majorityReached(votersAt(members, decidedTo + 1), answered));
  }

  // ── Slots ─────────────────────────────────────────────────────────────────────────────────────────────────

  propose(value: Value): void {
    this.#queue.push(value);
    this.#pendingBytes += bytesOf(value);
  }
  /** The proposals to send now, in slot order, as many as fit into a message. */
  drain(tick: number, countMax: number, bytesMax: number): Accept | undefined {
    const { decidedTo, members } = this.#learner;
    const slot = this.next;
    const values: Value[] = [];
    // Up to where a change counts, so that it does not wait until enough is proposed.
    const changesAt = members.voters.at(-1)?.from ?? 0;
    let queued = 0;
    for (let bytes = 0; values.length < countMax && this.next <= decidedTo + members.window;) {
      const { next } = this;
      const own = this.#queue[queued] ?? (next < changesAt ? nothing : undefined);
      const value = this.#found.get(next)?.value ?? (next <= this.#foundTo ? nothing : own);
      if (value === undefined || !this.mayPropose(next)) break;
      bytes += bytesOf(value);
      if (bytes > bytesMax && values.length > 0) break;
      if (value === this.#queue[queued]) queued++;
      else this.#pendingBytes += bytesOf(value);
      this.#found.delete(next);
      values.push(value);
      this.#sent.push({
        value,
        voters: votersAt(members, next),
        accepted: [],
        isDecided: false,
        atTick: tick,
      });
    }
    if (queued > 0) this.#queue = this.#queue.slice(queued);
    return values.length === 0 ? undefined : { type: 'accept', ballot: this.ballot, decidedTo, slot, values };
  }
  /** This member has persisted them. Each slot counts by itself; decisions are reported in order. */
  accepted(from: MemberId, slot: number, upTo: number): void {
    for (let at = Math.max(slot, this.#first); at <= Math.min(upTo, this.next - 1); at++) {
      const sent = this.#sent[at - this.#first] as Sent;
      if (sent.isDecided || !sent.voters.includes(from) || sent.accepted.includes(from)) continue;
      sent.accepted.push(from);
      sent.isDecided = 2 * sent.accepted.length > sent.voters.length;
    }
    let decided = 0;
    for (let first = this.#sent[0]; first?.isDecided === true; first = this.#sent[++decided]) {
      this.#learner.decideNext();
      this.#pendingBytes -= bytesOf(first.value);
    }
    if (decided === 0) return;
    this.#sent = this.#sent.slice(decided);
    this.#first += decided;
    assert(this.#first === this.#learner.decidedTo + 1, 'who leads learns from nobody else');
  }
  /** The first run of slots that were sent before `tick`, and that this member has not accepted. */
  missing(member: MemberId, tick: number, countMax: number, bytesMax: number): Accept | undefined {
    const lacks = ({ isDecided, voters, accepted, atTick }: Sent): boolean =>
      !isDecided && atTick < tick && voters.includes(member) && !accepted.includes(member);
    const from = this.#sent.findIndex(lacks);
    if (from < 0) return undefined;
    const values: Value[] = [];
    for (let at = from, bytes = 0; at < this.#sent.length && values.length < countMax; at++) {
      const sent = this.#sent[at] as Sent;
      bytes += bytesOf(sent.value);
      if (!lacks(sent) || (bytes > bytesMax && at > from)) break;
      values.push(sent.value);
    }
    const { decidedTo } = this.#learner;
    return { type: 'accept', ballot: this.ballot, decidedTo, slot: this.#first + from, values };
  }
}
