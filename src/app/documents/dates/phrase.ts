/** Gives the parts of a scanned line their meaning: days, hours and repetition, as the form has them (SPEC.md). */
import { Temporal } from 'temporal-polyfill';
import type { TimeSpan } from '../../../base/time-span.ts';
import { clockText } from '../../../ui/wall-dates.ts';
import {
  comingWeekday,
  dayFrom,
  dayUpTo,
  isBefore,
  rangeOf,
  type DateOrder,
  type DaysContext,
} from './calendar-days.ts';
import type { Role } from './grammar/parts.ts';
import { readingOf, textOf, type Scan } from './grammar/scan.ts';
import { hoursOf, type HalfDay, type Hours } from './hours.ts';
import { expandSeries, spanOver, type Series } from './series.ts';
import { inWrittenZone } from './written-zone.ts';

/** What the line does not say itself. */
export interface Setting {
  readonly today: string;
  readonly order: DateOrder;
  readonly half?: HalfDay | undefined;
}

export interface Phrase extends Hours {
  readonly label: string;
  /** Each is one date, from its first day to its last. A series has one, whose last day may be empty. */
  readonly runs: readonly (readonly [firstDay: string, lastDay: string])[];
  readonly repeat: Series['repeat'];
  readonly weekdays: readonly number[];
  readonly minutes: number;
  /** The numbers and words of time that had no effect. */
  readonly unread: readonly string[];
}

type Days = Pick<Phrase, 'runs' | 'repeat' | 'weekdays'> & { readonly unused: readonly Role[] };

const allWeekdays = [1, 2, 3, 4, 5, 6, 7];
const dayMinutes = 24 * 60;

function isSeries({ parts: { weekdays, frequency, days, lastDay } }: Scan): boolean {
  // The "jeweils" of "24. und 25. April, jeweils 10 Uhr" adds no days.
  if (days && days.length > 1) return false;
  if (frequency !== undefined || weekdays?.scope === 'every') return true;
  // "Saturday 10-12 until June", "Mon-Fri from 5 to 16 April".
  return (
    weekdays?.scope === 'bare' && lastDay !== undefined && (days === undefined || weekdays.days.length > 1)
  );
}

function repeatOf({ parts: { weekdays, frequency } }: Scan): NonNullable<Series['repeat']> {
  const ordinal = weekdays?.ordinal;
  // "Every second Thursday" counts weeks, unless it says "of the month".
  if (frequency === 'fortnightly' || (ordinal === 2 && frequency !== 'monthly')) return 'fortnightly';
  if (ordinal !== undefined) return ordinal < 0 ? 'last-weekday' : 'nth-weekday';
  if (frequency === 'monthly') return weekdays ? 'nth-weekday' : 'monthly';
  return 'weekly';
}

function seriesOf(found: Scan, context: DaysContext): Days {
  const { days: [written] = [], lastDay, frequency, weekdays: named } = found.parts;
  const { today } = context;
  let first = today;
  let last = lastDay && !written ? dayFrom(lastDay, today, context) : undefined;
  if (written && lastDay) [first, last] = rangeOf(written, lastDay, context);
  else if (written) first = dayUpTo(written, dayFrom(written, today, context), context);
  // A month that has begun is offered from today on.
  if (written?.day === undefined && isBefore(first, today) && written?.year === undefined) first = today;
  const repeat = repeatOf(found);
  const weekdays = named?.days ?? (frequency === 'daily' ? allWeekdays : [first.dayOfWeek]);
  // The form takes the week of the month from the first day.
  if (repeat === 'nth-weekday') {
    const isFirst = (day: Temporal.PlainDate): boolean =>
      weekdays.includes(day.dayOfWeek) &&
      (named?.ordinal ?? Math.ceil(day.day / 7)) === Math.ceil(day.day / 7);
    while (!isFirst(first)) first = first.add({ days: 1 });
  }
  return { runs: [[first.toString(), last?.toString() ?? '']], repeat, weekdays, unused: [] };
}

function singleDaysOf(found: Scan, context: DaysContext): Days {
  const { days = [], lastDay, weekdays, frequency } = found.parts;
  const { today } = context;
  const [first] = days;
  const isOneWeekday =
    weekdays?.days.length === 1 && weekdays.ordinal === undefined && weekdays.scope !== 'every';
  const unused: Role[] = frequency && frequency !== 'daily' ? ['frequency'] : [];
  if (weekdays && (!isOneWeekday || days.length > 1)) unused.push('weekdays');
  const weekday = isOneWeekday && days.length === 1 ? weekdays.days[0] : undefined;
  const result = (...runs: (readonly Temporal.PlainDate[])[]): Days => ({
    runs: runs.map(run => [String(run[0]), String(run.at(-1))]),
    repeat: undefined,
    weekdays: [],
    unused,
  });
  const isWholeMonth = first?.month !== undefined && first.day === undefined;
  if (first === undefined || isWholeMonth) {
    if (isWholeMonth) unused.push('days');
    const day = weekdays && isOneWeekday ? comingWeekday(weekdays, today) : today;
    return result([day, lastDay && !isWholeMonth ? dayFrom(lastDay, day, context) : day]);
  }
  if (days.length === 1) {
    const written = { ...first, weekday: weekday ?? first.weekday };
    if (lastDay?.day === undefined && lastDay?.month !== undefined) unused.push('lastDay');
    else if (lastDay) return result(rangeOf(written, lastDay, context));
    return result([dayFrom(written, today, context)]);
  }
  if (lastDay) unused.push('lastDay');
  // The year after the last day of a list is for all of them.
  const last = days.at(-1) ?? first;
  const end = last.year === undefined ? undefined : dayFrom(last, today, context);
  return result(...days.map(day => [end ? dayUpTo(day, end, context) : dayFrom(day, today, context)]));
}

/** Whether 7:30 is the morning: in a language without am and pm, or where the app itself writes it so. */
function uses24Hours(found: Scan): boolean {
  const isIntroduced = found.line.digits(readingOf(found, 'start')?.from ?? 0) === undefined;
  return found.line.vocabulary.has24HourClock || (!isIntroduced && clockText('07:30') === '7:30');
}

/** Throws a `DateError` if the line names a day or a time that does not exist. */
export function phraseOf(found: Scan, { today, order, half }: Setting): Phrase {
  const { parts, line } = found;
  const context = { today: Temporal.PlainDate.from(today), order, text: line.text };
  const { unused: unusedOfDays, ...days } = isSeries(found)
    ? seriesOf(found, context)
    : singleDaysOf(found, context);
  const isLengthUsed = parts.end === undefined && (parts.lengthMinutes ?? 0) < dayMinutes;
  const { lengthMinutes: _, ...withoutLength } = parts;
  const hours = hoursOf(isLengthUsed ? parts : withoutLength, {
    text: textOf(found, 'start'),
    uses24Hours: uses24Hours(found) ? 'with-minutes' : 'unknown',
    isOneDay: days.repeat !== undefined || readingOf(found, 'end')?.parts.lastDay === undefined,
    half,
  });
  const unused = [...unusedOfDays];
  if (!isLengthUsed) unused.push('lengthMinutes');
  // "In the evening" names no time, and "all day" has none.
  unused.push(...(parts.start ? (['allDay'] as const) : (['dayPart', 'stepMinutes'] as const)));
  return {
    ...days,
    ...hours,
    label: found.label,
    minutes: parts.start ? (parts.stepMinutes ?? 0) : 0,
    unread: [...found.unread, ...new Set(unused.map(role => textOf(found, role)).filter(Boolean))],
  };
}

/** Throws a `DateError` if there are none. */
export function spansOf(found: Scan, phrase: Phrase, chosenZone: string): TimeSpan[] {
  const { runs, repeat, weekdays, from, to, minutes } = phrase;
  const { parts, line, chosen } = found;
  const tail = line.slice(chosen.at(-1)?.end ?? 0, line.tokens.length);
  return inWrittenZone({ parts, tail }, chosenZone, zone =>
    runs.flatMap(([firstDay, lastDay]) =>
      repeat !== undefined || minutes > 0
        ? expandSeries({ firstDay, lastDay, repeat: repeat ?? 'weekly', weekdays, from, to, minutes, zone })
        : spanOver(firstDay, lastDay, { from, to, zone }),
    ),
  );
}
