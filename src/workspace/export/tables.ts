/** The type of a board, a poll or a booking sheet as rows for a spreadsheet. */
import { literal } from './literal.ts';

export type Cell = string | number | Date | undefined;

export interface Table {
  readonly name: string;
  /** What each column is. */
  readonly head: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

export function markdownTable({ head, rows }: Pick<Table, 'head' | 'rows'>): string[] {
  const line = (cells: readonly Cell[]): string =>
    `| ${cells.map(cell => literal(String(cell ?? ''))).join(' | ')} |`;
  return [line(head), `|${' --- |'.repeat(head.length)}`, ...rows.map(line)];
}
