/**
 * Formats dates in the page's locale. Stored titles stay English, so that every device writes the same one.
 */
import { cityOf, datedTitle, wallTime, type Dated, type TimeSpan } from '../../../base/time-span.ts';
import { spanStrings } from '../../../ui/span-strings.ts';
import { showsStoredForm, dayText, clockText, withLocalDates } from '../../../ui/wall-dates.ts';
import { nameStrings } from '../../../ui/name-strings.ts';
import { viewerZone } from '../../../ui/today.ts';

export interface ShownSpan {
  /** `2027-01-02` */
  readonly date: string;
  /** `Sat 2 Jan 2027` */
  readonly day: string;
  /** `09:00–10:00`, `All day`. */
  readonly hours: string;
  /** `hours`, but without a date if it ends on the next day: `22:00–02:00`. */
  readonly shortHours: string;
  /** `next day` if `shortHours` ends on it; otherwise empty. */
  readonly ending: string;
  /** The start alone, if it lasts less than a day; otherwise `hours`. */
  readonly brief: string;
  /** `15:00 in Berlin`, if the clocks there show another time; otherwise empty. */
  readonly elsewhere: string;
}

const dayMs = 86_400_000;

function timeElsewhere({ startMs, zone }: TimeSpan, viewer: string): string {
  if (zone === viewer) return '';
  const here = wallTime(startMs, viewer);
  const there = wallTime(startMs, zone);
  if (there.date === here.date && there.time === here.time) return '';
  const weekday = there.date === here.date ? '' : `${dayText(there.date, { weekday: 'short' })} `;
  return spanStrings.inCity(weekday + clockText(there.time), cityOf(zone));
}

/** The span as someone in `viewer`'s zone reads it. */
export function showSpan(span: TimeSpan, viewer: string): ShownSpan {
  const { startMs, endMs, zone, isAllDay } = span;
  const where = isAllDay ? zone : viewer;
  const { date, time } = wallTime(startMs, where);
  const day = dayText(date);
  const last = wallTime(Math.max(startMs, endMs - 1), where);
  const isOneDay = last.date === date;
  if (isAllDay) {
    const hours = isOneDay ? spanStrings.allDay() : spanStrings.until(dayText(last.date));
    return { date, day, hours, shortHours: hours, ending: '', brief: hours, elsewhere: '' };
  }
  const end = wallTime(endMs, where);
  const from = clockText(time);
  const to = clockText(end.time);
  const hours = isOneDay ? `${from}–${to}` : spanStrings.fromTo(from, `${dayText(end.date)}, ${to}`);
  const isOvernight = Date.parse(last.date) - Date.parse(date) === dayMs && end.date === last.date;
  return {
    date,
    day,
    hours,
    shortHours: isOvernight ? `${from}–${to}` : hours,
    ending: isOvernight ? spanStrings.nextDay() : '',
    brief: isOneDay || (isOvernight && end.time < time) ? from : hours,
    elsewhere: timeElsewhere(span, viewer),
  };
}

/** Name, day and hours in one line. */
export function localTitle(when: Dated, zone = when.zone): string {
  const { day, hours } = showSpan(when, zone);
  return [when.label, day, hours].filter(Boolean).join(', ');
}

interface Titled {
  readonly title: string;
  readonly when?: Dated | undefined;
}

/** An item as this person's screen shows it. */
export const shownTitle = ({ title, when }: Titled): string =>
  when ? localTitle(when, viewerZone()) : title || nameStrings.untitled;

/** An item in the zone that it was planned in, with that zone's city. Empty if it has no title. */
export const fullTitle = ({ title, when }: Titled): string =>
  when === undefined || showsStoredForm() ? title : withLocalDates(datedTitle(when));

/** The same for a title that was recorded without its `when`, with a placeholder if it is empty. */
export const recordedTitle = (title: string): string => withLocalDates(title) || nameStrings.untitled;
