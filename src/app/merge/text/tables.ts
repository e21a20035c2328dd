/**
 * Makes merged tables rectangular again, with each value in the row and column that it was written into.
 * Of several copies of a row, a column or a cell the first stays, so that devices which repair at once,
 * knowing different edits, never delete them all.
 */
import { gridOf, type GridCell, type Row } from './table-grid.ts';
import {
  after,
  editsOf,
  isBlank,
  shownOf,
  textOf,
  viewOf,
  type Char,
  type Edit,
  type Repair,
  type Version,
} from './weave.ts';

/** Without those that deleted the whole cell. */
const writesOf = ({ pipe, content }: GridCell): Edit[] =>
  editsOf(content).filter(edit => !pipe.deletedBy.includes(edit));

const valueOf = ({ pipe, content }: GridCell, version: Version = () => true): string =>
  textOf(
    viewOf(content, edit => edit === pipe.insertedBy || (!pipe.deletedBy.includes(edit) && version(edit))),
  ).trim();

const charsOf = ({ pipe, content }: GridCell): Char[] => shownOf([pipe, ...content]);
const wordsOf = ({ content }: GridCell): Char[] => shownOf(content).filter(char => !isBlank(char));

function report(cell: GridCell, reason: 'deleted' | 'changed', repair: Repair): void {
  const char = wordsOf(cell).at(-1);
  if (char !== undefined && !cell.row.isDelimiter)
    repair.displaced.push({ char, text: valueOf(cell), reason });
}

/** A three-way merge of a cell with what was written into its other copies, as before a move. */
function mergedValue(home: GridCell, copies: readonly GridCell[], repair: Repair): string {
  const writes = writesOf(home);
  const seen: Version = edit => writes.some(write => after(write)(edit));
  let value = valueOf(home);
  for (const copy of copies) {
    const own = writesOf(copy).filter(edit => edit !== copy.pipe.insertedBy);
    if (copy === home || own.length === 0 || valueOf(copy) === value) continue;
    if (valueOf(copy, seen) === value) value = valueOf(copy);
    else report(copy, 'changed', repair);
  }
  return value;
}

function repairRow(
  row: Row,
  columns: readonly (Char | undefined)[],
  all: readonly GridCell[],
  repair: Repair,
): Set<GridCell> {
  const kept = new Set<GridCell>();
  let at = row.cells.find(({ pipe }) => pipe.isShown)?.pipe.at ?? 0;
  for (const column of columns) {
    const copies = all.filter(cell => cell.column === column);
    const home = copies.find(cell => cell.row === row && cell.pipe.isShown && cell.pipe.at >= at);
    const source = home ?? copies.find(({ pipe }) => pipe.isShown);
    const value = source ? mergedValue(source, copies, repair) : row.isDelimiter ? '---' : '';
    if (home === undefined) {
      repair.insert(at, column === columns.at(-1) ? '|' : `| ${value} `);
      continue;
    }
    kept.add(home);
    // In a table without padding, a new column can land between a cell's letters.
    const end = row.cells.find(({ pipe }) => pipe.isShown && pipe.at > home.pipe.at)?.pipe.at ?? Infinity;
    const [content, words] = [shownOf(home.content), wordsOf(home)];
    at = (charsOf(home).findLast(char => char.at < end)?.at ?? at) + 1;
    if (value === valueOf(home) && words.every(char => char.at < end)) continue;
    const [from, to] = [words[0]?.at ?? home.pipe.at + 2, words.at(-1)?.at ?? 0];
    repair.delete(content.filter(char => from <= char.at && char.at <= to));
    repair.insert(Math.min(from, at), value);
  }
  return kept;
}

function repairTable(
  head: Row,
  rows: readonly Row[],
  shownAt: ReadonlyMap<number, Char>,
  repair: Repair,
): void {
  if (rows.some(row => row.isDelimiter && row.isRagged)) return;
  const columns = [...new Set(head.cells.filter(({ pipe }) => pipe.isShown).map(({ column }) => column))];
  const isGone = head.isDeleted || columns.length < 2;
  const headings = new Set(
    head.cells.filter(({ pipe, column }) => pipe !== column).map(({ pipe }) => pipe.insertedBy),
  );
  const isMovedCopy = ({ pipe, row }: GridCell): boolean =>
    row.origin !== row || headings.has(pipe.insertedBy);
  const copiesOf = new Map<Row, Row[]>();
  for (const row of rows) copiesOf.set(row.origin, [...(copiesOf.get(row.origin) ?? []), row]);
  // Someone may have begun a paragraph below the table while its last row was added.
  let end = head.cells[0]?.pipe.at ?? 0;
  while (shownAt.has(end) && (shownAt.get(end)?.text !== '\n' || shownAt.get(end + 1)?.text === '|')) end++;
  const gap = shownAt.get(end)?.insertedBy;
  const isCutOff = ({ cells }: Row): boolean =>
    gap !== undefined &&
    cells.every(({ pipe: { at, insertedBy } }) => at > end && insertedBy && !after(gap)(insertedBy));

  for (const copies of copiesOf.values()) {
    if (copies.some(row => row.isRagged && !row.isDeleted)) continue;
    const all = copies.flatMap(({ cells }) => cells);
    const home = isGone ? undefined : copies.find(row => !row.isDeleted);
    const isRewritten = home !== undefined && isCutOff(home);
    if (isRewritten) repair.insert(end, `\n${textOf(home.cells.flatMap(charsOf))}`);
    const kept = home === undefined || isRewritten ? new Set() : repairRow(home, columns, all, repair);
    for (const cell of all.filter(one => !kept.has(one))) {
      repair.delete(charsOf(cell));
      const isWritten = !isMovedCopy(cell) || writesOf(cell).length > 1;
      if (isWritten && (home === undefined || !columns.includes(cell.column)))
        report(cell, 'deleted', repair);
    }
    for (const row of copies.filter(one => !one.isDeleted && (one !== home || isRewritten))) {
      const lineBreak = shownAt.get((row.cells[0]?.pipe.at ?? 0) - 1);
      if (lineBreak?.text === '\n') repair.delete([lineBreak]);
    }
  }
}

export function repairTables(chars: readonly Char[], repair: Repair): void {
  const rows = gridOf(chars);
  const shownAt = new Map(rows.length === 0 ? [] : shownOf(chars).map(char => [char.at, char]));
  for (const head of rows.filter(row => row.head === row))
    repairTable(
      head,
      rows.filter(row => row.head === head),
      shownAt,
      repair,
    );
}
