/**
 * A Raft server as figure 2 of the Raft paper has it (Ongaro and Ousterhout 2014), on the production core.
 *
 * The core counts ticks and hides its timer, and it drops requests of an old term unanswered. So this file runs
 * the election timer itself, where the map can show it, and sends the refusals that the paper asks for.
 */
import { utf8 } from '../../../base/bytes.ts';
import { decodeMessage } from '../../../consensus/raft/codec.ts';
import type { Entry } from '../../../consensus/raft/entry.ts';
import type { MemoryLogStorage } from '../../../consensus/raft/log-storage.ts';
import type { Message } from '../../../consensus/raft/messages.ts';
import { Raft } from '../../../consensus/raft/raft.ts';
import type { Timer } from '../../../recording/recording.ts';
import type { Host, Process, Reply, Shown } from '../../world/protocol.ts';
import { commandOf, sendRaft } from './shown.ts';

export interface Cluster {
  readonly names: readonly string[];
  readonly delayMs: number;
  /** An election timer runs for between this and twice this. */
  readonly timeoutMs: number;
  readonly preVote: boolean;
  /** Returns a number that no other request has. */
  nextRequest(): number;
  elected(term: number, device: number): void;
  committed(entry: Entry): void;
}

const heartbeatsPerTimeout = 4;
const votersMax = 7;
const decoder = new TextDecoder();

export class Server implements Process<Uint8Array> {
  readonly raft: Raft;
  readonly #host: Host<Uint8Array>;
  readonly #disk: MemoryLogStorage;
  readonly #cluster: Cluster;
  /** The election timer. A leader has none, and neither has a server outside the configuration. */
  #timer: Timer | undefined;
  #heartbeatMs = Infinity;
  #heardLeaderMs = -Infinity;
  #lastRole = '';
  /** Until the disk has what the core had ready, nothing that may depend on it is sent. */
  #awaitsRoom = false;
  /** The requests of this server's client that are not committed yet, by their entry's data. */
  readonly #requests = new Map<string, Reply>();
  #change: { readonly index: number; readonly term: number; readonly reply: Reply } | undefined;

  constructor(host: Host<Uint8Array>, disk: MemoryLogStorage, cluster: Cluster) {
    this.#host = host;
    this.#disk = disk;
    this.#cluster = cluster;
    const { device, random } = host;
    // With priority 0 the core never campaigns by itself. Only a leader ticks, and each tick is a heartbeat.
    const timing = { electionTicks: 2, heartbeatTicks: 1, priority: 0 };
    this.raft = new Raft(
      { id: device + 1, random, ...timing, preVote: cluster.preVote, stepDownOnRemoval: true },
      disk,
    );
  }

  get nextMs(): number {
    return Math.min(this.#timer?.untilMs ?? Infinity, this.#heartbeatMs);
  }

  pass(): void {
    const { nowMs } = this.#host;
    if (nowMs >= this.#heartbeatMs) {
      this.#heartbeatMs = Infinity;
      this.raft.tick();
    }
    if (nowMs >= (this.#timer?.untilMs ?? Infinity)) this.#timeOut();
    this.#work();
  }

  #resetTimer(): void {
    const { nowMs, random } = this.#host;
    const { timeoutMs } = this.#cluster;
    this.#timer = { fromMs: nowMs, untilMs: nowMs + timeoutMs + random.below(timeoutMs) };
  }

  #timeOut(): void {
    this.#resetTimer();
    this.raft.campaign();
  }

  #send(message: Message, words?: string): void {
    sendRaft(this.#host, message, { ...this.#cluster, words });
  }

  receive(_from: number, bytes: Uint8Array): void {
    const decoded = decodeMessage(bytes);
    if (!decoded.ok) throw new Error(`a server sent a message that does not decode: ${decoded.reason}`);
    const message = decoded.value;
    if (this.#refuses(message)) return;
    if (
      message.type === 'propose' &&
      message.proposals.every(one => one.type === 'normal' && this.#leadsWith(one.data))
    )
      return;
    this.raft.step(message);
    if (message.type === 'append-entries' || message.type === 'heartbeat') {
      this.#heardLeaderMs = this.#host.nowMs;
      this.#resetTimer();
    }
    this.#work();
    if (message.type === 'heartbeat') this.#submitRequests();
  }

  /** Answers a request of an old term, and a pre-vote while a leader is heard (Ongaro's thesis, section 9.6). */
  #refuses(message: Message): boolean {
    const { term, id, isLeader } = this.raft;
    const reply = { from: id, to: message.from, term };
    const isStale = message.term < term;
    switch (message.type) {
      case 'append-entries':
      case 'heartbeat': {
        const refused = { hintIndex: 0, hintTerm: 0 };
        const index = message.type === 'heartbeat' ? 0 : message.prevLogIndex;
        if (isStale)
          this.#send({ ...reply, type: 'append-response', index, refused, session: 0 }, 'stale term');
        return isStale;
      }
      case 'request-vote':
        if (isStale) this.#send({ ...reply, type: 'request-vote-response', granted: false });
        return isStale;
      case 'pre-vote': {
        const hearsLeader = isLeader || this.#host.nowMs - this.#heardLeaderMs < this.#cluster.timeoutMs;
        if (hearsLeader) this.#send({ ...reply, type: 'pre-vote-response', granted: false });
        return hearsLeader;
      }
      default:
        return false;
    }
  }

  /** Stores, sends and applies what the core has ready. Storing takes no time, unless the disk is full. */
  #work(): void {
    while (!this.#awaitsRoom && this.raft.hasReady()) {
      const ready = this.raft.ready();
      this.#awaitsRoom = this.#host.isDiskFull && (ready.entries.length > 0 || ready.hardState !== undefined);
      if (this.#awaitsRoom)
        this.#host.write(
          () => this.#execute(ready),
          () => this.#work(),
        );
      else this.#execute(ready);
    }
    this.#followRole();
  }

  #execute({ entries, hardState, messages, committed }: ReturnType<Raft['ready']>): void {
    this.#awaitsRoom = false;
    this.#disk.append(entries);
    if (hardState !== undefined) this.#disk.hardState = hardState;
    for (const message of messages) {
      if (message.type === 'request-vote-response' && message.granted) this.#resetTimer();
      this.#send(message);
    }
    for (const entry of committed) this.#apply(entry);
    this.raft.advance();
  }

  #apply(entry: Entry): void {
    this.#cluster.committed(entry);
    if (entry.type === 'configuration') this.raft.applyChange(entry.change);
    else {
      const data = decoder.decode(entry.data);
      this.#requests.get(data)?.('ok', `committed at #${entry.index}`);
      this.#requests.delete(data);
    }
    if (entry.index !== this.#change?.index) return;
    if (entry.term === this.#change.term) this.#change.reply('ok', 'committed');
    else this.#change.reply('failed', 'overwritten');
    this.#change = undefined;
  }

  /** Runs the timer that the role needs, and notes a new role on the timeline. */
  #followRole(): void {
    const host = this.#host;
    const { role, term, isVoter, leaderId } = this.raft.status();
    if (role === 'leader' || !isVoter) this.#timer = undefined;
    else if (this.#timer === undefined) this.#resetTimer();
    if (role !== 'leader') this.#heartbeatMs = Infinity;
    else if (this.#heartbeatMs === Infinity)
      this.#heartbeatMs = host.nowMs + this.#cluster.timeoutMs / heartbeatsPerTimeout;

    const current = `${role} ${term} ${leaderId}`;
    if (current === this.#lastRole) return;
    this.#lastRole = current;
    const leader = this.#cluster.names[leaderId - 1];
    if (role === 'candidate')
      host.note('asks-for-votes', `times out, and is a candidate in term ${term}`, 'candidate');
    else if (role === 'pre-candidate')
      host.note('asks-for-votes', 'times out, and asks for pre-votes', 'pre-vote');
    else if (role === 'leader') {
      host.note('leads', `leads in term ${term}`, 'leader');
      this.#cluster.elected(term, host.device);
      this.#submitRequests();
    } else if (leader !== undefined) host.note('follows', `follows ${leader} in term ${term}`);
  }

  /** A leader that has a request in its log ignores the client's retries. */
  #leadsWith(data: Uint8Array): boolean {
    return this.raft.isLeader && this.#isInLog(decoder.decode(data));
  }

  #isInLog(data: string): boolean {
    const { firstIndex, lastIndex } = this.raft.status();
    return this.raft
      .logEntries(firstIndex, lastIndex + 1)
      .some(entry => entry.type === 'normal' && decoder.decode(entry.data) === data);
  }

  /** A follower forwards them to its leader. Without a leader they wait for the next heartbeat. */
  #submitRequests(): void {
    for (const data of this.#requests.keys()) if (!this.#leadsWith(utf8(data))) this.raft.propose(utf8(data));
    this.#work();
  }

  #changeMembers(type: 'add-voter' | 'remove', id: number, reply: Reply): void {
    const { raft } = this;
    const { commitIndex, lastIndex, term } = raft.status();
    const uncommitted = raft.logEntries(commitIndex + 1, lastIndex + 1);
    // One change at a time, and only once this leader has committed an entry (Ongaro's thesis, section 4.1).
    if (this.#disk.term(commitIndex) !== term || uncommitted.some(entry => entry.type === 'configuration')) {
      reply('failed', 'an earlier entry must commit first');
      return;
    }
    this.#change = { index: lastIndex + 1, term, reply };
    raft.proposeChange({ transition: 'auto', changes: [{ type, id }] });
    this.#work();
  }

  /** The changes of membership that this server can begin, by their request. */
  #changes(): ReadonlyMap<string, readonly ['add-voter' | 'remove', number]> {
    const voters = this.raft.status().configuration.incoming;
    const changes = new Map<string, readonly ['add-voter' | 'remove', number]>();
    if (!this.raft.isLeader) return changes;
    for (const [device, name] of this.#cluster.names.entries()) {
      const isVoter = voters.includes(device + 1);
      if (isVoter && voters.length > 1) changes.set(`remove ${name}`, ['remove', device + 1]);
      if (!isVoter && voters.length < votersMax) changes.set(`add ${name}`, ['add-voter', device + 1]);
    }
    return changes;
  }

  ask(request: string, reply: Reply): void {
    const change = this.#changes().get(request);
    const command = /^(?:write|book) (.{1,24})$/.exec(request)?.[1];
    if (change !== undefined) this.#changeMembers(...change, reply);
    else if (command !== undefined && this.raft.status().isVoter) {
      this.#requests.set(`${command}\n${this.#cluster.nextRequest()}`, reply);
      this.#submitRequests();
    } else if (request === 'time out' && this.#timer !== undefined) {
      reply('ok', 'done');
      this.#host.clearAnswer();
      this.#timeOut();
      this.#work();
    } else reply('failed', 'not possible');
  }

  show(): Shown {
    const { names } = this.#cluster;
    const { role, term, votedFor, commitIndex, firstIndex, lastIndex, isVoter, configuration, progress } =
      this.raft.status();
    const nameOf = (id: number): string => names[id - 1] ?? 'nobody';
    const indexes = [...progress].map(([id, { nextIndex, matchIndex }]) => ({
      word: `at ${nameOf(id)}`,
      value: `nextIndex ${nextIndex}, matchIndex ${matchIndex}`,
      meaning: 'The next entry to send there, and the last one that is known to be stored there.',
    }));
    const entries = this.raft.logEntries(firstIndex, lastIndex + 1);
    return {
      role: isVoter ? `${role}, term ${term}` : 'not a member',
      offers: [
        ...(this.#timer === undefined ? [] : ['time out']),
        ...(isVoter ? ['write x', 'write y'] : []),
        ...this.#changes().keys(),
      ],
      timer: this.#timer,
      log: {
        role,
        term,
        firstIndex,
        committed: commitIndex,
        entries: entries.map(entry => ({ term: entry.term, words: commandOf(entry, names) })),
      },
      lines: [
        { word: 'currentTerm', value: String(term), meaning: 'The latest term that this server has seen.' },
        {
          word: 'votedFor',
          value: nameOf(votedFor),
          meaning: 'The candidate that got its vote in this term.',
        },
        {
          word: 'commitIndex',
          value: String(commitIndex),
          meaning: 'The last entry that it knows to be committed.',
        },
        {
          word: 'members',
          value: configuration.incoming.map(nameOf).join(', '),
          meaning: 'The voters, by the entries that it has applied.',
        },
        ...indexes,
      ],
    };
  }
}
