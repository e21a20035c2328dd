/** Turns wall-clock times into instants. All arithmetic is Temporal's, so clock changes are handled there. */
import { Temporal } from 'temporal-polyfill';
import type { TimeSpan } from '../../../ui/time-span.ts';
import { words } from './words.ts';

/** Input that names no dates. The message is for the person who wrote it. */
export class DateError extends Error {
  override readonly name = 'DateError';
}

/** Dates that are added in one go. */
export const datesMax = 2000;

/** Days are `2027-01-02` and times `09:00`, as form controls have them. */
export interface Series {
  readonly firstDay: string;
  readonly lastDay: string;
  /** Monday is 1. Empty: every day. */
  readonly weekdays: readonly number[];
  /** Empty: all day. */
  readonly from: string;
  /** At or before `from`: on the next day. Empty: one slot, of an hour unless `minutes` says otherwise. */
  readonly to: string;
  /** The length of each slot; 0: one slot a day. */
  readonly minutes: number;
  readonly zone: string;
}

export function spanOf(
  start: Temporal.ZonedDateTime,
  end: Temporal.ZonedDateTime,
  isAllDay = false,
): TimeSpan {
  if (start.epochMilliseconds < 0 || end.year > 9000) throw new DateError(words.errors.year);
  return { startMs: start.epochMilliseconds, endMs: end.epochMilliseconds, zone: start.timeZoneId, isAllDay };
}

export function expandSeries(series: Series): TimeSpan[] {
  if (series.firstDay === '' || series.lastDay === '') throw new DateError(words.errors.noDay);
  if (series.firstDay.length > 10 || series.lastDay.length > 10) throw new DateError(words.errors.year);
  const [first, last] = [Temporal.PlainDate.from(series.firstDay), Temporal.PlainDate.from(series.lastDay)];
  if (Temporal.PlainDate.compare(first, last) > 0) throw new DateError(words.errors.backwards);
  const spans: TimeSpan[] = [];
  for (let day = first; Temporal.PlainDate.compare(day, last) <= 0; day = day.add({ days: 1 })) {
    if (series.weekdays.length > 0 && !series.weekdays.includes(day.dayOfWeek)) continue;
    const slots = slotsOn(day, series);
    if (slots.length === 0 && spans.length === 0) throw new DateError(words.errors.tooShort);
    if (spans.push(...slots) > datesMax) throw new DateError(words.errors.tooMany(datesMax));
  }
  if (spans.length === 0) throw new DateError(words.errors.noWeekday);
  return spans;
}

/** The day's first and last time are on the wall clock, and slots last their real length in between. */
export function slotsOn(
  day: Temporal.PlainDate,
  { from, to, minutes, zone: timeZone }: Pick<Series, 'from' | 'to' | 'minutes' | 'zone'>,
): TimeSpan[] {
  const next = day.add({ days: 1 });
  if (from === '') return [spanOf(day.toZonedDateTime(timeZone), next.toZonedDateTime(timeZone), true)];
  const opens = day.toZonedDateTime({ timeZone, plainTime: from });
  if (to === '') return [spanOf(opens, opens.add({ minutes: minutes || 60 }))];
  const closes = (to > from ? day : next).toZonedDateTime({ timeZone, plainTime: to });
  if (closes.epochMilliseconds <= opens.epochMilliseconds) return [];
  if (minutes === 0) return [spanOf(opens, closes)];
  const slots: TimeSpan[] = [];
  for (let start = opens; ;) {
    const end = start.add({ minutes });
    if (Temporal.ZonedDateTime.compare(end, closes) > 0) return slots;
    slots.push(spanOf(start, end));
    start = end;
  }
}

export const todayIn = (zone: string): string => Temporal.Now.plainDateISO(zone).toString();

/** The seven days, from Monday, of the week that is `weeks` after that of `date`. */
export function weekOf(date: string, weeks = 0): string[] {
  const day = Temporal.PlainDate.from(date).add({ weeks });
  return [1, 2, 3, 4, 5, 6, 7].map(weekday => day.add({ days: weekday - day.dayOfWeek }).toString());
}
