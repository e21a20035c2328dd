/** Reads a table's cells as dates and ticks. What could mean two things is not read, and stays text. */
import { scan } from './dates/grammar/scan.ts';
import { localMoment, viewerDate } from '../../ui/today.ts';
import { readDate, readTick } from '../../workspace/model/cells.ts';

export interface CellValue {
  readonly value: string | boolean;
  /** The value captures the whole cell. It does not if the cell also has a time of day, for example. */
  readonly isWhole: boolean;
}
export type CellReader = (cell: string) => CellValue | undefined;

const months = 'january february march april may june july august september october november december'.split(
  ' ',
);

const datePatterns = [
  /^(?<year>\d{4})[-/.年](?<month>\d\d?)[-/.月](?<day>\d\d?)(?!\d)日?/,
  /^(?<day>\d\d?)\. ?(?<month>\d\d?)\. ?(?<year>\d{4}|\d\d)\b/,
  /^(?<day>\d\d?)\.?[ /-](?<month>[a-z]{3,})\.?[ /-](?<year>\d{4}|\d\d)\b(?![:.]\d)/i,
  /^(?<month>[a-z]{3,})\.? (?<day>\d\d?)(?:st|nd|rd|th)?,? (?<year>\d{4})\b/i,
];
/** 3/4/2038 is in March or in April. */
const rivalPatterns = [
  /^(?<day>\d\d?)[/-](?<month>\d\d?)[/-](?<year>\d{4}|\d\d)\b/,
  /^(?<month>\d\d?)[/-](?<day>\d\d?)[/-](?<year>\d{4}|\d\d)\b/,
];

function readDay(cell: string, pattern: RegExp): CellValue | undefined {
  const text = cell.normalize('NFKC');
  const match = pattern.exec(text);
  if (match === null) return undefined;
  const { year = '', month = '', day = '' } = match.groups ?? {};
  const monthNumber = Number(month) || 1 + months.findIndex(name => name.startsWith(month.toLowerCase()));
  const value = `${year.padStart(4, '20')}-${String(monthNumber).padStart(2, '0')}-${day.padStart(2, '0')}`;
  const rest = text.slice(match[0].length);
  // Anything but a time may change the meaning, as the end of a range does.
  const isDate =
    /^(?:$|(?:T|,? )\d\d?:\d\d[^→]*$)/.test(rest) && new Date(value).getUTCDate() === Number(day);
  if (!isDate) return undefined;
  const atMs = instantOf(value, rest);
  return { value: atMs === undefined ? value : viewerDate(atMs), isWhole: rest === '' };
}

/** A time with an offset is an instant, which may fall on another day in the person's zone. */
function instantOf(day: string, rest: string): number | undefined {
  const [, time, offset = ''] =
    /^(?:T|,? )([\d:]+(?:\.\d+)?(?: ?[ap]m)?) ?(?=[zug+-])\(?(?:Z|UTC|GMT)? ?([+-]\d\d?(?::?\d\d)?)?\)?$/i.exec(
      rest.replace(' (', ' '),
    ) ?? [];
  if (time === undefined) return undefined;
  const [, hour = '', minute = '', half] = /^(\d+):(\d+).*?([ap])?m?$/i.exec(time) ?? [];
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
  const [, sign = '+', aheadHours = '0', aheadMinutes = '0'] = /^(.)(\d\d??):?(\d\d)?$/.exec(offset) ?? [];
  const ahead = Number(`${sign}1`) * (60 * Number(aheadHours) + Number(aheadMinutes));
  return Date.parse(day) + (60 * hours + Number(minute) - ahead) * 60_000;
}

/** A day with a named month and its year, as the app shows it in any of its languages. */
function readNamedDay(cell: string): CellValue | undefined {
  if (!/\p{L}.*\d/u.test(cell)) return undefined;
  const { parts, label, unread } = scan(cell);
  const { days: [written, ...more] = [], start, ...others } = parts;
  const { year, month, day, weekday, swappable } = written ?? {};
  const isAlone = label === '' && unread.length + more.length + Object.keys(others).length === 0;
  if (!isAlone || year === undefined || month === undefined || swappable !== undefined) return undefined;
  const date = new Date(Date.UTC(year, month - 1, day));
  const isReal = date.getUTCDate() === day && date.getUTCMonth() === month - 1;
  const fitsWeekday = weekday === undefined || weekday % 7 === date.getUTCDay();
  return isReal && fitsWeekday
    ? { value: date.toISOString().slice(0, 10), isWhole: start === undefined }
    : undefined;
}

function dayReader(column: readonly string[]): CellReader {
  const contested = column.filter(cell => rivalPatterns.some(pattern => readDay(cell, pattern)));
  // One day above 12 settles the order for its column.
  const fitting = rivalPatterns.filter(pattern => contested.every(cell => readDay(cell, pattern)));
  const patterns = fitting.length === 1 ? [...datePatterns, ...fitting] : datePatterns;
  return cell => patterns.map(pattern => readDay(cell, pattern)).find(Boolean) ?? readNamedDay(cell);
}

type DateOrder = 'day-first' | 'month-first';

const withClock =
  /^(?<day>.*?)(?:T|,? +)(?<hour>\d\d?):(?<minute>\d\d)(?<second>:\d\d)?(?:[.,]\d+)?(?: ?(?<half>[ap])\.? ?m\b\.?| Uhr)?(?<zone>.*)$/i;
/** A year of two digits that would be further ahead is in the last century. */
const yearsAheadMax = 20;

function readWholeDay(text: string, order: DateOrder): string | undefined {
  const patterns = [...datePatterns, rivalPatterns[order === 'day-first' ? 0 : 1] as RegExp];
  const read = patterns.map(pattern => readDay(text, pattern)).find(Boolean) ?? readNamedDay(text);
  if (read?.isWhole !== true) return undefined;
  const day = String(read.value);
  const isPast = !/\d{4}/.test(text) && Number(day.slice(0, 4)) > new Date().getFullYear() + yearsAheadMax;
  return isPast ? `19${day.slice(2)}` : day;
}

/** A day with its time, if it has one, as a cell stores them. A time with an offset becomes that of the person's clock. */
export function readMoment(cell: string, order: DateOrder): string | undefined {
  const text = cell.normalize('NFKC');
  const {
    day: written = text,
    hour,
    minute = '',
    second = '',
    half,
    zone = '',
  } = withClock.exec(text)?.groups ?? {};
  const day = readDate(written) ?? readWholeDay(written, order);
  if (day === undefined || hour === undefined) return day;
  if (zone !== '') {
    const atMs = instantOf(day, text.slice(written.length));
    return atMs === undefined ? undefined : readDate(localMoment(atMs) + second);
  }
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
  return readDate(`${day} ${String(hours).padStart(2, '0')}:${minute}${second}`);
}

function readFlag(cell: string): CellValue | undefined {
  const tick = readTick(cell);
  if (tick !== undefined) return { value: tick, isWhole: true };
  // Some programs write when a task was completed.
  const isDate = [...datePatterns, ...rivalPatterns].some(pattern => readDay(cell, pattern));
  return isDate ? { value: true, isWhole: false } : undefined;
}

export const cellReader = (type: 'date' | 'checkbox', column: readonly string[]): CellReader =>
  type === 'date' ? dayReader(column) : readFlag;
