/**
 * One member of a group at work: an engine that orders (`../engine.ts`), the state machine on it,
 * and what lies between them and the world. Milliseconds become ticks, requests become entries,
 * decided entries become answers. It is pure, like all cores: inputs in, effects out. So the
 * simulator, a tab and a Node process drive the very same code, and a crash is a stop between two
 * inputs.
 *
 * **Group commit.** One write is under way at a time. Everything that gathers meanwhile goes into
 * the next one. So a slower disk gets larger transactions, and a follower acknowledges each with
 * one message.
 *
 * **Time.** Ticks follow the monotonic clock. After a long pause only a few of them pass: a member
 * that slept has heard nothing, and should hear who leads before it concludes anything from the
 * silence. A leader tells the machine how much time passed while it led (`advance`).
 */
import { checkType } from '../../base/arguments.ts';
import { assert } from '../../base/assert.ts';
import { concatBytes } from '../../base/bytes.ts';
import { Writer } from '../../base/codec.ts';
import { advanceMsMax, counterMax } from '../../base/limits.ts';
import type { Random } from '../../base/ports.ts';
import type { Engine, EngineHost, Write } from '../engine.ts';
import type { Command } from '../machine/commands.ts';
import { encodeEntry } from '../machine/entries-codec.ts';
import { Machine } from '../machine/machine.ts';
import { nobody, type MemberId } from '../member.ts';
import type { Refusal } from '../results.ts';
import type { EngineDriverEffect } from './effects.ts';
import { Metrics, type DriverMetrics } from './metrics.ts';
import { Reads } from './reads.ts';
import { Requests } from './requests.ts';
import { decodePiece, encodePiece, PieceReceiver, PieceSender, type PieceFrame } from './snapshot-pieces.ts';

/** The configuration that the drivers of all engines share. */
export interface EngineDriverConfig {
  readonly id: MemberId;
  readonly random: Random;
  readonly tickMs: number;
  /**
   * After this many silent ticks a member gives up its leader. A request waits as long before it is
   * proposed again.
   */
  readonly electionTicks: number;
  /**
   * The epoch of the group: 0, or the one that a recovery made (voters/epoch.ts). Members of
   * different epochs do not hear each other.
   */
  readonly epoch?: number;
  /** The member takes a snapshot after it has applied this many entries since the last. */
  readonly snapshotEveryEntries: number;
  /**
   * A snapshot also waits until those entries are as large as the last one, so that a write costs the
   * same in a store of any size (Ongaro's thesis, section 5.1.2). Byzantine engines ignore it.
   */
  readonly amortizesSnapshots?: boolean;
  /**
   * Whether anything but leases, reservations and sessions reads the machine's time; by default
   * something may. If not, an idle leader writes an entry every two minutes instead of every ten seconds.
   */
  readonly readsTime?: (machine: Machine) => boolean;
  /** The largest size of the entries in one message. */
  readonly messageBytesMax?: number;
}

/**
 * What a host of members needs to know of an engine: how a store begins, is written, and is run.
 * `Disk` holds in memory what an adapter has on disk.
 */
export interface EngineKind<Change, Disk, Driver> {
  /** The store of a group's first voters. */
  founded(voters: readonly MemberId[]): Disk;
  /** The disk of a member that joins: the leader sends it everything. */
  empty(): Disk;
  /**
   * Of a member that joins with what another has agreed on: all of it, and none of that one's
   * votes.
   */
  inherited(disk: Disk): Disk;
  write(disk: Disk, change: Change): void;
  run(config: EngineDriverConfig, disk: Disk, nowMs: number): Driver;
}

/** How many ticks may pass at once after a pause, as a share of an election timeout. */
export const pauseShare = 2;
/**
 * How often a leader tells the time while a lease or a reservation depends on it, and while only
 * sessions do.
 */
const advanceEveryMs = 250;
const advanceSlowlyEveryMs = advanceMsMax;
/** Sessions then outlast their day, and their number is bounded anyway. */
const advanceIdlyEveryMs = 120_000;
/**
 * How many entries are retained before a snapshot, as a share of `snapshotEveryEntries`. A follower that is a
 * little behind then needs no snapshot.
 */
const keptShare = 2;
/** About what a disk takes for an entry beside its data, with the commit that follows it. */
const entryOverheadBytes = 256;

/**
 * The first byte after the epoch in a message of the engine. Snapshots have frames of their own:
 * snapshot-pieces.ts.
 */
const wholeFrame = Uint8Array.of(0);

export class EngineDriver<Change, E extends Engine<Change>, Own = never> {
  readonly id: MemberId;
  protected readonly engine: E;
  #machine: Machine;
  readonly #config: EngineDriverConfig;
  readonly #requests: Requests;
  readonly #reads: Reads;
  readonly #sender: PieceSender;
  readonly #receiver = new PieceReceiver();
  readonly #metrics = new Metrics();
  #effects: EngineDriverEffect<Change, Own>[] = [];
  #waiting: Write<Change>[] = [];
  #writing: { readonly token: number; readonly writes: readonly Write<Change>[] } | undefined = undefined;
  #tokens = 0;
  #nowMs: number;
  #tickedMs: number;
  #leaderId: MemberId = nobody;
  #ledEra = 0;
  /** The machine has been told about the time up to here, by our clock. */
  #toldMs = 0;
  #lastSnapshotIndex: number;
  /** The size of the last snapshot, less that of the entries applied since. */
  #unamortizedBytes: number;
  #isLost = false;
  #isFrozen = false;
  /** Stands before each frame. */
  readonly #epoch: Uint8Array;

  /** `begin` makes the engine, which puts `before` before each message that it sends. */
  constructor(
    config: EngineDriverConfig,
    begin: (host: EngineHost<Change, Own>, before: Uint8Array) => E,
    nowMs: number,
  ) {
    const { id, random } = config;
    checkType('nowMs', nowMs, 'number');
    for (const name of ['id', 'tickMs', 'electionTicks'] as const) checkType(name, config[name], 'number');
    this.id = id;
    this.#config = config;
    this.#epoch = new Writer().varUint(config.epoch ?? 0).finish();
    this.engine = begin(this.#host(), concatBytes(this.#epoch, wholeFrame));
    const { snapshot } = this.engine;
    this.#machine = snapshot === undefined ? new Machine() : restoredMachine(snapshot.index, snapshot.data);
    this.#lastSnapshotIndex = snapshot?.index ?? 0;
    this.#unamortizedBytes = snapshot?.data.length ?? 0;
    // This start's nonce is above those of all earlier starts, as far as 48 random bits can ensure
    // that.
    const nonce = random.below(counterMax / 2);
    this.#requests = new Requests(id, nonce);
    this.#reads = new Reads(nonce);
    this.#sender = new PieceSender(nonce);
    this.#nowMs = this.#tickedMs = nowMs;
  }

  get machine(): Machine {
    return this.#machine;
  }
  get isLost(): boolean {
    return this.#isLost;
  }
  get isFrozen(): boolean {
    return this.#isFrozen;
  }
  /**
   * A later epoch of the group is known. What this member agreed on can still be read, but it
   * agrees on nothing more.
   */
  freeze(): void {
    this.#isFrozen = true;
  }
  metrics(): DriverMetrics {
    return this.#metrics.told();
  }
  get isLeader(): boolean {
    return this.engine.isLeader;
  }
  /** Whom it asks, as far as it knows. */
  get leaderId(): MemberId {
    return this.engine.leaderId;
  }
  get era(): number {
    return this.engine.era;
  }

  /** When `pass` next has something to do, by the monotonic clock. */
  get nextTickMs(): number {
    return this.#tickedMs + this.#config.tickMs;
  }
  /** Time has passed, by the monotonic clock. */
  pass(nowMs: number): readonly EngineDriverEffect<Change, Own>[] {
    checkType('nowMs', nowMs, 'number');
    const { tickMs, electionTicks } = this.#config;
    this.#nowMs = Math.max(this.#nowMs, nowMs);
    this.#beginTelling();
    const ticks = Math.floor((this.#nowMs - this.#tickedMs) / tickMs);
    if (ticks > 0) {
      this.#tickedMs += ticks * tickMs;
      if (this.#isLost || this.#isFrozen) return [];
      for (let n = Math.min(ticks, Math.max(1, Math.floor(electionTicks / pauseShare))); n > 0; n--)
        this.engine.tick();
      this.#pieces();
    }
    return this.work();
  }
  /** `from` is the sender by the link's word. */
  receive(from: MemberId, bytes: Uint8Array): readonly EngineDriverEffect<Change, Own>[] {
    const epochBytes = this.#epoch.length;
    if (this.#isLost || this.#isFrozen) return [];
    this.#metrics.count('received');
    if (!startsWith(bytes, this.#epoch)) {
      this.#metrics.count('otherEpoch');
      return [];
    }
    if (bytes[epochBytes] === 0) this.engine.receive(from, bytes.subarray(epochBytes + 1));
    else {
      const decoded = decodePiece(bytes.subarray(epochBytes));
      if (decoded.ok) this.#onPiece(from, decoded.value);
      else this.#misread(from, 'malformed', decoded.reason);
    }
    return this.work();
  }
  /** The write with this token is on disk. */
  persisted(token: number): readonly EngineDriverEffect<Change, Own>[] {
    if (this.#writing?.token !== token) return [];
    const { writes } = this.#writing;
    this.#writing = undefined;
    for (const write of writes) this.engine.written(write);
    return this.work();
  }
  /** Undefined if too many wait already. */
  request(command: Command): {
    readonly request: number | undefined;
    readonly effects: readonly EngineDriverEffect<Change, Own>[];
  } {
    const refusal = this.#requests.refuse(command);
    if (refusal !== undefined) return { request: refusal.request, effects: [refusal] };
    const request = this.#requests.ask(command);
    return { request, effects: this.work() };
  }
  /**
   * On a leader, appends valid `commands` to the log now or never. Undefined while other requests of this
   * member are unanswered, since those could come first.
   * @internal
   */
  requestOnce(commands: readonly Command[]): readonly EngineDriverEffect<Change, Own>[] | undefined {
    if (!this.engine.isLeader || !this.#requests.isIdle) return undefined;
    for (const command of commands) this.#requests.ask(command);
    const effects = this.work();
    this.#requests.stopRetrying();
    return effects;
  }
  read(): {
    readonly read: number | undefined;
    readonly effects: readonly EngineDriverEffect<Change, Own>[];
  } {
    const read = this.#reads.begin();
    return { read, effects: this.work() };
  }

  // ── What the engine tells ─────────────────────────────────────────────────────────────────────────────────

  #host(): EngineHost<Change, Own> {
    return {
      send: (to, bytes, isRoutine = false) => {
        this.#metrics.count('sent');
        this.#effects.push(isRoutine ? { type: 'send', to, bytes, isRoutine } : { type: 'send', to, bytes });
      },
      sendSnapshot: (to, bytes) => {
        this.#metrics.count('snapshotsSent');
        for (const piece of this.#sender.start(to, bytes, this.#nowMs))
          this.#sendFrame(to, encodePiece(piece));
      },
      write: write => this.#waiting.push(write),
      decided: (index, data, author) => {
        this.#apply(index, data, author);
      },
      readable: (context, index) => {
        this.#reads.confirmed(context, index);
      },
      restore: (index, data) => {
        this.#metrics.count('snapshotsRestored');
        this.#machine = restoredMachine(index, data);
        this.#lastSnapshotIndex = index;
        this.#unamortizedBytes = data.length;
        this.#requests.onRestored();
      },
      misread: (from, what, reason) => {
        this.#misread(from, what, reason);
      },
      refused: (from, reason) => {
        this.#onRefused(from, reason);
      },
      ask: effect => this.#effects.push(effect),
    };
  }
  #misread(from: MemberId, what: 'malformed' | 'misnamed', reason: string): void {
    this.#metrics.count(what);
    this.#effects.push({ type: 'refused', from, reason });
  }
  #onRefused(from: MemberId, reason: Refusal['reason']): void {
    this.#metrics.refuse(reason);
    if (reason === 'acknowledges-unknown') this.#effects.push({ type: 'refused', from, reason });
    if (reason !== 'log-lost') return;
    this.#isLost = true;
    this.#effects.push({ type: 'store-lost' });
  }
  #apply(index: number, data: Uint8Array, author?: MemberId): void {
    this.#metrics.count('entriesApplied');
    this.#unamortizedBytes -= data.length + entryOverheadBytes;
    const soon = this.#machine.expiresSoon;
    for (const answered of this.#requests.onApplied(this.#machine.apply(index, data, author))) {
      this.#metrics.count('requests');
      this.#effects.push(answered);
    }
    // Time that passed before anything depended on it does not matter. It would only shorten what
    // begins now.
    if (!soon && this.#machine.expiresSoon) this.#toldMs = this.#nowMs;
  }

  // ── Snapshots in pieces ───────────────────────────────────────────────────────────────────────────────────

  #onPiece(from: MemberId, frame: PieceFrame): void {
    if (frame.type === 'got') {
      const { frames, done } = this.#sender.got(from, frame, this.#nowMs);
      for (const next of frames) this.#sendFrame(from, encodePiece(next));
      if (done) this.engine.snapshotSent(from, true);
      return;
    }
    const { got, whole } = this.#receiver.take(from, frame);
    this.#sendFrame(from, encodePiece(got));
    if (whole !== undefined) this.engine.receiveSnapshot(from, whole, isReadable);
  }
  #pieces(): void {
    if (this.#sender.isIdle) return;
    if (!this.engine.sendsSnapshots) {
      this.#sender.clear();
      return;
    }
    const { frames, lost } = this.#sender.due(this.#nowMs, this.#retryMs);
    for (const [to, frame] of frames) this.#sendFrame(to, encodePiece(frame));
    for (const to of lost) this.engine.snapshotSent(to, false);
  }
  get #retryMs(): number {
    return this.#config.tickMs * this.#config.electionTicks;
  }
  #sendFrame(to: MemberId, bytes: Uint8Array): void {
    this.#metrics.count('sent');
    this.#effects.push({ type: 'send', to, bytes: concatBytes(this.#epoch, bytes) });
  }

  // ── Out ───────────────────────────────────────────────────────────────────────────────────────────────────

  /** Runs after each input, until there is nothing to do but wait. */
  protected work(): readonly EngineDriverEffect<Change, Own>[] {
    const { engine } = this;
    if (!this.#isLost && !this.#isFrozen) {
      do {
        this.#onLeader();
        this.#tellTime();
        this.#ask();
        while (engine.hasWork()) {
          engine.work();
          this.#answerReads();
        }
        this.#takeSnapshot();
      } while (engine.hasWork());
      this.#write();
    }
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }
  #onLeader(): void {
    const { leaderId } = this.engine;
    if (leaderId === this.#leaderId) return;
    this.#leaderId = leaderId;
    if (leaderId === nobody) return;
    this.#requests.hurry();
    this.#reads.hurry();
  }
  /**
   * A new leader counts from the next time it looks at its clock. If it counted from the last time,
   * it would tell again what another leader told: a member that wakes finds the votes that came
   * while it slept before it finds out how long it slept.
   */
  #beginTelling(): void {
    const { isLeader, era } = this.engine;
    if (!isLeader || this.#ledEra === era) return;
    this.#metrics.count('leaderships');
    this.#ledEra = era;
    this.#toldMs = this.#nowMs;
  }
  #tellTime(): void {
    const { isLeader, era } = this.engine;
    if (!isLeader || this.#ledEra !== era) return;
    const passedMs = Math.floor(this.#nowMs - this.#toldMs);
    const { expiresSoon } = this.#machine;
    if (passedMs < (expiresSoon ? advanceEveryMs : advanceSlowlyEveryMs)) return;
    if (!expiresSoon && passedMs < advanceIdlyEveryMs && this.#config.readsTime?.(this.#machine) === false)
      return;
    const byMs = Math.min(passedMs, advanceMsMax);
    const told = this.engine.propose(encodeEntry({ type: 'advance', byMs }));
    // An entry can tell only so much time. The rest is left out: leases then last longer, which
    // harms nobody.
    if (told.ok) this.#toldMs = this.#nowMs;
  }
  #ask(): void {
    if (this.engine.leaderId === nobody) return;
    for (const entry of this.#requests.due(this.#nowMs, this.#retryMs)) this.engine.propose(entry);
    const context = this.#reads.due(this.#nowMs, this.#retryMs);
    if (context !== undefined) this.engine.read(context);
  }
  #answerReads(): void {
    for (const readable of this.#reads.onApplied(this.#machine.index)) {
      this.#metrics.count('reads');
      this.#effects.push(readable);
    }
  }
  #takeSnapshot(): void {
    const { engine } = this;
    const { index } = this.#machine;
    const { snapshotEveryEntries } = this.#config;
    const wanted = engine.isLeader && engine.wantsSnapshot && index > this.#lastSnapshotIndex;
    if (!wanted && index < this.#lastSnapshotIndex + snapshotEveryEntries) return;
    if (!wanted && this.#config.amortizesSnapshots && this.#unamortizedBytes > 0) return;
    // An applied entry may not be stored here yet; it soon will be.
    if (!engine.hasStored(index)) return;
    this.#lastSnapshotIndex = index;
    this.#metrics.count('snapshotsTaken');
    const compactTo = Math.max(0, index - Math.floor(snapshotEveryEntries / keptShare));
    const data = this.#machine.snapshot();
    this.#unamortizedBytes = data.length;
    engine.keep(index, data, compactTo);
  }
  #write(): void {
    if (this.#writing !== undefined || this.#waiting.length === 0) return;
    const token = ++this.#tokens;
    this.#metrics.count('writes');
    for (const { entries } of this.#waiting) this.#metrics.count('entriesWritten', entries);
    this.#writing = { token, writes: this.#waiting };
    this.#effects.push({ type: 'persist', token, changes: this.#waiting.map(({ change }) => change) });
    this.#waiting = [];
  }
}

function startsWith(bytes: Uint8Array, beginning: Uint8Array): boolean {
  for (let at = 0; at < beginning.length; at++) if (bytes[at] !== beginning[at]) return false;
  return true;
}

function restoredMachine(index: number, data: Uint8Array): Machine {
  const restored = Machine.restore(data);
  assert(restored.ok, 'a snapshot that was stored can be read');
  assert(restored.value.index === index, 'a snapshot has the state at its index');
  return restored.value;
}
function isReadable(index: number, data: Uint8Array): boolean {
  const restored = Machine.restore(data);
  return restored.ok && restored.value.index === index;
}
