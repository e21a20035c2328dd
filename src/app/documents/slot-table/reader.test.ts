import { expect, test } from 'vitest';
import writeXlsxFile from 'write-excel-file/universal-single-thread';
import { readExcel } from '../../import/formats/excel.ts';
import { readCalendar } from '../dates/icalendar.ts';
import { readText, rowsOfFile } from '../list.ts';
import type { Layout } from '../table-layout.ts';
import { cardReader } from '../table-reader.ts';
import { slotReader } from './reader.ts';

function read(text: string, chosen: Partial<Layout> = {}) {
  const reader = slotReader('bookings', 'Europe/London');
  const { rows } = rowsOfFile(text);
  const layout = { ...reader.guess(rows), ...chosen };
  const { items, remarks, questions } = reader.review!(rows, layout);
  return {
    slots: items.map(({ title, places }) => `${title} × ${String(places ?? 1)}`),
    said: [...questions.map(question => question.text), ...remarks].join(' '),
    isEvident: reader.isEvident(rows, layout),
  };
}

const head = 'Shift;Date;Start;End;Places';
const cake = 'Cake, Sat 19 Jun 2038, 14:00–16:00 (London) × 3';
const evident = { slots: [cake], said: '', isEvident: true };

test.each([
  '2038-06-19',
  '19.6.2038',
  '19. 06. 2038',
  '19/06/38',
  '6/19/2038',
  '19-Jun-38',
  '20380619',
  'Saturday, June 19, 2038',
  'Sat 19th June 2038',
  '19. Juni 2038',
  '19 juin 2038',
  '2038年6月19日',
  '2038-06-19 00:00:00',
])('reads the date %s', date => {
  expect(read(`${head}\nCake;${date};14:00;16:00;3`)).toEqual(evident);
});

test.each([
  '14:00:00;16:00:00',
  '2:00 PM;4:00 PM',
  '2;4 p.m.',
  '14.00;16.00',
  '14 Uhr;16 Uhr',
  '14h00;16h00',
  '1400;1600',
  '14;16',
  '14:00 – 16:00;',
])('reads the hours %s', hours => {
  expect(read(`${head}\nCake;2038-06-19;${hours};3`)).toEqual(evident);
});

test.each([
  'Shift,Date,Start,End,Places\r\nCake,2038-06-19,14:00,16:00,3.0',
  'Plätze\tDatum\tVon\tBis\tSchicht\n3\t19.06.2038\t14:00\t16:00\tCake',
  'Subject,Start Date,Start Time,End Date,End Time,Seats\nCake,6/19/2038,2:00 PM,6/19/2038,4:00 PM,3',
  'title|start_time|end_time|places\nCake|2038-06-19T14:00|2038-06-19T16:00|3',
  'What,When,Spots\nCake,19 June 2038 2-4pm,3',
])('maps the columns of %j', text => {
  expect(read(text)).toEqual(evident);
});

test('a title above the header, or no header, needs the preview', () => {
  const titled = `Summer fair\n\n${head}\nCake;2038-06-19;14:00;16:00;3`;
  expect(read(titled)).toEqual({ ...evident, isEvident: false });
  expect(readText(titled)).toEqual(rowsOfFile(titled));
  expect(read('19 June 2038\tCake\t14:00\t16:00\t3')).toEqual({
    slots: [cake.replace('× 3', '× 1')],
    said: 'Columns left out: “column 5”.',
    isEvident: false,
  });
});

test.each([
  ['d-mmm', 'h:mm AM/PM'],
  ['mm/dd/yy', 'h:mm:ss'],
  ['dddd, d. mmmm', 'h" Uhr"'],
])('Excel’s dates are read by value, also as %s and %s', async (day, time) => {
  const number = (value: number, format: string) => ({ value, format, type: Number });
  const row = [
    { value: 'Cake', type: String },
    number(50_575, day),
    number(0.583333333, time),
    number(16 / 24, time),
    number(3, '0'),
  ];
  const data = [head.split(';').map(value => ({ value, type: String })), row];
  const file = await writeXlsxFile([{ sheet: 'Shifts', data }]).toBlob();
  const [sheet] = await readExcel(new Uint8Array(await file.arrayBuffer()));
  expect(read(sheet!.csv)).toEqual(evident);
});

test('columns that are not mapped are named, and join no title', () => {
  expect(read(`Name;Day;${head};Phone;Notes\nMia;Sat;Cake;2038-06-19;14:00;16:00;3;0770;owes us`)).toEqual({
    slots: [cake],
    said: 'Columns left out: “Name”, “Day”, “Phone”, “Notes”.',
    isEvident: false,
  });
  expect(read('Date;Contact\n2038-06-19;Mia').slots).toEqual(['Sat 19 Jun 2038 × 1']);
  expect(read('Slot;Contact\nKayak;Bo\n;Mia').slots).toEqual(['Kayak × 1']);
});

test('a table with only a header is reported', () => {
  expect(read(head).said).toContain('no rows below');
});

test('the user is asked about ambiguous values', () => {
  const text = `${head}\nCake;3/4/2038;2:00;4:00;3`;
  expect(read(text)).toMatchObject({ slots: [], isEvident: false });
  expect(read(text, { order: 'month-first', half: 'pm' })).toMatchObject({
    slots: ['Cake, Thu 4 Mar 2038, 14:00–16:00 (London) × 3'],
    said: 'What does 3/4/2038 mean? When is 2:00-4:00?',
  });
});

test.each([
  ['Tea;31/6/2038;14:00;16:00;1', '“31/6/2038” is not a date'],
  ['Tea;6/20/2038;14:00;16:00;1', '“6/20/2038” is not a date'],
  ['Tea;50575;14:00;16:00;1', '“50575” is not a date'],
  ['Tea;19 June 2038 ask Mia;14:00;16:00;1', 'is not a date'],
  ['Tea;Mon 19 June 2038;14:00;16:00;1', 'Saturday'],
  ['Tea;;14:00;16:00;1', 'It has no date'],
  ['Tea;19/6/2038;14:00;late;1', '“late” is not a time'],
  ['Tea;19/6/2038;25:00;26:00;1', '“25:00-26:00” is not a time'],
  ['Tea;19/6/2038;;16:00;1', 'no start'],
  ['Tea;19/6/2038;14:00;16:00;some', '“some” is not a number'],
  ['Cake;19/6/2038;14:00;16:00;1', 'as row 2'],
])('the row %s is left out, with the cause', (row, cause) => {
  const { said, ...rest } = read(`${head}\nCake;19/6/2038;14:00;16:00;3\n${row}`);
  expect(rest).toEqual({ slots: [cake], isEvident: false });
  expect(said).toMatch(new RegExp(`^Row 3 is left out.*${cause}`));
});

test('a night shift ends the next day, and a plan without dates keeps its days and hours as words', () => {
  expect(read(`${head}\nWatch;2038-06-19;20:00;10:00;1`).slots).toEqual([
    'Watch, Sat 19 Jun 2038, 20:00 to Sun 20 Jun 2038, 10:00 (London) × 1',
  ]);
  expect(read('Job;Day;From;To\nTill;Monday;9:00;12:00').slots).toEqual(['Till, Monday, 9:00–12:00 × 1']);
});

test.each([
  ['Name,Phone\nMia,0770', false],
  ['Task,Status\nPaint,Doing', true],
])('%j becomes cards without a preview: %s', (text, isEvident) => {
  const { rows } = rowsOfFile(text);
  expect(cardReader().isEvident(rows, cardReader().guess(rows))).toBe(isEvident);
});

test('a calendar’s venue follows the name, also where one date of a series has another', () => {
  const event = (lines: string) => `BEGIN:VEVENT\nUID:1\n${lines}\nEND:VEVENT\n`;
  const text =
    event(
      'DTSTART:20380619T100000Z\nRRULE:FREQ=DAILY;COUNT=2\nSUMMARY:Choir\nLOCATION;ALTREP="cid:a":Hall\\nMill Road\\, 3',
    ) + event('RECURRENCE-ID:20380620T100000Z\nDTSTART:20380620T100000Z\nLOCATION:Church');
  expect(readCalendar(text, 'UTC', '2038-06-01').dates.map(({ label }) => label)).toEqual([
    'Choir (Hall, Mill Road, 3)',
    'Choir (Church)',
  ]);
});
