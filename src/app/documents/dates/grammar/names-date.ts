/** Tells a line that is about a date from other text (DATE3 of ../SPEC.md). It needs no calendar, and loads none. */
import { readingOf, scan, type Scan } from './scan.ts';

const sampleLines = 20;

/** Whether the role's words begin with "every", in a form that is no mere article as "les" is. */
function saysEvery(found: Scan, role: 'weekdays' | 'frequency'): boolean {
  const at = readingOf(found, role)?.from ?? -1;
  return found.line.find('every', at) !== undefined && found.line.find('on', at) === undefined;
}

/** "Saturday at 9" and "Saturday evening, 7:30" are sentences. "Saturday 9:00" is a line of a timetable. */
function isSentence(found: Scan): boolean {
  const { dayPart, start, end } = found.parts;
  const at = readingOf(found, 'start')?.from ?? 0;
  const hasDayPart = [dayPart, start?.dayPart, end?.dayPart].some(
    part => part && part !== 'am' && part !== 'pm',
  );
  return hasDayPart || found.line.skip(at, 'at', 'from', 'between') > at;
}

export function namesDate(found: Scan): boolean {
  const { days, lastDay, weekdays, frequency, start } = found.parts;
  const repeats = frequency !== undefined || weekdays?.scope === 'every';
  if (days?.[0]?.month !== undefined && !readingOf(found, 'days')?.isWeak) return true;
  if (saysEvery(found, 'weekdays') || saysEvery(found, 'frequency')) return true;
  if (repeats && (days ?? lastDay ?? start ?? weekdays?.ordinal) !== undefined) return true;
  // "Tomorrow", "Mondays" and "Next Friday" may be the answers of a poll.
  if (start === undefined) return false;
  if (days?.some(({ day, month }) => day !== undefined || month === undefined)) return true;
  if (weekdays === undefined) return false;
  return (
    weekdays.scope !== 'bare' || lastDay !== undefined || (weekdays.days.length === 1 && isSentence(found))
  );
}

/** Whether at least half of the first lines name a date. */
export function areDates(lines: readonly string[]): boolean {
  const sample = lines.slice(0, sampleLines);
  return sample.length > 0 && 2 * sample.filter(line => namesDate(scan(line))).length >= sample.length;
}
