import { describe, expect, test } from 'vitest';
import { datedTitle, decodeSpan, encodeSpan, type Dated } from '../../../base/time-span.ts';
import { readCalendar, writeCalendar } from './icalendar.ts';
import { spanAsJson, spanInJson } from './json.ts';
import { areDates } from './grammar/names-date.ts';
import { orderIn, parseDates, parseSentence } from './parse.ts';
import { expandSeries, weekOf, type Series } from './series.ts';
import { locales, useLocale } from './phrases/locales.testing.ts';
import { showSpan } from './local-dates.ts';

const zone = 'Europe/Berlin';
const today = '2027-01-01';
const formOf = (line: string) => parseSentence(line, { today, zone, order: 'day-first' })?.form;
const iso = (atMs: number): string => new Date(atMs).toISOString().slice(0, 16);
const on = (day: string, more: Partial<Series> = {}) =>
  expandSeries({
    firstDay: day,
    lastDay: day,
    weekdays: [],
    from: '09:00',
    to: '10:00',
    minutes: 0,
    zone,
    ...more,
  });

describe('a series', () => {
  test('keeps its wall-clock times across the change to summer time', () => {
    const series = formOf('Every Saturday from 9 to 17, each hour, until June')!;
    const spans = expandSeries({ ...series, zone });
    expect(spans).toHaveLength(26 * 8);
    expect(new Set(spans.map(span => showSpan(span, zone).hours)).size).toBe(8);
    const firsts = spans.filter((_, at) => at % 8 === 0).map(({ startMs }) => iso(startMs));
    expect(firsts.slice(12, 14)).toEqual(['2027-03-27T08:00', '2027-04-03T07:00']);
    expect(firsts.at(-1)).toBe('2027-06-26T07:00');
  });

  test('has one slot less in the night that loses an hour, and one more in the night that gains it', () => {
    const night = { from: '00:00', to: '06:00', minutes: 60 };
    expect(['2027-03-28', '2027-10-31', '2027-11-01'].map(day => on(day, night).length)).toEqual([5, 7, 6]);
  });

  test.each([
    ['2027-03-13', '03:00–04:00', '19:00–20:00'],
    // New York changes on 14 March, Berlin on 28 March, Sydney on 4 April.
    ['2027-03-20', '04:00–05:00', '19:00–20:00'],
    ['2027-04-03', '03:00–04:00', '18:00–19:00'],
    ['2027-04-10', '03:00–04:00', '17:00–18:00'],
    // Sydney on 3 October, Berlin on 31 October, New York on 7 November.
    ['2027-10-09', '03:00–04:00', '18:00–19:00'],
    ['2027-11-06', '04:00–05:00', '19:00–20:00'],
    ['2027-11-13', '03:00–04:00', '19:00–20:00'],
  ])('9:00 in Berlin on %s is %s in New York and %s in Sydney', (day, newYork, sydney) => {
    const [span] = on(day);
    expect(showSpan(span!, 'America/New_York')).toMatchObject({
      hours: newYork,
      elsewhere: '09:00 in Berlin',
    });
    expect(showSpan(span!, 'Australia/Sydney').hours).toBe(sydney);
    expect(showSpan(span!, 'Europe/Paris').elsewhere).toBe('');
  });

  test('a night shift is short, and a longer time keeps its last day', () => {
    const [night] = on('2027-01-02', { from: '22:00', to: '02:00' });
    const shown = (hours: number) => showSpan({ ...night!, endMs: night!.startMs + hours * 3_600_000 }, zone);
    expect(shown(2)).toMatchObject({ shortHours: '22:00–00:00', ending: '', brief: '22:00' });
    expect(shown(4)).toMatchObject({ shortHours: '22:00–02:00', ending: 'next day', brief: '22:00' });
    for (const hours of [26, 30])
      expect(shown(hours)).toMatchObject({
        shortHours: shown(hours).hours,
        ending: '',
        brief: shown(hours).hours,
      });
    expect(shown(30).hours).toBe('22:00 to Mon 4 Jan 2027, 04:00');
  });

  test('an evening is on the next day in Sydney, but a whole day keeps its date', () => {
    const sydney = (more: Partial<Series>) => showSpan(on('2027-01-02', more)[0]!, 'Australia/Sydney');
    expect(sydney({ from: '20:00', to: '01:00' })).toMatchObject({
      date: '2027-01-03',
      hours: '06:00–11:00',
      elsewhere: 'Sat 20:00 in Berlin',
    });
    expect(sydney({ from: '' })).toMatchObject({ date: '2027-01-02', hours: 'All day' });
  });

  test.each([
    [{ lastDay: '2026-01-01' }, 'before the first'],
    [{ lastDay: '' }, 'last day'],
    [{ lastDay: '8999-01-01' }, 'more than 2,000'],
    [{ lastDay: '8999-01-01', minutes: 90 }, 'shorter than one slot'],
    [{ weekdays: [1] }, 'None of these days'],
    [{ firstDay: '0202-01-01' }, 'between the years'],
  ])('%j is refused with its reason', (more, reason) => {
    expect(() => on('2027-01-02', more)).toThrow(reason);
  });

  test.each(locales)(
    '[DATE8] in %s a week begins as it does there, and a series has the same days',
    locale => {
      useLocale(locale);
      const edges = /US|CA|MX/.test(locale) ? ['2027-01-03', '2027-01-16'] : ['2026-12-28', '2027-01-10'];
      expect([weekOf('2027-01-03')[0], weekOf('2027-01-03', 1)[6]]).toEqual(edges);
      const spans = on('2027-01-02', { lastDay: '2027-01-20', repeat: 'fortnightly', weekdays: [6, 7] });
      expect(spans.map(({ startMs }) => iso(startMs).slice(8, 10))).toEqual(['02', '03', '16', '17']);
    },
  );
});

test.each([
  [
    'Court 1 every Tue and Thu from 6pm to 9pm, every 30 minutes, until 15 March',
    { label: 'Court 1', weekdays: [2, 4], from: '18:00', to: '21:00', minutes: 30, lastDay: '2027-03-15' },
  ],
  [
    'every weekday until 2027-02-01 at 8:30',
    { weekdays: [1, 2, 3, 4, 5], from: '08:30', to: '', lastDay: '2027-02-01' },
  ],
  ['Every Sunday 9 until 17 until March 2028', { from: '09:00', to: '17:00', lastDay: '2028-03-31' }],
  [
    'Every day 9-5pm every half hour until 3/4',
    { from: '09:00', to: '17:00', minutes: 30, lastDay: '2027-04-03' },
  ],
])('the sentence “%s” fills in the form', (sentence, form) => {
  expect(formOf(sentence)).toMatchObject(form);
});

describe('a pasted list', () => {
  const titles = (lines: string[], order: 'day-first' | 'month-first' = 'day-first') =>
    parseDates(lines, order, zone, '2027-02-10').dates.map(datedTitle);

  test('is read in the usual forms, and other words become the label', () => {
    expect(
      titles([
        'Sat 3 April 2-4pm Court 2',
        'April 5th, 2027 at 9',
        '2027-04-06T18:30',
        '7.4.2027, 9.30 – 11.00',
        'Party: 2 Jan',
        '2027-04-08T10:00:00Z',
        'May 3 10:00',
      ]),
    ).toEqual([
      'Court 2, Sat 3 Apr 2027, 14:00–16:00 (Berlin)',
      'Mon 5 Apr 2027, 09:00–10:00 (Berlin)',
      'Tue 6 Apr 2027, 18:30–19:30 (Berlin)',
      'Wed 7 Apr 2027, 09:30–11:00 (Berlin)',
      'Party, Sun 2 Jan 2028',
      'Thu 8 Apr 2027, 12:00–13:00 (Berlin)',
      'Mon 3 May 2027, 10:00–11:00 (Berlin)',
    ]);
  });
  test('3/4 is asked about, unless another line settles it', () => {
    expect(orderIn(['4/4', '3/4'], today)).toMatchObject({ text: '3/4' });
    expect([orderIn(['3/4', '25/4'], today), orderIn(['3/4', '4/25'], today)]).toEqual([
      'day-first',
      'month-first',
    ]);
    expect([titles(['3/4']), titles(['3/4'], 'month-first')]).toEqual([
      ['Sat 3 Apr 2027'],
      ['Thu 4 Mar 2027'],
    ]);
  });
  test('text without a date stays text, and an impossible date or time is named', () => {
    expect([areDates(['Saturday 9:00']), areDates(['Market 3', 'Decking 2']), formOf('Every seat')]).toEqual([
      false,
      false,
      undefined,
    ]);
    expect(() => titles(['30 Feb 2027'])).toThrow('“30 Feb 2027” isn’t a date');
    expect(() => titles(['3 Feb 2027 25:00'])).toThrow('“25:00” isn’t a time');
  });
});

test('a stored time comes back with its label, also through JSON, and a damaged one is only text', () => {
  const when: Dated = { ...on('2027-01-02')[0]!, label: 'Court' };
  expect(decodeSpan(encodeSpan(when), datedTitle(when))).toEqual(when);
  expect(spanInJson(spanAsJson(when)).when).toEqual({ ...when, label: '' });
  for (const bad of [[2, 1, zone], [0, 1e17, zone], [0.5, 1, zone], 'x'])
    expect(decodeSpan(bad, '')).toBeUndefined();
  expect(showSpan({ ...when, zone: 'Mars/Olympus' }, 'UTC').hours).toBe('08:00–09:00');
});

describe('a calendar file', () => {
  const file = (...lines: string[]) => ['BEGIN:VCALENDAR', ...lines, 'END:VCALENDAR'].join('\r\n');
  const event = (...lines: string[]) => ['BEGIN:VEVENT', 'UID:a', ...lines, 'END:VEVENT'];
  const starts = (text: string) => readCalendar(text, zone, today).dates.map(({ startMs }) => iso(startMs));

  test('reads back as it was written', () => {
    const label = 'Tea, cake; \\ and 🎂 '.repeat(6).trim();
    const spans = [...on('2027-03-28', { from: '' }), ...on('2027-03-28')];
    const written = writeCalendar(
      spans.map((span, at) => ({ ...span, uid: String(at), summary: label })),
      0,
    );
    expect(readCalendar(written, zone, today).dates).toEqual(spans.map(span => ({ ...span, label })));
  });
  test('a repeating event follows its own zone, without what was left out, moved or cancelled', () => {
    const at = (name: string, day: string) => `${name};TZID=America/New_York:202703${day}T090000`;
    const text = file(
      ...event(at('DTSTART', '06'), 'DURATION:PT1H', 'RRULE:FREQ=WEEKLY;COUNT=4', at('EXDATE', '13')),
      ...event(at('RECURRENCE-ID', '20'), at('DTSTART', '21')),
      ...event(at('RECURRENCE-ID', '27'), at('DTSTART', '27'), 'STATUS:CANCELLED'),
    );
    expect(starts(text)).toEqual(['2027-03-06T14:00', '2027-03-21T13:00']);
  });
  test('a zone that only the file defines is used, and an endless rule gives a year', () => {
    const own = [
      'BEGIN:VTIMEZONE',
      'TZID:Home',
      'BEGIN:STANDARD',
      'DTSTART:16010101T000000',
      'TZOFFSETFROM:+0500',
      'TZOFFSETTO:+0500',
      'END:STANDARD',
      'END:VTIMEZONE',
    ];
    expect(starts(file(...own, ...event('DTSTART;TZID=Home:20270102T090000')))).toEqual(['2027-01-02T04:00']);
    expect(starts(file(...event('DTSTART:20200104T090000Z', 'RRULE:FREQ=WEEKLY')))).toHaveLength(53);
  });
  test('a file that is no calendar is refused', () => {
    expect(() => readCalendar('hello', zone, today)).toThrow('isn’t a calendar file');
  });
  test.each([
    ['', 'no events'],
    [file(), 'no events'],
    [file(...event('DTSTART;TZID=Nowhere:20270102T090000')), '“Nowhere” without defining it'],
    [file(...event('DTSTART:20270102T090000Z', 'RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30')), 'never comes'],
    [file(...event('DTSTART:20270102T090000Z', 'RRULE:FREQ=SECONDLY')), 'more than 2,000'],
  ])(
    'a file without a usable event gives no dates, and the reason (%#)',
    { tags: 'rest' },
    (text, reason) => {
      expect(readCalendar(text, zone, today)).toEqual({
        dates: [],
        remarks: [expect.stringContaining(reason)],
      });
    },
  );
});
