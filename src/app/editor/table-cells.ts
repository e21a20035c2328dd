/** Where the cells of a table are in its Markdown. */
import type { EditorState, Line, Text } from '@codemirror/state';
import type { Stretch } from '../../space/codemirror/composition.ts';

/** The offsets of the pipes that are not escaped. */
export const pipesIn = (line: string): number[] =>
  [...line.matchAll(/\\.|\|/g)].filter(([found]) => found === '|').map(({ index }) => index);

/** `from` and `to` enclose the text without its padding. */
export interface CellText extends Stretch {
  /** Just after the opening pipe. */
  readonly start: number;
}

export function cellsIn(line: string, offset = 0): CellText[] {
  const pipes = pipesIn(line);
  const edges = [
    ...(/^[\s>]*\|/.test(line) ? [] : [-1]),
    ...pipes,
    ...(line.trimEnd().length - 1 === pipes.at(-1) ? [] : [line.length]),
  ];
  return edges.slice(1).map((end, n) => {
    const start = (edges[n] ?? 0) + 1;
    const text = line.slice(start, end);
    const from = offset + start + (text.trim() === '' ? Math.min(1, text.length) : text.search(/\S/));
    return { start: offset + start, from, to: from + text.trim().length };
  });
}

export const textsIn = (line: string): string[] => cellsIn(line).map(({ from, to }) => line.slice(from, to));

/** The line of dashes below the head. */
export const isDelimiterRow = (line: string): boolean => line.includes('-') && /^[\s>|:-]*$/.test(line);

/** Row 0 is the head. The line of dashes is no row. */
export interface Cell {
  readonly table: Stretch;
  readonly row: number;
  readonly column: number;
  readonly rows: number;
  readonly columns: number;
}

export const rowLine = (doc: Text, table: Stretch, row: number): Line =>
  doc.line(doc.lineAt(table.from).number + (row === 0 ? 0 : row + 1));

export function cellIn(doc: Text, table: Stretch, at: number): Cell {
  const [head, line] = [doc.lineAt(table.from), doc.lineAt(at)];
  const columns = cellsIn(head.text).length;
  const column = cellsIn(line.text, line.from).findLastIndex(({ start }) => start <= at);
  return {
    table,
    row: Math.max(0, line.number - head.number - 1),
    column: Math.max(0, Math.min(column, columns - 1)),
    rows: doc.lineAt(table.to).number - head.number,
    columns,
  };
}

/** Undefined if the row is too short to have this cell. */
export function textOfCell(doc: Text, { table, row, column }: Cell): CellText | undefined {
  const { text, from } = rowLine(doc, table, row);
  return cellsIn(text, from)[column];
}

/** In a table that is shown as Markdown: the end of the next or previous cell, or `at` if there is none. */
export function besideCell(
  { doc }: EditorState,
  { from, to }: Stretch,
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
