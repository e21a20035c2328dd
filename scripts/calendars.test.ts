/** The app's reader of calendar files, by RFC 5545 and against node-ical, which needs Node. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readCalendar } from '../src/app/documents/dates/icalendar.ts';
import { wallTime } from '../src/base/time-span.ts';
// Last: it installs an older Temporal globally, whose zone rules end after ten years.
import ical, { type VEvent } from 'node-ical';

const zone = 'Europe/Berlin';
const file = (...events: string[]): string =>
  `BEGIN:VCALENDAR|${events.map(one => `BEGIN:VEVENT|${one.includes('UID') ? '' : 'UID:a|'}SUMMARY:Choir|${one}|END:VEVENT|`).join('')}END:VCALENDAR`.replaceAll(
    '|',
    '\r\n',
  );
const weekly = 'DTSTART;TZID=W. Europe Standard Time:20270405T180000|RRULE:FREQ=WEEKLY';
const allDay = 'DTSTART:20270405|RRULE:FREQ=WEEKLY';

test.each([
  ['an EXDATE that matches nothing', '05 19', [`${weekly};COUNT=3|EXDATE:20270407T160000Z,20270412T160000Z`]],
  ['dates as EXDATE and UNTIL', '12 19', [`${weekly};UNTIL=20270419|EXDATE;VALUE=DATE:20270405`]],
  ['a start outside the rule', '05 07', [`${weekly};BYDAY=WE;COUNT=2`]],
  ['RDATE', '05 14', ['DTSTART:20270405T160000Z|RDATE;VALUE=PERIOD:20270414T160000Z/PT2H']],
  ['SEQUENCE', '06', ['SEQUENCE:2|DTSTART:20270406', 'SEQUENCE:1|DTSTART:20270405']],
  [
    'a move of all following',
    '05 13 20',
    [`${weekly};COUNT=3`, 'RECURRENCE-ID;RANGE=THISANDFUTURE:20270412T160000Z|DTSTART:20270413T160000Z'],
  ],
  [
    'a move out of the past',
    '02',
    ['DTSTART:20260101|RRULE:FREQ=DAILY;COUNT=2', 'RECURRENCE-ID:20260102|DTSTART:20270402'],
  ],
  [
    'Outlook’s midnights',
    '05 19',
    [`${allDay};UNTIL=20270418T220000Z|EXDATE;TZID=Europe/Berlin:20270412T000000`],
  ],
  ['the end of a day', '05 12', [`${allDay};UNTIL=20270418T235959Z`]],
  ['the chosen period', '05 12 19 26', [weekly, 'UID:b|DTSTART:19650405', 'UID:c|DTSTART:20270501']],
])('%s', (_name, days, events) => {
  const { dates, remarks } = readCalendar(file(...events), zone, '2027-04-01', '2027-04-30');
  expect([dates.map(({ startMs }) => wallTime(startMs, zone).date.slice(8)).join(' '), remarks]).toEqual([
    days,
    [],
  ]);
});

test.each([
  'DTSTART:20271345',
  'DTSTART;TZID=Nowhere:20270405T180000',
  'DTSTART:20270405|RRULE:FREQ=OFTEN',
  'no colon',
])('an event with “%s” is skipped and named', odd => {
  const { dates, remarks } = readCalendar(file(odd, 'UID:b|DTSTART:20270402'), zone, '2027-04-01');
  expect([dates.length, remarks]).toEqual([1, [expect.stringContaining('“Choir”')]]);
});

test.each([
  [1, [2028, 2032, 2036]],
  [2, [2028, 2032, 2036]],
  [3, [2028, 2040, 2052]],
])('a series on 29 February every %i years skips common years', (interval, years) => {
  const text = file(`DTSTART:20280229T120000Z|RRULE:FREQ=YEARLY;INTERVAL=${String(interval)};COUNT=3`);
  const { dates } = readCalendar(text, zone, '2026-12-01', '2099-01-01');
  expect(dates.map(({ startMs }) => startMs)).toEqual(years.map(year => Date.UTC(year, 1, 29, 12)));
});

test('generated series have the dates that node-ical finds', { tags: 'slow' }, async () => {
  const stamp = (atMs: number): string => new Date(atMs).toISOString().replace(/[-:]|\.000/g, '');
  const theirs = (text: string): number[] =>
    ical
      .expandRecurringEvent(ical.sync.parseICS(text).a as VEvent, {
        from: new Date('2026-12-01'),
        to: new Date('2099-01-01'),
      })
      .map(({ start }) => start.getTime())
      .sort((a, b) => a - b);
  const series = fc.record({
    tzid: fc.constantFrom(zone, 'America/New_York', 'Australia/Sydney', 'Pacific Standard Time'),
    day: fc.integer({ min: 1, max: 730 }),
    hour: fc.integer({ min: 4, max: 23 }),
    kind: fc.nat(5),
    interval: fc.integer({ min: 1, max: 3 }),
    cancelled: fc.nat(2),
    moved: fc.integer({ min: 3, max: 5 }),
    hasUntil: fc.boolean(),
  });
  await fc.assert(
    fc.property(series, ({ tzid, day, hour, kind, interval, cancelled, moved, hasUntil }) => {
      const start = new Date(Date.UTC(2027, 0, day, hour));
      const weekday = (ahead: number) =>
        ['SU', 'MO', 'TU', 'WE', 'TH', 'FR', 'SA'][(start.getUTCDay() + ahead) % 7]!;
      const rule = [
        'DAILY',
        'WEEKLY',
        `WEEKLY;BYDAY=${weekday(0)},${weekday(3)}`,
        `MONTHLY;BYMONTHDAY=${String(start.getUTCDate())}`,
        `MONTHLY;BYDAY=${String(Math.ceil(start.getUTCDate() / 7))}${weekday(0)}`,
        'YEARLY',
      ][kind]!;
      // node-ical moves a yearly 29 February to the 28th, against RFC 5545. The test above covers that day.
      fc.pre(rule !== 'YEARLY' || !start.toISOString().includes('-02-29'));
      const event = `DTSTART;TZID=${tzid}:${stamp(start.getTime()).slice(0, -1)}|DURATION:PT1H|RRULE:FREQ=${rule};INTERVAL=${String(interval)}`;
      const all = theirs(file(`${event};COUNT=6`));
      const text = file(
        `${event};${hasUntil ? `UNTIL=${stamp(all[5]!)}` : 'COUNT=6'}|EXDATE:${stamp(all[cancelled]!)}`,
        `RECURRENCE-ID:${stamp(all[moved]!)}|DTSTART:${stamp(all[moved]! + 1_800_000)}|DURATION:PT1H`,
      );
      expect(
        readCalendar(text, zone, '2026-12-01', '2099-01-01').dates.map(({ startMs }) => startMs),
      ).toEqual(theirs(text));
    }),
    { numRuns: 100 },
  );
});
