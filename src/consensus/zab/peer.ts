/**
 * Adds time and the network to a Zab server: it runs the election, and keeps a channel to each server that it
 * leads or follows. Reads are confirmed by rounds of heartbeats, which every frame carries.
 */
import { assertNever } from '../../base/assert.ts';
import { counterMax, raftEntriesMax, readIndexPendingMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import { majorityReached, majorityVote } from '../majority.ts';
import { nobody, type MemberId } from '../member.ts';
import { ReadRounds } from '../read-rounds.ts';
import { done, type ProposeResult, type StepResult } from '../results.ts';
import { Channel } from './channel.ts';
import { Election } from './election.ts';
import type { History, Value } from './history.ts';
import { bytesOf } from './leader.ts';
import { everybody } from './members.ts';
import type { ChannelMessage, Datagram, Frame, Look } from './messages.ts';
import { Server } from './server.ts';

export interface PeerConfig {
  readonly id: MemberId;
  readonly random: Random;
  /** After so many ticks of silence a channel has ended. */
  readonly electionTicks: number;
  /** The most bytes of messages in one frame. */
  readonly messageBytesMax: number;
}
export interface Sending {
  readonly to: MemberId;
  readonly datagram: Datagram;
}

/**
 * Election timeouts that a leader has to open an epoch, and to be established in it: a snapshot may
 * be long.
 */
const discoveryTimeouts = 1;
const establishTimeouts = 4;

export class Peer {
  readonly server: Server;
  datagrams: Sending[] = [];
  readable: { readonly context: Uint8Array; readonly index: number }[] = [];
  readonly #config: PeerConfig;
  readonly #election: Election;
  #ticks = 0;
  #ledAtTick = 0;
  readonly #channels = new Map<MemberId, Channel>();
  /** Channels that this leader has offered, and nobody has used yet. */
  readonly #offers = new Map<MemberId, number>();
  #channelNumber: number;
  #reads = new ReadRounds();
  #waiting: { readonly from: MemberId; readonly context: Uint8Array }[] = [];
  /** A round of heartbeats is to be sent. */
  #beats = false;

  constructor(config: PeerConfig, history: History) {
    this.#config = config;
    this.server = new Server(config.id, history);
    this.#election = new Election(config.id, config.electionTicks);
    // Random, so that channel numbers differ from those before a restart.
    this.#channelNumber = config.random.below(counterMax / 2);
  }
  get id(): MemberId {
    return this.#config.id;
  }
  get #voters(): readonly MemberId[] {
    return this.server.history.members.voters;
  }
  get #others(): readonly MemberId[] {
    return everybody(this.server.history.members).filter(id => id !== this.id);
  }
  #send(to: MemberId, datagram: Datagram): void {
    this.datagrams.push({ to, datagram });
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    const { server } = this;
    const { electionTicks } = this.#config;
    this.#ticks++;
    for (const [id, channel] of this.#channels)
      if (this.#ticks - channel.heardAtTick > electionTicks || channel.isOverfull) this.#end(id);
    if (server.isLeading) this.#lead();
    this.#closeIfLooking();
    if (server.phase === 'election') this.#look();
  }
  #lead(): void {
    const { server } = this;
    const timeouts = server.phase === 'discovery' ? discoveryTimeouts : establishTimeouts;
    const isLate = this.#ticks - this.#ledAtTick > timeouts * this.#config.electionTicks;
    if ((server.phase !== 'broadcast' && isLate) || this.#hasHandedOver) {
      server.look();
      return;
    }
    this.#reads.begin(this.#ticks);
    this.#beats = true;
    for (const id of this.#others) if (!this.#channels.has(id)) this.#welcome(id);
  }
  /** It was removed, and a majority of those who stay knows all that it does. */
  get #hasHandedOver(): boolean {
    const { server } = this;
    if (server.phase !== 'broadcast' || everybody(server.history.members).includes(this.id)) return false;
    return majorityVote(this.#voters, id => this.#channels.get(id)?.isIdle === true) === 'won';
  }
  #look(): void {
    const { server } = this;
    const { members } = server.history;
    this.#election.forget(this.#ticks);
    // A server that is no member only answers election messages.
    if (!everybody(members).includes(this.id)) return;
    const seen = this.#seen(true);
    if (!this.#election.isWanted(members, seen.choice)) {
      for (const id of this.#others) this.#send(id, seen);
      return;
    }
    this.#election.clear();
    this.#ledAtTick = this.#ticks;
    this.#reads = new ReadRounds();
    this.#waiting = [];
    server.lead();
  }
  /** Its election message: its epoch and last zxid, and whom it would follow. */
  #seen(asks: boolean): Look {
    const { history, delivered } = this.server;
    const { members, standing } = history;
    const stands = everybody(members).includes(this.id) && this.#election.hears(members);
    const choice = this.#election.choice(stands ? standing : undefined);
    return { type: 'look', asks, ...standing, choice, stands, committed: history.zxidAt(delivered) };
  }

  // ── Channels ──────────────────────────────────────────────────────────────────────────────────────────────

  #welcome(to: MemberId): void {
    const channel = this.#offers.get(to) ?? ++this.#channelNumber;
    this.#offers.set(to, channel);
    this.#send(to, { type: 'welcome', channel });
  }
  #end(id: MemberId): void {
    const channel = this.#channels.get(id);
    if (channel === undefined) return;
    this.#channels.delete(id);
    this.#send(id, { type: 'leave', channel: channel.number });
    this.server.lost(id);
  }
  #closeIfLooking(): void {
    if (this.server.phase !== 'election') return;
    for (const id of this.#channels.keys()) this.#end(id);
    this.#offers.clear();
  }
  /** Undefined if that channel is closed, or was never offered. */
  #channel(from: MemberId, number: number): Channel | undefined {
    const { server } = this;
    const current = this.#channels.get(from);
    if (current?.number === number) return current;
    if (!server.isLeading || this.#offers.get(from) !== number) return undefined;
    // The follower has started over. Without it there may be no majority.
    this.#end(from);
    if (server.phase === 'election') return undefined;
    this.#offers.delete(from);
    const channel = new Channel(number, this.#ticks);
    this.#channels.set(from, channel);
    return channel;
  }

  receive(from: MemberId, datagram: Datagram): StepResult {
    const result = this.#receive(from, datagram);
    this.#closeIfLooking();
    return result;
  }
  #receive(from: MemberId, datagram: Datagram): StepResult {
    const { server } = this;
    switch (datagram.type) {
      case 'look':
        this.#onLook(from, datagram);
        return done;
      case 'welcome':
        if (server.phase !== 'election') return done;
        this.#election.clear();
        server.follow(from);
        this.#channels.set(from, new Channel(datagram.channel, this.#ticks));
        return done;
      case 'leave':
        if (this.#channels.get(from)?.number !== datagram.channel) return done;
        this.#channels.delete(from);
        server.lost(from);
        return done;
      case 'frame':
        return this.#onFrame(from, datagram);
      case 'install-snapshot':
        // A snapshot arrives in pieces, never as one message.
        return { ok: false, reason: 'acknowledges-unknown' };
      default:
        return assertNever(datagram);
    }
  }
  #onLook(from: MemberId, look: Look): void {
    const { server } = this;
    if (server.isLeading) this.#welcome(from);
    if (server.phase !== 'election') return;
    // A removed server may be the only one that knows that its removal is committed.
    const committed = server.history.indexOf(look.committed);
    if (committed !== undefined) server.settle(committed);
    this.#election.hear(from, look, this.#ticks);
    const members = everybody(server.history.members);
    // A server that gets our election message at each tick needs no answer.
    const isTold = members.includes(this.id) && members.includes(from);
    if (look.asks && !isTold) this.#send(from, this.#seen(false));
  }
  #onFrame(from: MemberId, frame: Frame): StepResult {
    const channel = this.#channel(from, frame.channel);
    if (channel === undefined) {
      this.#send(from, { type: 'leave', channel: frame.channel });
      return done;
    }
    let result = done;
    for (const message of channel.receive(this.#ticks, frame)) {
      const step = this.#onMessage(from, message);
      if (!step.ok) result = step;
    }
    if (this.server.isLeading) {
      this.#reads.answered(from, frame.round);
      this.#confirmReads();
    }
    return result;
  }
  #onMessage(from: MemberId, message: ChannelMessage): StepResult {
    switch (message.type) {
      case 'request':
        return this.server.propose({ type: 'command', data: message.data });
      case 'read':
        return this.read(from, message.context);
      case 'readable':
        if (from === this.server.leaderId) this.readable.push(message);
        return done;
      default:
        return this.server.receive(from, message);
    }
  }

  // ── Requests ──────────────────────────────────────────────────────────────────────────────────────────────

  propose(value: Value): ProposeResult {
    const { server } = this;
    const channel = this.#channels.get(server.leaderId);
    if (server.isLeading || server.phase !== 'broadcast' || value.type !== 'command' || channel === undefined)
      return server.propose(value);
    channel.send({ type: 'request', data: value.data });
    return { ok: true };
  }
  read(from: MemberId, context: Uint8Array): StepResult {
    const { phase, isLeading, leaderId } = this.server;
    if (phase !== 'broadcast') return { ok: false, reason: 'not-leader', leaderId: nobody };
    if (!isLeading) {
      this.#channels.get(leaderId)?.send({ type: 'read', context });
      return done;
    }
    if (this.#waiting.length + this.#reads.pendingCount >= readIndexPendingMax)
      return { ok: false, reason: 'too-much-pending' };
    this.#waiting.push({ from, context });
    return done;
  }
  #confirmReads(): void {
    const reads = this.#reads;
    const answered = (id: MemberId): number | undefined =>
      id === this.id ? reads.round : reads.answeredBy(id);
    for (const { from, context, index } of reads.confirm(majorityReached(this.#voters, answered))) {
      if (from === this.id) this.readable.push({ context, index });
      else this.#channels.get(from)?.send({ type: 'readable', context, index });
    }
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  /** Produces the messages that are due. */
  work(): void {
    const { server } = this;
    this.#closeIfLooking();
    for (const id of server.waiting) server.synchronise(id);
    for (const { to, message } of server.messages) this.#channels.get(to)?.send(message);
    server.messages = [];
    if (this.#waiting.length > 0 && server.isLeading) {
      const round = this.#reads.begin(this.#ticks);
      for (const read of this.#waiting) this.#reads.add({ ...read, index: server.committed, round });
      this.#waiting = [];
      this.#beats = true;
      this.#confirmReads();
    }
    const isBeat = this.#beats && server.isLeading;
    // What the disk is about to have is acknowledged then, with the frame that it came in.
    const empty = isBeat ? 'always' : server.promises.length > 0 ? 'never' : 'owed';
    this.#beats = false;
    for (const [to, channel] of this.#channels) {
      const round = server.isLeading ? this.#reads.round : channel.round;
      for (const frame of channel.take(this.#ticks, round, this.#limit, empty)) this.#send(to, frame);
    }
  }
  /** As many messages as fit, and at least one, since an oversized one must get through too. */
  readonly #limit = (messages: readonly ChannelMessage[]): number => {
    let bytes = 0;
    for (const [at, message] of messages.entries()) {
      bytes += message.type === 'proposal' ? 16 + bytesOf(message.entry.value) : 16;
      if (message.type === 'request') bytes += message.data.length;
      if (at > 0 && (at >= raftEntriesMax || bytes > this.#config.messageBytesMax)) return at;
    }
    return messages.length;
  };
}
