/**
 * Draws deleted rows and columns in a table, where they stood. They are no `tr` and `td` elements, so the table's
 * `rows` and `cells` still count only what can be edited.
 */
import { Facet } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { cellIn, cellsIn, isDelimiterRow, type Table } from '../table-cells.ts';
import { afterCellMarks } from './cell-marks.ts';
import { drawnTables, elementOfCell } from './tables.ts';

export interface ChangedCells {
  /** Rows stood at the start or end of a line, and the cells of columns before a pipe. An added column begins here. */
  readonly at: number;
  readonly kind: 'deletedRow' | 'deletedColumn' | 'addedColumn';
  /** The shown text of what was deleted: rows of cells, in their stored order. */
  readonly cells: readonly (readonly string[])[];
  /** Fills the element of a deleted cell. `isFirst`: of these. */
  draw(element: HTMLElement, text: string, isFirst: boolean): void;
}

export const changedCells = Facet.define<readonly ChangedCells[], readonly ChangedCells[]>({
  combine: all => all.flat(),
  enables: afterCellMarks.of(drawDeletedCells),
});

function ghost(role: 'row' | 'cell'): HTMLElement {
  const element = Object.assign(document.createElement('div'), { role });
  element.toggleAttribute('data-ghost', true);
  return element;
}

function drawIn(
  view: EditorView,
  table: Table,
  element: HTMLTableElement,
  all: readonly ChangedCells[],
): void {
  const { doc } = view.state;
  const head = doc.lineAt(table.from);
  const columns = all.filter(
    ({ kind, at }) => kind === 'deletedColumn' && !isDelimiterRow(doc.lineAt(at).text),
  );
  const storedOf = (at: number): number => {
    const line = doc.lineAt(at);
    return cellsIn(line.text, line.from).filter(({ start }) => start <= at).length;
  };
  const drawnOf = (stored: number): number => table.order?.columns.indexOf(stored) ?? stored;
  /** The head's elements for the columns that a deleted row had, by their stored position. */
  const former: [at: number, heading: Element | undefined][] = cellsIn(head.text, head.from).flatMap(
    ({ start }, n) =>
      all.some(({ kind, at }) => kind === 'addedColumn' && at === start - 1)
        ? []
        : [[start, element.rows[0]?.cells[drawnOf(n)]]],
  );
  const byRow = Map.groupBy(columns, ({ at }) => cellIn(doc, table, at).row);
  for (const heading of byRow.get(0) ?? [])
    for (const row of element.rows) {
      const stored = storedOf(heading.at);
      const own = byRow.get(row.rowIndex)?.find(({ at }) => storedOf(at) === stored);
      for (const n of heading.cells[0]?.keys() ?? []) {
        const cell = row.insertBefore(ghost('cell'), row.cells[drawnOf(stored)] ?? null);
        own?.draw(cell, own.cells[0]?.[n] ?? '', n === 0);
        if (row.rowIndex === 0) former.push([heading.at, cell]);
      }
    }
  const headings = former.sort(([a], [b]) => a - b).map(([, heading]) => heading);
  for (const deleted of all.filter(({ kind }) => kind === 'deletedRow')) {
    const { row } = cellIn(doc, table, deleted.at);
    const next = element.rows[row + Number(deleted.at > doc.lineAt(deleted.at).from || row === 0)];
    for (const [number, texts] of deleted.cells.entries()) {
      const line = element.tBodies[0]?.insertBefore(ghost('row'), next ?? null);
      for (const [n, heading] of [...(element.rows[0]?.children ?? [])].entries()) {
        const cell = line?.appendChild(ghost('cell'));
        if (cell) deleted.draw(cell, texts[headings.indexOf(heading)] ?? '', number + n === 0);
      }
    }
  }
}

const drawn = new WeakMap<Element, readonly ChangedCells[]>();

/** `TableDom` removes them whenever it draws. */
function drawDeletedCells(view: EditorView): void {
  const all = view.state.facet(changedCells);
  if (all.length === 0 && !drawn.has(view.dom)) return;
  if (all.length === 0) drawn.delete(view.dom);
  else drawn.set(view.dom, all);
  for (const table of drawnTables(view.state)) {
    const element = elementOfCell(view, { table, row: 0, column: 0 })?.closest('table');
    const ghosts = [...(element?.querySelectorAll('[data-ghost]') ?? [])];
    if (!element || (ghosts.length > 0 && drawn.get(element) === all)) continue;
    const own = all.filter(({ at }) => table.from <= at && at <= table.to);
    for (const old of ghosts) old.remove();
    drawn.set(element, all);
    if (own.some(({ kind }) => kind !== 'addedColumn')) drawIn(view, table, element, own);
    if (ghosts.length > 0 !== (element.querySelector('[data-ghost]') !== null)) view.requestMeasure();
  }
}
