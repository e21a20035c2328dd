/**
 * Exchanges version vectors: sends what our disk holds, and records what peers' disks hold. SPEC.md in
 * src/sync: SYNC11, SYNC17, SYNC22.
 *
 * Each heartbeat carries a hash of the sender's durable clock, so a lost acknowledgement or batch is noticed
 * within a second or two. Whole clocks are compared only if the hashes differ for longer than writing
 * explains; equal clocks with different roots go to `anti-entropy.ts`. What a transaction has just stored is
 * acknowledged entry by entry: at once to its author, and to everyone with the next heartbeat.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { TraceEvent } from '../../base/trace.ts';
import { clockSentMax, headsSentMax } from '../../base/limits.ts';
import { stateHash } from '../../clocks/state-hash.ts';
import type { ReadonlyVectorClock, VectorClock } from '../../clocks/vector-clock.ts';
import { equalBytes } from '../../base/bytes.ts';
import { heartbeatEveryMs } from '../../membership/config.ts';
import type { Lane } from '../../net/transport.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import { mergeAllBut, missingBelow } from '../../sync/below.ts';
import type { SyncMessage } from '../../sync/messages.ts';
import type { MerkleTree } from '../../sync/merkle-tree.ts';
import { coalescedMsMax } from '../disk/write-queue.ts';
import type { Requests } from './requests.ts';
import type { AntiEntropy } from './anti-entropy.ts';
import { headsRootOf, type Past } from './past.ts';
import type { Link, PeerRecord } from './peers.ts';
import type { DiskSummary, History } from '../history/history.ts';
import { foldClock, unfoldClock } from '../../sync/fold-clock.ts';

/**
 * Clocks differ anyway while somebody writes, so this many heartbeats pass before they are
 * compared.
 */
const disagreementsMax = 3;

/**
 * Heads may explain nothing although both sides have sent their changed entries. After this many in a row, a
 * walk is worth its rounds.
 */
const unexplainedMax = 2;
/** With many logs, the entries sent to a peer that has few: it asks for everything anyway. */
const changesForNewcomers = 32;
/** How many batches we go back through to find the entries that changed last. */
const changesBackMax = 16_384;

export interface AcknowledgementsContext {
  readonly replicaId: ReplicaId;
  readonly crypto: Crypto;
  readonly log: BatchLog;
  readonly past: Past;
  /** What our disk holds: we acknowledge nothing else. */
  readonly durable: ReadonlyVectorClock;
  readonly peers: ReadonlyMap<ReplicaId, PeerRecord>;
  readonly upByPeer: ReadonlyMap<ReplicaId, Link>;
  /** The ids of what `durable` covers. */
  readonly merkleTree: MerkleTree;
  readonly history?: () => History | undefined;
  /** The stored batches that no other builds on. */
  readonly heads: ReadonlySet<BatchId>;
  readonly requests: Requests;
  readonly antiEntropy: AntiEntropy;
  readonly nowMs: () => number;
  readonly send: (link: Link, lane: Lane, message: SyncMessage, routine?: string) => void;
  readonly trace: (event: TraceEvent) => void;
  readonly acknowledged: (peer: ReplicaId, clock: ReadonlyVectorClock) => void;
}

export class Acknowledgements {
  readonly #context: AcknowledgementsContext;
  #durableChangedMs = -Infinity;
  /** Belongs to that very root, which changes as soon as the disk holds one batch more. */
  #hash: { readonly root: Uint8Array; readonly bytes: Uint8Array } | undefined;

  constructor(context: AcknowledgementsContext) {
    this.#context = context;
  }

  get #summary(): DiskSummary | undefined {
    return this.#context.history?.()?.summary;
  }
  /** What we acknowledge. */
  get #clock(): ReadonlyVectorClock {
    return this.#summary?.clock ?? this.#context.durable;
  }
  get #count(): number {
    return this.#summary?.count ?? this.#context.merkleTree.size;
  }

  /**
   * The disk has batches of ours. A peer that writes should not be asked for its clock at every
   * heartbeat.
   */
  storedOwn(): void {
    this.#durableChangedMs = this.#context.nowMs();
  }

  /** The disk has batches of others. Their authors are notified at once, and others with the next heartbeat. */
  storedOthers(batches: readonly Batch[]): void {
    this.#durableChangedMs = this.#context.nowMs();
    const logs = new Set(batches.map(batch => this.#context.log.nameOf(batch)));
    for (const [peer, link] of this.#context.upByPeer) this.#sendEntries(link, logs, !logs.has(peer));
  }

  /** Our durable clock and the root over what it covers, in eight bytes, for a heartbeat. */
  hash(): Uint8Array {
    if (this.#summary !== undefined) return this.#summary.hash();
    const { crypto, durable, log, merkleTree } = this.#context;
    if (log.floor !== undefined) return this.#headsHash();
    const root = merkleTree.root.hash();
    if (this.#hash === undefined || !equalBytes(this.#hash.root, root))
      this.#hash = { root, bytes: stateHash(crypto, durable, root) };
    return this.#hash.bytes;
  }

  /** What a reader announces, whose tree would lack the batches below the floor. */
  #headsHash(): Uint8Array {
    const { crypto, durable, heads } = this.#context;
    return stateHash(crypto, durable, headsRootOf(crypto, heads));
  }

  /** `asks`: the peer should send its own clock as well. */
  sendClock(link: Link, asks: boolean, lane: Lane = 'data'): void {
    const { durable, antiEntropy, log, send } = this.#context;
    const root = antiEntropy.root();
    if (durable.size <= clockSentMax) {
      const clock = this.#clock === durable ? foldClock(log, durable, link.clock) : this.#clock;
      send(link, lane, { type: 'clock', partial: false, asks, clock, root });
      return;
    }
    const { heads } = this.#context;
    const count = this.#count + (log.floor?.size ?? 0);
    const peer = link.peer ?? link.proven;
    const yours = (peer && this.#clock.get(peer)) ?? 0;
    const told = heads.size > headsSentMax || this.#clock !== durable ? [] : [...heads];
    send(link, lane, { type: 'heads', asks, count, yours, root, heads: told });
  }

  #sendEntries(link: Link, names: Iterable<ReplicaId>, isRoutine = false): void {
    const [{ send }, durable] = [this.#context, this.#clock];
    let clock: VectorClock = new Map();
    const say = (): void => {
      const routine = isRoutine ? [...clock.keys()].join() : undefined;
      send(link, 'control', { type: 'clock', partial: true, asks: false, clock, root: undefined }, routine);
      clock = new Map();
    };
    for (const name of names) {
      clock.set(name, durable.get(name) ?? 0);
      if (clock.size === clockSentMax) say();
    }
    if (clock.size > 0) say();
  }

  /** Sends the entries that changed last and that the peer is not known to have, up to `most`. */
  #sendChanges(link: Link, most: number): void {
    const { log, durable } = this.#context;
    const changed = new Set<ReplicaId>();
    const { delivered } = log;
    const until = Math.max(0, delivered.length - changesBackMax);
    let lacked = link.clock.behind;
    for (let at = delivered.length - 1; at >= until && changed.size < most && lacked > 0; at--) {
      const batch = delivered.at(at);
      if (batch === undefined) break;
      const name = log.nameOf(batch);
      if (batch.sequence < (link.clock.get(name) ?? 0)) continue;
      lacked--;
      if (batch.sequence < (durable.get(name) ?? 0)) changed.add(name);
    }
    if (changed.size > 0) this.#sendEntries(link, changed);
  }

  // ── What others' disks hold ───────────────────────────────────────────────────────────────────────────────

  onClock(link: Link, peer: ReplicaId, message: Extract<SyncMessage, { type: 'clock' }>): void {
    const { antiEntropy, durable } = this.#context;
    if (!message.partial) link.clock.clear();
    // A joiner can have a batch whose dependencies it has not verified yet (START1).
    const isUnverified = message.root?.every(byte => byte === 0) === true;
    const clock = message.partial || isUnverified ? message.clock : this.unfolded(message.clock);
    if (!message.partial && (link.resyncing || link.isPeerBack)) link.lengthWhenMet = clock.get(peer) ?? 0;
    this.#note(link, peer, clock);
    link.root = isUnverified ? undefined : message.root?.slice();
    if (message.asks) this.sendClock(link, false, 'control');
    // The peer has few logs yet, and only changes show it that there is more.
    if (!message.partial && durable.size > clockSentMax) this.#sendChanges(link, changesForNewcomers);
    this.#learned(link, peer, !message.partial);
    if (message.root !== undefined) antiEntropy.onClock(link, peer, clock, message.root);
    if (isUnverified) this.#askBeyondClock(link);
  }

  /** The peer lacks inner signatures, and has packs that its clock does not show. */
  #askBeyondClock(link: Link): void {
    const { log, send } = this.#context;
    if (link.clock.ahead === 0) send(link, 'data', { type: 'request', goesOn: false, clock: log.clock });
  }

  headsCame(link: Link, peer: ReplicaId, message: Extract<SyncMessage, { type: 'heads' }>): void {
    const { antiEntropy, log, replicaId } = this.#context;
    const { asks, yours, root, heads } = message;
    const count = Math.max(0, message.count - (log.floor?.size ?? 0));
    if (asks) this.sendClock(link, false, 'control');
    link.clock.counts(count);
    const isSame = antiEntropy.isRoot(root);
    const missing = isSame ? undefined : missingBelow(log, heads, count);
    if (isSame) this.#agrees(link, peer);
    else {
      if (missing !== undefined) mergeAllBut(log, link.clock, missing);
      link.clock.merge(new Map([[replicaId, yours]]));
      this.#note(link, peer, link.clock);
      this.#sendChanges(link, clockSentMax);
    }
    this.#learned(link, peer, true);
    link.unexplained = isSame || missing !== undefined || link.clock.named > 0 ? 0 : link.unexplained + 1;
    if (link.unexplained >= unexplainedMax) antiEntropy.walk(link);
  }

  /** `isWhole`: it has sent its whole clock. */
  #learned(link: Link, peer: ReplicaId, isWhole: boolean): void {
    const { requests, trace } = this.#context;
    trace({ type: 'clocks-exchanged', peer, behind: link.clock.ahead, ahead: link.clock.behind });
    const isFirst = link.resyncing || (isWhole && link.isPeerBack);
    if (isWhole) {
      link.resyncing = false;
      link.isPeerBack = false;
    }
    requests.onClock(link, isFirst);
  }

  /** What a peer counts, including its folded logs. */
  unfolded(clock: ReadonlyVectorClock): ReadonlyVectorClock {
    const { log } = this.#context;
    if (log.closedLogs.size === 0) return clock;
    const whole: VectorClock = new Map(clock);
    unfoldClock(log, whole);
    return whole;
  }
  /** Reinterprets its clock after we have learnt that a log is closed. */
  unfold(link: Link): void {
    if (link.peer !== undefined) this.#note(link, link.peer, this.unfolded(link.clock));
  }

  /** A heartbeat carried the hash of the peer's durable clock and root. */
  onHash(link: Link, peer: ReplicaId, hash: Uint8Array): void {
    const isSame =
      this.#summary?.isHash(hash) ?? equalBytes(hash, link.hasPast ? this.hash() : this.#headsHash());
    if (isSame) this.#agrees(link, peer);
    // A reader cannot compute a writer's Merkle root, so it leaves the comparison to the writer.
    else if (!link.hasPast || this.#context.log.floor === undefined) this.#disagrees(link);
  }

  /**
   * Its disk holds exactly what ours does, which is as good as its clock. Clocks travel in the lane
   * that may lose and reorder, so without this a lost acknowledgement would be missing until the
   * next change.
   */
  #agrees(link: Link, peer: ReplicaId): void {
    link.disagreements = 0;
    if (!link.clock.hasFirst(this.#count)) {
      link.clock.mergeFirst(this.#count);
      this.#note(link, peer, link.clock);
    }
    link.root = this.#context.antiEntropy.root();
  }

  #disagrees(link: Link): void {
    const writtenWithinMs = heartbeatEveryMs + coalescedMsMax / 2;
    const writing = this.#context.nowMs() - this.#durableChangedMs < writtenWithinMs;
    if (writing && ++link.disagreements <= disagreementsMax) return;
    link.disagreements = 0;
    this.sendClock(link, true, 'control');
  }

  /** `entries`: what is new, or everything that it has sent on this link. */
  #note(link: Link, peer: ReplicaId, entries: ReadonlyVectorClock): void {
    if (entries !== link.clock) link.clock.merge(entries);
    link.root = undefined;
    const record = this.#context.peers.get(peer);
    if (record !== undefined) record.acknowledged = link.clock;
    this.#context.acknowledged(peer, entries);
  }
}
