/**
 * Keeps a table's identity when its lines move (TABLE10). The copy is a table of its own, since for a while both
 * may hold text. It has the original's row and column ids, and a label that says where it came from. What others
 * did in the original meanwhile follows as in any moved line (../text/moved-text.ts).
 */
import { opKey } from '../../../crdt/context.ts';
import type { TextTransaction } from '../../../crdt/undo/text-transaction.ts';
import type { MovedLine } from '../../../space/pages/moves.ts';
import { LabelWriter, headRow, labelsOf, originOf } from '../../../space/tables/labels.ts';
import { pipesIn, tablesIn } from '../../../space/tables/syntax.ts';
import { LabelledTables } from './labelled-tables.ts';
import { nameOf } from './labelling.ts';

/** Call it after the copies are written. Returns the tables that `lines` have moved whole. */
export function labelMovedTables(transaction: TextTransaction, lines: readonly MovedLine[]): string[] {
  const { byId } = labelsOf(transaction.text);
  const sources = new Map(
    lines
      .flatMap(({ chars }) => (byId.size === 0 ? [] : chars))
      .flatMap(({ source, copy }) => {
        const label = source && byId.get(opKey(source));
        return label ? [[opKey(copy), label] as const] : [];
      }),
  );
  if (sources.size === 0) return [];
  const reading = new LabelledTables(transaction.text);
  const writer = new LabelWriter(transaction);
  return tablesIn(reading.markdown).flatMap(rows => {
    const pipes = rows.flatMap(({ from, text }) => pipesIn(text).map(at => transaction.idAt(from + at)));
    const labels = pipes.map(id => sources.get(opKey(id)));
    const [corner] = pipes;
    const [first] = labels;
    if (!corner || first?.row !== headRow || labels.some(label => label?.table !== first.table)) return [];
    const table = nameOf(corner);
    for (const [n, id] of pipes.entries()) writer.cell(id, labels[n] && { ...labels[n], table });
    writer.moved(corner, table, first.table);
    return first.table;
  });
}

/** For a copy that was written in the order in which these tables were drawn. Undo brings their moves back. */
export function clearMovesOf(transaction: TextTransaction, tables: readonly string[]): void {
  const labels = labelsOf(transaction.text);
  const origins = new Set(tables.map(table => originOf(labels, table)));
  for (const [name, { table }] of labels.moves)
    if (origins.has(originOf(labels, table))) transaction.flag(name, false);
}
