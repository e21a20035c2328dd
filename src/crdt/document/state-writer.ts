/** Writes the columns of a document's state (state-codec.ts), from built containers and from stored rows. */
import { Writer } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Context } from '../context.ts';
import type { Replicas } from '../replicas.ts';
import { RunsWriter } from './columns.ts';
import type { Container } from './container.ts';
import { leafKind } from './kinds.ts';
import type { StoredRows } from './stored-rows.ts';
import { concatBytes } from '../../base/bytes.ts';

/** About a millisecond's worth. */
const rowsAtOnce = 256;

export class StateWriter {
  /** The containers that were added, without what lies inside one that was copied, and their rows. */
  readonly containers: Container[] = [];
  readonly rows: number[] = [];
  readonly #replicas: Replicas;
  readonly #context: Context;
  #count = 0;
  #pauseAt = rowsAtOnce;
  readonly #names = new Writer();
  readonly #liveSizes = new RunsWriter();
  readonly #livePlaces = new RunsWriter();
  readonly #liveCounters = new Writer();
  readonly #unreadSizes = new RunsWriter();
  readonly #unread = new Writer();
  readonly #values = new Writer();

  constructor(replicas: Replicas, context: Context) {
    this.#replicas = replicas;
    this.#context = context;
  }

  /** Adds all that was ever edited, by key and kind, each container before its contents. Yields now and then. */
  *addInside(map: Container, place: number): Generator<void, void> {
    for (const container of map.sortedChildren()) {
      const { stored, row } = container;
      if (!container.edited) continue;
      this.containers.push(container);
      this.rows.push(this.#count + 1);
      if (stored !== undefined && container.isAsStored && (stored.ends[row] as number) - row <= rowsAtOnce)
        this.#copy(stored, row, place);
      else {
        this.#add(container, place);
        if (container.kind === undefined) yield* this.addInside(container, this.#count);
      }
      if (this.#count < this.#pauseAt) continue;
      this.#pauseAt = this.#count + rowsAtOnce;
      yield;
    }
  }

  #add(container: Container, parent: number): void {
    const { id, kind, live, unread, stored, row } = container;
    const replicas = this.#replicas;
    this.#count++;
    this.#names.varUint(parent).varUint(id.kind).varString(id.key);
    this.#liveSizes.add(live.size);
    for (const replicaId of live.size < 2 ? live.keys() : [...live.keys()].sort())
      this.#addLive(replicaId, live.get(replicaId) as number);
    this.#unreadSizes.add(unread.length);
    for (const { id: op, time, entry } of unread) {
      this.#unread.varUint(replicas.placeOf(op.replicaId)).varUint(op.counter);
      this.#unread.varUint(time).varUint(entry.counters).varBytes(entry.bytes);
    }
    if (stored !== undefined && container.isLeafStored) this.#copyValues(stored, row, row + 1);
    else if (kind !== undefined) this.#values.varBytes(kind.encode(container.leaf(this.#context), replicas));
  }

  #addLive(replicaId: ReplicaId, counter: number): void {
    this.#livePlaces.add(this.#replicas.placeOf(replicaId));
    this.#liveCounters.varUint(counter);
  }

  /** A row and all inside it. */
  #copy(stored: StoredRows, first: number, parent: number): void {
    const { bytes, parents, kinds, keyStarts, liveStarts, livePlaces, liveCounters, replicas } = stored;
    const [end, shift] = [stored.ends[first] as number, this.#count + 1 - first];
    for (let row = first; row < end; row++) {
      const names = this.#names
        .varUint(row === first ? parent : (parents[row] as number) + shift)
        .varUint(kinds[row] as number);
      // A key's length takes one or two bytes.
      let at = keyStarts[row] as number;
      const keyEnd =
        (bytes[at] as number) < 128
          ? at + 1 + (bytes[at] as number)
          : at + 2 + ((bytes[at] as number) & 127) + 128 * (bytes[at + 1] as number);
      while (at < keyEnd) names.byte(bytes[at++] as number);
      this.#liveSizes.add((liveStarts[row + 1] as number) - (liveStarts[row] as number));
      this.#unreadSizes.add(0);
    }
    for (let at = liveStarts[first] as number; at < (liveStarts[end] as number); at++)
      this.#addLive(replicas.ids[livePlaces[at] as number] as ReplicaId, liveCounters[at] as number);
    this.#count += end - first;
    this.#copyValues(stored, first, end);
  }

  /** Values name replicas by their places in the document's list, which a new replica shifts. */
  #copyValues(stored: StoredRows, first: number, end: number): void {
    if (stored.replicas.ids.length === this.#replicas.ids.length)
      this.#values.bytes(stored.bytes.subarray(stored.valueStarts[first], stored.valueStarts[end]));
    else
      for (let row = first; row < end; row++) {
        const kind = leafKind(stored.kinds[row] as number);
        if (kind !== undefined) this.#values.varBytes(kind.encode(stored.valueOf(row, kind), this.#replicas));
      }
  }

  finish(writer: Writer): Uint8Array<ArrayBuffer> {
    const columns = [
      this.#names,
      this.#liveSizes,
      this.#livePlaces,
      this.#liveCounters,
      this.#unreadSizes,
      this.#unread,
    ];
    return concatBytes(
      writer.varUint(this.#count).finish(),
      ...columns.map(one => one.finish()),
      this.#values.piece(),
    );
  }
}
