/**
 * Batches that cannot be delivered yet, within limits. Most lack something that they build on; some
 * lack nothing and are held back. If one is dropped, it can be asked for again.
 */
import type { BatchId } from '../base/ids.ts';
import { waitingBatchesMax, waitingBytesMax } from '../base/limits.ts';
import type { Batch } from './batch.ts';

export class Waiting {
  readonly #batches = new Map<BatchId, Batch>();
  /** For each missing batch, those that wait for it. */
  readonly #waitersOf = new Map<BatchId, Set<BatchId>>();
  /** The batches that lack nothing. */
  readonly #heldBack = new Set<BatchId>();
  #bytes = 0;

  get size(): number {
    return this.#batches.size;
  }
  get bytes(): number {
    return this.#bytes;
  }
  has(id: BatchId): boolean {
    return this.#batches.has(id);
  }
  get(id: BatchId): Batch | undefined {
    return this.#batches.get(id);
  }
  hasRoomFor({ bytes }: Batch): boolean {
    return this.#batches.size < waitingBatchesMax && this.#bytes + bytes.length <= waitingBytesMax;
  }
  /** The batch that has waited longest for something that has not come. */
  get longest(): BatchId | undefined {
    for (const id of this.#batches.keys()) if (!this.#heldBack.has(id)) return id;
    return undefined;
  }
  /** The ids that batches wait for. */
  get awaited(): BatchId[] {
    return [...this.#waitersOf.keys()];
  }
  /** A copy of the current list. */
  get heldBack(): readonly BatchId[] {
    return [...this.#heldBack];
  }

  /** `missing`: what it waits for; undefined if it is held back. */
  add(batch: Batch, missing: BatchId | undefined): void {
    this.#batches.set(batch.id, batch);
    this.#bytes += batch.bytes.length;
    this.goOn(batch, missing);
  }
  /** What it waited for is here, and now it waits for `missing`. */
  goOn({ id }: Batch, missing: BatchId | undefined): void {
    if (missing === undefined) {
      this.#heldBack.add(id);
      return;
    }
    const waiters = this.#waitersOf.get(missing);
    if (waiters === undefined) this.#waitersOf.set(missing, new Set([id]));
    else waiters.add(id);
  }
  delete({ id, bytes }: Batch): void {
    if (!this.#batches.delete(id)) return;
    this.#heldBack.delete(id);
    this.#bytes -= bytes.length;
  }
  /**
   * This batch is here. Returns the batches that waited for it: they wait no longer and must be
   * judged again.
   */
  came(id: BatchId): Iterable<BatchId> {
    const waiters = this.#waitersOf.get(id) ?? [];
    this.#waitersOf.delete(id);
    return waiters;
  }
}
