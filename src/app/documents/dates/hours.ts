/**
 * Times of day in typed text. They are taken out before chrono reads the day, because chrono takes
 * "3 April 18-20" for three days, "3 April 19 Uhr" for 2019, and starts "9-5pm" in the evening.
 */
import { DateError } from './series.ts';
import { words } from './words.ts';

export type HalfDay = 'am' | 'pm';

export interface Hours {
  /** As written; empty if there are none. */
  readonly text: string;
  readonly from: string;
  readonly to: string;
  /** It could be twelve hours later, as "at 7" could. */
  readonly isAmbiguous: boolean;
}
const noHours: Hours = { text: '', from: '', to: '', isAmbiguous: false };

const lead = String.raw`(?:\b(?:from|at|between|um|von|ab|de|a las) |[à@] ?)?`;
const clock = String.raw`(?<![\d:/]|\d\.)\b(\d\d?)(?:[:.h](\d\d))?(?::\d\d)?(?: ?([ap]m|uhr|h|o['’]clock))?\b(?![:/]\d|\.\d)`;
const beforeMonth = String.raw`(?<![:.h]\d\d|[a-z])\.? (?:jan|feb|m[aä]r|apr|ma[yi]|ju[nl]|aug|sep|o[ck]t|nov|de[cz])`;
const range = new RegExp(
  `${lead}${clock} ?(?:-|to|until|till|bis|à|a|(?<=between .*)and) ?${clock}(?!${beforeMonth})`,
  'gi',
);
const single = new RegExp(`${lead}${clock}(?!${beforeMonth})`, 'gi');
/** A number alone is not a time. */
const isMarked = ([text]: RegExpExecArray): boolean => /^\D|\d[:.h]\d|\d ?(?:[ap]m|uhr|h|o)/i.test(text);

/** Those that are most surely times come first. */
export function hoursIn(line: string): RegExpExecArray[] {
  const ranges = [...line.matchAll(range)];
  return [...ranges.filter(isMarked), ...[...line.matchAll(single)].filter(isMarked), ...ranges.toReversed()];
}

const noon = 12 * 60;
const isHalf = (suffix = ''): boolean => /^[ap]m$/i.test(suffix);
const clockOf = (minutes: number): string => new Date(minutes * 60_000).toISOString().slice(11, 16);

export function readHours(match: RegExpExecArray | undefined, half?: HalfDay): Hours {
  if (match === undefined) return noHours;
  const [text, hour = '', minute, suffix, lastHour, lastMinute, lastSuffix] = match;
  const minutesOf = (hours: string, minutes = '0', unit = ''): number => {
    if (Number(hours) > (isHalf(unit) ? 12 : 24) || Number(minutes) > 59)
      throw new DateError(words.errors.noSuchTime(text));
    const written = 60 * Number(hours) + Number(minutes);
    return isHalf(unit) ? (written % noon) + (/p/i.test(unit) ? noon : 0) : written;
  };
  const isOpen = (hours: string, unit?: string): boolean =>
    /^(?:[1-9]|1[0-2])$/.test(hours) && !isHalf(unit) && !/\d ?(?:uhr|h)/i.test(text);
  let from = minutesOf(hour, minute, suffix);
  let to = lastHour === undefined ? undefined : minutesOf(lastHour, lastMinute, lastSuffix);
  const isEndOpen = lastHour === undefined || isOpen(lastHour, lastSuffix);
  // An end without am or pm is the next such time, and a start is the last one before its end.
  if (to !== undefined && isEndOpen && to <= from && to + noon > from) to += noon;
  if (
    to !== undefined &&
    isHalf(lastSuffix) &&
    isOpen(hour, suffix) &&
    (to - from + 2 * noon) % (2 * noon) > noon
  )
    from += noon;
  const isAmbiguous = isOpen(hour, suffix) && isEndOpen && (to ?? from) < noon;
  const shift = isAmbiguous && half === 'pm' ? noon : 0;
  return { text, from: clockOf(from + shift), to: to === undefined ? '' : clockOf(to + shift), isAmbiguous };
}
