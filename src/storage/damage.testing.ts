/** Simulates bit rot in stored values. */
import type { SeededRandom } from '../base/random.ts';

export function flipped(value: Uint8Array, bit: number): Uint8Array {
  const bytes = value.slice();
  const at = (bit >> 3) % bytes.length;
  bytes[at] = bytes[at]! ^ (1 << (bit & 7));
  return bytes;
}

/** One to four flipped bits, several other bytes in a row, a cut, or extra bytes at the end. */
export function damage(value: Uint8Array, random: SeededRandom): Uint8Array {
  const bytes = value.slice();
  switch (random.below(4)) {
    case 0: {
      const bits = new Set(Array.from({ length: 1 + random.below(4) }, () => random.below(8 * value.length)));
      for (const bit of bits) bytes.set(flipped(bytes, bit));
      return bytes;
    }
    case 1: {
      const from = random.below(value.length);
      const length = Math.min(1 + random.below(16), value.length - from);
      for (let at = from; at < from + length; at++) bytes[at] = bytes[at]! ^ (1 + random.below(255));
      return bytes;
    }
    case 2:
      return bytes.slice(0, random.below(value.length));
    default:
      return Uint8Array.of(...bytes, ...Array.from({ length: 1 + random.below(9) }, () => random.below(256)));
  }
}
