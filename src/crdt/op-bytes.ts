/**
 * What the bytes of operations have in common. A table names each other replica once, ids of the
 * author are written as distances, and stamps as differences. The operations of one section come
 * from one replica and use its counters without gaps, so an operation's own id is not written at
 * all.
 */
import { concatBytes, fromHex } from '../base/bytes.ts';
import { Writer, type Reader } from '../base/codec.ts';
import type { ReplicaId } from '../base/ids.ts';
import { counterMax, stampLogicalMax, stampWallMsMax } from '../base/limits.ts';
import type { HybridTime } from '../clocks/hybrid-logical-clock.ts';
import type { OpId } from './context.ts';
import type { InsertPosition } from './text/gap.ts';
import { readReplicaTable, type ReplicaIds } from './replica-table.ts';

/**
 * Three bits of a header say where a new position of a list or a tree hangs in the Fugue tree: two for the
 * parent, one for the side.
 */
const PARENT_PREVIOUS = 0;
const PARENT_ROOT = 1;
const PARENT_OWN = 2;
const PARENT_FOREIGN = 3;
const LEFT = 4;

export class OpWriter {
  /** The operations; the table goes before it. */
  readonly body = new Writer();
  readonly #author: ReplicaId;
  readonly #table = new Map<ReplicaId, number>();
  #wallMs = 0;

  constructor(author: ReplicaId) {
    this.#author = author;
  }

  isForeign(id: OpId): boolean {
    return id.replicaId !== this.#author;
  }

  /**
   * `id` as seen from the operation with the author's counter `from`. Another bit says whether it
   * is foreign.
   */
  reference(id: OpId, from: number): this {
    if (!this.isForeign(id)) {
      this.body.varUint(from - id.counter);
      return this;
    }
    let place = this.#table.get(id.replicaId);
    if (place === undefined) this.#table.set(id.replicaId, (place = this.#table.size));
    this.body.varUint(place).varUint(id.counter);
    return this;
  }

  /** The three bits for `place` in the header of the operation with the author's counter `from`. */
  positionBits({ parent, side }: InsertPosition, from: number): number {
    if (parent === null) return PARENT_ROOT;
    const left = side === 'left' ? LEFT : 0;
    if (this.isForeign(parent)) return PARENT_FOREIGN | left;
    return parent.counter === from - 1 && left === 0 ? PARENT_PREVIOUS : PARENT_OWN | left;
  }

  /** Writes what those bits leave open. */
  position(place: InsertPosition, from: number): this {
    const kind = this.positionBits(place, from) & 3;
    if (place.parent !== null && kind !== PARENT_PREVIOUS) this.reference(place.parent, from);
    return this;
  }

  stamp(stamp: HybridTime): this {
    writeStamp(this.body, stamp, this.#wallMs);
    this.#wallMs = stamp.wallMs;
    return this;
  }

  finish(version: number): Uint8Array<ArrayBuffer> {
    const head = new Writer().byte(version).varUint(this.#table.size);
    for (const replicaId of this.#table.keys()) head.bytes(fromHex(replicaId));
    return concatBytes(head.finish(), this.body.finish());
  }
}

export class OpReader {
  readonly reader: Reader;
  readonly #author: ReplicaId;
  readonly #table: ReplicaIds;
  #wallMs = 0;

  /** Reads the version and the table. */
  constructor(reader: Reader, author: ReplicaId, version: number) {
    this.reader = reader;
    this.#author = author;
    if (reader.byte() !== version) reader.fail('unknown version');
    this.#table = readReplicaTable(reader, author);
  }

  reference(foreign: boolean, from: number): OpId {
    return foreign ? this.#foreign() : this.own(from, this.reader.varUint());
  }

  /** The author's id `back` counters before `from`. */
  own(from: number, back: number): OpId {
    if (back === 0 || back > from) this.reader.fail('counter out of range');
    return { replicaId: this.#author, counter: from - back };
  }

  position(bits: number, from: number): InsertPosition {
    const kind = bits & 3;
    const side = (bits & LEFT) === 0 ? 'right' : 'left';
    // Each has one form: the previous id on the right has its own kind, and the root has no left
    // side.
    if (side === 'left' && (kind === PARENT_PREVIOUS || kind === PARENT_ROOT))
      this.reader.fail('malformed header');
    if (kind === PARENT_ROOT) return { parent: null, side };
    if (kind === PARENT_PREVIOUS) return { parent: this.own(from, 1), side };
    return { parent: this.reference(kind === PARENT_FOREIGN, from), side };
  }

  stamp(): HybridTime {
    const stamp = readStamp(this.reader, this.#wallMs);
    this.#wallMs = stamp.wallMs;
    return stamp;
  }

  #foreign(): OpId {
    const replicaId = this.#table.at(this.reader.varUint());
    if (replicaId === undefined) return this.reader.fail('unknown replica');
    return { replicaId, counter: this.reader.varUint(counterMax - 1) };
  }
}

/**
 * Writes the milliseconds as their distance from `lastWallMs`, zig-zag, so writes of one moment
 * take two bytes.
 */
export function writeStamp(writer: Writer, stamp: HybridTime, lastWallMs: number): void {
  writer.varInt(stamp.wallMs - lastWallMs).varUint(stamp.logical);
}

export function readStamp(reader: Reader, lastWallMs: number): HybridTime {
  const wallMs = lastWallMs + reader.varInt(stampWallMsMax);
  if (wallMs < 0 || wallMs > stampWallMsMax) reader.fail('stamp out of range');
  return { wallMs, logical: reader.varUint(stampLogicalMax) };
}
