/** Reads a table's cells as days and flags. What could mean two things is not read, and stays text. */
import { scan } from './dates/grammar/scan.ts';
import { viewerDate } from '../../ui/today.ts';

export interface CellValue {
  readonly value: string | boolean;
  /** The value captures the whole cell. It does not if the cell also has a time of day, for example. */
  readonly isWhole: boolean;
}
export type CellReader = (cell: string) => CellValue | undefined;

const yes =
  /^(?:yes|y|true|1|x|[✓✔☑✅]\ufe0f?|checked|done|completed?|ja|wahr|oui|vrai|s[íìi]|sim|да|はい|是)$/iu;
const no = /^(?:no|n|false|0|-|☐|unchecked|nein|falsch|non|faux|não|nee|нет|いいえ|否)$/i;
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
  return isDate ? { value: dayOfMoment(value, rest) ?? value, isWhole: rest === '' } : undefined;
}

/** A time with an offset is an instant, which may fall on another day in the person's zone. */
function dayOfMoment(day: string, rest: string): string | undefined {
  const [, time, offset = ''] =
    /^(?:T|,? )([\d:]+(?:\.\d+)?(?: ?[ap]m)?) ?(?=[zug+-])\(?(?:Z|UTC|GMT)? ?([+-]\d\d?(?::?\d\d)?)?\)?$/i.exec(
      rest.replace(' (', ' '),
    ) ?? [];
  if (time === undefined) return undefined;
  const [, hour = '', minute = '', half] = /^(\d+):(\d+).*?([ap])?m?$/i.exec(time) ?? [];
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
  const [, sign = '+', aheadHours = '0', aheadMinutes = '0'] = /^(.)(\d\d??):?(\d\d)?$/.exec(offset) ?? [];
  const ahead = Number(`${sign}1`) * (60 * Number(aheadHours) + Number(aheadMinutes));
  return viewerDate(Date.parse(day) + (60 * hours + Number(minute) - ahead) * 60_000);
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

function readFlag(cell: string): CellValue | undefined {
  if (yes.test(cell) || no.test(cell)) return { value: yes.test(cell), isWhole: true };
  // Some programs write when a task was completed.
  const isDate = [...datePatterns, ...rivalPatterns].some(pattern => readDay(cell, pattern));
  return isDate ? { value: true, isWhole: false } : undefined;
}

export const cellReader = (type: 'day' | 'flag', column: readonly string[]): CellReader =>
  type === 'day' ? dayReader(column) : readFlag;
