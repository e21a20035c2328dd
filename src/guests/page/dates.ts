/** Times in the guest's language and zone. */
import type { Item } from '../view.ts';
import { language, words } from './words.ts';

const day = { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' } as const;
const ownZone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf({ zone, isAllDay }: NonNullable<Item['when']>): Intl.DateTimeFormat {
  const timed = {
    ...day,
    hour: 'numeric',
    minute: '2-digit',
    ...(zone !== ownZone && { timeZoneName: 'short' as const }),
  } as const;
  try {
    // Whole days are the same dates everywhere.
    return new Intl.DateTimeFormat(language, isAllDay ? { ...day, timeZone: zone } : timed);
  } catch {
    // This browser does not know the zone. The instants are still right.
    return new Intl.DateTimeFormat(language, timed);
  }
}

export function titleOf({ label, when }: Item): string {
  if (when === undefined) return label || words.untitled;
  const key = [when.zone, when.isAllDay].join();
  const format = formats.get(key) ?? formatOf(when);
  formats.set(key, format);
  return [label, format.formatRange(when.startMs, when.endMs - Number(when.isAllDay))]
    .filter(Boolean)
    .join(', ');
}

export function ageOf(atMs: number): string {
  const minutes = Math.floor((Date.now() - atMs) / 60_000);
  const format = new Intl.RelativeTimeFormat(language);
  if (minutes < 1) return words.justNow;
  if (minutes < 120) return format.format(-minutes, 'minute');
  const hours = Math.floor(minutes / 60);
  return hours < 48 ? format.format(-hours, 'hour') : format.format(-Math.floor(hours / 24), 'day');
}
