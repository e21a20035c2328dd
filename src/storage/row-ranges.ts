import type { OutboxRow } from './store.ts';

/** Joins rows that follow each other into ranges, with `from <= sequence < to`. */
export function rowRanges(rows: readonly OutboxRow[] = []) {
  const ranges: { readonly replicaId: OutboxRow['replicaId']; readonly from: number; to: number }[] = [];
  for (const { replicaId, sequence } of rows) {
    const last = ranges.at(-1);
    if (last?.replicaId === replicaId && last.to === sequence) last.to++;
    else ranges.push({ replicaId, from: sequence, to: sequence + 1 });
  }
  return ranges;
}
