/**
 * References to ids inside the operations of one author. A table before the operations names each
 * other replica once, and the author's own ids are written as distances back. So a reference mostly
 * takes two bytes.
 */
import { idAt } from '../base/bytes.ts';
import type { Reader, Writer } from '../base/codec.ts';
import { idBytes, type ReplicaId } from '../base/ids.ts';
import { clockEntriesMax, counterMax } from '../base/limits.ts';
import { opId, type OpId } from './context.ts';
import { readReplicaId } from './state-codec.ts';

/** Each replica other than `author` that `ids` name, with its index in the table. */
export function replicaTable(ids: Iterable<OpId>, author: ReplicaId): ReadonlyMap<ReplicaId, number> {
  const table = new Map<ReplicaId, number>();
  for (const { replicaId } of ids)
    if (replicaId !== author && !table.has(replicaId)) table.set(replicaId, table.size);
  return table;
}

export function writeReplicaTable(writer: Writer, table: ReadonlyMap<ReplicaId, number>): void {
  writer.varUint(table.size);
  // Most operations name nobody else, and an iterator would be an extra object.
  if (table.size > 0) for (const replicaId of table.keys()) writer.id(replicaId);
}

/**
 * `replicaIds`, all different, in their order, each with its index. Canonical encodings name replicas by
 * these.
 */
export function indexesOf(replicaIds: Iterable<ReplicaId>): ReadonlyMap<ReplicaId, number> {
  return new Map([...replicaIds].sort().map((replicaId, place) => [replicaId, place]));
}

/** Reads what `writeReplicaTable` wrote for `placesOf`. */
export function readReplicaIds(reader: Reader): readonly ReplicaId[] {
  const size = reader.varUint(clockEntriesMax);
  if (size * idBytes > reader.left) reader.fail('short');
  const replicaIds: ReplicaId[] = [];
  for (let i = 0; i < size; i++) {
    const replicaId = readReplicaId(reader);
    if (i > 0 && replicaId <= (replicaIds[i - 1] as ReplicaId)) reader.fail('replicas out of order');
    replicaIds.push(replicaId);
  }
  return replicaIds;
}

/** Replica ids by their index. */
export interface ReplicaIds {
  readonly length: number;
  at(place: number): ReplicaId | undefined;
}

const nobody: ReplicaIds = [];

/** A count and as many ids, all different, none of them `author`'s. */
export function readReplicaTable(reader: Reader, author: ReplicaId | undefined): ReplicaIds {
  const size = reader.varUint(Math.floor(reader.left / idBytes));
  if (size === 0) return nobody;
  if (reader.looks) return new ReplicaIdsAt(reader, size, author);
  const table = new Set<ReplicaId>();
  for (let i = 0; i < size; i++) {
    const replicaId = readReplicaId(reader);
    if (replicaId === author || table.has(replicaId)) reader.fail('replica named twice');
    table.add(replicaId);
  }
  return [...table];
}

/**
 * The same for the validation pass, which must use little memory. The ids stay in the input, and become
 * strings only on request.
 */
class ReplicaIdsAt implements ReplicaIds {
  readonly length: number;
  readonly #bytes: Uint8Array;

  constructor(reader: Reader, size: number, author: ReplicaId | undefined) {
    this.length = size;
    this.#bytes = reader.bytes(size * idBytes);
    const sorted = Uint32Array.from({ length: size }, (_, place) => place).sort((a, b) =>
      this.#compare(a, b),
    );
    for (let i = 0; i < size; i++) {
      const twice = i > 0 && this.#compare(sorted[i - 1] as number, sorted[i] as number) === 0;
      if (twice || (author !== undefined && this.at(i) === author)) reader.fail('replica named twice');
    }
  }

  at(place: number): ReplicaId | undefined {
    return place < this.length ? (idAt(this.#bytes, place * idBytes, idBytes) as ReplicaId) : undefined;
  }

  #compare(a: number, b: number): number {
    for (let i = 0; i < idBytes; i++) {
      const difference = (this.#bytes[a * idBytes + i] as number) - (this.#bytes[b * idBytes + i] as number);
      if (difference !== 0) return difference;
    }
    return 0;
  }
}

/**
 * `id` as the operation with the id `from` refers to it. If it is one of the author's own, it must
 * be older than `from`.
 */
export function writeReference(
  writer: Writer,
  id: OpId,
  from: OpId,
  table: ReadonlyMap<ReplicaId, number>,
): void {
  const place = table.get(id.replicaId);
  if (place === undefined) writer.varUint(0).varUint(from.counter - id.counter);
  else writer.varUint(place + 1).varUint(id.counter);
}

export function readReference(reader: Reader, from: OpId, table: ReplicaIds): OpId {
  const place = reader.varUint(table.length);
  if (place === 0) {
    const back = reader.varUint(from.counter);
    if (back === 0) reader.fail('reference is not older');
    return opId(from.replicaId, from.counter - back);
  }
  return opId(table.at(place - 1) as ReplicaId, reader.varUint(counterMax - 1));
}
