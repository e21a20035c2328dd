/**
 * Damaged bytes for decoders: a few bytes are changed, and sometimes the end is cut off. For one
 * seed, the damage is always the same.
 */
import { commitSeed } from '../../../scripts/commit.mjs';
import { SeededRandom } from '../../base/random.ts';

/**
 * Passes `count` damaged copies of `whole` to `read`. If `read` throws, the error names the bytes.
 */
export function damage(whole: Uint8Array, count: number, read: (bytes: Uint8Array) => void): void {
  const random = new SeededRandom(commitSeed());
  for (let i = 0; i < count; i++) {
    const length = random.below(10) > 0 ? whole.length : random.below(whole.length);
    const bytes = whole.slice(0, length);
    for (let changes = random.below(3); changes >= 0; changes--) {
      const place = random.below(whole.length);
      if (place >= length) continue;
      // A neighbouring value gets further than any other before a decoder notices it.
      const near = random.below(2) === 0;
      bytes[place] = near ? (bytes[place] as number) + random.below(5) - 2 : random.below(256);
    }
    try {
      read(bytes);
    } catch (error) {
      throw new Error(`damaged input ${String(i)}: ${[...bytes].join()}`, { cause: error });
    }
  }
}
