/**
 * One member of a Multi-Paxos group, without bytes and disks: acceptor, learner, and leader of a
 * ballot now and then. SPEC.md has the rules.
 *
 * Paxos does not say who should lead, nor when. Here a member that hears of no leader for a while
 * asks first whether others would promise (`canvass`), so that a member that was cut off does not
 * take the lead from one that works; and a leader that hears of no majority stops.
 */
import { assertNever } from '../../base/assert.ts';
import { raftEntriesMax, raftUncommittedBytesMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import { majorityVote } from '../majority.ts';
import { nobody, type MemberId } from '../member.ts';
import { done, type ProposeResult, type StepResult } from '../results.ts';
import { Acceptor, limit } from './acceptor.ts';
import { isAbove, isSame, type Ballot } from './ballot.ts';
import { Leader } from './leader.ts';
import { Learner } from './learner.ts';
import { audienceOf, votersAt, type Members } from './members.ts';
import type { Accept, InstallSnapshot, Message, Prepare } from './messages.ts';
import type { MemorySlots, Snapshot, Value } from './slots.ts';

export interface PaxosConfig {
  readonly id: MemberId;
  readonly random: Random;
  /** A member that hears of no leader for this long, up to twice as long, wants to lead. */
  readonly electionTicks: number;
  /** Bytes of values in one message. */
  readonly messageBytesMax: number;
}
export interface Outgoing {
  readonly to: readonly MemberId[];
  readonly message: Message;
}
export interface Readable {
  readonly context: Uint8Array;
  readonly index: number;
}

export class Paxos {
  readonly acceptor: Acceptor;
  readonly learner: Learner;
  /** To be sent. */
  messages: Outgoing[] = [];
  /** To be sent once all that has changed so far is on disk; to itself, too. */
  promises: Outgoing[] = [];
  readable: Readable[] = [];
  leaderId: MemberId = nobody;
  readonly #config: PaxosConfig;
  #ticks = 0;
  /** Since a leader was heard, or a candidate was promised something. */
  #silentTicks = 0;
  #timeoutTicks: number;
  /** The highest ballot that anybody is known to have used. */
  #highest: Ballot;
  #canvass: { readonly ballot: Ballot; readonly granted: Set<MemberId> } | undefined = undefined;
  #leader: Leader | undefined = undefined;
  /** Whose voters were asked for promises. */
  #asked: Members | undefined = undefined;
  readonly #heardAt = new Map<MemberId, number>();
  /** Somebody knows more to be decided. */
  #behind: { readonly whom: MemberId; readonly decidedTo: number } = { whom: nobody, decidedTo: 0 };
  #decidedAtTick = 0;

  constructor(config: PaxosConfig, slots: MemorySlots) {
    this.#config = config;
    this.acceptor = new Acceptor(slots);
    this.learner = new Learner(this.acceptor);
    this.#highest = slots.promised;
    this.#timeoutTicks = this.#drawTimeout();
  }
  get id(): MemberId {
    return this.#config.id;
  }
  get isLeader(): boolean {
    return this.leaderId === this.id;
  }
  get ballot(): Ballot {
    return this.#highest;
  }
  get #slots(): MemorySlots {
    return this.acceptor.slots;
  }
  /** The voters of the first slot that is not decided. */
  get #voters(): readonly MemberId[] {
    return votersAt(this.learner.members, this.learner.decidedTo + 1);
  }
  get #others(): readonly MemberId[] {
    return [...audienceOf(this.learner.members, this.learner.decidedTo)].filter(id => id !== this.id);
  }
  #drawTimeout(): number {
    const { random, electionTicks } = this.#config;
    return electionTicks + random.below(electionTicks);
  }
  #send(to: readonly MemberId[], message: Message): void {
    if (to.length > 0) this.messages.push({ to, message });
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    this.#ticks++;
    this.#silentTicks++;
    const { decidedTo } = this.learner;
    if (decidedTo === this.#decidedAtTick) this.#learn();
    this.#decidedAtTick = decidedTo;
    if (this.isLeader) {
      const hears = (id: MemberId): boolean => id === this.id || this.#isHeard(id);
      if (majorityVote(this.#voters, hears) !== 'won') this.#resign();
      else {
        this.#heartbeat();
        this.#remind();
      }
    } else if (this.#silentTicks >= this.#timeoutTicks) this.#stand();
    this.#askUntold();
  }
  #isHeard(id: MemberId): boolean {
    return this.#ticks - (this.#heardAt.get(id) ?? -Infinity) < this.#config.electionTicks;
  }
  #stand(): void {
    this.#resign();
    const ballot = { round: this.#highest.round + 1, owner: this.id };
    const { decidedTo } = this.learner;
    // A removed member canvasses as well: no leader contacts it, and a refusal tells it what it lacks.
    this.#send(this.#others, { type: 'canvass', ballot, slot: decidedTo + 1 });
    if (!this.#voters.includes(this.id)) return;
    this.#canvass = { ballot, granted: new Set() };
    this.#onGranted(this.id, ballot);
  }
  #onGranted(from: MemberId, ballot: Ballot): void {
    if (this.#canvass === undefined || !isSame(this.#canvass.ballot, ballot)) return;
    const { granted } = this.#canvass;
    granted.add(from);
    if (majorityVote(this.#voters, id => granted.has(id)) !== 'won') return;
    this.#canvass = undefined;
    if (!this.acceptor.promise(ballot)) return;
    this.#highest = ballot;
    this.#leader = new Leader(ballot, this.learner);
    // Its own promise is what keeps it from using the ballot again after a restart: others hear of
    // the ballot when that is on disk.
    const slot = this.learner.decidedTo + 1;
    this.promises.push({ to: this.#others, message: { type: 'prepare', ballot, slot } });
    this.#report(this.id, ballot, slot);
  }
  #resign(): void {
    this.#canvass = this.#leader = undefined;
    this.leaderId = nobody;
    this.#silentTicks = 0;
    this.#timeoutTicks = this.#drawTimeout();
  }

  // ── What a leader does beside ─────────────────────────────────────────────────────────────────────────────

  #heartbeat(): void {
    const { ballot, learner } = this;
    const round = this.#leader?.rounds.begin(this.#ticks) ?? 0;
    this.#send(this.#others, { type: 'heartbeat', ballot, decidedTo: learner.decidedTo, round });
    this.#confirmReads();
  }
  /** Promises may be lost, and a change brings voters who gave none. */
  #askUntold(): void {
    const { ballot } = this;
    this.#asked = this.learner.members;
    for (const id of this.#leader === undefined ? [] : this.#others) this.#ask(id, ballot);
  }
  /** Asks for a promise, but not before its own is on disk: until then a restart could reuse the ballot. */
  #ask(id: MemberId, ballot: Ballot): void {
    const slot = this.#leader?.untold(id);
    if (slot === undefined || this.#leader?.hasPromised(this.id) !== true) return;
    if (id === this.id) this.#report(id, ballot, slot);
    else this.#send([id], { type: 'prepare', ballot, slot });
  }
  #report(to: MemberId, ballot: Ballot, slot: number): void {
    const { messageBytesMax } = this.#config;
    const message = this.acceptor.report(ballot, slot, raftEntriesMax, messageBytesMax);
    this.promises.push({ to: [to], message });
  }
  #remind(): void {
    const { messageBytesMax } = this.#config;
    for (const id of this.#others) {
      const missing = this.#isHeard(id)
        ? this.#leader?.missing(id, this.#ticks - 1, raftEntriesMax, messageBytesMax)
        : undefined;
      if (missing !== undefined) this.#send([id], missing);
    }
  }
  #learn(): void {
    const { whom, decidedTo } = this.#behind;
    if (this.#leader !== undefined || decidedTo <= this.learner.decidedTo) return;
    this.#send([whom], { type: 'learn', slot: this.learner.decidedTo + 1 });
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  propose(value: Value): ProposeResult {
    if (!this.isLeader || this.#leader === undefined)
      return { ok: false, reason: 'not-leader', leaderId: this.leaderId };
    if (this.#leader.pendingBytes > raftUncommittedBytesMax) return { ok: false, reason: 'too-much-pending' };
    this.#leader.propose(value);
    return done;
  }
  /** One change at a time: the next is accepted once this one is in effect. */
  changeVoters(voters: readonly MemberId[]): ProposeResult {
    const { decidedTo, members } = this.learner;
    const isChanging =
      (members.voters.at(-1)?.from ?? 0) > decidedTo + 1 || this.#leader?.isChanging === true;
    if (this.isLeader && isChanging) return { ok: false, reason: 'too-much-pending' };
    return this.propose({ type: 'members', voters: [...new Set(voters)].sort((a, b) => a - b) });
  }
  /** A snapshot of another's is on disk, in place of all up to its index. */
  restored(snapshot: Snapshot): boolean {
    if (!this.learner.restore(snapshot)) return false;
    this.#resign();
    return true;
  }
  read(from: MemberId, context: Uint8Array): StepResult {
    if (!this.isLeader || this.#leader === undefined)
      return { ok: false, reason: 'not-leader', leaderId: this.leaderId };
    return this.#leader.read(from, context) ? done : { ok: false, reason: 'too-much-pending' };
  }

  /** Snapshots come in pieces, and are written before they count: `restored`. */
  step(from: MemberId, message: Exclude<Message, InstallSnapshot>): StepResult {
    this.#heardAt.set(from, this.#ticks);
    switch (message.type) {
      case 'canvass':
      case 'prepare':
        this.#onAsked(from, message);
        return done;
      case 'canvass-response':
        this.#onGranted(from, message.ballot);
        return done;
      case 'prepare-response':
        if (this.#leader === undefined || !isSame(this.#leader.ballot, message.ballot)) return done;
        this.#leader.promised(from, message);
        if (message.upTo > 0) this.#ask(from, message.ballot);
        if (!this.isLeader && this.#leader.mayPropose(this.learner.decidedTo + 1)) this.#lead();
        return done;
      case 'accept':
        if (!this.#follow(from, message)) return done;
        this.#accept(from, message);
        this.learner.follow(message.ballot, message.decidedTo);
        return done;
      case 'accept-response':
        if (this.#leader !== undefined && isSame(this.#leader.ballot, message.ballot))
          this.#leader.accepted(from, message.slot, message.upTo);
        return done;
      case 'refuse':
        this.#onRefused(from, message);
        return done;
      case 'heartbeat': {
        const { ballot, decidedTo, round } = message;
        if (!this.#follow(from, message)) return done;
        this.learner.follow(ballot, decidedTo);
        this.#send([from], { type: 'heartbeat-response', ballot, round });
        return done;
      }
      case 'heartbeat-response':
        if (!this.isLeader || !isSame(this.ballot, message.ballot)) return done;
        this.#leader?.rounds.answered(from, message.round);
        this.#confirmReads();
        return done;
      case 'learn':
        this.#onLearn(from, message.slot);
        return done;
      case 'decided':
        // A leader learns decisions only from its own quorums: what others decided in a higher ballot may
        // differ from what it proposed.
        if (this.#leader !== undefined || from !== this.#behind.whom) return done;
        this.learner.learn(message.accepted);
        if (message.accepted.length > 0) this.#learn();
        return done;
      case 'propose':
        for (const data of message.commands) {
          const result = this.propose({ type: 'command', data });
          if (!result.ok) return result;
        }
        return done;
      case 'read':
        return this.read(from, message.context);
      case 'read-response':
        this.readable.push(message);
        return done;
      default:
        return assertNever(message);
    }
  }

  #onAsked(from: MemberId, { type, ballot, slot }: Prepare): void {
    const { learner } = this;
    const hearsLeader = this.leaderId !== nobody && this.#silentTicks < this.#config.electionTicks;
    const mayAsk = type === 'prepare' || !(this.isLeader || hearsLeader);
    const isHeld = slot > this.#slots.compactedTo && !isAbove(this.#highest, ballot);
    if (!mayAsk || !isHeld || (type === 'prepare' && !this.acceptor.promise(ballot))) {
      this.#send([from], { type: 'refuse', ballot: this.#highest, decidedTo: learner.decidedTo });
      return;
    }
    if (type === 'canvass') {
      this.#send([from], { type: 'canvass-response', ballot });
      return;
    }
    if (isAbove(ballot, this.#highest)) this.#resign();
    this.#highest = ballot;
    this.#silentTicks = 0;
    this.#report(from, ballot, slot);
  }
  /** Returns whether this leader's ballot is still accepted here. */
  #follow(from: MemberId, { ballot, decidedTo }: { ballot: Ballot; decidedTo: number }): boolean {
    if (isAbove(this.#highest, ballot)) {
      this.#send([from], { type: 'refuse', ballot: this.#highest, decidedTo: this.learner.decidedTo });
      return false;
    }
    if (this.leaderId !== from) this.#resign();
    this.#highest = ballot;
    this.leaderId = from;
    this.#silentTicks = 0;
    this.#behind = { whom: from, decidedTo };
    return true;
  }
  #accept(from: MemberId, message: Accept): void {
    const { ballot, slot, values } = message;
    if (!this.acceptor.accept(message)) return;
    const upTo = slot + values.length - 1;
    this.promises.push({ to: [from], message: { type: 'accept-response', ballot, slot, upTo } });
  }
  #onRefused(from: MemberId, { ballot, decidedTo }: { ballot: Ballot; decidedTo: number }): void {
    const isHigher = isAbove(ballot, this.#highest);
    if (isHigher) this.#highest = ballot;
    // Its promise is needed for slots that it has forgotten: it should lead.
    const isStuck = this.isLeader && this.#leader?.mayPropose(this.learner.decidedTo + 1) === false;
    if (this.#leader !== undefined && (isHigher || isStuck)) this.#resign();
    if (this.leaderId === nobody && decidedTo > this.learner.decidedTo) {
      this.#behind = { whom: from, decidedTo };
      this.#learn();
    }
  }
  #onLearn(from: MemberId, slot: number): void {
    const { compactedTo, decidedTo, snapshot } = this.#slots;
    if (slot <= compactedTo && snapshot !== undefined)
      this.#send([from], { type: 'install-snapshot', snapshot });
    if (slot <= compactedTo || slot > decidedTo) return;
    const known = this.#slots.from(slot).filter(one => one.slot <= decidedTo);
    this.#send([from], {
      type: 'decided',
      accepted: limit(known, raftEntriesMax, this.#config.messageBytesMax),
    });
  }
  #lead(): void {
    this.leaderId = this.id;
    for (const id of this.#others) this.#heardAt.set(id, this.#ticks);
    this.#heartbeat();
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  /** Produces the messages that are due. */
  work(): void {
    const leader = this.#leader;
    if (!this.isLeader || leader === undefined) return;
    if (this.#asked !== this.learner.members) this.#askUntold();
    for (;;) {
      const accept = leader.drain(this.#ticks, raftEntriesMax, this.#config.messageBytesMax);
      if (accept === undefined) break;
      // An absent member asks when it returns.
      this.#send(
        this.#others.filter(id => this.#isHeard(id)),
        accept,
      );
      this.#accept(this.id, accept);
    }
    if (leader.beginReads()) this.#heartbeat();
    if (this.#voters.includes(this.id)) return;
    // The leader is no member any more. It sends what it knows once more, and the others elect a new leader.
    this.#heartbeat();
    this.#resign();
  }
  #confirmReads(): void {
    for (const { from, context } of this.#leader?.confirmedReads(this.id) ?? []) {
      // Nobody else has decided the next slot, nor any above it: all that was is known here.
      const index = this.learner.decidedTo;
      if (from === this.id) this.readable.push({ context, index });
      else this.#send([from], { type: 'read-response', context, index });
    }
  }
}
