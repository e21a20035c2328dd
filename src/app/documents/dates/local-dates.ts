/** Dates in the browser's language. Stored titles stay English, so that every device writes the same one. */
import {
  showSpan,
  wallTime,
  type Dated,
  type ShownSpan,
  type TimeSpan,
  viewerZone,
} from '../../../base/time-span.ts';
import { pageLanguage } from '../../../ui/language.ts';

const formats = new Map<string, Intl.DateTimeFormat>();
const wholeDay = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' } as const;

/** `date`: as `2027-01-02`. */
export function dayText(date: string, parts?: Intl.DateTimeFormatOptions): string {
  const language = pageLanguage().locale;
  if (parts === undefined && language === 'en-GB') return wallTime(Date.parse(date), 'UTC').day;
  const key = JSON.stringify([language, parts]);
  const format =
    formats.get(key) ??
    new Intl.DateTimeFormat(language, { ...(parts ?? wholeDay), calendar: 'gregory', timeZone: 'UTC' });
  formats.set(key, format);
  return format.format(Date.parse(date));
}

export const localSpan = (span: TimeSpan, zone: string): ShownSpan =>
  showSpan(span, zone, ({ date }) => dayText(date));

/** Name, day and hours in one line. */
export function localTitle(when: Dated, zone = when.zone): string {
  const { day, hours } = localSpan(when, zone);
  return [when.label, day, hours].filter(Boolean).join(', ');
}

const ownZone = viewerZone();

/** An item as this person's screen shows it. */
export const shownTitle = ({
  title,
  when,
}: {
  readonly title: string;
  readonly when?: Dated | undefined;
}): string => (when ? localTitle(when, ownZone) : title || 'Untitled');
