/** Aligns the ends of several Raft logs, so that a column is one index. */
import type { LogCell } from './observation.ts';

export interface AlignedLog {
  /** Empty columns before `cells`: those entries are in a snapshot. */
  readonly skipped: number;
  /** Empty if the log ends before the first column. */
  readonly cells: readonly LogCell[];
}

/** The columns end with the longest log, and are as many as the most entries that one log shows. */
export function alignLogs(logs: readonly (readonly LogCell[])[]): AlignedLog[] {
  const lastIndex = Math.max(...logs.map(log => log.at(-1)?.index ?? 0));
  const columns = Math.max(...logs.map(log => log.length));
  const firstIndex = lastIndex + 1 - columns;
  return logs.map(log => {
    const cells = log.filter(({ index }) => index >= firstIndex);
    return { skipped: (cells[0]?.index ?? firstIndex) - firstIndex, cells };
  });
}
