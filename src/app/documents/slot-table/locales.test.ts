/** One plan of shifts, as a spreadsheet of each locale saves it. */
import { describe, expect, test } from 'vitest';
import writeXlsxFile from 'write-excel-file/universal-single-thread';
import { readExcel } from '../../import/formats/excel.ts';
import { locales, messageIn } from '../dates/phrases/locales.testing.ts';
import { rowsOfFile } from '../list.ts';
import type { Layout } from '../table-layout.ts';
import { slotReader } from './reader.ts';

const hourMs = 3_600_000;
const shifts = [
  { name: 'Café', startMs: Date.UTC(2038, 2, 4, 7, 30), hours: 2, places: 3 },
  { name: 'Grill', startMs: Date.UTC(2038, 8, 11, 11, 15), hours: 2.5, places: 2 },
  { name: 'Bar', startMs: Date.UTC(2038, 6, 24, 22), hours: 4, places: 1 },
].map(shift => ({ ...shift, endMs: shift.startMs + shift.hours * hourMs }));
const expected = shifts.map(({ name, startMs, endMs, places }) => [name, startMs, endMs, places]);

function read(csv: string, chosen: Partial<Layout> = {}) {
  const reader = slotReader('bookings', 'UTC');
  const { rows } = rowsOfFile(csv);
  const { items, remarks, questions } = reader.review!(rows, { ...reader.guess(rows), ...chosen });
  return {
    slots: items.map(({ when, places }) => [when?.label, when?.startMs, when?.endMs, places]),
    said: [...questions.map(({ text }) => text), ...remarks].join(' '),
  };
}

describe.each(locales)('[DATE1] shifts saved in %s', locale => {
  const head = ['title', 'date', 'start', 'end', 'places'].map(role =>
    messageIn(locale, `slotTable.roles.${role}`),
  );
  const written = (atMs: number, options: Intl.DateTimeFormatOptions): string =>
    new Date(atMs).toLocaleString(locale, { ...options, timeZone: 'UTC' });
  // Excel separates by semicolons where the comma is the decimal sign.
  const separator = (0.5).toLocaleString(locale).includes(',') ? ';' : ',';
  const csvOf = (rows: readonly (readonly string[])[]): string =>
    rows
      .map(row => row.map(cell => (cell.includes(separator) ? `"${cell}"` : cell)).join(separator))
      .join('\r\n');
  const rowsIn = (
    dateStyle: 'short' | 'medium' | 'long' | 'full',
    timeStyle: 'short' | 'medium',
  ): string[][] =>
    shifts.map(({ name, startMs, endMs, places }) => [
      name,
      written(startMs, { dateStyle }),
      written(startMs, { timeStyle }),
      written(endMs, { timeStyle }),
      String(places),
    ]);

  test('as CSV give the same slots, in each style of date and time', { tags: 'rest' }, () => {
    for (const dateStyle of ['short', 'medium', 'long', 'full'] as const)
      for (const timeStyle of ['short', 'medium'] as const) {
        const csv = csvOf([head, ...rowsIn(dateStyle, timeStyle)]);
        expect(read(csv).slots, csv).toEqual(expected);
      }
    const moments = shifts.map(({ name, startMs, endMs, places }) => [
      name,
      written(startMs, {}),
      written(endMs, {}),
      String(places),
    ]);
    expect(read(csvOf([head.toSpliced(1, 1), ...moments])).slots).toEqual(expected);
  });

  test('as CSV without a day above 12 give the same slots, or a question that names the date', () => {
    const rows = rowsIn('short', 'short').slice(0, 2);
    const { slots, said } = read(csvOf([head, ...rows]));
    const date = rows[0]![1]!;
    if (date.includes('/'))
      expect([slots, said]).toEqual([[], expect.stringContaining(`What does ${date} mean?`)]);
    const order = locale === 'en-US' ? 'month-first' : 'day-first';
    expect(read(csvOf([head, ...rows]), date.includes('/') ? { order } : {}).slots).toEqual(
      expected.slice(0, 2),
    );
  });

  test(
    'as a workbook give the same slots, whether its cells are values or text',
    { tags: 'rest' },
    async () => {
      const formats = {
        en: [locale === 'en-US' ? 'm/d/yy' : 'dd/mm/yyyy', 'h:mm AM/PM'],
        de: ['[$-407]dddd\\,\\ d\\.\\ mmmm\\ yyyy', 'hh:mm\\ "Uhr"'],
        fr: ['[$-40C]d\\-mmm\\-yy;@', 'h" h "mm;@'],
        es: ['[$-C0A]d\\ "de"\\ mmmm\\ "de"\\ yyyy;@', '[$-80A]hh:mm:ss\\ AM/PM;@'],
      }[locale.slice(0, 2)]!;
      const text = (value: string) => ({ value, type: String });
      const number = (value: number, format = '0') => ({ value, format, type: Number });
      const serial = (atMs: number): number => (atMs - Date.UTC(1899, 11, 30)) / (24 * hourMs);
      const values = shifts.map(({ name, startMs, endMs, places }) => [
        text(name),
        number(Math.floor(serial(startMs)), formats[0]),
        ...[startMs, endMs].map(atMs => number(serial(atMs) % 1, formats[1])),
        number(places),
      ]);
      for (const body of [values, rowsIn('medium', 'short').map(row => row.map(text))]) {
        const sheets = [
          { sheet: 'Shifts', data: [head.map(text), ...body], columns: [{ width: 9 }], stickyRowsCount: 1 },
        ];
        const file = await writeXlsxFile(sheets).toBlob();
        const [sheet] = await readExcel(new Uint8Array(await file.arrayBuffer()));
        expect(read(sheet!.csv).slots, sheet!.csv).toEqual(expected);
      }
    },
  );
});
