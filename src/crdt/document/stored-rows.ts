/**
 * An index over the bytes of a saved document, from which its containers are built when somebody first needs them.
 *
 * Built, a record of three short fields takes 5 kB. Here it takes its bytes and 32 more for each container. Each
 * container is a **row**, and rows are in depth-first order. So all that lies inside one is a range of rows, which
 * the next encoding copies.
 */
import { decode, type Reader } from '../../base/codec.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { mapKeyBytesMax } from '../../base/limits.ts';
import type { Context } from '../context.ts';
import { kindMax } from '../map/codec.ts';
import type { Replicas } from '../replicas.ts';
import { validateRuns } from './columns.ts';
import type { Kept } from './container.ts';
import { leafKind, type AnyKind } from './kinds.ts';

/** An entry that the document's writer could not decode. */
type Unread = Omit<Kept, 'entry'> & Pick<Kept['entry'], 'counters' | 'bytes'>;

/** @internal Row 0 is the root. */
export class StoredRows {
  readonly replicas: Replicas;
  readonly bytes: Uint8Array;
  readonly count: number;
  readonly kinds: Uint32Array;
  readonly parents: Uint32Array;
  /** The first row that is not inside. */
  readonly ends: Uint32Array;
  /** Where the key begins in `bytes`, with its length. */
  readonly keyStarts: Uint32Array;
  /** The same for the value. It ends where that of the next row begins. */
  readonly valueStarts: Uint32Array;
  /** Where a row's `Container.live` begins in the next two. It ends where that of the next row begins. */
  readonly liveStarts: Uint32Array;
  readonly livePlaces: Uint16Array;
  readonly liveCounters: Float64Array;
  /** By row. */
  readonly unread = new Map<number, Unread[]>();
  readonly #context: Context;
  readonly #fail: (reason: string) => never;

  /** Reads the rest of `bytes`, and checks only their outline. `fail` is called for what proves malformed later. */
  constructor(
    bytes: Uint8Array,
    reader: Reader,
    replicas: Replicas,
    context: Context,
    fail: (reason: string) => never,
  ) {
    this.bytes = bytes;
    this.replicas = replicas;
    this.#context = context;
    this.#fail = fail;
    const count = (this.count = reader.varUint(reader.left));
    const column = () => new Uint32Array(count + 2);
    const [kinds, parents, ends, keyStarts] = [column(), column(), column(), column()];
    const [liveStarts, valueStarts] = [column(), column()];
    [this.kinds, this.parents, this.ends, this.keyStarts] = [kinds, parents, ends, keyStarts];
    [this.liveStarts, this.valueStarts] = [liveStarts, valueStarts];

    for (let row = 1; row <= count; row++) {
      const parent = (parents[row] = reader.varUint(row - 1));
      let open = row - 1;
      for (; open > parent; open = parents[open] as number) ends[open] = row;
      if (open !== parent) reader.fail('containers out of order');
      kinds[row] = reader.varUint(kindMax);
      keyStarts[row] = reader.at;
      reader.skip(reader.varUint(mapKeyBytesMax));
    }
    for (let open = count; open > 0; open = parents[open] as number) ends[open] = count + 1;
    ends[0] = count + 1;

    const { cursor: sizes, sum: total } = validateRuns(reader, count, replicas.ids.length);
    if (total > reader.left) reader.fail('short');
    for (let row = 1; row <= count; row++) liveStarts[row + 1] = (liveStarts[row] as number) + sizes.next();
    const { cursor: places } = validateRuns(reader, total, replicas.ids.length - 1);
    this.livePlaces = new Uint16Array(total);
    this.liveCounters = new Float64Array(total);
    for (let at = 0; at < total; at++) {
      this.livePlaces[at] = places.next();
      this.liveCounters[at] = reader.varUint();
    }

    this.#readUnread(reader);
    for (let row = 1; row <= count; row++) {
      valueStarts[row] = reader.at;
      if (leafKind(kinds[row] as number) !== undefined) reader.skip(reader.varUint());
    }
    valueStarts[count + 1] = reader.at;
  }

  #readUnread(reader: Reader): void {
    const { ids } = this.replicas;
    const { cursor: sizes, sum } = validateRuns(reader, this.count, reader.left);
    for (let row = 1; sum > 0 && row <= this.count; row++)
      for (let left = sizes.next(); left > 0; left--) {
        const id = { replicaId: ids[reader.varUint(ids.length - 1)] as ReplicaId, counter: reader.varUint() };
        const [time, counters] = [reader.varUint(), reader.varUint()];
        const bytes = reader.varBytes(reader.left).slice();
        const entry = { id, time, counters, bytes };
        if (this.unread.get(row)?.push(entry) === undefined) this.unread.set(row, [entry]);
      }
  }

  /** Calls `take` for each row that lies directly inside `parent`. */
  readInside(parent: number, take: (row: number, key: string, kind: number) => void): void {
    const { ends } = this;
    const read = decode(this.bytes, reader => {
      for (let row = parent + 1; row < (ends[parent] as number); row = ends[row] as number) {
        reader.skip((this.keyStarts[row] as number) - reader.at);
        take(row, reader.varString(mapKeyBytesMax), this.kinds[row] as number);
      }
      reader.skip(reader.left);
    });
    if (!read.ok) this.#fail(read.reason);
  }

  isPresent(row: number): boolean {
    return this.liveStarts[row] !== this.liveStarts[row + 1];
  }
  liveOf(row: number): Map<ReplicaId, number> {
    const live = new Map<ReplicaId, number>();
    for (let at = this.liveStarts[row] as number; at < (this.liveStarts[row + 1] as number); at++)
      live.set(
        this.replicas.ids[this.livePlaces[at] as number] as ReplicaId,
        this.liveCounters[at] as number,
      );
    return live;
  }

  /** A new object each time. */
  valueOf(row: number, kind: AnyKind): unknown {
    let start = this.valueStarts[row] as number;
    while ((this.bytes[start++] as number) > 127);
    const value = kind.decode(
      this.bytes.subarray(start, this.valueStarts[row + 1]),
      this.#context,
      this.replicas,
    );
    return value.ok ? value.value : this.#fail(value.reason);
  }
}
