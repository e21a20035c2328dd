/** Dates and times that have no zone, in the page's locale. */
import { monthNames, wallTime } from '../base/time-span.ts';
import { pageLanguage } from './language.ts';
import { spanStrings } from './span-strings.ts';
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

/** For browsers without `Intl.Locale`'s week information: the regions of our languages whose week begins on Sunday. */
const sundayRegions = /-(?:US|CA|MX|PR|GT|HN|NI|SV|PA|CO|PE|VE|PY|DO|JM|BZ|TT|BS|IN|PH|SG|HK|ZA|KE|ZW)$/;

interface WeekInfo {
  readonly firstDay: number;
}

/** The weekday with which the page's locale begins a week. Monday is 1 and Sunday 7. It is for views only. */
export function firstWeekday(): number {
  const { locale } = pageLanguage();
  const about: Intl.Locale & { getWeekInfo?: () => WeekInfo; weekInfo?: WeekInfo } = new Intl.Locale(locale);
  return (about.getWeekInfo?.() ?? about.weekInfo)?.firstDay ?? (sundayRegions.test(locale) ? 7 : 1);
}

/** The column of a weekday in a week of the page's locale, from 0. */
export const columnOfWeekday = (weekday: number): number => (weekday - firstWeekday() + 7) % 7;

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
    to === undefined ? localMoment(from) : spanStrings.fromTo(localMoment(from), localMoment(to)),
  );
}
