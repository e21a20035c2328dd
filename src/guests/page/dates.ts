/** Times in the guest's language and zone. Whole days are the same dates everywhere. */
import { html, nothing, type TemplateResult } from 'lit';
import { cityOf, wallTime, type TimeSpan } from '../../base/time-span.ts';
import { agoOf, clockOf, formatDate, formatRange, formatShortRange } from '../../ui/format.ts';
import { wholeDay } from '../../ui/wall-dates.ts';
import type { Item } from '../../services/guest-links/view.ts';
import { strings } from './strings.ts';
import { today, viewerZone } from '../../ui/today.ts';

const hours = { hour: 'numeric', minute: '2-digit' } as const;

/** Each render needs the day of every slot of a season. A view's times never change. */
const knownDates = new WeakMap<TimeSpan, { zone: string; dates: readonly [first: string, last: string] }>();
/** As `2038-07-10`. A time that ends at midnight has only the day before. */
function datesOf(when: TimeSpan): readonly [first: string, last: string] {
  const { startMs, endMs, zone, isAllDay } = when;
  const dateAt = (ms: number): string => wallTime(ms, isAllDay ? zone : viewerZone()).date;
  const known = knownDates.get(when);
  if (known?.zone === viewerZone()) return known.dates;
  const dates = [dateAt(startMs), dateAt(Math.max(startMs, endMs - 1))] as const;
  knownDates.set(when, { zone: viewerZone(), dates });
  return dates;
}

/** The day on which it starts. Empty if it has no time. */
export const dateOf = ({ when }: Item): string => (when ? datesOf(when)[0] : '');

export const isThisYear = (date: string): boolean => date.startsWith(today().date.slice(0, 4));
const yearUnlessThis = (date: string) => (isThisYear(date) ? undefined : ('numeric' as const));

export const dayName = (
  date: string,
  parts: Intl.DateTimeFormatOptions = { ...wholeDay, year: yearUnlessThis(date) },
): string => formatDate(Date.parse(date), { ...parts, timeZone: 'UTC' });

export const daysName = (first: string, last: string): string =>
  formatRange(Date.parse(first), Date.parse(last), {
    day: 'numeric',
    month: 'short',
    year: yearUnlessThis(last),
    timeZone: 'UTC',
  });

/** It was entered in another zone than the one in which it is shown. */
export const isElsewhere = ({ when }: Item): boolean =>
  when?.isAllDay === false && when.zone !== viewerZone();
export const zoneNote = (): string => strings().zone(cityOf(viewerZone()));

export function titleOf(item: Item): string {
  const { label, when } = item;
  if (when === undefined) return label || strings().untitled;
  const [first, last] = datesOf(when);
  const range = when.isAllDay
    ? formatRange(Date.parse(first), Date.parse(last), { ...wholeDay, timeZone: 'UTC' })
    : formatRange(when.startMs, when.endMs, {
        ...wholeDay,
        ...hours,
        ...(isElsewhere(item) && { timeZoneName: 'short' }),
      });
  return [label, range].filter(Boolean).join(', ');
}

/** Without any date, also for a night shift. */
function hoursOf({ when }: Item): string {
  if (when === undefined) return '';
  if (when.isAllDay) return strings().allDay;
  const { startMs, endMs } = when;
  return new Date(startMs).toDateString() === new Date(endMs).toDateString()
    ? formatShortRange(startMs, endMs, hours)
    : `${clockOf(startMs)}–${clockOf(endMs)}`;
}

/** The day on which it ends, if that is another. */
function endOf({ when }: Item): string {
  const [first = '', last = ''] = when ? datesOf(when) : [];
  if (last === first) return '';
  const isOvernight = when?.isAllDay === false && Date.parse(last) - Date.parse(first) === 86_400_000;
  return isOvernight ? strings().nextDay : strings().until(dayName(last));
}

/** What there is to add to its day. */
export const timeTextOf = (item: Item): string => `${hoursOf(item)} ${endOf(item)}`.trim();
export const timeOf = (item: Item): TemplateResult =>
  html`${hoursOf(item)}${endOf(item) && html` <small>${endOf(item)}</small>`}`;

/** A leaf of a calendar. */
export function badgeOf(item: Item): TemplateResult | typeof nothing {
  const date = dateOf(item);
  if (date === '') return nothing;
  return html`<time datetime=${date}
    >${dayName(date, { weekday: 'short' })}
    <b>${Number(date.slice(-2))}</b> ${dayName(date, { month: 'short' })}</time
  >`;
}

export function ageOf(atMs: number): string {
  const minutes = Math.floor((Date.now() - atMs) / 60_000);
  if (minutes < 1) return strings().justNow;
  if (minutes < 120) return agoOf(minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? agoOf(hours, 'hour') : agoOf(Math.floor(hours / 24), 'day');
}
