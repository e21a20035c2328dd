/** Copies, pastes and clears ranges of cells. Other programs get tab-separated text, as spreadsheets write it. */
import Papa from 'papaparse';
import { keyOf } from '../../../../base/values.ts';
import type { Value } from '../../../../crdt/value.ts';
import { formulaStart } from '../../../../workspace/export/csv.ts';
import { cellAs, decodeCell, encodeCell, type CellValue } from '../../../../workspace/model/cells.ts';
import { together } from '../../../../workspace/model/edits.ts';
import { listOf, valuesOf } from '../../json-values.ts';
import { rowsMax } from '../../list.ts';
import { withoutFormulaGuard } from '../../table-rows.ts';
import { textToEdit } from '../../cell-text.ts';
import { asStored, peopleToChoose } from '../people-to-choose.ts';
import { accepts, cellOf, type TableField } from '../table-field.ts';
import { addRow, type ShownTable } from './shown-table.ts';
import { typedValue } from './typed-value.ts';

/** Indexes among the shown rows and fields. */
export interface Position {
  readonly row: number;
  readonly column: number;
}
/** Both corners belong to it. */
export interface Range {
  readonly from: Position;
  readonly to: Position;
}

export const rangeBetween = (a: Position, b: Position): Range => ({
  from: { row: Math.min(a.row, b.row), column: Math.min(a.column, b.column) },
  to: { row: Math.max(a.row, b.row), column: Math.max(a.column, b.column) },
});

export const isIn = ({ from, to }: Range, { row, column }: Position): boolean =>
  row >= from.row && row <= to.row && column >= from.column && column <= to.column;

/** Has the values themselves, since text cannot hold a photo or tell two people of one name apart. */
const ownType = 'application/x-peerloom-cells';

export function copyRange(
  { rows, fields, editing }: ShownTable,
  { from, to }: Range,
  data: DataTransfer,
): void {
  const copied = fields.slice(from.column, to.column + 1);
  const values = rows.shown
    .slice(from.row, to.row + 1)
    .map(({ id }) => copied.map(field => cellOf(field, id)?.value));
  const textOf = (value: CellValue | undefined): string => {
    const text = textToEdit(value);
    return typeof value !== 'number' && formulaStart.test(text) ? `'${text}` : text;
  };
  data.setData(
    'text/plain',
    Papa.unparse(
      values.map(row => row.map(textOf)),
      { delimiter: '\t', newline: '\n' },
    ),
  );
  const cells = values.map(row => row.map(encodeCell));
  data.setData(ownType, JSON.stringify({ space: editing.session.spaceId, cells }));
}

/** Empty lines are rows too. A quote that does not enclose its cell is text. */
export function cellsOfText(text: string): string[][] {
  const lines = text.replace(/\r\n?/g, '\n').replace(/\n$/, '');
  const { data, errors } = Papa.parse<string[]>(lines, { delimiter: '\t', newline: '\n' });
  const rows =
    errors.length === 0 && data.length > 0 ? data : lines.split('\n').map(line => line.split('\t'));
  return rows.map(row => row.map(withoutFormulaGuard));
}

/** A value for whichever field it lands in. */
type Pasted = (field: TableField) => CellValue | undefined;

function pastedIn({ editing: { session }, directory }: ShownTable, data: DataTransfer): Pasted[][] {
  const people = peopleToChoose(session, directory).map(person => asStored(person, directory));
  const own = valuesOf(JSON.parse(data.getData(ownType) || '{}'));
  // Another space has neither the photos nor the people.
  const stored = own.space === session.spaceId ? listOf(own.cells) : [];
  return cellsOfText(data.getData('text/plain')).map((texts, row) =>
    texts.map((text, column) => field => {
      const value = decodeCell(listOf(stored[row])[column] as Value | undefined, directory);
      const isKept = typeof value === 'object' && (field.type === 'file' || field.type === 'person');
      return isKept && cellAs(field.type, value)?.fits === true ? value : typedValue(field, text, people);
    }),
  );
}

export interface Filled {
  /** The keys of the rows that were written, added ones included. */
  readonly rows: readonly string[];
  readonly width: number;
  /** How many values no cell could take. */
  readonly refused: number;
}

/** As one undo step. Rows below the last are added. */
function fill(table: ShownTable, from: Position, values: readonly (readonly Pasted[])[]): Filled {
  const { editing, fields } = table;
  const targets = table.rows.shown.slice(from.row, from.row + values.length);
  const rows: string[] = [];
  let [refused, width] = [0, 0];
  editing.asOneStep(() => {
    for (const [at, row] of values.entries()) {
      const cells = row.flatMap((valueFor, column) => {
        const field = fields[from.column + column];
        const value = valueFor(field ?? (fields[0] as TableField));
        if (field !== undefined && accepts(field, value)) return [[field, value] as const];
        if (value !== undefined) refused++;
        return [];
      });
      width = Math.max(width, row.length);
      const card = targets[at]?.id;
      if (card !== undefined)
        editing.apply(together(cells.flatMap(([field, value]) => field.write?.(card, value) ?? [])));
      const written =
        card ?? (cells.some(([, value]) => value !== undefined) ? addRow(editing, cells) : undefined);
      if (written !== undefined) rows.push(keyOf(written));
    }
  });
  return { rows, width: Math.min(width, fields.length - from.column), refused };
}

const repeated = ({ from, to }: Range, value: Pasted): Pasted[][] =>
  Array.from({ length: to.row - from.row + 1 }, () => Array<Pasted>(to.column - from.column + 1).fill(value));

/** One value fills the whole range. More begin at its corner. Undefined if there are more than `rowsMax` rows. */
export function pasteRange(table: ShownTable, range: Range, data: DataTransfer): Filled | undefined {
  const values = pastedIn(table, data);
  const [only] = values.length === 1 && values[0]?.length === 1 ? values[0] : [];
  if (values.length > rowsMax) return undefined;
  return fill(table, range.from, only === undefined ? values : repeated(range, only));
}

export const clearRange = (table: ShownTable, range: Range): void =>
  void fill(
    table,
    range.from,
    repeated(range, () => undefined),
  );
