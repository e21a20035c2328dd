/**
 * A deterministic generator: the same seed gives the same numbers on every machine and engine. It is for
 * simulation, for the link conditioner and for jitter in tests, never for keys or nonces.
 *
 * The generator is sfc32 (Chris Doty-Humphrey, PractRand): It has four 32-bit words, and a counter that
 * guarantees a period of at least 2^32. It uses only additions, shifts and xors, so `| 0` arithmetic is exact
 * everywhere.
 *
 * If many users shared one stream, every number would depend on all numbers before it: one more frame on one
 * link would change the fate of every frame on the others. So `split(label)` derives a child only from the
 * seed and the label, not from what was generated so far.
 */
import { assert } from './assert.ts';
import type { Random } from './ports.ts';

const TWO_32 = 2 ** 32;

export class SeededRandom implements Random {
  readonly #seed: string;
  #a: number;
  #b: number;
  #c: number;
  #counter = 1;

  constructor(seed: number | string) {
    this.#seed = String(seed);
    [this.#a, this.#b, this.#c] = hashedWords(this.#seed);
    // PractRand's author advises twelve rounds before the first output, so that close seeds
    // diverge.
    for (let round = 0; round < 12; round++) this.#next();
  }

  /**
   * A whole number in [0, below), evenly distributed: samples that would favour small numbers are rejected.
   */
  below(below: number): number {
    assert(Number.isSafeInteger(below) && below > 0, 'below must be a whole number above 0');
    const wide = below > TWO_32;
    const range = wide ? 2 ** 53 : TWO_32;
    const evenUpTo = range - (range % below);
    for (;;) {
      const sample = wide ? (this.#next() % 2 ** 21) * TWO_32 + this.#next() : this.#next();
      if (sample < evenUpTo) return sample % below;
    }
  }

  /** In [0, 1), a multiple of 2^-32. */
  fraction(): number {
    return this.#next() / TWO_32;
  }

  /** A separate generator. It is the same for the same seed and label, however much was generated here. */
  split(label: string): SeededRandom {
    // The length keeps split('a').split('b') apart from split('a/b').
    return new SeededRandom(`${this.#seed}/${String(label.length)}:${label}`);
  }

  #next(): number {
    const sum = (this.#a + this.#b + this.#counter) | 0;
    this.#counter = (this.#counter + 1) | 0;
    this.#a = this.#b ^ (this.#b >>> 9);
    this.#b = (this.#c + (this.#c << 3)) | 0;
    this.#c = (((this.#c << 21) | (this.#c >>> 11)) + sum) | 0;
    return sum >>> 0;
  }
}

/**
 * Three words from a text: FNV-1a with three offsets, each finished with murmur3's mixer, so all
 * bits count.
 */
function hashedWords(text: string): [number, number, number] {
  const word = (offset: number): number => {
    let hash = 0x811c9dc5 ^ offset;
    for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
    return hash ^ (hash >>> 16);
  };
  return [word(0), word(0x9e3779b9), word(0x3c6ef372)];
}
