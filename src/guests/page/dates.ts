/** Times in the guest's language and zone. */
import { viewerZone, type TimeSpan } from '../../base/time-span.ts';
import type { Item } from '../view.ts';
import { words } from './words.ts';
import { agoOf, formatRange, formatShortRange, formatDate } from '../../ui/format.ts';
import { wholeDay } from '../../ui/wall-dates.ts';

const ownZone = viewerZone();

type Parts = 'whole' | 'day' | 'hours';

function formatted(
  { zone, isAllDay }: TimeSpan,
  parts: Parts,
  format: (options: Intl.DateTimeFormatOptions) => string,
): string {
  const hours = {
    hour: 'numeric',
    minute: '2-digit',
    ...(zone !== ownZone && { timeZoneName: 'short' as const }),
  } as const;
  const timed = { whole: { ...wholeDay, ...hours }, day: wholeDay, hours }[parts];
  try {
    // Whole days are the same dates everywhere.
    return format(isAllDay ? { ...wholeDay, timeZone: zone } : timed);
  } catch {
    // This browser does not know the zone. The instants are still right.
    return format(timed);
  }
}
const rangeOf = (when: TimeSpan, parts: Parts, format = formatRange): string =>
  formatted(when, parts, options => format(when.startMs, when.endMs - Number(when.isAllDay), options));

export function titleOf({ label, when }: Item): string {
  return when ? [label, rangeOf(when, 'whole')].filter(Boolean).join(', ') : label || words().untitled;
}

/** The day on which it starts. */
export const dayOf = ({ when }: Item): string =>
  when ? formatted(when, 'day', options => formatDate(when.startMs, options)) : '';

/** What there is to add to `dayOf`. */
export function hoursOf({ when }: Item): string {
  if (when === undefined) return '';
  // A day has at most 25 hours.
  return when.isAllDay && when.endMs - when.startMs <= 25 * 3_600_000
    ? words().allDay
    : rangeOf(when, 'hours', formatShortRange);
}

export function ageOf(atMs: number): string {
  const minutes = Math.floor((Date.now() - atMs) / 60_000);
  if (minutes < 1) return words().justNow;
  if (minutes < 120) return agoOf(minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? agoOf(hours, 'hour') : agoOf(Math.floor(hours / 24), 'day');
}
