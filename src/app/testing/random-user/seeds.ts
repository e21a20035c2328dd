/** Chooses the seeds that the random user's tests run. */
export const range = (first: number, count: number): number[] =>
  Array.from({ length: count }, (_, n) => first + n);

/** Reads the setting `VITE_SEEDS`. */
export const parseSeeds = (seeds: string): number[] =>
  seeds.split(',').flatMap(part => {
    const [first = NaN, last = first] = part.split('-').map(Number);
    if (!(first <= last))
      throw new RangeError(`VITE_SEEDS takes seeds and ranges such as 7,20-30; got ${seeds}`);
    return range(first, last - first + 1);
  });
