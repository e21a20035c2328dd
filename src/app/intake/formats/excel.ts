/** The sheets of Excel's `.xlsx` as CSV, by read-excel-file. From there they go the way of CSV. */
import readWorkbook from 'read-excel-file/universal';
import Papa from 'papaparse';
import { columnsMax, rowsMax } from '../../documents/list.ts';
import { Refusal } from '../member.ts';
import { openOfficeFile } from './office.ts';

const rowsOfExcel = 2 ** 20;
const columnNumber = (letters: string): number =>
  letters.split('').reduce((number, letter) => 26 * number + letter.charCodeAt(0) - 64, 0);

/** The library fills the whole rectangle up to the last cell, so one far cell could exhaust the memory. */
function isTooLarge(sheet: string): boolean {
  for (const [tag, letters = '', row = ''] of sheet.matchAll(
    /<(?:\w+:)?(?:c|row)\s[^<>]*?\br=["']([A-Z]*)(\d+)["'][^<>]*>/g,
  )) {
    const hasValue = letters !== '' && !tag.endsWith('/>');
    if (Number(row) > (hasValue ? 2 * rowsMax : rowsOfExcel)) return true;
    if (hasValue && columnNumber(letters) > columnsMax) return true;
  }
  return false;
}

function textOf(cell: unknown): string {
  // Excel shows 15 digits, and stores 0.1 + 0.2 with 17.
  if (typeof cell === 'number') return String(Number(cell.toPrecision(15)));
  if (typeof cell === 'boolean') return cell ? 'TRUE' : 'FALSE';
  if (!(cell instanceof Date)) return typeof cell === 'string' ? cell : '';
  // A workbook has no time zones: the library returns its wall time as UTC.
  const ms = Math.round(cell.getTime() / 1000) * 1000;
  const [day = '', clock = ''] = new Date(ms).toISOString().split(/[T.]/);
  const time = clock.replace(/:00$/, '');
  // A time or a duration counts from the end of 1899.
  const hours = Math.floor((ms - Date.UTC(1899, 11, 30)) / 3_600_000);
  if (day < '1900-03') return String(hours).padStart(2, '0') + time.slice(2);
  return time === '00:00' ? day : `${day} ${time}`;
}

/** The indexes of the cell styles that show a number as a percentage. */
function percentStyles(styles: string): Set<string> {
  const idOf = (tag: string): string | undefined => /\bnumFmtId="(\d+)"/.exec(tag)?.[1];
  // A percent sign in quotes or after a backslash is only text.
  const custom = (styles.match(/<(?:\w+:)?numFmt\s[^<]*/g) ?? []).filter(tag =>
    tag.replace(/&quot;.*?&quot;|\\./g, '').includes('%'),
  );
  const formats = new Set(['9', '10', ...custom.map(idOf)]);
  const cells = styles.split(/<\/?(?:\w+:)?cellXfs\b/)[1]?.match(/<(?:\w+:)?xf\b[^<>]*/g) ?? [];
  return new Set(cells.flatMap((tag, at) => (formats.has(idOf(tag) ?? '0') ? [String(at)] : [])));
}

/** The library knows no number formats but dates, so percentages reach it as text cells. */
const withPercentages = (sheet: string, styles: ReadonlySet<string>): string =>
  sheet.replace(
    /(<(?:\w+:)?c\s[^<>/]*)(>\s*(?:<(?:\w+:)?f\b[^<>]*>(?:[^<>]*<\/(?:\w+:)?f>)?\s*)?<(?:\w+:)?v>)([-+.\dEe]+)(?=<)/g,
    (cell, tag: string, between: string, value: string) =>
      styles.has(/\ss="(\d+)"/.exec(tag)?.[1] ?? '0') && !/\st="(?!n")/.test(tag)
        ? `${tag.replace(/\st="n"/, '')} t="str"${between}${textOf(100 * Number(value))}%`
        : cell,
  );

/** Without empty sheets. */
export async function readExcel(bytes: Uint8Array<ArrayBuffer>): Promise<{ name: string; csv: string }[]> {
  const { zip, xml } = await openOfficeFile(bytes);
  if (xml(/\.xml$/).some(part => part.includes('sheetData') && isTooLarge(part)))
    throw new Refusal('too-many-rows');
  const styles = percentStyles(xml(/^xl\/styles\.xml$/).join(''));
  const workbook =
    styles.size === 0 ? zip() : zip(/^xl\/worksheets\/[^/]+\.xml$/, sheet => withPercentages(sheet, styles));
  return (await readWorkbook(workbook.buffer))
    .filter(({ data }) => data.length > 0)
    .map(({ sheet, data }) => ({
      name: sheet,
      csv: `sep=,\n${Papa.unparse(data.map(row => row.map(textOf)))}`,
    }));
}
