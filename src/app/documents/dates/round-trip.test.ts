/** What the app writes, it reads: each of our formats, in each locale, typed, pasted and imported. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { datedTitle, wallTime, type Dated } from '../../../base/time-span.ts';
import { dateOf, formatDate, formatRange, onDay, timeOf, whenOf } from '../../../ui/format.ts';
import { clockText, dayText, dayWithoutYear, wholeDay } from '../../../ui/wall-dates.ts';
import { timeCells } from '../bookings/lists.ts';
import { cellReader } from '../cell-values.ts';
import { TableTimes, type TimeCells } from '../slot-table/times.ts';
import { areDates } from './grammar/names-date.ts';
import { fullTitle, localTitle, showSpan } from './local-dates.ts';
import { orderIn, parseDates } from './parse.ts';
import { locales, useLocale } from './phrases/locales.testing.ts';
import { outcomeOf } from './phrases/typing.testing.ts';
import { spanOver } from './series.ts';
import { viewerZone } from '../../../ui/today.ts';

const today = '2027-03-01';
const dayMs = 86_400_000;
const dayAfter = (days: number): string =>
  new Date(Date.parse(today) + days * dayMs).toISOString().slice(0, 10);
const time = fc.oneof(
  fc.constantFrom('00:00', '00:30', '12:00', '12:30'),
  fc.nat(24 * 60 - 1).map(minutes => new Date(minutes * 60_000).toISOString().slice(11, 16)),
);

/** In the hour that a clock change repeats, one wall-clock time names two instants. No format tells them apart. */
const isUnique = (atMs: number, zone: string): boolean =>
  [-3_600_000, 3_600_000].every(shift => wallTime(atMs + shift, zone).time !== wallTime(atMs, zone).time);

const dated = fc
  .record({
    first: fc.integer({ min: -400, max: 4000 }),
    days: fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 400 })),
    hours: fc.option(fc.tuple(time, time), { freq: 4 }),
    zone: fc.constantFrom(
      'Europe/Berlin',
      'Europe/London',
      'America/Toronto',
      'America/Mexico_City',
      'Australia/Adelaide',
      'UTC',
    ),
    label: fc.constantFrom('', 'Court 2', 'Küche', 'Salle des fêtes', 'Turno de Ana'),
  })
  // A slot within the hour that a clock change skips would have no length.
  .filter(({ hours }) => hours === null || !/^0[12]/.test(hours[0]) || hours[1] > '04')
  .map(({ first, days, hours, zone, label }): Dated => {
    const [from = '', to = ''] = hours ?? [];
    return { ...spanOver(dayAfter(first), dayAfter(first + days), { from, to, zone }), label };
  })
  .filter(({ startMs, endMs, zone }) => endMs > startMs && isUnique(startMs, zone) && isUnique(endMs, zone));

/** As the guests' page writes a slot: by `Intl` alone, and with the zone's name if the slot is of another zone. */
function rangeText({ startMs, endMs, zone, isAllDay, label }: Dated, namesZone: boolean): string {
  const hours = {
    hour: 'numeric',
    minute: '2-digit',
    ...(namesZone && { timeZoneName: 'short' as const }),
  } as const;
  const range = formatRange(startMs, endMs - Number(isAllDay), {
    ...wholeDay,
    ...(!isAllDay && hours),
    timeZone: zone,
  });
  return [label, range].filter(Boolean).join(', ');
}

const formats: Readonly<Record<string, (when: Dated) => string>> = {
  stored: datedTitle,
  shown: when => localTitle(when),
  'with its city': when => fullTitle({ title: datedTitle(when), when }),
  'for guests': when => rangeText(when, false),
  'for guests elsewhere': when => rangeText(when, true),
};

function imported(cells: Partial<TimeCells>, zone: string) {
  const row = { date: '', start: '', end: '', ...cells };
  return new TableTimes([row], zone).spanOf(row);
}

describe.each(locales)('[DATE1] in %s', locale => {
  const tags = locale === 'fr-CA' ? [] : ['rest' as const];

  test(
    'a slot is typed, pasted and imported again from each form in which it is written',
    { tags },
    async () => {
      useLocale(locale);
      await fc.assert(
        fc.property(dated, when => {
          const { label: _, ...span } = when;
          const lines = Object.values(formats).map(format => format(when));
          for (const line of lines) expect(outcomeOf(line, today, when.zone), line).toEqual([when]);
          expect([areDates(lines), orderIn(lines, today)]).toEqual([true, 'day-first']);
          expect(parseDates(lines, 'day-first', when.zone, today).dates).toEqual(lines.map(() => when));
          // A title with a city means the same anywhere.
          if (!when.isAllDay) expect(outcomeOf(datedTitle(when), today, 'Asia/Tokyo')).toEqual([when]);

          for (const format of Object.values(formats)) {
            const date = format({ ...when, label: '' });
            expect(imported({ date }, when.zone), date).toEqual(span);
          }
          const [date = '', start = '', end = ''] = timeCells(when);
          expect(imported({ date, start, end }, when.zone)).toEqual(span);
          const { day, hours } = showSpan(when, when.zone);
          expect(imported({ date: day, start: hours }, when.zone), `${day} | ${hours}`).toEqual(span);
        }),
        { numRuns: tags.length > 0 ? 20 : 5 },
      );
    },
  );

  test(
    'a day or a moment is typed again from each form in which it is written',
    { tags: 'rest' },
    async () => {
      useLocale(locale);
      const zone = viewerZone();
      const nowMs = new Date(`${today}T23:59`).getTime();
      const startOf = (text: string): unknown => {
        const outcome = outcomeOf(text, today, zone);
        return typeof outcome === 'string' ? `${outcome}: ${text}` : outcome[0]?.startMs;
      };
      await fc.assert(
        fc.property(fc.integer({ min: -59, max: 305 }), time, (ahead, clock) => {
          const day = dayAfter(ahead);
          const atMs = new Date(`${day}T${clock}`).getTime();
          fc.pre(wallTime(atMs, zone).time === clock && isUnique(atMs, zone));
          for (const text of [
            dayText(day),
            dayWithoutYear(day),
            dateOf(atMs),
            formatDate(atMs, wholeDay),
            onDay(atMs, 0),
          ])
            expect(startOf(text), text).toBe(new Date(`${day}T00:00`).getTime());
          const withSeconds = `${dayText(day)} ${formatDate(atMs, { timeStyle: 'medium' })}`;
          for (const text of [
            timeOf(atMs, 0),
            withSeconds,
            `${day} ${clockText(clock)}`,
            new Date(atMs).toISOString(),
          ])
            expect(startOf(text), text).toBe(atMs);
          // "Today 18:40" and "yesterday 18:40".
          for (const recentMs of [0, -1].map(days => new Date(`${dayAfter(days)}T${clock}`).getTime()))
            expect(startOf(whenOf(recentMs, nowMs))).toBe(recentMs);
          // A card's due date, in a spreadsheet.
          for (const cell of [dayText(day), dateOf(atMs)])
            expect(cellReader('date', [cell])(cell), cell).toEqual({ value: day, isWhole: true });
        }),
        { numRuns: 10 },
      );
    },
  );
});
