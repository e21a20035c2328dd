/**
 * The nodes of a Merkle tree (`merkle-tree.ts`). Inner ones are objects; everything below a certain
 * size is packed into strings.
 */
import { assert } from '../base/assert.ts';
import { concatBytes, fromHex, hexByte, toHex } from '../base/bytes.ts';
import { Writer } from '../base/codec.ts';
import type { Crypto } from '../base/ports.ts';

/**
 * The most that a bucket holds: this many short keys take as many bytes as the sixteen hashes of an
 * inner node.
 */
export const bucketKeysMax = 16;
/** A node with at most this many keys has no objects below it. */
export const packedKeysMax = 128;
export const fanOut = 16;
const keyBytes = 32;
/** Each key is followed by a number of this many bytes. */
const numberBytes = 4;
const entryBytes = keyBytes + numberBytes;
const hashBytes = 32;
/** Hex digits of a key. */
export const keyDigits = 2 * keyBytes;

/**
 * A key is 32 bytes as lower-case hex, spread like a hash. A prefix is the beginning of a key, in
 * whole digits.
 */
export type Key = string;
export type Prefix = string;

/** A part of the set: the keys that begin with a prefix. */
export interface Subtree {
  readonly count: number;
  /** 32 bytes. */
  hash(): Uint8Array;
  /**
   * Sixteen subtrees, one longer prefix each; `undefined` where there is no key. Only where `count
   * > bucketKeysMax`.
   */
  children(): readonly (Subtree | undefined)[];
  /** Ascending. */
  keys(): Iterable<Key>;
}

/**
 * A part of at most `packedKeysMax` keys. They are one string of bytes, with one character per
 * byte; the nodes below are built from it on request. A set of a hundred thousand keys has half as
 * many buckets as keys, and an object for each would take more memory than its contents.
 */
export class Packed implements Subtree {
  readonly #crypto: Crypto;
  readonly #depth: number;
  /** One key after the other, ascending, each followed by its number. */
  #packed: string;
  /** This is a string as well: an array of bytes takes three times as much. */
  #hash: string | undefined;

  constructor(crypto: Crypto, depth: number, packed: string) {
    this.#crypto = crypto;
    this.#depth = depth;
    this.#packed = packed;
  }
  get count(): number {
    return this.#packed.length / entryBytes;
  }
  get entries(): string {
    return this.#packed;
  }
  hash(): Uint8Array {
    if (this.#hash !== undefined) return bytesOf(this.#hash);
    // The hashes below are computed again: keeping them would take as much memory as the keys.
    const hash =
      this.count > bucketKeysMax
        ? new ChildHashes(this.#crypto).hash(this.children())
        : this.#crypto.sha256(new Writer().byte(0).bytes(this.#beginnings(keyBytes)).finish());
    this.#hash = stringOf(hash);
    return hash;
  }
  children(): readonly (Packed | undefined)[] {
    assert(this.count > bucketKeysMax, 'a bucket has no children');
    const ends = new Array<number>(fanOut).fill(0);
    for (let index = 0; index < this.count; index++) ends[this.#digitOf(index)] = index + 1;
    let from = 0;
    return ends.map(end => {
      if (end === 0) return undefined;
      const child = this.#packed.slice(from * entryBytes, end * entryBytes);
      from = end;
      return new Packed(this.#crypto, this.#depth + 1, child);
    });
  }
  keys(): readonly Key[] {
    const hex = toHex(this.#beginnings(keyBytes));
    return Array.from({ length: this.count }, (_, n) => hex.slice(n * keyDigits, (n + 1) * keyDigits));
  }
  /** The first `length` bytes of each key. */
  #beginnings(length: number): Uint8Array {
    const bytes = new Uint8Array(this.count * length);
    for (let from = 0, at = 0; from < this.#packed.length; from += entryBytes)
      for (let n = 0; n < length; n++) bytes[at++] = this.#packed.charCodeAt(from + n);
    return bytes;
  }
  has(key: Key): boolean {
    return this.#compare(this.#indexOf(key), key) === 0;
  }
  numberOf(key: Key): number | undefined {
    const index = this.#indexOf(key);
    return this.#compare(index, key) === 0 ? this.#numberAt(index) : undefined;
  }
  number(key: Key, number: number): void {
    const index = this.#indexOf(key);
    assert(this.#compare(index, key) === 0, 'only a key that is here has a number');
    this.#replace(index, index + 1, entryOf(key, number));
  }
  keyOf(number: number): Key | undefined {
    for (let index = 0; index < this.count; index++)
      if (this.#numberAt(index) === number) return this.keys()[index];
    return undefined;
  }
  #numberAt(index: number): number {
    let number = 0;
    for (let n = keyBytes; n < entryBytes; n++)
      number = number * 256 + this.#packed.charCodeAt(index * entryBytes + n);
    return number;
  }
  add(key: Key): boolean {
    const index = this.#indexOf(key);
    if (this.#compare(index, key) === 0) return false;
    this.#replace(index, index, entryOf(key, 0));
    this.#hash = undefined;
    return true;
  }
  delete(key: Key): boolean {
    const index = this.#indexOf(key);
    if (this.#compare(index, key) !== 0) return false;
    this.#replace(index, index + 1, new Uint8Array());
    this.#hash = undefined;
    return true;
  }

  /** The digit of the key at `index` that says in which child it is. */
  #digitOf(index: number): number {
    const byte = this.#packed.charCodeAt(index * entryBytes + (this.#depth >> 1));
    return this.#depth % 2 === 0 ? byte >> 4 : byte & 15;
  }
  /** The index of `key`, or the index at which it would be inserted. */
  #indexOf(key: Key): number {
    let [low, high] = [0, this.count];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#compare(middle, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
  /** Negative if the key at `index` comes before `key`; positive past the end. */
  #compare(index: number, key: Key): number {
    if (index >= this.count) return 1;
    for (let n = 0; n < keyBytes; n++) {
      const difference = this.#packed.charCodeAt(index * entryBytes + n) - hexByte(key, n);
      if (difference !== 0) return difference;
    }
    return 0;
  }
  /** Builds the string from bytes and not from other strings, which it would keep alive. */
  #replace(from: number, to: number, by: Uint8Array): void {
    const bytes = bytesOf(this.#packed);
    this.#packed = stringOf(
      concatBytes(bytes.subarray(0, from * entryBytes), by, bytes.subarray(to * entryBytes)),
    );
  }
}

/** The hash of a node, and those of its children. */
class ChildHashes {
  readonly #crypto: Crypto;
  /** The children's hashes, one after the other. */
  readonly #hashes = new Uint8Array(fanOut * hashBytes);
  /** One bit for each hash that must be computed again. */
  #stale = (1 << fanOut) - 1;

  constructor(crypto: Crypto) {
    this.#crypto = crypto;
  }
  changed(digit: number): void {
    this.#stale |= 1 << digit;
  }
  hash(children: readonly (Subtree | undefined)[]): Uint8Array {
    let present = 0;
    for (const [digit, child] of children.entries()) {
      if (child === undefined) continue;
      present |= 1 << digit;
      if ((this.#stale & (1 << digit)) !== 0) this.#hashes.set(child.hash(), digit * hashBytes);
    }
    this.#stale = 0;
    const writer = new Writer()
      .byte(1)
      .byte(present >> 8)
      .byte(present & 255);
    for (let digit = 0; digit < fanOut; digit++)
      if ((present & (1 << digit)) !== 0)
        writer.bytes(this.#hashes.subarray(digit * hashBytes, (digit + 1) * hashBytes));
    return this.#crypto.sha256(writer.finish());
  }
}

export function entryOf(key: Key, number: number): Uint8Array {
  const entry = new Uint8Array(entryBytes);
  entry.set(fromHex(key));
  new DataView(entry.buffer).setUint32(keyBytes, number);
  return entry;
}
export function stringOf(bytes: Uint8Array): string {
  // Passes all arguments at once: spreading them goes one by one.
  return Reflect.apply(String.fromCharCode, undefined, bytes) as string;
}
export function bytesOf(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let n = 0; n < bytes.length; n++) bytes[n] = text.charCodeAt(n);
  return bytes;
}

export class Inner implements Subtree {
  readonly #nodes = new Array<Packed | Inner | undefined>(fanOut).fill(undefined);
  readonly #hashes: ChildHashes;
  #hash: Uint8Array | undefined;
  count = 0;

  constructor(crypto: Crypto) {
    this.#hashes = new ChildHashes(crypto);
  }
  node(digit: number): Packed | Inner | undefined {
    return this.#nodes[digit];
  }
  put(digit: number, node: Packed | Inner | undefined): void {
    this.#nodes[digit] = node;
    this.changed(digit, 0);
  }
  /** The child has `by` more keys. */
  changed(digit: number, by: number): void {
    this.count += by;
    this.#hashes.changed(digit);
    this.#hash = undefined;
  }
  hash(): Uint8Array {
    return (this.#hash ??= this.#hashes.hash(this.#nodes).slice());
  }
  children(): readonly (Subtree | undefined)[] {
    return this.#nodes;
  }
  *keys(): Iterable<Key> {
    for (const node of this.#nodes) if (node !== undefined) yield* node.keys();
  }
  get entries(): string {
    return this.#nodes.map(node => node?.entries ?? '').join('');
  }
  keyOf(number: number): Key | undefined {
    for (const node of this.#nodes) {
      const key = node?.keyOf(number);
      if (key !== undefined) return key;
    }
    return undefined;
  }
}

/** `0`–`9` are 0x30 and up, `a`–`f` 0x61 and up. */
export function digitAt(hex: string, n: number): number {
  const code = hex.charCodeAt(n);
  return code < 0x3a ? code - 0x30 : code - 0x57;
}

/** Computes the hashes that are missing, one packed node a step. A million keys take seconds. */
export function* hashInSteps(node: Subtree): Generator<void, void> {
  if (node instanceof Inner) for (const child of node.children()) if (child) yield* hashInSteps(child);
  node.hash();
  yield;
}
