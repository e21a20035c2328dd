/**
 * The order in which rows and columns are drawn (displayed), which may differ from their stored order in the
 * Markdown. A move changes no character, so that concurrent keystrokes, carets, comments and undo keep their
 * place. The moves are replayed over the stored order (TABLE2).
 */
import type { Text } from '../../crdt/text/text.ts';
import {
  closingColumn,
  delimiterRow,
  headRow,
  labelsOf,
  originOf,
  pipesOf,
  type Axis,
  type Labels,
  type Move,
  type Pipe,
} from './labels.ts';
import { cellsIn, lineAt, pipesIn, tableLines } from './syntax.ts';

/** For each drawn index, the stored one. Row 0 is the head, and the delimiter row does not count. */
export interface TableOrder {
  /** Where the table begins. */
  readonly from: number;
  readonly rows: readonly number[];
  readonly columns: readonly number[];
}

/** `starts`: the position of each stored item's first pipe. Deleted items take part, since moves name them. */
function replay(
  axis: Axis,
  starts: readonly number[],
  pipes: readonly Pipe[],
  moves: readonly Move[],
): number[] {
  const idAt = new Map(pipes.filter(({ isShown }) => isShown).map(pipe => [pipe.at, pipe[axis]]));
  const shown = starts.map((at, index) => ({ id: idAt.get(at), at, index }));
  const deleted = new Map<string | undefined, number>(pipes.map(pipe => [pipe[axis], pipe.at]));
  for (const { id } of shown) deleted.delete(id);
  const items = [...[...deleted].map(([id, at]) => ({ id, at, index: -1 })), ...shown].sort(
    (a, b) => a.at - b.at,
  );
  for (const { item, side, target } of moves.filter(move => move.axis === axis)) {
    const from = items.findIndex(({ id }) => id === item);
    const beside = items.find(({ id }) => id === target);
    if (from < 0 || beside === undefined || item === target) continue;
    const moved = items.splice(from, 1);
    items.splice(items.indexOf(beside) + (side === 'after' ? 1 : 0), 0, ...moved);
  }
  return items.map(({ index }) => index).filter(index => index >= 0);
}

/** The orders of the tables in which something was moved, in text order. */
export function tableOrders(text: Text): TableOrder[] {
  const labels = labelsOf(text);
  return labels.moves.size === 0 ? [] : ordersAfter(labels, text.toString(), pipesOf(text));
}

/** A table also has the moves that others made in it before it was cut and pasted. */
export function ordersAfter(labels: Labels, markdown: string, pipes: readonly Pipe[]): TableOrder[] {
  const orders: TableOrder[] = [];
  const byOrigin = Map.groupBy(labels.moves.values(), ({ table }) => originOf(labels, table));
  for (const [table, own] of Map.groupBy(pipes, pipe => pipe.table)) {
    const moves = byOrigin.get(originOf(labels, table));
    if (moves === undefined) continue;
    const headings = own.filter(({ row, column }) => row === headRow && column !== closingColumn);
    const first = headings.find(({ isShown }) => isShown);
    const [head, , ...body] = first ? tableLines(markdown, lineAt(markdown, first.at).from) : [];
    if (head === undefined) continue;
    const rowStarts = body.map(line => line.from + line.text.indexOf('|'));
    const rowPipes = own.filter(({ row }) => row !== headRow && row !== delimiterRow);
    const columnStarts = cellsIn(head.text, head.from).map(({ start }) => start - 1);
    orders.push({
      from: head.from,
      rows: [0, ...replay('row', rowStarts, rowPipes, moves).map(index => index + 1)],
      columns: replay('column', columnStarts, headings, moves),
    });
  }
  return orders.sort((a, b) => a.from - b.from);
}

/** What an order does not cover stays where it is. */
function permuted<Item>(items: readonly Item[], order: readonly number[], missing: Item): Item[] {
  return [...order.map(index => items[index] ?? missing), ...items.slice(order.length)];
}

export function orderedLine(line: string, columns: readonly number[]): string {
  if (columns.every((stored, drawn) => stored === drawn)) return line;
  const pipes = pipesIn(line);
  const cells = cellsIn(line).map(({ start }) =>
    line.slice(
      start,
      pipes.find(pipe => pipe >= start),
    ),
  );
  return `|${permuted(cells, columns, ' ').join('|')}|`;
}

/** A table's lines with the rows in their drawn order. */
export function orderedRows(
  [head = '', delimiter = '', ...body]: readonly string[],
  rows: readonly number[],
): string[] {
  return [head, delimiter, ...permuted([head, ...body], rows, '').slice(1)];
}

/** `markdown` with its tables as they are drawn. Tables that it has only in part stay as they are. */
export function ordered(markdown: string, orders: readonly TableOrder[]): string {
  return orders.reduceRight((text, { from, rows, columns }) => {
    const lines = from < 0 ? [] : tableLines(text, from);
    if (lines.length <= rows.length) return text;
    const drawn = orderedRows(
      lines.map(line => line.text),
      rows,
    ).map(line => orderedLine(line, columns));
    return text.slice(0, from) + drawn.join('\n') + text.slice(lines.at(-1)?.to);
  }, markdown);
}
