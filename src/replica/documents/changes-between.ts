/**
 * Computes one replacement that turns a text into another, for a view whose text was rebuilt, or for an edit
 * at one position. A stored edit at several positions needs a diff (src/space/text-diff.ts), or it rewrites
 * what lies between.
 */
import type { TextChange } from '../../crdt/text/messages.ts';

/**
 * The one change that turns `before` into `after`; none if they are equal. Whatever is attached to
 * the rest stays.
 */
export function changesBetween(before: string, after: string): TextChange[] {
  if (before === after) return [];
  const most = Math.min(before.length, after.length);
  let from = 0;
  while (from < most && before[from] === after[from]) from++;
  let same = 0;
  while (same < most - from && before[before.length - 1 - same] === after[after.length - 1 - same]) same++;
  // Never within a pair of surrogates.
  if (from > 0 && isHigh(before.charCodeAt(from - 1))) from--;
  if (same > 0 && isLow(before.charCodeAt(before.length - same))) same--;
  return [{ from, to: before.length - same, insert: after.slice(from, after.length - same) }];
}

const isHigh = (unit: number): boolean => unit >= 0xd800 && unit <= 0xdbff;
const isLow = (unit: number): boolean => unit >= 0xdc00 && unit <= 0xdfff;
