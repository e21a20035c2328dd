/**
 * Groups a page's moments (the batches that edited it) into periods, the way people remember them: what one
 * person wrote in one go. Pure.
 */
import type { PastMoment } from '../session/document-session.ts';
import { pauseMs } from './written.ts';

export interface Period {
  /** Its moments run from number `from` up to, but not including, number `to`. */
  readonly from: number;
  readonly to: number;
  readonly last: PastMoment;
}

/** Oldest first. */
export function periodsOf(moments: readonly PastMoment[]): readonly Period[] {
  const periods: Period[] = [];
  let before: PastMoment | undefined;
  for (const [at, last] of moments.entries()) {
    const goesOn =
      before?.replicaId === last.replicaId &&
      before.origin === last.origin &&
      Math.abs(last.wallMs - before.wallMs) < pauseMs;
    const open = periods.at(-1);
    if (goesOn && open !== undefined) periods[periods.length - 1] = { from: open.from, to: at + 1, last };
    else periods.push({ from: at, to: at + 1, last });
    before = last;
  }
  return periods;
}

/** How many characters were inserted and deleted. */
export function countsOf(
  changes: readonly { readonly from: number; readonly to: number; readonly insert: string }[],
): {
  readonly added: number;
  readonly removed: number;
} {
  let [added, removed] = [0, 0];
  for (const { from, to, insert } of changes) {
    added += insert.length;
    removed += to - from;
  }
  return { added, removed };
}
