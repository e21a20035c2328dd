/** Helpers of the workloads that have many keys. */
import type { SeededRandom } from '../../../base/random.ts';

/** `count` keys at a time. Each is written 1, 2, 3 … up to `writesMax`, and then replaced by a new one. */
export function createKeyPool(random: SeededRandom, count: number, writesMax: number) {
  const slots = Array.from({ length: count }, (_, key) => ({ key, value: 0 }));
  let nextKey = count;
  // Skewed, so that operations conflict on the first keys, and the last ones live long.
  const pick = () => slots[Math.floor(count * random.fraction() ** 3)] as (typeof slots)[number];
  return {
    read: (): number => pick().key,
    write(): { readonly key: number; readonly value: number } {
      const slot = pick();
      if (slot.value === writesMax) {
        slot.key = nextKey++;
        slot.value = 0;
      }
      slot.value++;
      return { ...slot };
    },
  };
}
