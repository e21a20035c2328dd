/**
 * Beside the documents, memory keeps only the latest batches of the log. Older ones are dropped
 * once the disk has them, so a tab that is open all day stays small.
 *
 * Some things need the old batches again: a page's history, what two sides wrote apart, a file with
 * everything, and a log that parts, whose names are read again. Then the whole log is read back,
 * some hundred batches at a time. It is dropped again a while after the last request.
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { BatchKey, DamagedRecord, ScrubStep, StoredBatch } from '../../storage/store.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Token } from '../effects.ts';
import type { Past } from '../history/history.ts';

/**
 * This many of the latest batches stay in memory, for newcomers, for gossip and for peers that were
 * away for a moment.
 */
export const recentBatches = 4096;
/** Records in one read: about five milliseconds to read, hash and put in their places. */
export const readRecords = 100;
/** People who look back click here and there. */
export const recalledForMs = 60_000;
/** What could not be read is tried again after this. */
const retryMs = 10_000;
/** How many are dropped at once after a whole log was read: some milliseconds' worth. */
const letGoMax = 500;
/** Sorts before every batch. */
const beginning: BatchKey = {
  replicaId: '0'.repeat(32) as ReplicaId,
  sequence: 0,
  batchId: '0'.repeat(64) as BatchId,
};

export interface ReadBackContext {
  readonly log: BatchLog;
  /** Replaces `recentBatches`. */
  readonly recentBatches: number | undefined;
  readonly newToken: () => Token;
  readonly ask: (token: Token, after: BatchKey) => void;
  readonly decoded: (stored: readonly StoredBatch[]) => readonly Batch[];
  readonly damaged: (records: readonly DamagedRecord[]) => void;
  /** All that can be read is in memory. */
  readonly recalled: () => void;
}

export class ReadBack {
  readonly #context: ReadBackContext;
  #wantedMs = -Infinity;
  #triedMs = -Infinity;
  /** The disk step that we wait for. */
  #token: Token | undefined;
  #isWanted = false;
  /** How the last try ended, if not everything is in memory since. */
  #outcome: 'damaged' | 'failed' | undefined;

  constructor(context: ReadBackContext) {
    this.#context = context;
  }

  /**
   * Everything that was delivered from this place on. What is not in memory is read back: ask again
   * later.
   */
  past(from: number, nowMs: number): Past {
    this.#wantedMs = nowMs;
    if (this.#context.log.delivered.heldFrom <= from) return 'here';
    this.#isWanted = true;
    return this.#outcome ?? 'reading';
  }

  /** The disk has the first `kept` batches. */
  tick(kept: number, nowMs: number): void {
    if (this.#token !== undefined) return;
    const { log } = this.#context;
    if (nowMs - this.#wantedMs < recalledForMs) {
      if (!this.#isWanted || nowMs - this.#triedMs < retryMs) return;
      this.#triedMs = nowMs;
      this.#ask(beginning);
    } else {
      this.#isWanted = false;
      if (this.#outcome !== undefined) log.delivered.forget();
      this.#outcome = undefined;
      const recent = this.#context.recentBatches ?? recentBatches;
      log.delivered.letGo(Math.min(kept, log.delivered.length - recent, log.delivered.heldFrom + letGoMax));
    }
  }

  /** Whether the answer was to us. */
  answered(token: Token, step: ScrubStep): boolean {
    if (token !== this.#token) return false;
    this.#token = undefined;
    const { log, decoded, damaged, recalled } = this.#context;
    if (step.ok) {
      log.delivered.putBack(decoded(step.whole));
      if (step.damaged.length > 0) damaged(step.damaged);
    }
    if (step.ok && step.next !== undefined) {
      this.#ask(step.next);
      return true;
    }
    this.#outcome = log.delivered.isWhole ? undefined : step.ok ? 'damaged' : 'failed';
    if (log.delivered.isWhole) {
      this.#isWanted = false;
      this.#triedMs = -Infinity;
    }
    recalled();
    return true;
  }

  #ask(after: BatchKey): void {
    this.#token = this.#context.newToken();
    this.#context.ask(this.#token, after);
  }
}
