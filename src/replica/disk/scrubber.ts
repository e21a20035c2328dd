/**
 * The slow scrub: as long as the replica runs, it reads what the disk holds again, a few records at a time. A
 * hash that was checked on arrival proves nothing about a byte that rots a year later, and by then the other
 * copies may be gone as well.
 *
 * A record may be damaged, or missing although it was stored. If memory still has it, it is written again. If
 * not, it was damaged before opening: it is reported as lost, and we ask peers for it by clock. A long log
 * has its own scrub (src/space/history/scrubber.ts).
 */
import type { BatchId, ReplicaId } from '../../base/ids.ts';
import type { BatchKey, DamagedRecord, ScrubStep } from '../../storage/store.ts';
import type { Batch } from '../../sync/batch.ts';
import type { DeliveryOrder } from '../../sync/delivery-order.ts';
import type { Token } from '../effects.ts';

/** Records of one step: some hundred kilobytes, read in a few milliseconds. */
export const scrubRecords = 200;
/** From one step to the next: a hundred thousand batches take about an hour. */
export const scrubEveryMs = 8000;
/** From the end of one pass to the next. */
export const scrubRestMs = 3_600_000;

export interface ScrubberContext {
  readonly delivered: Pick<DeliveryOrder, 'get' | 'at' | 'logIndexOf'>;
  /** How many batches the disk is known to hold: the first ones, in the order of delivery. */
  storedCount(): number;
  /** Whether it holds this one. */
  readonly holds: (batchId: BatchId) => boolean;
  /** Writes it once more. */
  rewrite(batch: Batch): void;
  /** The record that says where a log of ours ends is damaged. */
  rewriteHead(replicaId: ReplicaId): void;
  /** The snapshot's record is damaged. */
  rewriteSnapshot(): void;
}

export interface Ask {
  readonly token: Token;
  readonly after: BatchKey | undefined;
}

export class Scrubber {
  readonly #context: ScrubberContext;
  /**
   * Batches whose records are damaged or gone, that memory does not have, and that no peer has sent
   * yet.
   */
  readonly #lost = new Map<BatchId, BatchKey>();
  #dueMs: number;
  #asked: Token | undefined;
  #after: BatchKey | undefined;
  /**
   * By index in the order of delivery: 1 for what the disk held when this pass began and the pass has not
   * found yet. It may miss what came later.
   */
  #unseen = new Uint8Array();
  /** Records written again since this replica started. */
  #repaired = 0;

  constructor(context: ScrubberContext, nowMs: number) {
    this.#context = context;
    this.#dueMs = nowMs + scrubEveryMs;
  }

  /** Batches that the disk held and that nobody has given back so far. */
  get lost(): readonly BatchKey[] {
    const { delivered, holds } = this.#context;
    for (const batchId of this.#lost.keys())
      if (delivered.get(batchId) !== undefined || holds(batchId)) this.#lost.delete(batchId);
    return [...this.#lost.values()];
  }
  get repaired(): number {
    return this.#repaired;
  }

  /** Damage found while something else was read. */
  found(damaged: readonly DamagedRecord[]): void {
    for (const record of damaged) if (record.kind === 'batch') this.#isDamaged(record);
  }

  /** The next step, if it is time for one. Only ticks ask: the exact moment does not matter. */
  next(nowMs: number, newToken: () => Token): Ask | undefined {
    if (this.#asked !== undefined || nowMs < this.#dueMs) return undefined;
    if (this.#after === undefined) this.#unseen = new Uint8Array(this.#context.storedCount()).fill(1);
    this.#asked = newToken();
    return { token: this.#asked, after: this.#after };
  }

  answered(token: Token, step: ScrubStep, nowMs: number): void {
    if (token !== this.#asked) return;
    this.#asked = undefined;
    this.#dueMs = nowMs + scrubEveryMs;
    if (!step.ok) return;
    for (const record of step.damaged) {
      if (record.kind === 'head') this.#context.rewriteHead(record.replicaId);
      if (record.kind === 'snapshot') this.#context.rewriteSnapshot();
    }
    this.found(step.damaged);
    for (const { batchId } of step.whole) this.#see(batchId);
    this.#after = step.next;
    if (step.next !== undefined) return;
    // The pass is over: what it has not seen is missing.
    const unseen = this.#unseen;
    this.#unseen = new Uint8Array();
    for (const [logIndex, isUnseen] of unseen.entries()) if (isUnseen === 1) this.#isGone(logIndex);
    this.#dueMs = nowMs + scrubRestMs;
  }

  #see(batchId: BatchId): void {
    const logIndex = this.#context.delivered.logIndexOf(batchId);
    if (logIndex !== undefined && logIndex < this.#unseen.length) this.#unseen[logIndex] = 0;
  }

  #isGone(logIndex: number): void {
    const batch = this.#context.delivered.at(logIndex);
    if (batch !== undefined) this.#rewrite(batch.id);
  }

  #isDamaged({ replicaId, sequence, batchId }: BatchKey): void {
    this.#see(batchId);
    if (this.#rewrite(batchId)) return;
    this.#lost.set(batchId, { replicaId, sequence, batchId });
  }

  /** False if memory does not have it either. */
  #rewrite(batchId: BatchId): boolean {
    const batch = this.#context.delivered.get(batchId);
    if (batch === undefined) return false;
    this.#repaired++;
    this.#context.rewrite(batch);
    return true;
  }
}
