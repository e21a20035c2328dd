/** Turns written times into times of day (DATE5 of SPEC.md). */
import type { Parts, WrittenTime } from './grammar/parts.ts';
import type { DayPart } from './grammar/vocabulary.ts';
import { DateError } from './series.ts';
import { strings } from './strings.ts';

export type HalfDay = 'am' | 'pm';

/** Hours that could be twelve hours later, as "at 7" could. */
export interface OpenHours {
  /** As written. */
  readonly text: string;
  /** The morning is likely enough to be offered. Otherwise the person has to choose. */
  readonly suggestsMorning: boolean;
}

export interface Hours {
  /** As `09:00`; empty if it is not written. */
  readonly from: string;
  readonly to: string;
  readonly open?: OpenHours | undefined;
}

export interface HoursContext {
  /** The hours as written. */
  readonly text: string;
  /** `always`: every time is of the 24-hour clock. `with-minutes`: 7:30 is, but not "at 7". */
  readonly uses24Hours: 'always' | 'with-minutes' | 'unknown';
  /** False if the end has a day of its own, so that neither time says anything about the other. */
  readonly isOneDay: boolean;
  /** The person's answer about open hours. */
  readonly half: HalfDay | undefined;
}

const noon = 12 * 60;
const day = 2 * noon;
/** By form: the first hour that suggests the morning. "At 9" is as often a dinner. */
const morningFrom = { spoken: 10, other: 8 };
/** Before this hour, even "3 Uhr" may be the afternoon. */
const suffixedFrom = 6;

const clockOf = (minutes: number): string => new Date(minutes * 60_000).toISOString().slice(11, 16);

/** The hour of the 24-hour clock; undefined if that part of the day has no such hour. */
function hourIn(part: DayPart, hour: number): number | undefined {
  if (hour > 12) return part === 'am' || part === 'morning' ? undefined : hour;
  const later = (hour % 12) + 12;
  const byPart: Record<DayPart, number | undefined> = {
    am: hour % 12,
    pm: later,
    morning: hour,
    midday: hour < 5 ? later : hour,
    afternoon: hour < 10 || hour === 12 ? later : undefined,
    evening: hour > 3 ? hour + 12 : undefined,
    night: hour < 6 ? hour : hour + 12,
  };
  return byPart[part];
}

/** Since midnight. */
function minutesOf({ hour, minute = 0 }: WrittenTime, part: DayPart | undefined, text: string): number {
  const whole = part === undefined ? hour : hourIn(part, hour);
  if (whole === undefined || whole > 24 || minute > 59) throw new DateError(strings.errors.noSuchTime(text));
  return 60 * whole + minute;
}

/** Whether the time by itself could be in either half of the day. */
const fitsBothHalves = ({ hour, form, dayPart }: WrittenTime): boolean =>
  hour >= 1 && hour <= 12 && dayPart === undefined && form !== 'padded' && form !== 'named';

function isOf24HourClock(
  start: WrittenTime,
  end: WrittenTime | undefined,
  uses: HoursContext['uses24Hours'],
): boolean {
  if (uses === 'always') return true;
  // The suffix of "7-9 Uhr" is for both.
  const isSuffixed = start.form === 'suffixed' || end?.form === 'suffixed';
  if (start.minute === undefined) return isSuffixed && start.hour >= suffixedFrom;
  return start.form !== 'spoken' && (isSuffixed || uses === 'with-minutes');
}

export function hoursOf({ start, end, dayPart, lengthMinutes }: Parts, context: HoursContext): Hours {
  if (start === undefined) return { from: '', to: '' };
  const { text, uses24Hours, half } = context;
  const part = start.form === 'named' ? undefined : (start.dayPart ?? dayPart);
  let from = minutesOf(start, part, text);
  let to = end && minutesOf(end, end.dayPart, text);
  const isStartFree = fitsBothHalves(start) && part === undefined;
  const isEndFree = end === undefined || fitsBothHalves(end);
  const isSettled = isOf24HourClock(start, end, uses24Hours);

  if (end && to !== undefined && context.isOneDay) {
    // An end without a half of the day is the next such time, and a start is the last one before its end.
    const isEndExact = uses24Hours === 'always' || (start.hour > 12 && end.form !== 'spoken');
    if (isEndFree && !isEndExact && to <= from && to + noon > from) to += noon;
    const hasEndHalf = end.dayPart !== undefined || (end.form === 'named' && !isSettled);
    if (isStartFree && hasEndHalf && (to - from + day) % day > noon) from = (from + noon) % day;
  }
  const isOpen = isStartFree && isEndFree && !isSettled && (to ?? from) < noon;
  const shift = isOpen && half === 'pm' ? noon : 0;
  if (lengthMinutes !== undefined) to ??= from + lengthMinutes;
  const suggestsMorning =
    from >= 60 * morningFrom[start.form === 'spoken' && end === undefined ? 'spoken' : 'other'];
  // "24 April at midnight" may be the night before that day, or the one after it.
  if (from >= day) throw new DateError(strings.errors.midnight(text));
  return {
    from: clockOf(from + shift),
    to: to === undefined ? '' : clockOf(to + shift),
    open: isOpen ? { text, suggestsMorning } : undefined,
  };
}
