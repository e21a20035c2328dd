/**
 * Edits of a table's structure. A cell is inserted and deleted together with its opening pipe, and a row with
 * the line break before it. A move changes no text, so rows and columns may be drawn in another order than
 * they are stored in (src/space/tables/SPEC.md).
 */
import {
  Annotation,
  ChangeSet,
  type ChangeSpec,
  type EditorState,
  type Line,
  type Text,
  type TransactionSpec,
} from '@codemirror/state';
import type { Axis } from '../../space/tables/labels.ts';
import { shownInline } from '../../workspace/text/shown-text.ts';
import type { Placement } from '../../workspace/editing/tables.ts';
import { nodeAround } from './markup/complete-edit.ts';
import { cellsIn, pipesIn, rowLine, storedCell, textOfCell, type Cell, type Table } from './table-cells.ts';

/** Returns undefined where the edit is not possible. */
export type TableEdit = (state: EditorState, cell: Cell) => TransactionSpec | undefined;
type Step = (doc: Text) => ChangeSpec;

/**
 * Annotates a command that needs a complete table, and whose result gets labels (the CRDT marks that identify
 * rows and columns). `from`: where the table begins.
 */
export const structural = Annotation.define<{
  readonly from: number;
  readonly placement?: Placement | undefined;
}>();

/** The position of the pipe that opens the cell's row, or its column's heading. */
const pipeOf = (doc: Text, axis: Axis, cell: Cell): number =>
  (textOfCell(doc, { ...storedCell(cell), ...(axis === 'row' ? { column: 0 } : { row: 0 }) })?.start ?? 0) -
  1;

/**
 * Runs each step on the result of the one before, and puts the caret into `caret`. `beside`: where the caret's
 * row or column is then drawn.
 */
function inSteps(
  state: EditorState,
  caret: Cell,
  steps: readonly Step[],
  beside?: { readonly axis: Axis; readonly isAfter: boolean; readonly cell: Cell },
): TransactionSpec {
  let { doc } = state;
  let changes = ChangeSet.empty(doc.length);
  for (const step of steps) {
    const next = ChangeSet.of(step(doc), doc.length, '\n');
    changes = changes.compose(next);
    doc = next.apply(doc);
  }
  const placement: Placement | undefined = beside && {
    axis: beside.axis,
    item: pipeOf(doc, beside.axis, caret),
    side: beside.isAfter ? 'after' : 'before',
    target: pipeOf(state.doc, beside.axis, beside.cell),
  };
  return {
    changes,
    selection: { anchor: textOfCell(doc, caret)?.to ?? caret.table.from },
    annotations: structural.of({ from: caret.table.from, placement }),
    userEvent: 'input.table',
  };
}

const linesOf = (doc: Text, { from, rows }: Table): Line[] =>
  Array.from({ length: rows + 1 }, (_, n) => doc.line(doc.lineAt(from).number + n));

/** Gives a row its outer pipes, and the cells that it lacks. */
export function completeRow({ from, to, text }: Line, columns: number, content = ''): ChangeSpec {
  const closing = pipesIn(text).at(-1) === text.trimEnd().length - 1 ? '' : ' |';
  return [
    { from, insert: /^\s*\|/.test(text) ? '' : '| ' },
    { from: to, insert: closing + ` ${content} |`.repeat(Math.max(0, columns - cellsIn(text).length)) },
  ];
}

/** Completes every row, with the caret in `cell`. */
export function completeTable(state: EditorState, cell: Cell): TransactionSpec {
  const { table } = cell;
  const step: Step = doc =>
    linesOf(doc, table).map((line, n) => completeRow(line, table.columns, n === 1 ? '---' : ''));
  return { ...inSteps(state, cell, [step]), annotations: [] };
}

export function goTo(state: EditorState, cell: Cell): TransactionSpec {
  const range = textOfCell(state.doc, cell);
  if (range === undefined) return completeTable(state, cell);
  // Typing goes on in the last word's emphasis, but after a link or code.
  const end = range.from + (shownInline(state.sliceDoc(range.from, range.to)).pieces.at(-1)?.to ?? 0);
  return {
    selection: { anchor: /^[*_~]+$/.test(state.sliceDoc(end, range.to)) ? end : range.to },
    userEvent: 'input.table',
  };
}

/** `pipe` gives the position of a stored column's opening pipe. */
const eachLine =
  (table: Table, edit: (pipe: (column: number) => number, isDelimiter: boolean) => ChangeSpec): Step =>
  doc =>
    linesOf(doc, table).map(({ from, text }, n) =>
      edit(column => from + (pipesIn(text)[column] ?? 0), n === 1),
    );

/** The first new row gets the stored number `row`, which is at least 1. */
const newRows =
  ({ from, columns }: Table, row: number, count: number): Step =>
  doc => ({
    from: doc.line(doc.lineAt(from).number + row).to,
    insert: `\n|${'  |'.repeat(columns)}`.repeat(count),
  });
const newColumns = (table: Table, column: number, count: number): Step =>
  eachLine(table, (pipe, isDelimiter) => ({
    from: pipe(column),
    insert: (isDelimiter ? '| --- ' : '|  ').repeat(count),
  }));
const withoutRow =
  ({ table, row }: Cell): Step =>
  doc => {
    const { from, to } = rowLine(doc, table, row);
    return { from: from - 1, to };
  };

/** `offset` 0 is above, 1 is below. */
export const addRow =
  (offset: 0 | 1): TableEdit =>
  (state, cell) => {
    const stored = storedCell(cell);
    const row = stored.row + offset;
    if (row === 0) return undefined;
    // A row that is stored first and never moved is drawn first.
    const beside = cell.row === 0 ? undefined : ({ axis: 'row', isAfter: offset === 1, cell } as const);
    return inSteps(state, { ...stored, row }, [newRows(cell.table, row, 1)], beside);
  };

/** `offset` 0 is before, 1 is after. */
export const addColumn =
  (offset: 0 | 1): TableEdit =>
  (state, cell) => {
    const stored = storedCell(cell);
    const column = stored.column + offset;
    const beside = { axis: 'column', isAfter: offset === 1, cell } as const;
    return inSteps(state, { ...stored, row: 0, column }, [newColumns(cell.table, column, 1)], beside);
  };

/** Replaces an empty row by a new one, so that two people who fill it at once get a row each (TABLE8). */
export const claimRow: TableEdit = (state, cell) => {
  const steps = [withoutRow(cell), newRows(cell.table, storedCell(cell).row, 1)];
  return {
    ...inSteps(state, cell, steps, { axis: 'row', isAfter: true, cell }),
    userEvent: 'input.table.claim',
  };
};

/** The cell that takes the caret once the row or column of `cell` is deleted. */
function successor(cell: Cell, axis: Axis): Cell {
  const isLast = cell[axis] === cell.table[`${axis}s`] - 1;
  const next = storedCell({ ...cell, [axis]: cell[axis] + (isLast ? -1 : 1) });
  return next[axis] > storedCell(cell)[axis] ? { ...next, [axis]: next[axis] - 1 } : next;
}

export const deleteRow: TableEdit = (state, cell) =>
  cell.row === 0 ? undefined : inSteps(state, successor(cell, 'row'), [withoutRow(cell)]);

export const deleteColumn: TableEdit = (state, cell) => {
  if (cell.table.columns === 1) return undefined;
  const { column } = storedCell(cell);
  const step = eachLine(cell.table, pipe => ({ from: pipe(column), to: pipe(column + 1) }));
  return inSteps(state, successor(cell, 'column'), [step]);
};

const move =
  (axis: Axis, first: number) =>
  (by: -1 | 1): TableEdit =>
  (state, cell) => {
    const index = cell[axis] + by;
    if (Math.min(index, cell[axis]) < first || index === cell.table[`${axis}s`]) return undefined;
    return inSteps(state, cell, [], { axis, isAfter: by > 0, cell: { ...cell, [axis]: index } });
  };
export const moveRow = move('row', 1);
export const moveColumn = move('column', 0);

export const deleteTable: TableEdit = (_state, { table: { from, to } }) => ({
  changes: { from, to },
  selection: { anchor: from },
  annotations: structural.of({ from }),
  userEvent: 'input.table',
});

const writeCells =
  (corner: Cell, values: readonly (readonly string[])[]): Step =>
  doc =>
    values.map((row, n) =>
      row.map((insert, m) => {
        const text = textOfCell(doc, { ...corner, row: corner.row + n, column: corner.column + m });
        return !text || doc.sliceString(text.from, text.to) === insert
          ? []
          : { from: text.from, to: text.to, insert };
      }),
    );

/** Writes rows of Markdown from the cell on. The table grows as needed. */
export const fillCells =
  (values: readonly (readonly string[])[]): TableEdit =>
  (state, cell) => {
    const { table } = cell;
    const width = values.reduce((most, { length }) => Math.max(most, length), 0);
    const last = { table, row: cell.row + values.length - 1, column: cell.column + width - 1 };
    const columns = Math.max(table.columns, last.column + 1);
    return inSteps(state, last, [
      newColumns(table, table.columns, columns - table.columns),
      newRows({ ...table, columns }, table.rows, Math.max(0, last.row + 1 - table.rows)),
      writeCells(cell, values),
    ]);
  };

/** Empties a rectangle of cells, and puts the caret into the first. */
export const clearCells =
  (cells: readonly (readonly Cell[])[]): TableEdit =>
  state => {
    const corner = cells[0]?.[0];
    return (
      corner &&
      inSteps(state, corner, [
        writeCells(
          corner,
          cells.map(row => row.map(() => '')),
        ),
      ])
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

/** A new table on the caret's line if that is empty, and otherwise below it or its block of code. */
export function insertTable(state: EditorState): TransactionSpec {
  const { doc } = state;
  const { head } = state.selection.main;
  const line = doc.lineAt(nodeAround(state, head, /^FencedCode$/)?.to ?? head);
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
