/**
 * Formats dates, times, numbers and lists in the page's locale. Nothing that is stored comes from here.
 *
 * A time of writing was read from someone's clock, which may be in another year. So "today 04:12" is shown
 * only if it can have been today, and a time ahead of our own clock is shown with its whole date.
 */
import { clockDriftMaxMs } from '../base/limits.ts';
import { strings } from './format-strings.ts';
import { cachedIntl, dateFormat, numberFormat } from './intl-cache.ts';

export const numberOf = (value: number, decimals = 0): string =>
  numberFormat({ minimumFractionDigits: decimals, maximumFractionDigits: decimals }).format(value);

/** With all its digits. A string is a decimal that a number could not hold. */
export const exactNumberOf = (value: number | `${number}`): string =>
  numberFormat({ maximumFractionDigits: 20 }).format(value);

/** Whether the page's locale writes a date with its month before its day. */
export const writesMonthFirst = (): boolean =>
  dateFormat()
    .formatToParts(0)
    .find(({ type }) => type === 'day' || type === 'month')?.type === 'month';

/** `40 ms`, `0.4 s`, `12 s`, `3 min`, `2 h`, `5 days`, `25 years`. */
export function duration(ms: number): string {
  if (ms < 99.5) return strings.milliseconds(numberOf(Math.max(1, ms)));
  const seconds = ms / 1000;
  if (seconds < 89.5) return strings.seconds(numberOf(seconds, seconds < 9.95 ? 1 : 0));
  const minutes = Math.round(seconds / 60);
  if (minutes < 90) return strings.minutes(numberOf(minutes));
  const hours = Math.round(minutes / 60);
  if (hours < 48) return strings.hours(numberOf(hours));
  const days = Math.round(hours / 24);
  return days < 730 ? strings.days(days) : strings.years(Math.round(days / 365.25));
}

/** The same without tenths, for things that last. */
export const wholeDuration = (ms: number): string =>
  ms < 9950 ? strings.seconds(numberOf(Math.max(1, ms / 1000))) : duration(ms);

const byteUnits = ['kilobyte', 'megabyte', 'gigabyte', 'terabyte'];

/** `512 bytes`, `1.5 kB`, `20 MB`. */
export function bytesOf(bytes: number): string {
  const power = byteUnits.filter((_, at) => bytes >= 1000 ** (at + 1)).length;
  if (power === 0) return strings.bytes(Math.round(bytes));
  const size = bytes / 1000 ** power;
  const decimals = size < 10 ? 1 : 0;
  return numberFormat({
    style: 'unit',
    unit: byteUnits[power - 1],
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  }).format(size);
}

const listFormat = cachedIntl(
  (locale, options?: Intl.ListFormatOptions) => new Intl.ListFormat(locale, options),
);
const listOptions = { and: { type: 'conjunction' }, or: { type: 'disjunction' } } as const;

/** `Ana, Bo and Cy`; with `comma`, `Ana, Bo, Cy`. */
export const wholeListOf = (items: readonly string[], joint: 'and' | 'or' | 'comma' = 'and'): string =>
  joint === 'comma' ? items.join(', ') : listFormat(listOptions[joint]).format(items);

/** The same up to three names, and then `Ana, Bo and 3 others`. */
export const listOf = (names: readonly string[], joint: 'and' | 'or' = 'and'): string =>
  wholeListOf(names.length > 3 ? [...names.slice(0, 2), strings.others(names.length - 2)] : names, joint);

const dayMs = 24 * 60 * 60 * 1000;

export function formatDate(at: Date | number, options: Intl.DateTimeFormatOptions): string {
  // Another device's clock can be beyond what a Date holds, and Intl throws at that.
  return Number.isNaN(new Date(at).getTime()) ? '?' : dateFormat(options).format(at);
}

export const formatRange = (fromMs: number, toMs: number, options: Intl.DateTimeFormatOptions): string =>
  dateFormat(options).formatRange(fromMs, toMs);

/** The same without a last word such as the German "Uhr", for a narrow button. */
export function formatShortRange(fromMs: number, toMs: number, options: Intl.DateTimeFormatOptions): string {
  const parts = dateFormat(options).formatRangeToParts(fromMs, toMs);
  return (parts.at(-1)?.type === 'literal' ? parts.slice(0, -1) : parts).map(({ value }) => value).join('');
}

const relativeFormat = /* @__PURE__ */ cachedIntl(locale => new Intl.RelativeTimeFormat(locale));
/** `3 hours ago`. */
export const agoOf = (count: number, unit: Intl.RelativeTimeFormatUnit): string =>
  relativeFormat().format(-count, unit);

/** `18:40` or `6:40 PM`. */
export const clockOf = (at: Date | number): string => formatDate(at, { timeStyle: 'short' });
/** `3 November 2026`. */
export const dateOf = (at: Date | number): string => formatDate(at, { dateStyle: 'long' });
const dateAndTime = (at: Date): string => strings.dateAndTime(dateOf(at), clockOf(at));

/** How many midnights lie between the two times; negative if `atMs` is ahead of now. */
function daysBetween(atMs: number, nowMs: number): number {
  const at = atMs > nowMs && atMs - nowMs <= clockDriftMaxMs ? nowMs : atMs;
  if (at > nowMs) return -1;
  // Twice a year a day has 23 or 25 hours.
  return Math.round((new Date(nowMs).setHours(0, 0, 0, 0) - new Date(at).setHours(0, 0, 0, 0)) / dayMs);
}

/** `today`, `yesterday`, `Tuesday`; undefined if only the date is clear, as in another year. */
function dayName(atMs: number, nowMs: number): string | undefined {
  const days = daysBetween(atMs, nowMs);
  const [at, now] = [new Date(atMs), new Date(nowMs)];
  if (days === 0) return strings.today();
  if (days < 0 || days > 6 || at.getFullYear() !== now.getFullYear()) return undefined;
  return days === 1 ? strings.yesterday() : formatDate(at, { weekday: 'long' });
}

/** `today`, `Tuesday`, `3 November 2026`. */
export function dayOf(atMs: number, nowMs = Date.now()): string {
  return dayName(atMs, nowMs) ?? dateOf(new Date(atMs));
}

/** `today`, `on Tuesday`, `on 3 November 2026`. */
export function onDay(atMs: number, nowMs = Date.now()): string {
  const name = dayName(atMs, nowMs);
  if (name === undefined) return strings.onDate(dateOf(atMs));
  return daysBetween(atMs, nowMs) > 1 ? strings.onWeekday(name) : name;
}

/**
 * `today 18:40`, `Tuesday 18:40`, `3 November 2026`; `14 March 2051, 18:40` for a time that
 * someone's clock put ahead of ours.
 */
export function whenOf(atMs: number, nowMs: number): string {
  const at = new Date(atMs);
  const name = dayName(atMs, nowMs);
  if (name !== undefined) return strings.dayAndTime(name, clockOf(at));
  return daysBetween(atMs, nowMs) > 6 ? dateOf(at) : dateAndTime(at);
}

/** `18:40`, if it is read on the same day; otherwise with its date. The time may lie ahead. */
export function timeOf(atMs: number, nowMs: number): string {
  const at = new Date(atMs);
  return at.toDateString() === new Date(nowMs).toDateString() ? clockOf(at) : dateAndTime(at);
}
