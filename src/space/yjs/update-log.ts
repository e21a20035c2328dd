/**
 * Yjs updates in a document of the space. Each provider appends to a list of its own, so a reader
 * needs one position for each list, and the parts of a large update are consecutive. See
 * docs/protocols/transient.md.
 */
import { concatBytes, toBase64Url } from '../../base/bytes.ts';
import { decode, Writer, type Reader } from '../../base/codec.ts';
import type { Value } from '../../crdt/value.ts';
import type { ChangeEvent, SpaceDocument } from '../space-document.ts';
import { updatesMap } from './names.ts';

/** Well below the 400 KiB of a transaction. */
const partBytesMax = 256 * 1024;
/** Times saturate here, so that a wrong one cannot make later ones unwritable. */
const timeMax = 2 ** 40;
/** One entry names these. */
const keysAtOnce = 256;

interface Position {
  count: number;
  /** The parts so far of an update whose last part has not arrived. */
  parts: Uint8Array[];
}

function readPart(entry: Value | undefined) {
  if (!(entry instanceof Uint8Array)) return undefined;
  const part = decode(entry, reader => {
    const head = reader.varUint(2 * timeMax + 1);
    return { time: Math.floor(head / 2), isLast: head % 2 === 0, bytes: reader.bytes(reader.left) };
  });
  return part.ok ? part.value : undefined;
}

/**
 * The writers whose lists have changed; undefined if any may have. Each visit leaves a list behind, so
 * a keystroke must not look at all of them.
 * @internal
 */
export function writersIn({ changes }: ChangeEvent): string[] | undefined {
  const writers = changes.map(({ path }) => path[1]);
  return writers.length > 0 && writers.every(writer => writer !== undefined) ? writers : undefined;
}

/** @internal */
export class UpdateLog {
  readonly #document: SpaceDocument;
  readonly #writer = toBase64Url(crypto.getRandomValues(new Uint8Array(9)));
  readonly #positions = new Map<string, Position>();
  /** A Lamport clock. Yjs accepts updates in any order, but needs quadratic time out of causal order. */
  #time = 0;
  #count = 0;

  constructor(document: SpaceDocument) {
    this.#document = document;
  }

  /** How many entries have been read or written. */
  get count(): number {
    return this.#count;
  }

  /** Writes how far it has read. False in the middle of a large update. */
  writePositions(writer: Writer): boolean {
    writer.varUint(this.#time).varUint(this.#positions.size);
    for (const [name, { count }] of this.#positions) writer.varString(name).varUint(count);
    return [...this.#positions.values()].every(({ parts }) => parts.length === 0);
  }
  /** Skips what another instance had read. */
  readPositions(reader: Reader): void {
    this.#time = Math.max(this.#time, reader.varUint());
    for (let left = reader.varUint(); left > 0; left--) {
      const position = this.#positionOf(reader.varString(reader.left));
      const skipped = Math.max(0, reader.varUint() - position.count);
      position.count += skipped;
      this.#count += skipped;
    }
  }

  /** Whether entries that were read or written here are gone. */
  hasShrunk(writers = [...this.#positions.keys()]): boolean {
    const lists = this.#document.map(updatesMap);
    return writers.some(writer => lists.list(writer).length < this.#positionOf(writer).count);
  }

  /** `keys`: those that it overwrites (erased-keys.ts). */
  append(update: Uint8Array, keys: readonly string[]): void {
    for (let at = 0; at < keys.length; at += keysAtOnce) this.#push(keys.slice(at, at + keysAtOnce));
    this.#time = Math.min(timeMax, this.#time + 1);
    for (let at = 0; at < update.length; at += partBytesMax) {
      const head = 2 * this.#time + Number(at + partBytesMax < update.length);
      const entry = new Writer().varUint(head).bytes(update.subarray(at, at + partBytesMax));
      this.#push(entry.finish());
    }
  }
  #push(entry: Uint8Array | string[]): void {
    // Counted first, because subscribers run before `push` returns.
    const position = this.#positionOf(this.#writer);
    position.count++;
    try {
      this.#document.map(updatesMap).list(this.#writer).push(entry);
      this.#count++;
    } catch (error) {
      position.count--;
      throw error;
    }
  }

  /** The complete updates that others have added since the last call, in causal order, and the keys that they name. */
  readNew(writers?: readonly string[]): { updates: Uint8Array[]; keys: string[] } {
    const keys: string[] = [];
    const lists = this.#document.map(updatesMap);
    const updates: { time: number; bytes: Uint8Array }[] = [];
    for (const writer of writers ?? lists.keys()) {
      const [list, position] = [lists.list(writer), this.#positionOf(writer)];
      for (const { length } = list; position.count < length; position.count++) {
        this.#count++;
        const entry = list.get(position.count);
        if (Array.isArray(entry)) keys.push(...entry.filter(key => typeof key === 'string'));
        const part = readPart(entry);
        if (part === undefined) continue;
        position.parts.push(part.bytes);
        if (!part.isLast) continue;
        const parts = position.parts.splice(0);
        updates.push({ time: part.time, bytes: parts.length === 1 ? part.bytes : concatBytes(...parts) });
        this.#time = Math.max(this.#time, part.time);
      }
    }
    return { updates: updates.sort((a, b) => a.time - b.time).map(({ bytes }) => bytes), keys };
  }

  #positionOf(writer: string): Position {
    let position = this.#positions.get(writer);
    if (position === undefined) this.#positions.set(writer, (position = { count: 0, parts: [] }));
    return position;
  }
}
