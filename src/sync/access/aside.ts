/**
 * Batches that the gate (the write filter of a restricted space) has not admitted so far: their authors may
 * not write, and no admitted batch depends on them. They stand outside log, frontier, clock, tree and
 * snapshot. An admitted batch may depend on them later, and then they are moved from here. If one was dropped
 * for lack of room, sync asks again.
 */
import type { BatchId } from '../../base/ids.ts';
import { asideBatchesMax, asideBytesMax } from '../../base/limits.ts';
import { namedBy, type Batch } from '../batch.ts';

export class Aside<Item extends { readonly batch: Batch }> {
  /** The oldest first. */
  readonly #items = new Map<BatchId, Item>();
  /** Missing dependencies of admitted batches. */
  readonly #named = new Set<BatchId>();
  #bytes = 0;

  has(id: BatchId): boolean {
    return this.#items.has(id);
  }
  isNamed(id: BatchId): boolean {
    return this.#named.has(id);
  }
  items(): Iterable<Item> {
    return this.#items.values();
  }

  add(item: Item): void {
    if (this.has(item.batch.id)) return;
    this.#items.set(item.batch.id, item);
    this.#bytes += item.batch.bytes.length;
  }

  /** Drops the oldest beyond the limits. */
  trim(): void {
    if (this.#items.size <= asideBatchesMax && this.#bytes <= asideBytesMax) return;
    // An eighth at once: a map finds its oldest entry slowly after many were deleted.
    for (const item of this.#items.values()) {
      if (8 * this.#items.size <= 7 * asideBatchesMax && 8 * this.#bytes <= 7 * asideBytesMax) break;
      this.#delete(item);
    }
  }

  /**
   * This batch is admitted, and so are its dependencies, directly or through others. Adds those that are here
   * to `taken`, each after what it builds on. `has`: whether the log has a batch already.
   */
  drain(first: Item, has: (id: BatchId) => boolean, taken: Item[]): void {
    this.#delete(first);
    this.#named.delete(first.batch.id);
    // A log may be deeper than the call stack.
    const path = [{ item: first, left: [...namedBy(first.batch)] }];
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const id = top.left.pop();
      const item = id && this.#items.get(id);
      if (id === undefined) {
        taken.push(top.item);
        path.pop();
      } else if (item) {
        this.#delete(item);
        path.push({ item, left: [...namedBy(item.batch)] });
      } else if (!has(id) && this.#named.size < asideBatchesMax) this.#named.add(id);
    }
  }

  /** These have gone on to the log, so nobody waits for them here. */
  passed(items: readonly Item[]): void {
    for (const { batch } of items) this.#named.delete(batch.id);
  }

  #delete({ batch }: Item): void {
    if (this.#items.delete(batch.id)) this.#bytes -= batch.bytes.length;
  }
}
