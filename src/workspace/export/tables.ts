/** The type of a board, a poll or a booking sheet as rows for a spreadsheet. */
import { literal } from './literal.ts';

/** `2027-01-08` or `2027-01-08 15:27`, the same in every time zone. */
export interface WallDate {
  readonly wallDate: string;
}

/** True is a tick. */
export type Cell = string | number | true | Date | WallDate | undefined;

export function textOf(cell: Cell): string {
  if (cell === true) return 'yes';
  if (cell instanceof Date) return cell.toISOString();
  return typeof cell === 'object' ? cell.wallDate : String(cell ?? '');
}

export interface Table {
  readonly name: string;
  /** What each column is. */
  readonly head: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}

export function markdownTable({ head, rows }: Pick<Table, 'head' | 'rows'>): string[] {
  return tableOfMarkdown([head, ...rows].map(cells => cells.map(cell => literal(textOf(cell)))));
}

/** The lines of a table whose cells are Markdown already. The first row is its head. */
export function tableOfMarkdown(rows: readonly (readonly string[])[]): string[] {
  const lines = rows.map(cells => `| ${cells.join(' | ')} |`);
  return lines.toSpliced(1, 0, `|${' --- |'.repeat(rows[0]?.length ?? 0)}`);
}
