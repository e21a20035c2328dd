/**
 * The time of a slot or of a poll's answer: two instants and the zone they were planned in. This
 * module stores and reads them with `Intl` alone, so a sheet is shown without loading Temporal.
 *
 * A dated item also has its time in its title, which exports and search read.
 */
import { cleanTitle, titleLengthMax } from './values.ts';

export interface TimeSpan {
  /** Milliseconds since 1970. The end is exclusive. */
  readonly startMs: number;
  readonly endMs: number;
  /** An IANA name, such as `Europe/Berlin`. */
  readonly zone: string;
  /** Whole days in `zone`. They are the same dates for every viewer. */
  readonly isAllDay: boolean;
}
export interface Dated extends TimeSpan {
  /** The title without the time; often empty. */
  readonly label: string;
}

/** The end of the year 9998: iCalendar has four digits for a year. */
const instantMsMax = 253_370_764_800_000;

const formats = new Map<string, Intl.DateTimeFormat>();
function formatIn(timeZone: string): Intl.DateTimeFormat {
  let format = formats.get(timeZone);
  try {
    format ??= new Intl.DateTimeFormat('en-GB', {
      timeZone,
      weekday: 'short',
      day: 'numeric',
      month: 'numeric',
      year: 'numeric',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
    });
  } catch {
    // A zone that this browser does not know. The instants are still right.
    return formatIn('UTC');
  }
  formats.set(timeZone, format);
  return format;
}

export const monthNames =
  'January February March April May June July August September October November December'.split(' ');

export interface WallTime {
  /** `2027-01-02` */
  readonly date: string;
  /** `Sat 2 Jan 2027` */
  readonly day: string;
  /** `09:00` */
  readonly time: string;
}

export function wallTime(atMs: number, zone: string): WallTime {
  const parts = formatIn(zone).formatToParts(atMs);
  const part = (name: string): string => parts.find(({ type }) => type === name)?.value ?? '';
  const [year, month, day] = [part('year'), Number(part('month')), Number(part('day'))];
  return {
    date: [year, ...[month, day].map(n => String(n).padStart(2, '0'))].join('-'),
    day: `${part('weekday')} ${String(day)} ${monthNames[month - 1]?.slice(0, 3) ?? ''} ${year}`,
    time: `${part('hour')}:${part('minute')}`,
  };
}

export const cityOf = (zone: string): string => zone.slice(zone.lastIndexOf('/') + 1).replaceAll('_', ' ');

/** `Sat 2 Jan 2027, 09:00–10:00 (Berlin)`. It is stored, so it is the same in every language and version. */
export function spanText({ startMs, endMs, zone, isAllDay }: TimeSpan): string {
  const first = wallTime(startMs, zone);
  const last = wallTime(Math.max(startMs, endMs - 1), zone);
  const isOneDay = last.date === first.date;
  if (isAllDay) return isOneDay ? first.day : `${first.day} to ${last.day}`;
  const end = wallTime(endMs, zone);
  const hours = isOneDay ? `${first.time}–${end.time}` : `${first.time} to ${end.day}, ${end.time}`;
  return `${first.day}, ${hours} (${cityOf(zone)})`;
}

export function datedTitle(dated: Dated): string {
  const text = spanText(dated);
  const label = cleanTitle(dated.label.slice(0, titleLengthMax - text.length - 2));
  return label === '' ? text : `${label}, ${text}`;
}

/** The value `when` of a node. Its last element is the part of the title that shows the same time. */
export const encodeSpan = (span: TimeSpan): (string | number | boolean)[] => [
  span.startMs,
  span.endMs,
  span.zone,
  span.isAllDay,
  spanText(span),
];

export function decodeSpan(value: unknown, title: string): Dated | undefined {
  const [startMs, endMs, zone, isAllDay, text] = Array.isArray(value) ? (value as readonly unknown[]) : [];
  if (typeof startMs !== 'number' || typeof endMs !== 'number' || typeof zone !== 'string') return undefined;
  if (!Number.isInteger(startMs) || !Number.isInteger(endMs) || zone.length > 64) return undefined;
  if (startMs < 0 || endMs < startMs || endMs > instantMsMax) return undefined;
  const label = title.replace(cleanTitle(text), '').replace(/^[ ,]+|[ ,]+$/g, '');
  return { startMs, endMs, zone, isAllDay: isAllDay === true, label };
}

/** Sorts items without a time first, in their order, and the others by time. */
export const byTime = (a: { readonly when?: TimeSpan | undefined }, b: typeof a): number =>
  (a.when?.startMs ?? -1) - (b.when?.startMs ?? -1);

const thingOf = (label: string): string => label.normalize('NFKC').toLowerCase().replace(/\s/g, '');

/** Equal for the same thing at the same time, in whichever zone each was added. */
export function identityOf({ startMs, endMs, zone, isAllDay, label }: Dated): string {
  const times = isAllDay ? [startMs, endMs].map(atMs => wallTime(atMs, zone).date) : [startMs, endMs];
  return [...times, thingOf(label)].join();
}

/** That of a whole day takes two calls of `Intl`, and views pass the same objects again and again. */
const identities = new WeakMap<Dated, string>();
function knownIdentityOf(when: Dated): string {
  const identity = identities.get(when) ?? identityOf(when);
  identities.set(when, identity);
  return identity;
}

/** Groups duplicates: dated items with one identity. Every other item is a group of its own. */
export function groupDuplicates<T extends { readonly when?: Dated | undefined }>(
  items: readonly T[],
): [T, ...T[]][] {
  const groups = new Map<unknown, [T, ...T[]]>();
  for (const item of items) {
    const identity = item.when ? knownIdentityOf(item.when) : item;
    if (groups.get(identity)?.push(item) === undefined) groups.set(identity, [item]);
  }
  return [...groups.values()];
}

/** False if either has no time. */
export const isOverlapping = (a: TimeSpan | undefined, b: TimeSpan | undefined): boolean =>
  a !== undefined && b !== undefined && a.startMs < b.endMs && b.startMs < a.endMs;

/** The pairs that offer one thing at times that overlap. Duplicates are left to `groupDuplicates`. */
export function overlapsAmong<T>(items: readonly T[], whenOf: (item: T) => Dated | undefined): [T, T][] {
  const dated = items.flatMap(item => {
    const when = whenOf(item);
    return when ? { item, when } : [];
  });
  const running = new Map<string, typeof dated>();
  return dated.sort(byTime).flatMap(next => {
    const thing = thingOf(next.when.label);
    const open = running.get(thing)?.filter(({ when }) => when.endMs > next.when.startMs) ?? [];
    running.set(thing, [...open, next]);
    return open
      .filter(({ when }) => when.startMs !== next.when.startMs || when.endMs !== next.when.endMs)
      .map(({ item }): [T, T] => [item, next.item]);
  });
}
