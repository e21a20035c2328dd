/**
 * Edits of a table's structure. A cell is inserted and deleted together with its opening pipe, and a
 * row with the line break before it. Everything else keeps its characters, which is how a merge tells
 * rows and columns apart (merge/text/tables.ts).
 */
import {
  ChangeSet,
  type ChangeSpec,
  type EditorState,
  type Line,
  type Text,
  type TransactionSpec,
} from '@codemirror/state';
import { cellsIn, pipesIn, rowLine, textOfCell, type Cell } from './table-cells.ts';

/** Returns undefined where the edit is not possible. */
export type TableEdit = (state: EditorState, cell: Cell) => TransactionSpec | undefined;
type Step = (doc: Text) => ChangeSpec;

/** Runs each step on the result of the one before, and puts the caret into `target`. */
function inSteps({ doc }: EditorState, target: Cell, ...steps: readonly Step[]): TransactionSpec {
  let changes = ChangeSet.empty(doc.length);
  for (const step of steps) {
    const next = ChangeSet.of(step(doc), doc.length, '\n');
    [changes, doc] = [changes.compose(next), next.apply(doc)];
  }
  return {
    changes,
    selection: { anchor: textOfCell(doc, target)?.to ?? target.table.from },
    userEvent: 'input.table',
  };
}

/** Gives a row its outer pipes, and the cells that it lacks. */
export function completeRow({ from, to, text }: Line, columns: number): ChangeSpec {
  const closing = pipesIn(text).at(-1) === text.trimEnd().length - 1 ? '' : ' |';
  return [
    { from, insert: /^\s*\|/.test(text) ? '' : '| ' },
    { from: to, insert: closing + '  |'.repeat(Math.max(0, columns - cellsIn(text).length)) },
  ];
}

/** Completes all rows and then edits each line. `pipe` gives the position of a column's opening pipe. */
function eachLine(
  { table, rows, columns }: Cell,
  edit: (pipe: (column: number) => number, doc: Text, isDelimiter: boolean) => ChangeSpec,
): Step[] {
  const lines = (doc: Text): Line[] =>
    Array.from({ length: rows + 1 }, (_, n) => doc.line(doc.lineAt(table.from).number + n));
  return [
    doc => lines(doc).map(line => completeRow(line, columns)),
    doc =>
      lines(doc).map(({ from, text }, n) =>
        edit(column => from + (pipesIn(text)[column] ?? 0), doc, n === 1),
      ),
  ];
}

/** The end of the line after which a row gets the number `row`, which is at least 1. */
const before = (doc: Text, { table }: Cell, row: number): number =>
  doc.line(doc.lineAt(table.from).number + row).to;

const newRows =
  (cell: Cell, row: number, count: number): Step =>
  doc => ({
    from: before(doc, cell, row),
    insert: `\n|${'  |'.repeat(cell.columns)}`.repeat(count),
  });
const newColumns = (cell: Cell, column: number, count: number): Step[] =>
  eachLine(cell, (pipe, _doc, isDelimiter) => ({
    from: pipe(column),
    insert: (isDelimiter ? '| --- ' : '|  ').repeat(count),
  }));

export const goTo = (state: EditorState, cell: Cell): TransactionSpec =>
  inSteps(state, cell, doc =>
    textOfCell(doc, cell) ? [] : completeRow(rowLine(doc, cell.table, cell.row), cell.columns),
  );

/** `offset` 0 is above, 1 is below. */
export const addRow =
  (offset: 0 | 1): TableEdit =>
  (state, cell) => {
    const row = cell.row + offset;
    return row === 0 ? undefined : inSteps(state, { ...cell, row }, newRows(cell, row, 1));
  };

export const deleteRow: TableEdit = (state, cell) => {
  if (cell.row === 0) return undefined;
  const { from, to } = rowLine(state.doc, cell.table, cell.row);
  return inSteps(state, { ...cell, row: Math.min(cell.row, cell.rows - 2) }, () => ({ from: from - 1, to }));
};

export const moveRow =
  (by: -1 | 1): TableEdit =>
  (state, cell) => {
    const row = cell.row + by;
    if (cell.row === 0 || row === 0 || row === cell.rows) return undefined;
    const { from, to, text } = rowLine(state.doc, cell.table, cell.row);
    return inSteps(state, { ...cell, row }, doc => [
      { from: from - 1, to },
      { from: before(doc, cell, by < 0 ? row : row + 1), insert: `\n${text}` },
    ]);
  };

/** `offset` 0 is before, 1 is after. */
export const addColumn =
  (offset: 0 | 1): TableEdit =>
  (state, cell) => {
    const column = cell.column + offset;
    return inSteps(state, { ...cell, row: 0, column }, ...newColumns(cell, column, 1));
  };

export const deleteColumn: TableEdit = (state, cell) => {
  const { column, columns } = cell;
  if (columns === 1) return undefined;
  const steps = eachLine(cell, pipe => ({ from: pipe(column), to: pipe(column + 1) }));
  return inSteps(state, { ...cell, column: Math.min(column, columns - 2) }, ...steps);
};

export const moveColumn =
  (by: -1 | 1): TableEdit =>
  (state, cell) => {
    const column = cell.column + by;
    if (column < 0 || column === cell.columns) return undefined;
    const steps = eachLine(cell, (pipe, doc) => {
      const [from, to] = [pipe(cell.column), pipe(cell.column + 1)];
      return [
        { from, to },
        { from: pipe(by < 0 ? column : column + 1), insert: doc.sliceString(from, to) },
      ];
    });
    return inSteps(state, { ...cell, column }, ...steps);
  };

export const deleteTable: TableEdit = (_state, { table: { from, to } }) => ({
  changes: { from, to },
  selection: { anchor: from },
});

/** Writes rows of Markdown from the cell on. The table grows as needed. */
export const fillCells =
  (values: readonly (readonly string[])[]): TableEdit =>
  (state, cell) => {
    const width = values.reduce((most, { length }) => Math.max(most, length), 0);
    const last = { ...cell, row: cell.row + values.length - 1, column: cell.column + width - 1 };
    const columns = Math.max(cell.columns, last.column + 1);
    return inSteps(
      state,
      last,
      ...newColumns(cell, cell.columns, columns - cell.columns),
      newRows({ ...cell, columns }, cell.rows, Math.max(0, last.row + 1 - cell.rows)),
      doc =>
        values.map((row, n) => {
          const line = rowLine(doc, cell.table, cell.row + n);
          return cellsIn(line.text, line.from)
            .slice(cell.column, cell.column + row.length)
            .map(({ from, to }, at) =>
              doc.sliceString(from, to) === row[at] ? [] : { from, to, insert: row[at] ?? '' },
            );
        }),
    );
  };

/** Puts the caret above or below the table, and makes a line there if the page has none. */
export const leaveTable =
  (isDown: boolean): TableEdit =>
  ({ doc }, { table: { from, to } }) => {
    const spec = (anchor: number, changes: ChangeSpec = []) => ({
      changes,
      selection: { anchor },
      scrollIntoView: true,
    });
    if (!isDown) return from > 0 ? spec(from - 1) : spec(0, { from, insert: '\n\n' });
    const rest = doc.sliceString(to, to + 3);
    if (rest.length < 2) return spec(to + 2, { from: doc.length, insert: '\n'.repeat(2 - rest.length) });
    return spec(to + (/^\n+$/.test(rest) ? 2 : 1));
  };

/** A new table on the caret's line if that is empty, and otherwise below it. */
export function insertTable({ doc, selection }: EditorState): TransactionSpec {
  const line = doc.lineAt(selection.main.head);
  // It brings its own empty lines, so nothing that others write here at the same time runs into it.
  const isBelowGap = line.length === 0 && line.number > 1 && doc.line(line.number - 1).length === 0;
  const from = isBelowGap ? line.from - 1 : line.to;
  const lead = line.length === 0 ? '\n' : '\n\n';
  return {
    changes: { from, insert: `${lead}|  |  |\n| --- | --- |\n|  |  |\n|  |  |\n` },
    selection: { anchor: from + lead.length + 2 },
    userEvent: 'input.table',
  };
}
