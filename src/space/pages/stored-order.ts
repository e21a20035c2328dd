/**
 * Converts the tables of an edited export back to the order in which the page stores them. Moving a row or a
 * column does not change the stored Markdown, but an export has them in the displayed order.
 */
import { ordered, type TableOrder } from '../tables/order.ts';
import { pipesIn, tableLines } from '../tables/syntax.ts';
import { diffText } from '../text-diff.ts';

const inverseOf = (order: readonly number[]): number[] => order.map((_, stored) => order.indexOf(stored));

/**
 * Undefined if `edited` has added, removed or moved columns of a reordered table, or rows other than after
 * its last.
 */
export function inStoredOrder(
  drawn: string,
  orders: readonly TableOrder[],
  edited: string,
): string | undefined {
  const changes = diffText(drawn, edited);
  const mapped = (position: number): number =>
    changes.reduce(
      (at, { from, to, insert }) => (to <= at ? at + insert.length - (to - from) : from <= at ? NaN : at),
      position,
    );
  const inverses: TableOrder[] = [];
  for (const order of orders) {
    const from = mapped(order.from);
    const lines = tableLines(edited, from);
    const keepsShape = tableLines(drawn, order.from).every((old, n) => {
      const line = lines[n];
      return line?.from === mapped(old.from) && pipesIn(line.text).length === pipesIn(old.text).length;
    });
    if (!keepsShape) return undefined;
    inverses.push({ from, rows: inverseOf(order.rows), columns: inverseOf(order.columns) });
  }
  return ordered(edited, inverses);
}
