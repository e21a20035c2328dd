/** What people put into a board, a poll or a booking sheet, as rows for a spreadsheet. */
export type Cell = string | number | Date | undefined;

export interface Table {
  readonly name: string;
  /** What each column is. */
  readonly head: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}
