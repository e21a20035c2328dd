/** Dates and times that have no zone, in the page's locale. */
import { monthNames, wallTime } from '../base/time-span.ts';
import { pageLanguage } from './language.ts';
import { spanWords } from './span-words.ts';
import { formatDate } from './format.ts';

export const wholeDay = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' } as const;

/** British English shows dates as `spanText` stores them. `Intl` would add a comma, and write "Sept". */
export const showsStoredForm = (): boolean => pageLanguage().locale === 'en-GB';

/** `date`: as `2027-01-02`. */
export function dayText(date: string, parts?: Intl.DateTimeFormatOptions): string {
  if (parts === undefined && showsStoredForm()) return wallTime(Date.parse(date), 'UTC').day;
  return formatDate(Date.parse(date), { ...(parts ?? wholeDay), calendar: 'gregory', timeZone: 'UTC' });
}

export const dayWithoutYear = (date: string): string =>
  showsStoredForm() ? dayText(date).replace(/ \d+$/, '') : dayText(date, { ...wholeDay, year: undefined });

/** `time`: as `15:30`. */
export const clockText = (time: string): string =>
  formatDate(Date.parse(`2000-01-01T${time}Z`), { timeStyle: 'short', timeZone: 'UTC' });

/** Monday is 1. */
export const weekdayName = (weekday: number): string =>
  dayText(`2001-01-0${String(weekday)}`, { weekday: 'long' });

const months = monthNames.map(name => name.slice(0, 3));
const storedMoment = String.raw`(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) \d\d? (?:${months.join('|')}) \d{4}(?:, \d\d:\d\d(?:–\d\d:\d\d)?)?`;
const storedSpan = new RegExp(`(${storedMoment})(?: to (${storedMoment}))?`, 'g');

function localMoment(stored: string): string {
  const [, day, month = '', year, hours] = stored.split(/,? /);
  const date = formatDate(Date.UTC(Number(year), months.indexOf(month), Number(day)), {
    ...wholeDay,
    timeZone: 'UTC',
  });
  return hours === undefined ? date : `${date}, ${hours.split('–').map(clockText).join('–')}`;
}

/** Rewrites what `spanText` wrote. Former titles and notices are stored as text, without their `when`. */
export function withLocalDates(stored: string): string {
  if (showsStoredForm()) return stored;
  return stored.replace(storedSpan, (_, from: string, to?: string) =>
    to === undefined ? localMoment(from) : spanWords.fromTo(localMoment(from), localMoment(to)),
  );
}
