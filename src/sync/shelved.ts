/**
 * Batches that the disk has and memory has dropped. For each place in our order of delivery, this
 * keeps whose batch it is and about how long. The Merkle tree of what the disk holds already has
 * the batch's id, and keeps the place beside it. The batch's number is how many of its log stand
 * before it. Together that is enough to know a batch again and to find it on the disk, in four
 * bytes beside what is there anyway.
 *
 * Memory drops batches only while no log has parted (`delivery-order.ts`). So each replica's log is
 * one branch, and there are at most as many as a clock has entries, 2^16.
 */
import { assert } from '../base/assert.ts';
import type { BatchId, ReplicaId } from '../base/ids.ts';
import type { Batch } from './batch.ts';
import type { Branches } from './branches.ts';
import type { MerkleTree } from './merkle-tree.ts';
import { Numbers } from './numbers.ts';

/** What is known of a delivered batch, wherever it is. */
export interface Delivered {
  readonly replicaId: ReplicaId;
  /** From its log, whose id is a hash over it. */
  readonly incarnation: number;
  readonly sequence: number;
  /** Bytes of the whole batch, rounded up to a multiple of 16 if only the disk has it. */
  readonly length: number;
}

/** The same, for a batch that was asked for by id. */
export type Known = Delivered & { readonly id: BatchId };

/** `Shelved`, or the index of a long log, which has no tree and no whole ids. */
export interface Shelf
  extends Pick<Shelved, 'size' | 'add' | 'at'>, Partial<Pick<Shelved, 'idAt' | 'place'>> {
  placeOf(id: BatchId, batch?: Batch): number | undefined;
}

const half = 2 ** 16;
const lengthUnit = 16;

type Log = Pick<Batch, 'replicaId' | 'incarnation'>;

export class Shelved {
  readonly #held: MerkleTree;
  readonly #branches: Pick<Branches, 'stemOf'>;
  /** By place: the upper half says which log, the lower half how long the batch is. */
  readonly #batches = new Numbers();
  readonly #logs: Log[] = [];
  readonly #logOf = new Map<ReplicaId, number>();

  /** `held`: the ids of what the disk holds. */
  constructor(held: MerkleTree, branches: Pick<Branches, 'stemOf'>) {
    this.#held = held;
    this.#branches = branches;
  }

  /** How many batches are known here: the first ones of our order of delivery. */
  get size(): number {
    return this.#batches.length;
  }

  /** Adds the next batch, which the disk holds. */
  add({ id, replicaId, incarnation, bytes }: Batch): void {
    let log = this.#logOf.get(replicaId);
    if (log === undefined) {
      this.#logOf.set(replicaId, (log = this.#logs.length));
      this.#logs.push({ replicaId, incarnation });
    }
    assert(log < half, 'there are no more logs than a clock has entries');
    const units = Math.min(half - 1, Math.ceil(bytes.length / lengthUnit));
    this.place(id, this.size);
    this.#batches.push(log * half + units);
  }
  place(id: BatchId, place: number): void {
    // 0 means that there is no place.
    this.#held.number(id, place + 1);
  }

  /** Undefined if it is not here. */
  placeOf(id: BatchId): number | undefined {
    const number = this.#held.numberOf(id) ?? 0;
    return number === 0 ? undefined : number - 1;
  }
  /** Searches all of them. */
  idAt(place: number): BatchId | undefined {
    return this.#held.keyOf(place + 1) as BatchId | undefined;
  }

  /** The batch at this place, which is below `size`. */
  at(place: number): Delivered {
    const entry = this.#batches.at(place) as number;
    const log = this.#logs[Math.floor(entry / half)] as Log;
    const sequence = this.#branches.stemOf(log.replicaId)?.places.countBelow(place) ?? 0;
    return { ...log, sequence, length: (entry % half) * lengthUnit };
  }
}
