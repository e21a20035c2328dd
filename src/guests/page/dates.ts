/** Times in the guest's language and zone. */
import type { TimeSpan } from '../../base/time-span.ts';
import type { Item } from '../view.ts';
import { language, words } from './words.ts';

const day = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' } as const;
const ownZone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
const formats = new Map<string, Intl.DateTimeFormat>();

type Parts = 'whole' | 'day' | 'hours';

function newFormat({ zone, isAllDay }: TimeSpan, parts: Parts): Intl.DateTimeFormat {
  const hours = {
    hour: 'numeric',
    minute: '2-digit',
    ...(zone !== ownZone && { timeZoneName: 'short' as const }),
  } as const;
  const timed = { whole: { ...day, ...hours }, day, hours }[parts];
  try {
    // Whole days are the same dates everywhere.
    return new Intl.DateTimeFormat(language, isAllDay ? { ...day, timeZone: zone } : timed);
  } catch {
    // This browser does not know the zone. The instants are still right.
    return new Intl.DateTimeFormat(language, timed);
  }
}
function formatOf(when: TimeSpan, parts: Parts): Intl.DateTimeFormat {
  const key = [when.zone, when.isAllDay, parts].join();
  const format = formats.get(key) ?? newFormat(when, parts);
  formats.set(key, format);
  return format;
}
const rangeOf = (when: TimeSpan, parts: Parts): string =>
  formatOf(when, parts).formatRange(when.startMs, when.endMs - Number(when.isAllDay));

export function titleOf({ label, when }: Item): string {
  return when ? [label, rangeOf(when, 'whole')].filter(Boolean).join(', ') : label || words.untitled;
}

/** The day on which it starts. */
export const dayOf = ({ when }: Item): string => (when ? formatOf(when, 'day').format(when.startMs) : '');

/** What there is to add to `dayOf`. */
export function hoursOf(item: Item): string {
  const hours = item.when ? rangeOf(item.when, 'hours') : '';
  return hours === dayOf(item) ? words.allDay : hours;
}

export function ageOf(atMs: number): string {
  const minutes = Math.floor((Date.now() - atMs) / 60_000);
  const format = new Intl.RelativeTimeFormat(language);
  if (minutes < 1) return words.justNow;
  if (minutes < 120) return format.format(-minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? format.format(-hours, 'hour') : format.format(-Math.floor(hours / 24), 'day');
}
