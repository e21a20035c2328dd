/** What a table's other columns become, and what goes out again. */
import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { csvOf } from '../../workspace/export/csv.ts';
import { localMoment } from '../../ui/today.ts';
import { sheetOf } from '../export/page-table.ts';
import { fieldColumnOf } from './field-columns.ts';
import { rowsOfFile } from './list.ts';
import { workbookOf } from './spreadsheets.ts';
import type { Layout } from './table-layout.ts';
import { cardReader } from './table-reader.ts';

test.for([
  [['1', '1,240', '-3.5'], 'number', [1, 1240, -3.5]],
  [['1.240', '3,5', '−2'], 'number', [1240, 3.5, -2]],
  [['1 240', "1'000", '0.125'], 'number', [1240, 1000, 0.125]],
  [['123456789012345'], 'number', [123_456_789_012_345]],
  [['10115', '01067'], 'text', ['10115', '01067']],
  [['12', '1234567890123456'], 'text', ['12', '1234567890123456']],
  [['+4917012345678', '12'], 'text', ['+4917012345678', '12']],
  [['1.1', '1.10', '1.2'], 'text', ['1.1', '1.10', '1.2']],
  [['10²', '12E3'], 'text', ['10²', '12E3']],
  [['2027-01-08', '2027-01-08T15:27:00'], 'date', ['2027-01-08', '2027-01-08 15:27']],
  [['08.01.2027 15:27:09', '8. Januar 2027, 9:05 Uhr'], 'date', ['2027-01-08 15:27:09', '2027-01-08 09:05']],
  [['1/8/2027 3:27 PM', '1/13/2027 12:05 AM'], 'date', ['2027-01-08 15:27', '2027-01-13 00:05']],
  [['13/01/85', '08-Jan-27'], 'date', ['1985-01-13', '2027-01-08']],
  [['2027-01-08T15:27+01:00'], 'date', [localMoment(Date.parse('2027-01-08T14:27Z'))]],
  [['TRUE', 'FALSE'], 'checkbox', [true, undefined]],
  [['x', 'y'], 'text', ['x', 'y']],
  [['N', 'N'], 'choice', ['N', 'N']],
] as const)('%j become %s', ([cells, type, values]) => {
  const { field, read, doubt } = fieldColumnOf('Name', cells);
  expect([field.type, cells.map(read), doubt]).toEqual([type, values, undefined]);
});

test.for([
  [['1.234', '12'], 'comma', [1234, 12]],
  [['1,234'], 'comma', [1.234]],
  [['3/4/2027'], 'month-first', ['2027-03-04']],
  [['13/4/2027', '4/13/2027'], 'day-first', ['2027-04-13', '4/13/2027']],
  [['7', '12', 'about 50'], 'point', [7, 12, 'about 50']],
  [['1.2.10'], 'day-first', ['2010-02-01']],
] as const)('%j stay text until the person answers %s', ([cells, answer, values]) => {
  const { field, doubt } = fieldColumnOf('Name', cells);
  expect([field.type, doubt?.readings]).toEqual(['text', expect.arrayContaining([answer])]);
  expect(cells.map(fieldColumnOf('Name', cells, { answer }).read)).toEqual(values);
});

function imported(text: string, change: Partial<Layout> = {}, reader = cardReader()) {
  const table = rowsOfFile(text);
  const { form, items } = reader.read(table, { ...reader.guess(table.rows), ...change });
  return [
    [form?.titleName, ...(form?.fields.map(({ name, type }) => `${name}: ${type}`) ?? [])],
    ...items.map(({ title, cells }) => [title, ...(form?.fields.map(({ id }) => cells?.[id]) ?? [])]),
  ];
}

test.for([
  'Species,When,Count,Ringed,Postcode,Remarks\nCurlew,2027-01-13 08:24,1240.5,yes,01067,left leg\nCurlew,2027-01-08,7,,10115,one flock\n',
  '\ufeffSpecies;When;Count;Ringed;Postcode;Remarks\r\nCurlew;13.01.2027 08:24;1.240,5;WAHR;01067;left leg\r\nCurlew;08.01.2027;7;FALSCH;10115;one flock\r\n;;;;;\r\n',
  'Estuary\nSpecies\tWhen\tCount\tRinged\tPostcode\tRemarks\nCurlew\t1/13/27 8:24 AM\t1,240.50\tx\t01067\tleft leg\nCurlew\t1/8/27\t 7 \t\t10115\tone flock\nTotal\t\t1,247.50',
])('files as people save them give the same records: %j', text => {
  expect(imported(text)).toEqual([
    ['Species', 'When: date', 'Count: number', 'Ringed: checkbox', 'Postcode: text', 'Remarks: text'],
    ['Curlew', '2027-01-13 08:24', 1240.5, true, '01067', 'left leg'],
    ['Curlew', '2027-01-08', 7, undefined, '10115', 'one flock'],
  ]);
});

test('the preview says what it will make, and asks what the cells leave open, unless a workbook settles it', () => {
  const { rows } = rowsOfFile('Name;Weight\nRope;1.234');
  const reader = cardReader();
  const layout = reader.guess(rows);
  expect(reader.review?.(rows, layout).questions).toMatchObject([{ key: 1, choices: { '': 'Choose…' } }]);
  expect(reader.review?.(rows, { ...layout, readings: { 1: 'comma' } }).remarks).toEqual([
    'Fields: Weight (Number).',
  ]);
  expect(imported('Name;Weight\nRope;1.234', {}, cardReader({ decimalMark: '.' }))[1]).toEqual([
    'Rope',
    1.234,
  ]);
});

test('a page’s table goes out typed, and people’s text stays text', async () => {
  const sheet = sheetOf('Costs', [
    ['What', 'Cost', 'When', 'Paid', 'Postcode'],
    ['=1+1', '-1,240.5', '13.01.2027', 'yes', '01067'],
  ]);
  expect(csvOf(sheet)).toBe(`What,Cost,When,Paid,Postcode\r\n"'=1+1",-1240.5,2027-01-13,yes,01067\r\n`);
  const files = unzipSync(await (await workbookOf([sheet])).bytes());
  const row = new DOMParser()
    .parseFromString(strFromU8(files['xl/worksheets/sheet1.xml']!), 'text/xml')
    .querySelectorAll('row')[1]!;
  expect(
    [...row.children].map(cell =>
      cell.getAttribute('t') === 's' ? 'text' : `${cell.getAttribute('t') ?? 'n'} ${cell.textContent}`,
    ),
  ).toEqual(['text', 'n -1240.5', 'n 46400', 'b 1', 'text']);
});
