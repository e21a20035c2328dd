/** Restores an earlier version of a page, with the order of its tables. */
import { changesOf, type ComparedStretch } from '../../crdt/text/versions.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { LabelWriter, clearMoves, type Axis } from '../../space/tables/labels.ts';
import type { TableOrder } from '../../space/tables/order.ts';
import { pipesIn, tableLines } from '../../space/tables/syntax.ts';
import { diffText } from '../../space/text-diff.ts';
import { recordRestores } from '../merge/tables/duplicates.ts';
import { LabelledTables } from '../merge/tables/labelled-tables.ts';
import { labelTables } from '../merge/tables/labelling.ts';
import { cellByCell } from '../merge/tables/undo.ts';
import { applyChanges, editMarkdown } from './tables.ts';

/**
 * Makes a page what it was. `compared`: its present text with that version. Deleted characters are restored,
 * and not typed again, so concurrent edits follow them and a second restore leaves no second copy.
 */
export function restoreVersion(
  transaction: TextTransaction,
  compared: readonly ComparedStretch[],
  orders: readonly TableOrder[],
): void {
  const { text } = transaction;
  const deleted = compared.flatMap(({ id, text: part, shownIn: [isShown] }) =>
    isShown ? [] : { id, text: part },
  );
  const wanted = compared.flatMap(({ text: part, shownIn: [, wasShown] }) => (wasShown ? part : [])).join('');
  editMarkdown(transaction, changesOf(compared.filter(({ shownIn: [isShown] }) => isShown)), () => {
    transaction.bringBack(cellByCell(text, deleted));
    recordRestores(transaction);
    // A character comes back beside its last copy, which a repair may have put elsewhere.
    applyChanges(transaction, diffText(text.toString(), wanted));
  });
  clearMoves(transaction);
  labelTables(
    transaction,
    orders.map(({ from }) => ({ from, to: from })),
  );
  const { markdown, shownAt } = new LabelledTables(transaction.text);
  const writer = new LabelWriter(transaction);
  /** Moves each misplaced item before the one that has its position. */
  const arrange = (axis: Axis, order: readonly number[], starts: readonly number[]): void => {
    const unplaced = new Set(starts);
    for (const start of order.flatMap(index => starts[index] ?? [])) {
      const [first = start] = unplaced;
      const item = shownAt.get(start);
      const target = shownAt.get(first);
      if (item && target && item !== target)
        writer.move({ table: item.table, axis, item: item[axis], side: 'before', target: target[axis] });
      unplaced.delete(start);
    }
  };
  for (const { from, rows, columns } of orders) {
    const lines = tableLines(markdown, from).toSpliced(1, 1);
    arrange(
      'row',
      rows,
      lines.map(line => line.from + line.text.indexOf('|')),
    );
    arrange(
      'column',
      columns,
      pipesIn(lines[0]?.text ?? '').map(offset => from + offset),
    );
  }
}
