/** Turns written days into days of the calendar (DATE6 of SPEC.md). */
import { casual as de } from 'chrono-node/de';
import { casual as en } from 'chrono-node/en';
import { casual as es } from 'chrono-node/es';
import { casual as fr } from 'chrono-node/fr';
import { Temporal } from 'temporal-polyfill';
import { weekdayName } from '../../../ui/wall-dates.ts';
import type { Weekdays, WrittenDay } from './grammar/parts.ts';
import { DateError } from './series.ts';
import { strings } from './strings.ts';

type Day = Temporal.PlainDate;
/** Which of the two numbers in `3/4` is the day. */
export type DateOrder = 'day-first' | 'month-first';

export interface DaysContext {
  readonly today: Day;
  readonly order: DateOrder;
  /** What an error quotes. */
  readonly text: string;
}

/** The calendar has no such day. */
export class NoSuchDateError extends DateError {}

/** 29 February can be eight years away. */
const yearsSearched = 9;
/** A day without a month is in this month or the next that has it. */
const monthsSearched = 3;

export const isBefore = (a: Day, b: Day): boolean => Temporal.PlainDate.compare(a, b) < 0;

function counted({ text, language }: NonNullable<WrittenDay['distance']>, today: Day): Day | undefined {
  const [found] = { en, de, fr, es }[language].parse(text, new Date(`${today.toString()}T12:00`));
  if (found?.text !== text) return undefined;
  const date = found.start.date();
  return new Temporal.PlainDate(date.getFullYear(), date.getMonth() + 1, date.getDate());
}

/** The days that `written` can be, from the year or month of `near` on, or back from it. */
function* candidatesOf(
  written: WrittenDay,
  near: Day,
  step: 1 | -1,
  edge: 'first' | 'last',
  context: DaysContext,
) {
  const { today, order } = context;
  const isSwapped = written.swappable !== undefined && order === 'month-first';
  const day = isSwapped ? written.month : written.day;
  const month = isSwapped ? written.day : written.month;
  if (day === undefined && month === undefined) {
    const found = written.distance
      ? counted(written.distance, today)
      : today.add({ days: written.daysAhead ?? 0 });
    if (found) yield found;
    return;
  }
  if (month !== undefined && (month < 1 || month > 12)) return;
  const tries = month === undefined ? monthsSearched : written.year === undefined ? yearsSearched : 1;
  for (let n = 0; n < tries; n++) {
    const first =
      month === undefined
        ? near.with({ day: 1 }).add({ months: step * n })
        : new Temporal.PlainDate(written.year ?? near.year + step * n, month, 1);
    const number = day ?? (edge === 'first' ? 1 : first.daysInMonth);
    if (number >= 1 && number <= first.daysInMonth) yield first.with({ day: number });
  }
}

const isFixed = ({ day, month, year }: WrittenDay): boolean =>
  year !== undefined || (day ?? month) === undefined;

function checked(written: WrittenDay, day: Day | undefined, { text }: DaysContext): Day {
  if (day === undefined) throw new NoSuchDateError(strings.errors.noSuchDate(text));
  if ((written.weekday ?? day.dayOfWeek) !== day.dayOfWeek)
    throw new DateError(strings.errors.otherWeekday(text, weekdayName(day.dayOfWeek)));
  return day;
}

/** Without a year: the first such day from `from` on. A whole month gives its last day. */
export function dayFrom(written: WrittenDay, from: Day, context: DaysContext): Day {
  let passed: Day | undefined;
  for (const day of candidatesOf(written, from, 1, 'last', context)) {
    if (!isFixed(written) && isBefore(day, from)) {
      passed = day;
      continue;
    }
    // A card shows a day of this year without its year, also once it has passed. Its weekday tells.
    const isOfThisYear =
      written.month !== undefined && from === context.today && passed?.dayOfWeek === written.weekday;
    return checked(written, isOfThisYear && passed ? passed : day, context);
  }
  return checked(written, undefined, context);
}

/** Without a year: the last such day up to `to`. A whole month gives its first day. */
export function dayUpTo(written: WrittenDay, to: Day, context: DaysContext): Day {
  for (const day of candidatesOf(written, to, -1, 'first', context))
    if (isFixed(written) || !isBefore(to, day)) return checked(written, day, context);
  return checked(written, undefined, context);
}

/** An end without a year takes it from the other. With none, it is the range that has not ended yet. */
export function rangeOf(first: WrittenDay, last: WrittenDay, context: DaysContext): readonly [Day, Day] {
  const { today } = context;
  const start =
    isFixed(first) || first.month === undefined
      ? dayUpTo(first, dayFrom(first, today, context), context)
      : undefined;
  const end = dayFrom(last, start ?? today, context);
  const begin = start ?? dayUpTo(first, end, context);
  // "5-3 July" is a slip, and not a range of a year.
  const wrapsAround =
    begin.month === end.month && begin.year !== end.year && !(isFixed(first) && isFixed(last));
  if (isBefore(end, begin) || wrapsAround) throw new DateError(strings.errors.backwards);
  return [begin, end];
}

/** The day that a single weekday names. "Next" is the first after today. */
export function comingWeekday({ days: [weekday = 1], scope }: Weekdays, today: Day): Day {
  const ahead = weekday - today.dayOfWeek;
  if (scope === 'next-week') return today.add({ days: ahead + 7 });
  return today.add({ days: ahead < 0 || (ahead === 0 && scope === 'next') ? ahead + 7 : ahead });
}
