/**
 * Detects when this tab has reconnected after being cut off from all peers, and counts what was merged. It
 * has caught up when a connected peer has acknowledged its edits, none has anything that it lacks, and nothing
 * has arrived for a moment. A partition in which it has written outlasts a reload.
 */
import type { Divergence } from '../../replica/log/divergence.ts';
import { divergenceSince } from '../../replica/log/divergence.ts';
import type { Replica } from '../../replica/replica.ts';
import type { SyncStatus } from '../../replica/status.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';

/** The others' clocks arrive with their first heartbeat. */
const backForMs = 1500;
const quietForMs = 1000;
/** An upper bound on that wait, so that someone who types without a pause cannot delay the merge for ever. */
const settledAfterMs = 30_000;
/** A shorter silence does not count as a disconnection. */
const apartMinMs = 4000;

export interface WatchedMerge {
  readonly lanes: Divergence;
  /** Milliseconds since 1970. */
  readonly partitionedMs: number;
  readonly joinedMs: number;
}

interface Partition {
  readonly wallMs: number;
  /**
   * The log index of this tab's first edit in it, or else how far the log has been searched for one. What came
   * before that edit is not concurrent with it, although a batch that was under way arrives after the switch.
   */
  fork: number;
  hasWritten: boolean;
  /** The number of that edit's batch in this tab's log, where `fork` is from before a reload. */
  readonly sequence?: number;
}

type Log = Pick<Replica, 'replicaId' | 'delivered' | 'readFurther' | 'batchLog'>;

export class MergeWatch {
  /** The last merge in which both sides wrote. */
  merge: WatchedMerge | undefined;
  readonly #replica: Log;
  /** Under it, the partition is stored as its time and the number of this tab's first batch in it. */
  readonly #key: string;
  #partition: Partition | undefined;
  #back: { readonly sinceMs: number; readonly wallMs: number } | undefined;
  /** Since `#partition`, a peer has had exactly what this tab had. */
  #wasLevel = false;
  #grown = { count: 0, atMs: 0 };

  constructor(replica: Log, key: string) {
    this.#replica = replica;
    this.#key = key;
    const [wallMs = 0, sequence] = (storedPreference(key) ?? '').split(' ').map(Number);
    if (sequence !== undefined && sequence >= 0)
      this.#partition = { wallMs, fork: 0, hasWritten: true, sequence };
  }

  #endPartition(): void {
    if (this.#partition?.hasWritten === true) keepChoice(this.#key, '');
    this.#partition = undefined;
  }

  /** The tab is back, and time alone may complete the merge. */
  get isSettling(): boolean {
    return this.#back !== undefined;
  }

  /** Call it whenever the status may have changed, and often while `isSettling`. True: there is a new merge. */
  note({ pill, peers }: Pick<SyncStatus, 'pill' | 'peers'>, nowMs: number, wallMs: number): boolean {
    const { delivered } = this.#replica;
    if (this.#back === undefined || this.#partition?.sequence !== undefined) this.#findOwnEdit();
    if (pill.type === 'offline' || pill.type === 'alone') {
      // A short reconnection also ends the disconnection before it, if that had nothing to merge.
      if (this.#back !== undefined && this.#hadNothingToMerge()) this.#endPartition();
      this.#wasLevel = false;
      this.#partition ??= { fork: delivered.length, hasWritten: false, wallMs };
      this.#back = undefined;
      return false;
    }
    if (pill.type !== 'together' || this.#partition === undefined) return false;
    const { fork, hasWritten, wallMs: partitionedMs } = this.#partition;
    this.#wasLevel ||= peers.some(
      ({ state, ahead, behind }) => state === 'connected' && ahead + behind === 0,
    );
    this.#back ??= { sinceMs: nowMs, wallMs };
    if (delivered.length !== this.#grown.count) this.#grown = { count: delivered.length, atMs: nowMs };
    const backMs = nowMs - this.#back.sinceMs;
    // A peer counts as present before its link carries anything. Until it acknowledges our edits, what we know
    // of its clock is from before the partition.
    const isSettled =
      (this.#wasLevel || !hasWritten) &&
      nowMs - this.#grown.atMs >= quietForMs &&
      peers.every(({ state, ahead }) => state !== 'connected' || ahead === 0);
    if (backMs < backForMs || (!isSettled && backMs < settledAfterMs)) return false;
    const joinedMs = this.#back.wallMs;
    // Most reconnections merge nothing, and must not read a long history from the disk.
    const mayMerge = joinedMs - partitionedMs >= apartMinMs && hasWritten;
    const isHeld = (delivered.heldFrom ?? 0) <= fork;
    if (mayMerge && !isHeld && this.#replica.readFurther()) return false;
    const lanes = mayMerge && isHeld ? this.#divergence() : undefined;
    this.#endPartition();
    this.#back = undefined;
    this.#wasLevel = false;
    if (lanes === undefined) return false;
    this.merge = { lanes, partitionedMs, joinedMs };
    return true;
  }

  #findOwnEdit(): void {
    const { delivered, replicaId, batchLog } = this.#replica;
    const partition = this.#partition;
    if (partition?.sequence !== undefined)
      partition.fork = batchLog.logIndexIn(replicaId, partition.sequence);
    if (partition?.hasWritten !== false) return;
    partition.fork = Math.max(partition.fork, delivered.heldFrom ?? 0);
    while (partition.fork < delivered.length) {
      const batch = delivered.at(partition.fork);
      if (batch?.replicaId === replicaId && batch.body.type === 'operations') {
        partition.hasWritten = true;
        keepChoice(this.#key, `${String(partition.wallMs)} ${String(batch.sequence)}`);
        return;
      }
      partition.fork += 1;
    }
  }

  #hadNothingToMerge(): boolean {
    return this.#partition?.hasWritten === false || (this.#wasLevel && this.#divergence() === undefined);
  }

  /** Undefined unless both sides have written since they were partitioned. */
  #divergence(): Divergence | undefined {
    const { delivered, replicaId } = this.#replica;
    const lanes = divergenceSince(
      delivered,
      this.#partition?.fork ?? 0,
      batch => batch.replicaId === replicaId,
    );
    return lanes.mine.length === 0 || lanes.theirs.length === 0 ? undefined : lanes;
  }
}
