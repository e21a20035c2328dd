/** Reads the cells Date, Start and End of a row. Unlike a typed line, a cell must be understood whole: nothing is left over for a title. */
import type { TimeSpan } from '../../../base/time-span.ts';
import { wholeDayOf } from '../cell-values.ts';
import { hoursIn, readHours, type HalfDay, type Hours } from '../dates/hours.ts';
import { daysIn, normalised, orderIn, tidy, type DateOrder } from '../dates/parse.ts';
import { DateError, spanOver, todayIn } from '../dates/series.ts';
import { words as dateWords } from '../dates/words.ts';
import { words } from './words.ts';
import { weekdayName } from '../../../ui/wall-dates.ts';

export type TimeCells = Readonly<Record<'date' | 'start' | 'end', string>>;

const clock = String.raw`\d\d?(?:[:.h]\d\d)?(?::\d\d)?(?: ?(?:[ap]m|uhr|h))?`;
const onlyTime = new RegExp(`^${clock}(?: ?(?:-|to|bis|à|a) ?${clock})?$`, 'i');
const dayAndTime = /^(.+?)[ ,]+(?:at |um )?(\d\d?(?: ?- ?\d\d?)?(?::\d\d| ?(?:[ap]m|uhr|h)).*)$/i;

/** A number alone is a time only in a column of times. */
export const isTime = (cell: string): boolean => onlyTime.test(normalised(cell)) && /[:a-z]/i.test(cell);

function splitDate(cell: string): { readonly day: string; readonly time: string } {
  const text = normalised(cell);
  const [, day = text, time = ''] = dayAndTime.exec(text) ?? [];
  return { day, time };
}

/** Start and End may have a day too. */
function splitTime(cell: string): ReturnType<typeof splitDate> {
  const time = normalised(cell).replace(/^(\d\d?)(\d\d)$/, '$1:$2');
  const hasDay = !onlyTime.test(time) && /\d[-/.]\d+[-/.]|\d\/\d|\d.*\p{L}{3}|\p{L}{3}.*\d|年/u.test(time);
  return hasDay ? splitDate(cell) : { day: '', time };
}

const orderOf = (days: readonly string[]) =>
  orderIn(days.map(day => day.replace(/^(\d\d?)-(\d\d?)-/, '$1/$2/')));

/** The times of one table. One cell can settle for all which number is the day, and whether the clock has 24 hours. */
export class TableTimes {
  /** Without any day, times are only words. */
  readonly hasDays: boolean;
  /** A date that could be two days, unless another settles it. */
  readonly openDate: string | undefined;
  /** The first hours read so far that could be in either half of the day. */
  openHours: string | undefined;
  readonly assumed = new Set<keyof typeof words.assumed>();
  readonly #order: DateOrder | undefined;
  readonly #half: HalfDay | undefined;
  readonly #has24Hours: boolean;
  readonly #zone: string;
  /** Days repeat, and chrono is slow. */
  readonly #days = new Map<string, readonly [first: string, last: string]>();

  constructor(
    rows: readonly TimeCells[],
    zone: string,
    chosen: { readonly order?: DateOrder; readonly half?: HalfDay } = {},
  ) {
    const moments = rows.flatMap(({ date, start, end }) => [
      splitDate(date),
      splitTime(start),
      splitTime(end),
    ]);
    const order = orderOf(moments.map(({ day }) => day));
    this.hasDays = moments.some(({ day }) => day !== '');
    this.openDate = typeof order === 'string' ? undefined : order.text;
    this.#order = typeof order === 'string' ? order : chosen.order;
    this.#half = chosen.half;
    this.#has24Hours = moments.some(({ time }) => /(?<![\d:.h])(?:0\d|1[3-9]|2[0-4])/.test(time));
    this.#zone = zone;
  }

  /** Throws a `DateError` that names the cell. */
  spanOf(cells: TimeCells): TimeSpan {
    const date = splitDate(cells.date);
    const start = splitTime(cells.start);
    const end = splitTime(cells.end);
    if (start.day + date.day === '') throw new DateError(words.errors.noDate);
    const [first, lastOfDate] = this.#daysOf(start.day || date.day);
    const last = end.day === '' ? lastOfDate : this.#daysOf(end.day)[1];
    // Databases write a plain day with midnight.
    const isPlainDay = end.time === '' && /^0?0:00(?::00)?$/.test(date.time);
    const { from, to } = this.#hoursOf(start.time || (isPlainDay ? '' : date.time), end.time);
    if (first === last && from !== '') {
      if (to === '') this.assumed.add('hour');
      else if (to <= from && end.day !== '') throw new DateError(words.errors.backwards);
      else if (to <= from) this.assumed.add('overnight');
    }
    return spanOver(first, last, { from, to, zone: this.#zone });
  }

  #hoursOf(start: string, end: string): Hours {
    if (start === '' && end !== '') throw new DateError(words.errors.noStart);
    if (start === '' || /^all.day$/i.test(start)) return readHours(undefined);
    const written = end === '' ? start : `${start}-${end}`;
    const odd = [start, end, written].find(time => time !== '' && !onlyTime.test(time));
    // "at" marks a number as a time, and "h" as one of 24 hours.
    const text = `at ${written}${this.#has24Hours && !/[mh]/i.test(written) ? 'h' : ''}`;
    const match = hoursIn(text).find(([found]) => found === text);
    const unreadable = (cause?: unknown) => new DateError(words.errors.time(odd ?? written), { cause });
    if (odd !== undefined || match === undefined) throw unreadable();
    try {
      const hours = readHours(match, this.#half);
      if (hours.isAmbiguous) this.openHours ??= written;
      return hours;
    } catch (error) {
      throw error instanceof DateError ? unreadable(error) : error;
    }
  }

  #daysOf(text: string): readonly [first: string, last: string] {
    const days = this.#days.get(text) ?? this.#readDays(text);
    this.#days.set(text, days);
    return days;
  }

  #readDays(text: string): readonly [first: string, last: string] {
    const order = this.#order ?? orderOf([text]);
    if (typeof order !== 'string') throw new DateError(words.errors.order(text));
    const day = wholeDayOf(text.replace(/^(20\d\d)(\d\d)(\d\d)$/, '$1-$2-$3'), order === 'day-first');
    if (day !== undefined) return [day, day];
    // chrono would swap a day and a month that do not fit, and read "Saturday" or "today" as a date.
    const isForChrono = /\d/.test(text) && !/^\d+[-/.]\d+[-/.]\d+$/.test(text);
    const days = isForChrono ? daysIn(text, order, todayIn(this.#zone)) : undefined;
    if (days === undefined || tidy(days.rest) !== '') throw new DateError(words.errors.date(text));
    const { first, last, weekday = first.dayOfWeek } = days;
    if (weekday !== first.dayOfWeek)
      throw new DateError(dateWords.errors.otherWeekday(text, weekdayName(first.dayOfWeek)));
    if (!/\d{4}|\d[/.]\d+[/.]\d/.test(text)) this.assumed.add('year');
    return [first.toString(), last.toString()];
  }
}

export function isDate(date: string): boolean {
  const cells = { date, start: '', end: '' };
  try {
    new TableTimes([cells], 'UTC', { order: 'day-first' }).spanOf(cells);
    return true;
  } catch (error) {
    if (error instanceof DateError) return false;
    throw error;
  }
}
