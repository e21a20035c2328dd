import { expect, test } from 'vitest';
import { datedTitle, wallTime } from '../../../base/time-span.ts';
import { parseDates, parseSentence } from './parse.ts';
import { expandSeries } from './series.ts';

const [zone, today] = ['Europe/Berlin', '2027-02-10'];
const read = (...lines: string[]) => parseDates(lines, 'day-first', zone, today);
const sentenceOf = (line: string) => parseSentence(line, { today, zone, order: 'day-first', half: 'pm' });

test.each([
  ['3 Apr 27 18:00', '18:00–19:00'],
  ['3 April 9 to 5', '09:00–17:00'],
  ['3 April 2027 7:30 p.m.', '19:30–20:30'],
  ['April 3 18-20', '18:00–20:00'],
  ['3 April 9-5pm', '09:00–17:00'],
  ['3 April 7pm-9', '19:00–21:00'],
  ['3 April 10 to noon', '10:00–12:00'],
  ['3 April 12-2', '12:00–14:00'],
  ['3 April 8 to midnight', '20:00–00:00'],
  ['18:00 3 April', '18:00–19:00'],
  ['Sa 3. April 19 Uhr', '19:00–20:00'],
  ['samedi 3 avril 19h30', '19:30–20:30'],
  ['3. 4. 2027 9:00', '09:00–10:00'],
  ['Sa 3. 4. 18:00', '18:00–19:00'],
  ['3.4. 18-20 Uhr', '18:00–20:00'],
  ['3 de abril 18:00', '18:00–19:00'],
  ['٣/٤/٢٠٢٧ ١٨:٠٠', '18:00–19:00'],
  ['3 April between 2 and 4pm', '14:00–16:00'],
  ['3 April 22-2', '22:00 to Sun 4 Apr 2027, 02:00'],
  ['3 April 18:00 - 4 April 12:00', '18:00 to Sun 4 Apr 2027, 12:00'],
])('“%s” is %s', (line, hours) => {
  expect(read(line).dates.map(datedTitle)).toEqual([`Sat 3 Apr 2027, ${hours} (Berlin)`]);
});

test.each([
  '3-4 April 2027',
  'April 3–4',
  '3 April to 4 April',
  'April 3 to April 4',
  'April 3 - April 4',
  'April 3 to 4',
])('“%s” is two days', line => {
  expect(read(line).dates.map(datedTitle)).toEqual(['Sat 3 Apr 2027 to Sun 4 Apr 2027']);
});

test('what is not understood is named, and an early hour is asked about', () => {
  const { dates, remarks, ambiguous } = read(
    '3 April at 7',
    '3 April 9:00 EST',
    'Sat 4 April 2027',
    'whenever',
  );
  expect([dates.length, ambiguous?.text]).toEqual([1, 'at 7']);
  expect(remarks.join()).toMatch(/EST.*falls on a Sunday.*whenever/);
  expect(sentenceOf('Every Friday 7-9 until May except holidays')).toMatchObject({
    form: { from: '19:00', to: '21:00', lastDay: '2027-05-31' },
    remarks: [expect.stringContaining('“except holidays”')],
  });
});

test.each([
  ['Every Monday to Friday 18-19 until 15 February', '02-10 02-11 02-12 02-15'],
  ['Every other Monday until March', '02-15 03-01 03-15 03-29'],
  ['Every first Tuesday of the month until April', '03-02 04-06'],
  ['Second Wednesday of every month until April', '02-10 03-10 04-14'],
  ['Monthly on the 1st Tuesday until April', '03-02 04-06'],
  ['The last Friday of the month until March', '02-26 03-26'],
  ['Every last Friday from 1 March until April', '03-26 04-30'],
])('“%s” is %s', (sentence, days) => {
  const { form, remarks } = sentenceOf(sentence)!;
  const found = expandSeries(form).map(({ startMs }) => wallTime(startMs, zone).date.slice(5));
  expect([found.join(' '), remarks]).toEqual([days, []]);
});

test.each(['3 April 9-12 and 14-17', '3 April 9:30–12 & 2pm–5pm'])(
  '[DATE4] the other time in “%s” is named',
  line => {
    expect(() => parseDates([line], 'day-first', 'UTC', '2027-01-01')).toThrow(
      /not understood: “(and 14-17|9:30–12 &)”/,
    );
    expect(sentenceOf(line)?.form).toMatchObject({ label: '', firstDay: '2027-04-03' });
  },
);

test.each([
  ['Court 2 3 April', 'Court 2'],
  ['Court 12 3 April 2027', 'Court 12'],
  ['Platz 2 3. April', 'Platz 2'],
  ['Salle 2 3 avril', 'Salle 2'],
  ['Court 2 3/4/2027', 'Court 2'],
  ['Court 2 Sat 3 April', 'Court 2'],
  ['Court 2 April 3, 2027', 'Court 2'],
  ['3 April 28 people', '28 people'],
  ['3 April, 40 seats', '40 seats'],
  ['3 April 100 seats', '100 seats'],
  ['3 April 5000 m', '5000 m'],
  ['3. April 30 Plätze', '30 Plätze'],
  ['April 3, 40 seats', '40 seats'],
])('the number in “%s” stays in the name', (line, label) => {
  expect(read(line, `${line} 18:00-19:00`).dates.map(datedTitle)).toEqual([
    `${label}, Sat 3 Apr 2027`,
    `${label}, Sat 3 Apr 2027, 18:00–19:00 (Berlin)`,
  ]);
});

test.each(['3/4 12 people', '3 April 12 people', 'April 3 12 people', '3 April 2027 12 people'])(
  '[DATE4] the number in “%s” may be an hour, unless the line has a time',
  line => {
    expect(sentenceOf(line)).toMatchObject({
      form: { label: '', firstDay: '2027-04-03' },
      remarks: [expect.stringContaining('“12 people”')],
    });
    expect(read(`${line} 18:00-19:00`).dates.map(datedTitle)).toEqual([
      '12 people, Sat 3 Apr 2027, 18:00–19:00 (Berlin)',
    ]);
  },
);

test('[DATE4] a number that is left over opens the form', () => {
  expect(sentenceOf('Room 12 April 3')?.remarks).toEqual([expect.stringContaining('“3”')]);
});

test.each(['Court 1 - 3 April', 'Ages 12-14 3 April'])('the doubtful number in “%s” is pointed out', line => {
  expect(read(line).remarks.join()).toContain('Read as part of the date or time');
});

test.each(['Apr 30 - May 2, 2027', 'April 30 to May 2'])('the 30 in “%s” is no year', line => {
  expect(read(line).dates.map(datedTitle)).toEqual(['Fri 30 Apr 2027 to Sun 2 May 2027']);
});
