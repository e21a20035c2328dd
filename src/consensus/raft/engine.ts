/**
 * Adapts the Raft core (raft.ts) to the interface of all consensus engines (../engine.ts). Its messages and
 * entries become bytes; its `ready()` becomes writes, messages and decisions.
 */
import { raftUncommittedBytesMax, snapshotBytesMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import type { Engine, EngineHost, IsReadable, Write } from '../engine.ts';
import type { MemberId } from '../member.ts';
import type { ProposeResult } from '../results.ts';
import { decodeMessage, encodeMessage } from './codec.ts';
import type { RaftConfig } from './config.ts';
import type { Configuration } from './configuration.ts';
import type { Entry, Snapshot } from './entry.ts';
import { changeLog, type LogChange } from './log-change.ts';
import { MemoryLogStorage, type StoredLog } from './log-storage.ts';
import type { Message } from './messages.ts';
import { Raft } from './raft.ts';
import type { PersistWork } from './ready.ts';

export interface RaftEngineConfig {
  readonly id: MemberId;
  readonly random: Random;
  readonly electionTicks: number;
  readonly lease?: Partial<RaftConfig> | undefined;
  readonly priority?: number;
  readonly messageBytesMax?: number;
  readonly inflightBytesMax?: number;
}

interface RaftWrite extends Write<LogChange> {
  readonly persist?: PersistWork;
}

const forwarded = new Set<Message['type']>(['propose', 'read-index', 'transfer-leadership']);
const nothing = new Uint8Array(0);

export class RaftEngine implements Engine<LogChange> {
  readonly raft: Raft;
  readonly #id: MemberId;
  readonly #log: MemoryLogStorage;
  readonly #host: EngineHost<LogChange>;
  /** The prefix of each message. */
  readonly #before: Uint8Array;
  /** The configuration as of the last applied entry. */
  #configuration: Configuration;
  #applied: number;
  #ticksSinceHeartbeat = 0;
  /** How many ticks lay between the leader's last two heartbeats. */
  #heartbeatGapTicks = 0;

  constructor(config: RaftEngineConfig, stored: StoredLog, host: EngineHost<LogChange>, before: Uint8Array) {
    const { id, random, electionTicks, priority, messageBytesMax, inflightBytesMax } = config;
    this.#id = id;
    this.#host = host;
    this.#before = before;
    this.#log = MemoryLogStorage.restored(stored);
    this.#configuration = this.#log.configuration;
    this.#applied = stored.snapshot?.index ?? 0;
    this.raft = new Raft(
      {
        id,
        random,
        electionTicks,
        heartbeatTicks: 1,
        applied: this.#applied,
        asyncWrites: true,
        preVote: true,
        checkQuorum: true,
        sessions: true,
        tellsCommit: true,
        stepDownOnRemoval: true,
        messageBytesMax: messageBytesMax ?? 256 * 1024,
        inflightBytesMax: inflightBytesMax ?? 1024 * 1024,
        uncommittedBytesMax: raftUncommittedBytesMax,
        ...(priority === undefined ? {} : { priority }),
        ...config.lease,
      },
      this.#log,
    );
  }

  get leaderId(): MemberId {
    return this.raft.leaderId;
  }
  get isLeader(): boolean {
    return this.raft.isLeader;
  }
  get era(): number {
    return this.raft.term;
  }
  get snapshot(): Snapshot | undefined {
    return this.#log.snapshot();
  }
  get wantsSnapshot(): boolean {
    return this.raft.wantsSnapshot;
  }
  get sendsSnapshots(): boolean {
    return this.raft.isLeader;
  }
  get configuration(): Configuration {
    return this.#configuration;
  }
  /** What is on disk. */
  stored(): StoredLog {
    return this.#log.stored();
  }

  // ── In ────────────────────────────────────────────────────────────────────────────────────────────────────

  tick(): void {
    this.#ticksSinceHeartbeat++;
    this.raft.tick();
  }
  propose(data: Uint8Array): ProposeResult {
    return this.raft.propose(data);
  }
  read(context: Uint8Array): void {
    this.raft.readIndex(context);
  }
  receive(from: MemberId, bytes: Uint8Array): void {
    const decoded = decodeMessage(bytes);
    // Snapshots come in pieces, not here.
    if (decoded.ok && decoded.value.type !== 'install-snapshot') this.#step(from, decoded.value);
    else this.#host.misread(from, 'malformed', decoded.ok ? 'a snapshot in one piece' : decoded.reason);
  }
  receiveSnapshot(from: MemberId, bytes: Uint8Array, isReadable: IsReadable): void {
    const decoded = decodeMessage(bytes, snapshotBytesMax);
    if (!decoded.ok || decoded.value.type !== 'install-snapshot') return;
    const { index, data } = decoded.value.snapshot;
    if (isReadable(index, data)) this.#step(from, decoded.value);
  }
  snapshotSent(to: MemberId, arrived: boolean): void {
    this.raft.reportSnapshot(to, arrived);
  }
  #step(from: MemberId, message: Message): void {
    // A message must name its sender, as the link knows it. A request that a deposed leader passes on
    // names its author: that is no lie, but cannot be checked, so the author has to ask again.
    if (message.from !== from && forwarded.has(message.type)) return;
    if (message.from !== from || message.to !== this.#id) {
      this.#host.misread(from, 'misnamed', 'not its name');
      return;
    }
    if (message.type === 'heartbeat')
      [this.#heartbeatGapTicks, this.#ticksSinceHeartbeat] = [this.#ticksSinceHeartbeat, 0];
    const result = this.raft.step(message);
    if (!result.ok) this.#host.refused(from, result.reason);
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  hasWork(): boolean {
    return this.raft.hasReady();
  }
  work(): void {
    const { readStates, messages, persist, apply } = this.raft.ready();
    for (const { context, index } of readStates) this.#host.readable(context, index);
    for (const message of messages) this.#send(message);
    if (persist !== undefined) {
      const { hardState, snapshot, entries } = persist;
      const change: LogChange = {
        entries,
        ...(hardState === undefined ? {} : { hardState }),
        ...(snapshot === undefined ? {} : { snapshot }),
      };
      this.#write({ change, entries: entries.length, persist });
    }
    if (apply !== undefined) {
      for (const entry of apply.entries) this.#apply(entry);
      this.raft.applied(apply.done);
    }
  }
  #write(write: RaftWrite): void {
    this.#host.write(write);
  }
  #apply(entry: Entry): void {
    // A snapshot that came meanwhile includes it.
    if (entry.index <= this.#applied) return;
    this.#applied = entry.index;
    if (entry.type === 'configuration') this.#configuration = this.raft.applyChange(entry.change);
    this.#host.decided(entry.index, entry.type === 'configuration' ? nothing : entry.data);
  }
  written({ change, persist }: RaftWrite): void {
    changeLog(this.#log, change);
    if (change.snapshot !== undefined) this.#restore(change.snapshot);
    if (persist === undefined) return;
    for (const message of persist.responses) this.#send(message);
    if (persist.done !== undefined) this.raft.persisted(persist.done);
  }
  #restore({ index, configuration, data }: Snapshot): void {
    if (index <= this.#applied) return;
    this.#applied = index;
    this.#configuration = configuration;
    this.#host.restore(index, data);
  }
  hasStored(index: number): boolean {
    return index <= this.#log.lastIndex;
  }
  keep(index: number, data: Uint8Array, compactTo: number): void {
    const snapshot = { index, term: this.#log.term(index), configuration: this.#configuration, data };
    this.#write({ change: { entries: [], kept: { snapshot, compactTo } }, entries: 0 });
  }
  #send(message: Message): void {
    if (message.to === this.#id) this.#step(this.#id, message);
    else if (message.type === 'install-snapshot') this.#host.sendSnapshot(message.to, encodeMessage(message));
    else this.#host.send(message.to, encodeMessage(message, this.#before), this.#isRoutine(message));
  }
  /**
   * Heartbeats between a leader and a learner that has everything. A learner cannot know that it has
   * everything, but it sees that the leader's heartbeats are being delayed, and delays its answers too.
   */
  #isRoutine({ type, to }: Message): boolean {
    if (type === 'heartbeat') return this.raft.isIdleLearner(to);
    return (
      type === 'heartbeat-response' &&
      this.#heartbeatGapTicks > 2 &&
      this.#configuration.learners.includes(this.#id)
    );
  }
}
