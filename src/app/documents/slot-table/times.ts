/** Reads the cells Date, Start and End of a row. Unlike a typed line, a cell must be understood whole: nothing is left over for a title. */
import { Temporal } from 'temporal-polyfill';
import { assert } from '../../../base/assert.ts';
import type { TimeSpan } from '../../../base/time-span.ts';
import { dayFrom, NoSuchDateError, rangeOf, type DateOrder } from '../dates/calendar-days.ts';
import type { Parts, WrittenTime } from '../dates/grammar/parts.ts';
import { scan } from '../dates/grammar/scan.ts';
import { hoursOf, type HalfDay, type Hours } from '../dates/hours.ts';
import { orderAmong } from '../dates/parse.ts';
import { DateError, spanOver, todayIn } from '../dates/series.ts';
import { inWrittenZone } from '../dates/written-zone.ts';
import { strings } from './strings.ts';

export type TimeCells = Readonly<Record<'date' | 'start' | 'end', string>>;

interface Cell {
  readonly text: string;
  readonly parts: Parts;
  /** It has one day or range of days, or times, or both, and nothing else. */
  readonly isWhole: boolean;
}

const cellRoles = new Set(['days', 'lastDay', 'start', 'end', 'allDay', 'zone']);

function cellOf(text: string, isTimeColumn: boolean): Cell {
  // A column of times may have 1400 for 14:00.
  const { parts, label, unread } = scan(
    isTimeColumn ? text.replace(/^(\d\d?)(\d\d)$/, '$1:$2') : text,
    isTimeColumn,
  );
  const roles = Object.keys(parts);
  // "Today" and "the 3rd" would depend on the day of the import.
  const hasFullDays = [...(parts.days ?? []), ...(parts.lastDay ? [parts.lastDay] : [])].every(
    ({ day, month }) => day !== undefined && month !== undefined,
  );
  const isUnderstood =
    label === '' && unread.length === 0 && roles.length > 0 && roles.every(role => cellRoles.has(role));
  return {
    text,
    parts,
    isWhole: text === '' || (isUnderstood && hasFullDays && (parts.days?.length ?? 1) === 1),
  };
}

/** A number alone is a time only in a column of times. */
export function isTime(text: string): boolean {
  const { parts, isWhole } = cellOf(text, true);
  return isWhole && parts.start !== undefined && parts.days === undefined && /[:a-z]/i.test(text);
}

const isOf24HourClock = (time: WrittenTime | undefined): boolean =>
  time !== undefined && time.dayPart === undefined && (time.form === 'padded' || time.hour > 12);

/** The times of one table. One cell can settle for all which number is the day, and whether the clock has 24 hours. */
export class TableTimes {
  /** Without any day, times are only text. */
  readonly hasDays: boolean;
  /** A date that could be two days, unless another settles it. */
  readonly openDate: string | undefined;
  /** The first hours read so far that could be in either half of the day. */
  openHours: string | undefined;
  readonly assumed = new Set<keyof typeof strings.assumed>();
  readonly #order: DateOrder | undefined;
  readonly #half: HalfDay | undefined;
  readonly #has24Hours: boolean;
  readonly #zone: string;
  readonly #today: Temporal.PlainDate;
  /** By column and text, since cells repeat. */
  readonly #cells = new Map<string, Cell>();

  constructor(
    rows: readonly TimeCells[],
    zone: string,
    chosen: { readonly order?: DateOrder; readonly half?: HalfDay } = {},
  ) {
    const all = rows.flatMap(row => this.#cellsOf(row).map(({ parts }) => parts));
    const order = orderAmong(all);
    this.hasDays = rows.some(({ date }) => date !== '') || all.some(({ days }) => days !== undefined);
    this.openDate = typeof order === 'string' ? undefined : order.text;
    this.#order = typeof order === 'string' ? order : chosen.order;
    this.#half = chosen.half;
    this.#has24Hours = all.some(({ start, end }) => isOf24HourClock(start) || isOf24HourClock(end));
    this.#zone = zone;
    this.#today = Temporal.PlainDate.from(todayIn(zone));
  }

  #cellsOf(row: TimeCells): [date: Cell, start: Cell, end: Cell] {
    const read = (text: string, isTimeColumn: boolean): Cell => {
      const key = `${String(isTimeColumn)} ${text}`;
      const cell = this.#cells.get(key) ?? cellOf(text, isTimeColumn);
      this.#cells.set(key, cell);
      return cell;
    };
    const start = read(row.start, true);
    // "Until Sun 4 Apr" goes on from the date beside it.
    const joined = start.isWhole ? undefined : read(`${row.date}, ${row.start}`, false);
    if (joined?.isWhole && row.date !== '') return [joined, read('', true), read(row.end, true)];
    return [read(row.date, false), start, read(row.end, true)];
  }

  /** Throws a `DateError` that names the cell. */
  spanOf(row: TimeCells): TimeSpan {
    const [date, start, end] = this.#cellsOf(row);
    const dated = start.parts.days ? start : date;
    if (dated.text === '') throw new DateError(strings.errors.noDate);
    const [first, lastOfDate] = this.#daysOf(dated);
    const last = end.parts.days ? this.#daysOf(end)[1] : lastOfDate;
    const times = timesOf(date, start, end);
    const hasEndDay = end.parts.days !== undefined || dated.parts.lastDay !== undefined;
    const written = [start.text || date.text, end.text].filter(Boolean).join('-');
    const { from, to } = this.#hoursOf(times, written, first === last);
    if (first === last && from !== '') {
      if (to === '') this.assumed.add('hour');
      else if (to <= from && hasEndDay) throw new DateError(strings.errors.backwards);
      else if (to <= from) this.assumed.add('overnight');
    }
    const [span] = inWrittenZone({ parts: times }, this.#zone, zone => [
      spanOver(first, last, { from, to, zone }),
    ]);
    assert(span !== undefined, 'a row has one span');
    return span;
  }

  #hoursOf(times: Parts, text: string, isOneDay: boolean): Hours {
    const uses24Hours = this.#has24Hours ? 'always' : 'unknown';
    try {
      const hours = hoursOf(times, { text, uses24Hours, isOneDay, half: this.#half });
      if (hours.open) this.openHours ??= text;
      return hours;
    } catch (cause) {
      throw cause instanceof DateError ? new DateError(strings.errors.time(text), { cause }) : cause;
    }
  }

  #daysOf({ text, parts, isWhole }: Cell): readonly [first: string, last: string] {
    const { days: [written] = [], lastDay } = parts;
    if (!isWhole || written === undefined) throw new DateError(strings.errors.date(text));
    const order = this.#order ?? orderAmong([parts]);
    if (typeof order !== 'string') throw new DateError(strings.errors.order(text));
    if ((written.year ?? lastDay?.year) === undefined) this.assumed.add('year');
    const context = { today: this.#today, order, text };
    try {
      const days = lastDay ? rangeOf(written, lastDay, context) : [dayFrom(written, this.#today, context)];
      return [String(days[0]), String(days.at(-1))];
    } catch (cause) {
      throw cause instanceof NoSuchDateError ? new DateError(strings.errors.date(text), { cause }) : cause;
    }
  }
}

/** The times of a row, from whichever cells have them. */
function timesOf(date: Cell, start: Cell, end: Cell): Parts {
  const odd = [start, end].find(({ isWhole }) => !isWhole);
  if (odd) throw new DateError(strings.errors.time(odd.text));
  const { parts } = start.parts.start || start.parts.allDay ? start : date;
  const endTime = end.parts.start;
  if (endTime && (parts.end ?? end.parts.end))
    throw new DateError(strings.errors.time(`${start.text}-${end.text}`));
  if (endTime && parts.start === undefined) throw new DateError(strings.errors.noStart);
  // Databases write a plain day with midnight.
  const isMidnight = parts.start?.hour === 0 && parts.start.minute === 0 && parts.start.zone === undefined;
  if (parts === date.parts && isMidnight && (endTime ?? parts.end) === undefined) return {};
  return { ...parts, ...(endTime && { end: endTime }) };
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
