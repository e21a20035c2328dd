/**
 * Where the cells of a table are in its Markdown. Moving a row or a column does not change the Markdown, so a
 * table has a stored order and a drawn (displayed) order.
 */
import type { EditorState, Line, Text } from '@codemirror/state';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import type { TableOrder } from '../../space/tables/order.ts';
import { cellsIn, isDelimiterRow, pipesIn, textsIn, type CellText } from '../../space/tables/syntax.ts';

export { cellsIn, isDelimiterRow, pipesIn, textsIn, type CellText };

export interface Table extends TextSpan {
  /** With the head, and without the line of dashes. */
  readonly rows: number;
  /** The number of cells in its widest row: Markdown would hide the cells that have no heading. */
  readonly columns: number;
  /** Undefined if it is drawn as it is stored. */
  readonly order?: TableOrder | undefined;
}

/** Counted as they are drawn. Row 0 is the head. */
export interface Cell {
  readonly table: Table;
  readonly row: number;
  readonly column: number;
}

export function tableIn(doc: Text, { from, to }: TextSpan, order?: TableOrder): Table {
  const lines = doc.sliceString(from, to).split('\n');
  const rows = lines.length - 1;
  const columns = lines.reduce((most, line) => Math.max(most, cellsIn(line).length), 0);
  const fits = order !== undefined && order.rows.length <= rows && order.columns.length <= columns;
  return { from, to, rows, columns, order: fits ? order : undefined };
}

/** The same cell, counted as the table is stored. */
export const storedCell = ({ table, row, column }: Cell): Cell => ({
  table: { ...table, order: undefined },
  row: table.order?.rows[row] ?? row,
  column: table.order?.columns[column] ?? column,
});

export const rowLine = (doc: Text, table: Table, row: number): Line =>
  doc.line(doc.lineAt(table.from).number + (row === 0 ? 0 : (table.order?.rows[row] ?? row) + 1));

export const isBlankRow = (doc: Text, { table, row }: Cell): boolean =>
  row > 0 && /^[ |]+$/.test(rowLine(doc, table, row).text);

export function cellIn(doc: Text, table: Table, at: number): Cell {
  const line = doc.lineAt(at);
  const drawn = (stored: number, order: readonly number[] = []): number =>
    stored < order.length ? order.indexOf(stored) : stored;
  const row = line.number - doc.lineAt(table.from).number - 1;
  const column = cellsIn(line.text, line.from).findLastIndex(({ start }) => start <= at);
  return {
    table,
    row: drawn(Math.max(0, row), table.order?.rows),
    column: drawn(Math.max(0, column), table.order?.columns),
  };
}

/** Undefined if the row is too short to have this cell. */
export function textOfCell(doc: Text, cell: Cell): CellText | undefined {
  const { text, from } = rowLine(doc, cell.table, cell.row);
  return cellsIn(text, from)[storedCell(cell).column];
}

export function markdownOfCell(doc: Text, cell: Cell): string {
  const { from = 0, to = 0 } = textOfCell(doc, cell) ?? {};
  return doc.sliceString(from, to);
}

/** The rectangle between two corners, row by row. */
export function cellsBetween(a: Cell, b: Cell): Cell[][] {
  const span = (from: number, to: number): number[] =>
    Array.from({ length: Math.abs(to - from) + 1 }, (_, n) => Math.min(from, to) + n);
  return span(a.row, b.row).map(row => span(a.column, b.column).map(column => ({ ...a, row, column })));
}

/** In a table that is shown as Markdown: the end of the next or previous cell, or `at` if there is none. */
export function besideCell(
  { doc }: EditorState,
  { from, to }: TextSpan,
  at: number,
  forward: boolean,
): number {
  const cells = [];
  for (let line = doc.lineAt(from); ; line = doc.line(line.number + 1)) {
    if (!isDelimiterRow(line.text)) cells.push(...cellsIn(line.text, line.from));
    if (line.to >= to) break;
  }
  const here = cells.findLastIndex(cell => cell.start <= at);
  return cells[here + (forward ? 1 : -1)]?.to ?? at;
}
