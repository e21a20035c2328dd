/**
 * Keeps the labels of tables up to date with local edits (src/space/tables/SPEC.md). A label is a CRDT mark
 * that ties a pipe to its table, row and column, so that concurrent edits merge by cell.
 */
import { opKey, type OpId } from '../../../crdt/context.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import {
  LabelWriter,
  cellKey,
  closingColumn,
  delimiterRow,
  headRow,
  labelsOf,
  type CellLabel,
  type Pipe,
} from '../../../space/tables/labels.ts';
import { cellsIn, pipesIn, tablesIn, type TableLine } from '../../../space/tables/syntax.ts';
import { LabelledTables, isClosing } from './labelled-tables.ts';
import { copiesIn, spansOf } from '../characters.ts';

/** A larger table is not drawn, and has no commands. */
export const cellsMax = 4000;
/** The blank line on either side of a table belongs to its structure. */
export const tableMargin = 2;

/** Derived from a character, so that two devices which label one table at once write the same labels. */
export const nameOf = ({ replicaId, counter }: OpId): string =>
  replicaId.slice(0, 4) + replicaId.slice(-4) + counter.toString(36);

/** Labels the tables that these ranges touch, by the present position of each cell. */
export function labelTables(transaction: TextTransaction, ranges: readonly TextSpan[]): void {
  let reading = new LabelledTables(transaction.text);
  for (const lines of tablesIn(reading.markdown)) {
    const start = (lines[0]?.from ?? 0) - tableMargin;
    const end = (lines.at(-1)?.to ?? 0) + tableMargin;
    if (ranges.some(({ from, to }) => from <= end && start <= to) && labelTable(transaction, reading, lines))
      reading = new LabelledTables(transaction.text);
  }
}

/** False if it wrote nothing. */
function labelTable(
  transaction: TextTransaction,
  reading: LabelledTables,
  lines: readonly TableLine[],
): boolean {
  const grid = lines.map(({ from, text }) => pipesIn(text).map(offset => from + offset));
  const [head = []] = grid;
  const [corner = 0] = head;
  const known = (positions: readonly number[]): Pipe[] =>
    positions.flatMap(at => reading.shownAt.get(at) ?? []);
  const fresh = (at: number): string => nameOf(transaction.idAt(at));
  const table = known(head).find(({ row }) => row === headRow)?.table ?? fresh(corner);
  const isRectangular = lines.every(
    ({ text }, n) => grid[n]?.length === head.length && cellsIn(text).length === head.length - 1,
  );
  if (!isRectangular || (lines.length - 1) * (head.length - 1) > cellsMax) return false;
  if (reading.isTrusted(table) && grid.flat().every(at => reading.shownAt.has(at))) return false;

  /** Each row and column keeps its id, unless an earlier one has taken that. */
  const idsOf = (axis: 'row' | 'column', items: readonly (readonly number[])[]): string[] => {
    const taken = new Set([headRow, delimiterRow, closingColumn]);
    return items.map(positions => {
      let id = known(positions).find(pipe => pipe.table === table && !taken.has(pipe[axis]))?.[axis];
      id ??= fresh(positions[0] ?? corner);
      while (taken.has(id)) id += '+';
      taken.add(id);
      return id;
    });
  };
  const rows = [headRow, delimiterRow, ...idsOf('row', grid.slice(2))];
  const columns = [
    ...idsOf(
      'column',
      head.slice(0, -1).map(at => [at]),
    ),
    closingColumn,
  ];
  const labels = new Map<number, CellLabel>(
    grid.flatMap((positions, n) =>
      positions.map((at, m) => [at, { table, row: rows[n] ?? '', column: columns[m] ?? '' }] as const),
    ),
  );
  const isLoose = labelsOf(transaction.text).loose.has(table);
  const writer = new LabelWriter(transaction);
  for (const pipe of reading.tables.get(table) ?? [])
    if (pipe.isShown ? !labels.has(pipe.at) : !pipe.isGone) writer.cell(pipe.id, undefined);
  for (const [at, label] of labels) {
    const old = reading.shownAt.get(at);
    // A table is loose if its Markdown was edited by hand since it was labelled. Any new label ends that.
    if (old === undefined || cellKey(old) !== cellKey(label) || (isLoose && at === corner))
      writer.cell(transaction.idAt(at), label);
  }
  return true;
}

/** For each position, 1 if it lies in one of the ranges. */
export function maskOf(length: number, ranges: readonly TextSpan[]): Uint8Array {
  const mask = new Uint8Array(length);
  for (const { from, to } of ranges) mask.fill(1, from, to);
  return mask;
}

export const spansIn = (mask: Uint8Array): TextSpan[] =>
  spansOf([...mask.keys()].filter(at => mask[at] === 1));

/**
 * The pipes that a deletion takes from a table, if it removes whole rows, whole columns or the whole table.
 * Empty if it takes the Markdown apart in some other way.
 */
export function removedPipes(reading: LabelledTables, table: string, deleted: Uint8Array): Pipe[] {
  const shown = reading.shown(table);
  const removed = shown.filter(({ at }) => deleted[at] === 1);
  /** Only the end of a row that was typed as Markdown goes. A first cell that someone added later is no sign of that. */
  const leavesStart = ({ row, id }: Pipe): boolean => {
    const first = shown.find(pipe => pipe.row === row);
    const isOlder = first?.id.replicaId === id.replicaId && first.id.counter < id.counter;
    return isOlder && deleted[first.at] === 0 && deleted[first.at - 1] !== 1;
  };
  const columnsIn = (row: string): string =>
    removed
      .filter(pipe => pipe.row === row)
      .map(({ column }) => column)
      .join();
  const isWhole =
    !removed.filter(isClosing).some(leavesStart) && columnsIn(headRow) === columnsIn(delimiterRow);
  return isWhole ? removed : [];
}

export function labelGone(transaction: TextTransaction, pipes: readonly Pipe[]): void {
  const writer = new LabelWriter(transaction);
  for (const { id } of pipes) writer.gone(id);
}

/** Gives the copies of deleted pipes that this transaction has restored the labels of their originals. */
export function labelRestored(transaction: TextTransaction, tableOf = (table: string) => table): void {
  const { byId } = labelsOf(transaction.text);
  if (byId.size === 0) return;
  const writer = new LabelWriter(transaction);
  for (const restore of transaction.ops.filter(op => op.type === 'restore'))
    for (const [original, copy] of copiesIn(restore)) {
      const label = byId.get(opKey(original));
      if (label !== undefined && !byId.has(opKey(copy)))
        writer.cell(copy, { ...label, table: tableOf(label.table) });
    }
}
