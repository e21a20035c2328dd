/**
 * When a checkpoint is made, and of what. It covers everything that is here, once the disk has all of
 * it and nobody types. So it never goes beyond the log beside it. What has come since the last
 * snapshot stays small, so opening hardly notices it.
 */
import type { ReplicaId } from '../../base/ids.ts';
import { clockEntriesMax } from '../../base/limits.ts';
import type { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Documents } from '../documents/documents.ts';
import type { WriteQueue } from './write-queue.ts';
import type { LogEnd, SpaceState } from './snapshot.ts';

/** A snapshot needs at least this many new batches; in a long log, one in sixteen, */
const batchesMin = 32;
/** but never more than this: applying them takes some ten milliseconds. */
const batchesMax = 512;
/** Documents that never rest are saved in one step after this many, or opening would take ever longer. */
const batchesOverdue = 16 * batchesMax;
/** Wait after the last keystroke: making a snapshot takes some ten milliseconds. */
const quietMs = 2000;

export interface SnapshotsContext {
  readonly writer: ReplicaId;
  readonly incarnation: number;
  readonly keyHash: Uint8Array | undefined;
  readonly log: BatchLog;
  readonly writeQueue: WriteQueue;
  readonly hybridClock: HybridLogicalClock;
  readonly keyOf: (author: ReplicaId) => Uint8Array | undefined;
}

export class Snapshots {
  readonly #context: SnapshotsContext;
  /** How many batches the last snapshot has. */
  #at = 0;
  /** The log's `replayCost` then. */
  #costAt = 0;
  /** The log's length when the next one first had to wait for its documents. */
  #waitsAt = Infinity;
  #editedMs: number;
  /** The length of the log at the last tick, and when it last grew. */
  #seen = { count: 0, atMs: -Infinity };

  constructor(context: SnapshotsContext, nowMs: number) {
    this.#context = context;
    this.#editedMs = nowMs;
  }

  edited(nowMs: number): void {
    this.#editedMs = nowMs;
  }
  /** The disk has a snapshot. */
  resumed(clock: ReadonlyVectorClock): void {
    const { log } = this.#context;
    this.#at = [...clock].reduce((sum, [name, count]) => sum + count - (log.branchNamed(name)?.base ?? 0), 0);
  }
  /** The snapshot on the disk must not be opened again. */
  drop(nowMs: number): void {
    this.#at = 0;
    this.#context.writeQueue.dropSnapshot(nowMs);
  }
  /** The snapshot's record is damaged. */
  lost(): void {
    this.#at = 0;
  }

  /**
   * `documents`: the log's state. True if one is due, and waits for `documents.saveInSteps`.
   */
  tick(
    documents: Documents,
    nowMs: number,
    isClosing: boolean,
    encode: (state: SpaceState) => Uint8Array,
  ): boolean {
    const { log, writeQueue } = this.#context;
    if (documents.hasPending) return false;
    const count = log.delivered.length;
    const fresh = Math.max(count - this.#at, log.delivered.replayCost - this.#costAt);
    if (count !== this.#seen.count) this.#seen = { count, atMs: nowMs };
    if (fresh < Math.min(batchesMax, Math.max(batchesMin, count >> 4))) return false;
    const areOthersTyping = fresh < batchesMax && nowMs - this.#seen.atMs < quietMs;
    if (!isClosing && (areOthersTyping || nowMs - this.#editedMs < quietMs)) return false;
    if (!writeQueue.isAtRest || writeQueue.isDroppingSnapshot) return false;
    if (!isClosing && !documents.isSaved && count < this.#waitsAt + batchesOverdue) {
      this.#waitsAt = Math.min(this.#waitsAt, count);
      return true;
    }
    const state = this.stateOf(documents);
    if (state === undefined) return false;
    this.#at = count;
    this.#costAt = log.delivered.replayCost;
    this.#waitsAt = Infinity;
    writeQueue.storeSnapshot({ clock: new Map(log.clock), state: encode(state) }, nowMs);
    return false;
  }

  /** Nothing may be pending. Undefined if the space has more logs than a state can list. */
  stateOf(documents: Documents): SpaceState | undefined {
    const { log, hybridClock, writer, incarnation, keyHash } = this.#context;
    const logs = this.#logs();
    const frontier = [...log.frontier];
    if (logs === undefined || frontier.length > clockEntriesMax) return undefined;
    return {
      keyHash,
      writer,
      incarnation,
      logs,
      frontier,
      stamp: hybridClock.last,
      documents: documents.save(),
    };
  }

  #logs(): LogEnd[] | undefined {
    const { log, keyOf } = this.#context;
    if (log.clock.size > clockEntriesMax) return undefined;
    const logs: LogEnd[] = [];
    for (const [replicaId, count] of log.clock) {
      const [tail, deviceKey] = [log.tailOf(replicaId), keyOf(log.authorOf(replicaId))];
      if (tail === undefined || deviceKey === undefined) return undefined;
      logs.push({ replicaId, count, ...tail, deviceKey });
    }
    return logs;
  }
}
