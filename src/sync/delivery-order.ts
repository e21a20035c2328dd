/**
 * The delivered batches in the order of their delivery. Each is known by log index and by id, wherever it is.
 * In a long log, memory may drop what the disk has, from the beginning on, and all of it can be put back.
 */
import type { BatchId, ReplicaId } from '../base/ids.ts';
import type { Batch } from './batch.ts';
import type { Numbered } from './branches.ts';

/** This many bytes of a batch take about as long to apply as the batch of one keystroke. */
const keystrokeBytes = 400;

/** What is known of a delivered batch, wherever it is. */
export interface Delivered {
  readonly replicaId: ReplicaId;
  /** From its log, whose id is a hash over it. */
  readonly incarnation: number;
  readonly sequence: number;
  /** Bytes of the whole batch, or an upper bound if only the disk has it. */
  readonly length: number;
}

/** The same, for a batch that was asked for by id. */
export type Known = Delivered & { readonly id: BatchId };

/** The index of a long log. It covers the first `size` batches, which the disk has. */
export interface StoredIndex {
  readonly size: number;
  at(logIndex: number): Delivered;
  logIndexOf(id: BatchId, batch?: Numbered): number | undefined;
}

/** Batches in the order of delivery, read like an array. Undefined entries are on the disk only. */
export interface Deliveries extends Iterable<Batch | undefined> {
  readonly length: number;
  /** As in `DeliveryOrder`. */
  readonly heldFrom?: number;
  at(logIndex: number): Batch | undefined;
  inMemory?(): readonly Batch[];
}

export class DeliveryOrder implements Deliveries {
  /** What applying all that was pushed has cost, in keystrokes. */
  replayCost = 0;
  #storedIndex: StoredIndex | undefined;
  /** The batches in memory, by log index. */
  readonly #batches = new Map<number, Batch>();
  /** The log indexes of those. */
  readonly #logIndexes = new Map<BatchId, number>();
  #length = 0;
  #heldFrom = 0;

  get length(): number {
    return this.#length;
  }
  at(logIndex: number): Batch | undefined {
    return this.#batches.get(logIndex < 0 ? this.#length + logIndex : logIndex);
  }
  *[Symbol.iterator](): Iterator<Batch | undefined> {
    for (let logIndex = 0; logIndex < this.#length; logIndex++) yield this.#batches.get(logIndex);
  }

  /** In the order of delivery. Unlike iterating, this costs nothing for what is only on the disk. */
  inMemory(): Batch[] {
    return Array.from(
      Uint32Array.from(this.#batches.keys()).sort(),
      logIndex => this.#batches.get(logIndex) as Batch,
    );
  }

  push(batch: Batch): void {
    this.replayCost += Math.ceil(batch.bytes.length / keystrokeBytes);
    this.#logIndexes.set(batch.id, this.#length);
    this.#batches.set(this.#length++, batch);
  }
  /** `batch`: the one with this id, if it is at hand. In a long log that saves a search. */
  logIndexOf(id: BatchId, batch?: Numbered): number | undefined {
    return this.#logIndexes.get(id) ?? (this.isWhole ? undefined : this.#storedIndex?.logIndexOf(id, batch));
  }
  /** Undefined if memory does not have it. */
  get(id: BatchId): Batch | undefined {
    const logIndex = this.#logIndexes.get(id);
    return logIndex === undefined ? undefined : this.#batches.get(logIndex);
  }
  /** What is known of a batch, by its id, wherever it is. */
  find(id: BatchId): Known | undefined {
    const logIndex = this.logIndexOf(id);
    if (logIndex === undefined) return undefined;
    const { replicaId, incarnation, sequence, length } = this.known(logIndex);
    return { replicaId, incarnation, sequence, length, id };
  }
  /** The same by its log index, which must exist. */
  known(logIndex: number): Delivered {
    const batch = this.#batches.get(logIndex);
    if (batch === undefined) return (this.#storedIndex as StoredIndex).at(logIndex);
    const { replicaId, incarnation, sequence, bytes } = batch;
    return { replicaId, incarnation, sequence, length: bytes.length };
  }

  // ── What only the disk has ────────────────────────────────────────────────────────────────────

  /** Only before anything was dropped. An index that is not empty becomes the beginning of an empty log. */
  useStoredIndex(storedIndex: StoredIndex): void {
    this.#storedIndex = storedIndex;
    this.#heldFrom = storedIndex.size;
    this.#length += storedIndex.size;
  }

  /** The stored index has grown beyond the log's end, by batches that memory has never had. */
  extendToStoredIndex(): void {
    this.#length = this.#heldFrom = (this.#storedIndex as StoredIndex).size;
  }

  /** From this log index on, everything is in memory. */
  get heldFrom(): number {
    return this.#heldFrom;
  }
  get isWhole(): boolean {
    return this.#heldFrom === 0;
  }

  /** The stored index covers the first `count` batches, so memory drops them. */
  letGo(count: number, stays?: (batch: Batch) => boolean): void {
    for (; this.#heldFrom < count; this.#heldFrom++) {
      const batch = this.#batches.get(this.#heldFrom);
      if (batch === undefined) continue;
      if (stays?.(batch) === true) continue;
      this.#logIndexes.delete(batch.id);
      this.#batches.delete(this.#heldFrom);
    }
  }

  /** What was dropped is here again, in any order. */
  putBack(batches: readonly Batch[]): void {
    for (const batch of batches) {
      const logIndex = this.logIndexOf(batch.id, batch);
      if (logIndex === undefined || this.#batches.has(logIndex)) continue;
      this.#batches.set(logIndex, batch);
      this.#logIndexes.set(batch.id, logIndex);
    }
    while (this.#heldFrom > 0 && this.#batches.has(this.#heldFrom - 1)) this.#heldFrom--;
  }
}
