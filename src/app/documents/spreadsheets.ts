/**
 * Exports tables as an Excel workbook or as CSV. User text never becomes a formula: a workbook declares each
 * cell's type, and in CSV a leading character keeps a spreadsheet from evaluating it.
 */
// The usual entry packs larger sheets in a Worker made of text, which our policy refuses.
import writeXlsxFile, { type Cell as SheetCell } from 'write-excel-file/universal-single-thread';
import { textOf, type Cell, type Table, type WallDate } from '../../workspace/export/tables.ts';

// Both formats load as one chunk.
export { csvOf } from '../../workspace/export/csv.ts';

/** Excel's limit for a worksheet's name. */
const nameMax = 31;
/** Excel's limit for a cell. */
const unitsMax = 32_767;
const widthMax = 60;

/** In English, like the headings of an export. */
const cutMark = ' [Cut: a cell holds 32,767 characters. The CSV export has all of it.]';

const fitted = (text: string): string =>
  text.length <= unitsMax ? text : text.slice(0, unitsMax - cutMark.length) + cutMark;

/** A workbook has no time zones: people read the time of their own clock. */
const localTime = (date: Date): Date => new Date(date.getTime() - date.getTimezoneOffset() * 60_000);

/** Excel has no earlier dates, and miscounts the first two months of 1900. */
const firstDay = '1900-03-01';

function dateCell({ wallDate }: WallDate): SheetCell {
  if (wallDate < firstDay) return cellOf(wallDate);
  const [day = '', time = '00:00'] = wallDate.split(' ');
  const format = 'yyyy-mm-dd hh:mm:ss'.slice(0, wallDate.length);
  return { value: new Date(`${day}T${time}Z`), type: Date, format, alignVertical: 'top' };
}

function cellOf(cell: Cell): SheetCell {
  if (cell === undefined) return null;
  if (cell instanceof Date)
    return { value: localTime(cell), type: Date, format: 'yyyy-mm-dd hh:mm', alignVertical: 'top' };
  if (typeof cell === 'object') return dateCell(cell);
  if (cell === true) return { value: true, type: Boolean, alignVertical: 'top' };
  if (typeof cell === 'number') return { value: cell, type: Number, alignVertical: 'top' };
  // The cell stays text even after it is edited in Excel.
  return { value: fitted(cell), type: String, format: '@', wrap: true, alignVertical: 'top' };
}

/** As wide as its longest line, within reason. */
function widthOf(cells: readonly Cell[]): number {
  const lengths = cells.flatMap(cell =>
    cell instanceof Date
      ? [16]
      : textOf(cell)
          .split('\n')
          .map(line => line.length),
  );
  return Math.min(widthMax, lengths.reduce((most, length) => Math.max(most, length), 6) + 2);
}

/** Worksheet names must be unique, and may not contain certain characters. */
function freeName(name: string, taken: Set<string>): string {
  const plain =
    name
      .replace(/[[\]/\\:*?\s]+/g, ' ')
      .replace(/ ,/g, ',')
      .replace(/^['\s]+|['\s]+$/g, '') || 'Sheet';
  for (let n = 1; ; n++) {
    const end = n === 1 ? '' : ` ${String(n)}`;
    const free =
      plain
        .slice(0, nameMax - end.length)
        .replace(/[\ud800-\udbff]$/, '')
        .trimEnd() + end;
    if (taken.has(free.toLowerCase())) continue;
    taken.add(free.toLowerCase());
    return free;
  }
}

export function workbookOf(tables: readonly Table[]): Promise<Blob> {
  // Excel reserves this name.
  const taken = new Set(['history']);
  const sheets = tables.map(({ name, head, rows }) => ({
    sheet: freeName(name, taken),
    columns: head.map((title, n) => ({ width: widthOf([title, ...rows.map(row => row[n])]) })),
    stickyRowsCount: 1,
    data: [
      head.map((value): SheetCell => ({ value, type: String, fontWeight: 'bold' })),
      ...rows.map(row => row.map(cellOf)),
    ],
  }));
  return writeXlsxFile(sheets).toBlob();
}
