/** Binary search. */

/**
 * The last index below `count` where `holds` is true, or -1. If it is true at an index, it must be true at
 * all earlier ones.
 */
export function lastWhere(count: number, holds: (at: number) => boolean): number {
  // Searches mostly come in order, so the result is often the last index.
  if (count > 0 && holds(count - 1)) return count - 1;
  let low = -1;
  let high = count - 1;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (holds(middle)) low = middle;
    else high = middle;
  }
  return low;
}
