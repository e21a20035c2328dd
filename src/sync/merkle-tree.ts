/**
 * A set of hashes as a Merkle radix tree. Two sets are equal if their roots are equal. If two roots
 * differ, a walk down from them (`merkle-walk.ts`) finds each difference without looking at what is
 * the same.
 *
 * A vector clock cannot see inside a log. After a fork, or after a disk has lost something, two
 * replicas that count alike may still hold different batches. One hash over everything would show
 * that, but not where. So the keys stand in a radix tree with sixteen ways per level, one for each
 * hex digit. With a fan-out of k, the bytes that a walk needs per difference grow as k / log k, and
 * its rounds fall as 1 / log k. From 16 to 32 the bytes would grow by 60 %, and a set of a million
 * would save one round of five.
 *
 * **The shape follows from the set alone**, no matter what was added and removed in which order. A
 * subtree of at most `bucketKeysMax` keys is a bucket, any other is an inner node. So equal sets
 * have equal hashes, which are
 *
 *     bucket  SHA-256(0, keys ascending)
 *     inner   SHA-256(1, two bytes that say which children there are, their hashes in order)
 *
 * A hash is computed only on request, so a thousand additions cost a thousand short ways down and
 * not a thousand ways up. Keys must be hashes of the members, 32 bytes as lower-case hex. Hashes
 * are spread evenly: to make the tree deep, an attacker has to find seventeen that begin alike. The
 * length of a key bounds the depth: 64.
 *
 * Merkle 1987, *A digital signature based on a conventional encryption function*; DeCandia et al.
 * 2007 (Dynamo), section 4.7, for anti-entropy; the radix shape with buckets is that of a hash trie
 * (Bagwell 2001).
 */
import { assert } from '../base/assert.ts';
import type { Crypto } from '../base/ports.ts';
import {
  bytesOf,
  digitAt,
  entryOf,
  Inner,
  keyDigits,
  Packed,
  packedKeysMax,
  stringOf,
  type Key,
  type Prefix,
  type Subtree,
} from './merkle-nodes.ts';

/** A hash tree over a set of keys, for finding where two sets differ. */
export class MerkleTree {
  readonly #crypto: Crypto;
  #root: Packed | Inner;

  constructor(crypto: Crypto) {
    this.#crypto = crypto;
    this.#root = new Packed(crypto, 0, '');
  }

  get size(): number {
    return this.#root.count;
  }
  get root(): Subtree {
    return this.#root;
  }
  keys(): Iterable<Key> {
    return this.#root.keys();
  }

  has(key: Key): boolean {
    return this.#down(key, keyDigits).packed.has(key);
  }

  // A number beside each key, below 2^32, for the set's owner. No hash covers it. It is 0 until it
  // is set.

  numberOf(key: Key): number | undefined {
    return this.#down(key, keyDigits).packed.numberOf(key);
  }
  number(key: Key, number: number): void {
    this.#down(key, keyDigits).packed.number(key, number);
  }
  /** Looks at all keys. */
  keyOf(number: number): Key | undefined {
    return this.#root.keyOf(number);
  }

  /** False if it was there already. */
  add(key: Key): boolean {
    assert(key.length === keyDigits, 'keys are 32 bytes');
    const { packed, way } = this.#down(key, keyDigits);
    if (!packed.add(key)) return false;
    for (const [depth, inner] of way.entries()) inner.changed(digitAt(key, depth), 1);
    if (packed.count > packedKeysMax) this.#put(way, key, this.#split(packed, way.length));
    else if (packed.count === 1) this.#put(way, key, packed);
    return true;
  }

  /** False if it was not there. */
  delete(key: Key): boolean {
    const { packed, way } = this.#down(key, keyDigits);
    if (!packed.delete(key)) return false;
    for (const [depth, inner] of way.entries()) inner.changed(digitAt(key, depth), -1);
    // The shallowest node that has become small enough is packed, with everything below it.
    const small = way.findIndex(inner => inner.count <= packedKeysMax);
    if (small >= 0) this.#put(way.slice(0, small), key, this.#pack((way[small] as Inner).entries, small));
    else if (packed.count === 0 && way.length > 0) this.#put(way, key, undefined);
    return true;
  }

  /**
   * The keys that begin with `prefix`, in the form that a tree of only these keys has at that
   * depth.
   */
  at(prefix: Prefix): Subtree {
    const { packed, node } = this.#down(prefix, prefix.length);
    if (node !== undefined) return node;
    const keys = packed.keys().filter(key => key.startsWith(prefix));
    return this.#pack(keys.map(key => stringOf(entryOf(key, 0))).join(''), prefix.length);
  }

  /**
   * Goes down along `digits`, at most `depth` levels. Returns the inner nodes on the way, and where
   * it ends.
   */
  #down(
    digits: string,
    depth: number,
  ): { readonly packed: Packed; readonly way: readonly Inner[]; readonly node: Subtree | undefined } {
    const way: Inner[] = [];
    let node: Packed | Inner | undefined = this.#root;
    while (node instanceof Inner && way.length < depth) {
      way.push(node);
      node = node.node(digitAt(digits, way.length - 1));
    }
    const isWhole = way.length === depth;
    if (node instanceof Packed) return { packed: node, way, node: isWhole ? node : undefined };
    const nothing = this.#pack('', way.length);
    return { packed: nothing, way, node: node ?? (isWhole ? nothing : undefined) };
  }

  /** Puts `node` at the end of `way`. */
  #put(way: readonly Inner[], key: Key, node: Packed | Inner | undefined): void {
    const parent = way.at(-1);
    if (parent === undefined) this.#root = node ?? this.#pack('', 0);
    else parent.put(digitAt(key, way.length - 1), node);
  }

  /** `entries`: may consist of many string pieces, which are not kept alive. */
  #pack(entries: string, depth: number): Packed {
    return new Packed(this.#crypto, depth, stringOf(bytesOf(entries)));
  }
  /** Too many keys to pack. They share their first `depth` digits. */
  #split(packed: Packed, depth: number): Inner {
    assert(depth < keyDigits, 'distinct keys part somewhere');
    const inner = new Inner(this.#crypto);
    for (const [digit, child] of packed.children().entries()) {
      if (child === undefined) continue;
      const isLong = child.count > packedKeysMax;
      inner.put(digit, isLong ? this.#split(child, depth + 1) : this.#pack(child.entries, depth + 1));
      inner.changed(digit, child.count);
    }
    return inner;
  }
}
