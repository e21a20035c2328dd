/**
 * A long common subsequence of two lists, for any number of differences.
 *
 * The search for the longest (Myers 1986) is quadratic in the differences. A deadline would make the result depend on
 * the device's speed, and leave the rest uncompared. So a search that finds too many is divided: first at the items
 * that occur once on each side, as in Cohen's patience diff, and then into windows.
 */
// The package's index would bring all its other diffs along.
import { diffArrays } from 'diff/lib/diff/array.js';

/** An item's index in each list. */
type Pair = readonly [number, number];

/** The differences up to which the result is the longest. */
const differencesMax = 600;
const windowItems = 64;

/** Undefined if there are more differences. */
function longest(left: string[], right: string[], maxEditLength = Infinity): Pair[] | undefined {
  const changes = diffArrays(left, right, { maxEditLength });
  if (changes === undefined) return undefined;
  const pairs: Pair[] = [];
  let [i, j] = [0, 0];
  for (const { added, removed, count } of changes)
    if (removed) i += count;
    else if (added) j += count;
    else for (let n = 0; n < count; n++) pairs.push([i++, j++]);
  return pairs;
}

/** By item, its index; -1 if it occurs more than once. */
function uniqueIndexes(items: readonly string[]): Map<string, number> {
  const indexes = new Map<string, number>();
  for (const [at, item] of items.entries()) indexes.set(item, indexes.has(item) ? -1 : at);
  return indexes;
}

interface Chain {
  readonly pair: Pair;
  readonly before: Chain | undefined;
}

/** Of the items that occur once on each side, the most that are in the same order on both. */
function anchorsOf(left: readonly string[], right: readonly string[]): Pair[] {
  const inRight = uniqueIndexes(right);
  /** For each length, the chain that ends first in `right`. */
  const chains: Chain[] = [];
  for (const [item, i] of uniqueIndexes(left)) {
    const j = inRight.get(item) ?? -1;
    if (i < 0 || j < 0) continue;
    let low = 0;
    for (let high = chains.length; low < high;) {
      const middle = (low + high) >> 1;
      if ((chains[middle] as Chain).pair[1] < j) low = middle + 1;
      else high = middle;
    }
    chains[low] = { pair: [i, j], before: chains[low - 1] };
  }
  const anchors: Pair[] = [];
  for (let chain = chains.at(-1); chain !== undefined; chain = chain.before) anchors.push(chain.pair);
  return anchors.reverse();
}

/** Compares a few items at a time. What it finds near a window's end is looked at again in the next. */
function inWindows(left: string[], right: string[]): Pair[] {
  const pairs: Pair[] = [];
  const half = windowItems / 2;
  for (let [i, j] = [0, 0]; i < left.length && j < right.length;) {
    const found = longest(left.slice(i, i + windowItems), right.slice(j, j + windowItems)) ?? [];
    const kept = found.filter(([a, b], at) => at === 0 || a + b < windowItems + half);
    for (const [a, b] of kept) pairs.push([i + a, j + b]);
    // Without a match, the side that has more left may have an insertion here.
    const isLeftLonger = left.length - i > right.length - j;
    const [a, b] = kept.at(-1) ?? (isLeftLonger ? [half, -1] : [-1, half]);
    i += a + 1;
    j += b + 1;
  }
  return pairs;
}

/**
 * The pairs rise in both lists.
 * @internal
 */
export function commonSubsequence(left: string[], right: string[]): Pair[] {
  const whole = longest(left, right, differencesMax);
  if (whole !== undefined) return whole;
  const pairs: Pair[] = [];
  let [i, j] = [0, 0];
  for (const anchor of [...anchorsOf(left, right), [left.length, right.length] as const]) {
    if (i < anchor[0] && j < anchor[1]) {
      const gaps = [left.slice(i, anchor[0]), right.slice(j, anchor[1])] as const;
      for (const [a, b] of longest(...gaps, differencesMax) ?? inWindows(...gaps)) pairs.push([i + a, j + b]);
    }
    pairs.push(anchor);
    i = anchor[0] + 1;
    j = anchor[1] + 1;
  }
  return pairs.slice(0, -1);
}
