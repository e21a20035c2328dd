/** Turns wall-clock times into instants. All arithmetic is Temporal's, so clock changes are handled there. */
import { Temporal } from 'temporal-polyfill';
import type { TimeSpan } from '../../../base/time-span.ts';
import { columnOfWeekday } from '../../../ui/wall-dates.ts';
import type { DayShift } from '../kind.ts';
import { strings } from './strings.ts';

/** Input that names no dates. The message is for the person who wrote it. */
export class DateError extends Error {
  override readonly name = 'DateError';
}

/** Dates that are added in one go. */
export const datesMax = 2000;

/** The last three are monthly: in the first day's week of the month, in the last week, or on its date. */
export const repeats = ['daily', 'weekly', 'fortnightly', 'nth-weekday', 'last-weekday', 'monthly'] as const;

/** Days are `2027-01-02` and times `09:00`, as form controls have them. */
export interface Series {
  readonly firstDay: string;
  readonly lastDay: string;
  readonly repeat?: (typeof repeats)[number];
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
  if (start.epochMilliseconds < 0 || end.year > 9000) throw new DateError(strings.errors.year);
  return { startMs: start.epochMilliseconds, endMs: end.epochMilliseconds, zone: start.timeZoneId, isAllDay };
}

export const hasWeekdays = ({ repeat }: Pick<Series, 'repeat'>): boolean =>
  repeat !== 'daily' && repeat !== 'monthly';

export function expandSeries(series: Series): TimeSpan[] {
  if (series.firstDay === '' || series.lastDay === '') throw new DateError(strings.errors.noDay);
  if (series.firstDay.length > 10 || series.lastDay.length > 10) throw new DateError(strings.errors.year);
  const [first, last] = [Temporal.PlainDate.from(series.firstDay), Temporal.PlainDate.from(series.lastDay)];
  if (Temporal.PlainDate.compare(first, last) > 0) throw new DateError(strings.errors.backwards);
  const spans: TimeSpan[] = [];
  const { repeat, weekdays } = series;
  /**
   * The Monday of the week of the first date. A series counts weeks from Monday in every locale, so all get
   * the same dates.
   */
  let monday: Temporal.PlainDate | undefined;
  for (let day = first; Temporal.PlainDate.compare(day, last) <= 0; day = day.add({ days: 1 })) {
    if (hasWeekdays(series) && weekdays.length > 0 && !weekdays.includes(day.dayOfWeek)) continue;
    monday ??= day.subtract({ days: day.dayOfWeek - 1 });
    if (repeat === 'fortnightly' && monday.until(day).days % 14 >= 7) continue;
    if (repeat === 'nth-weekday' && Math.ceil(day.day / 7) !== Math.ceil(first.day / 7)) continue;
    if (repeat === 'last-weekday' && day.day + 7 <= day.daysInMonth) continue;
    if (repeat === 'monthly' && day.day !== Math.min(first.day, day.daysInMonth)) continue;
    const slots = slotsOn(day, series);
    if (slots.length === 0 && spans.length === 0) throw new DateError(strings.errors.tooShort);
    if (spans.push(...slots) > datesMax) throw new DateError(strings.errors.tooMany(datesMax));
  }
  if (spans.length === 0) throw new DateError(strings.errors.noWeekday);
  return spans;
}

/** The day's first and last time are on the wall clock, and slots last their real length in between. */
function slotsOn(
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

/** One span, which may last several days. */
export function spanOver(
  firstDay: Temporal.PlainDate | string,
  lastDay: Temporal.PlainDate | string,
  hours: Pick<Series, 'from' | 'to' | 'zone'>,
): TimeSpan {
  if ([firstDay, lastDay].some(day => day.toString().length !== 10)) throw new DateError(strings.errors.year);
  const [first, last] = [Temporal.PlainDate.from(firstDay), Temporal.PlainDate.from(lastDay)];
  if (Temporal.PlainDate.compare(first, last) > 0) throw new DateError(strings.errors.backwards);
  const { from, to, zone: timeZone } = hours;
  const [span] = slotsOn(first, { ...hours, minutes: 0 });
  if (span === undefined) throw new DateError(strings.errors.noSuchTime(from));
  if (first.equals(last)) return span;
  const end =
    from === '' || to === ''
      ? last.add({ days: 1 }).toZonedDateTime(timeZone)
      : last.toZonedDateTime({ timeZone, plainTime: to });
  return { ...span, endMs: spanOf(end, end).endMs };
}

/** Moves `span` on the wall clock as far as `before` was moved to `after`. */
export function movedAlike(span: TimeSpan, before: TimeSpan, after: TimeSpan): TimeSpan {
  const moved = (edge: 'startMs' | 'endMs') => {
    const wallOf = (one: TimeSpan) =>
      Temporal.Instant.fromEpochMilliseconds(one[edge]).toZonedDateTimeISO(after.zone).toPlainDateTime();
    return wallOf(span)
      .add(wallOf(before).until(wallOf(after)))
      .toZonedDateTime(after.zone);
  };
  const result = spanOf(moved('startMs'), moved('endMs'), after.isAllDay);
  if (result.endMs <= result.startMs) throw new DateError(strings.errors.tooShort);
  return result;
}

/** The shift that takes the day `from` to the day `to`. */
export function shiftBetween(from: string, to: string): DayShift {
  const days = Temporal.PlainDate.from(from).until(to);
  return {
    day: day => Temporal.PlainDate.from(day).add(days).toString(),
    span(span) {
      const moved = (atMs: number): number =>
        Temporal.Instant.fromEpochMilliseconds(atMs).toZonedDateTimeISO(span.zone).add(days)
          .epochMilliseconds;
      const [startMs, endMs] = [moved(span.startMs), moved(span.endMs)];
      // An hour that summer time skips would have no length.
      return { ...span, startMs, endMs: endMs > startMs ? endMs : startMs + span.endMs - span.startMs };
    },
  };
}

export const todayIn = (zone: string): string => Temporal.Now.plainDateISO(zone).toString();

/** The seven days, in the locale's order, of the week that is `weeks` after that of `date`. */
export function weekOf(date: string, weeks = 0): string[] {
  const day = Temporal.PlainDate.from(date).add({ weeks });
  const first = day.subtract({ days: columnOfWeekday(day.dayOfWeek) });
  return [0, 1, 2, 3, 4, 5, 6].map(days => first.add({ days }).toString());
}

/** Monday is 1. */
export const weekdayOf = (date: string): number => Temporal.PlainDate.from(date).dayOfWeek;
