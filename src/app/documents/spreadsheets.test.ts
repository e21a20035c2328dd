import { strFromU8, unzipSync } from 'fflate';
import papaparse from 'papaparse';
import { expect, test } from 'vitest';
import type { Table } from '../../workspace/export/tables.ts';
import { csvOf } from '../../workspace/export/csv.ts';
import { workbookOf } from './spreadsheets.ts';

const hostile = [
  '=1+1',
  '+49 30 1234',
  '-2',
  '@SUM(A1)',
  '\t=1',
  '\r=1',
  "=cmd|'/C calc'!A0\nsecond line",
  '＝1',
];
const table: Table = {
  name: 'Cards: [all]/*',
  head: ['Text', 'Number', 'Date'],
  rows: [
    ...hostile.map(text => [text, 3, undefined]),
    ['0049', 1.5, new Date(2026, 11, 24, 9, 30)],
    ['_x0041_ <b> & "é"\u0001', -2, undefined],
  ],
};

test('in CSV nothing that somebody wrote begins a formula, and all else stays as it was', () => {
  const { data } = papaparse.parse<string[]>(csvOf(table).trimEnd());
  expect(data[0]).toEqual(table.head);
  for (const [n, text] of hostile.entries()) expect(data[n + 1]?.[0]).toBe(`'${text}`);
  expect(data[9]).toEqual(['0049', '1.5', new Date(2026, 11, 24, 9, 30).toISOString()]);
  // A number is no text, and may be below zero.
  expect(data[10]?.[1]).toBe('-2');
});

interface ReadCell {
  readonly type: string;
  readonly value: string;
}
/** The sheets of a workbook as its XML says them, with each letter that it names. */
async function sheetsOf(workbook: Blob): Promise<Record<string, ReadCell[][]>> {
  const files = unzipSync(new Uint8Array(await workbook.arrayBuffer()));
  const xml = (name: string): Document =>
    new DOMParser().parseFromString(strFromU8(files[name] ?? new Uint8Array()), 'text/xml');
  const letters = (text: string): string =>
    text.replace(/_x([\da-f]{4})_/gi, (_all, code: string) => String.fromCharCode(parseInt(code, 16)));
  const strings = [...xml('xl/sharedStrings.xml').querySelectorAll('si')].map(one =>
    letters(one.textContent),
  );
  const names = [...xml('xl/workbook.xml').querySelectorAll('sheet')].map(
    one => one.getAttribute('name') ?? '',
  );
  return Object.fromEntries(
    names.map((name, n) => {
      const sheet = xml(`xl/worksheets/sheet${String(n + 1)}.xml`);
      expect(sheet.querySelector('parsererror, f')).toBeNull();
      const rows = [...sheet.querySelectorAll('row')].map(row =>
        [...row.querySelectorAll('c')].map((cell): ReadCell => {
          const type = cell.getAttribute('t') ?? 'n';
          const value = cell.querySelector('v')?.textContent ?? '';
          return { type, value: type === 's' ? (strings[Number(value)] ?? '') : value };
        }),
      );
      return [name, rows];
    }),
  );
}

test('in a workbook text is text, a number a number, and a date a date of the person’s clock', async () => {
  const sheets = await sheetsOf(await workbookOf([table, table]));
  expect(Object.keys(sheets)).toEqual(['Cards all', 'Cards all 2']);
  const rows = sheets['Cards all'] ?? [];
  for (const [n, text] of hostile.entries())
    expect(rows[n + 1]?.[0]).toEqual({ type: 's', value: text.replace('\r', '\n') });
  expect(rows[9]?.[0]).toEqual({ type: 's', value: '0049' });
  expect(rows[9]?.[1]).toEqual({ type: 'n', value: '1.5' });
  // Days since the end of 1899, as spreadsheets count them.
  const days = Date.UTC(2026, 11, 24, 9, 30) / 86_400_000 + 25_569;
  expect(Number(rows[9]?.[2]?.value)).toBeCloseTo(days, 6);
  expect(rows[10]?.[0]).toEqual({ type: 's', value: '_x0041_ <b> & "é"' });
});

test('a long table is packed without a Worker', { tags: 'slow' }, async () => {
  const words = Array.from({ length: 20_000 }, (_, n) => [`Card ${String(n)} ${'x'.repeat(n % 40)}`]);
  const started: string[] = [];
  const { Worker } = globalThis;
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL) {
      started.push(String(url));
      super(url);
    }
  };
  try {
    const sheets = await sheetsOf(await workbookOf([{ name: 'Long', head: ['Card'], rows: words }]));
    expect(sheets.Long).toHaveLength(20_001);
    expect(started).toEqual([]);
  } finally {
    globalThis.Worker = Worker;
  }
});
