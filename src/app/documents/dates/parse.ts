/**
 * Reads dates that people write in English: one sentence for a series, or one date a line. Whatever
 * is read is shown before it is added, and what could mean two dates is asked about.
 */
import { Temporal } from 'temporal-polyfill';
import { monthNames, type Dated } from '../../../ui/time-span.ts';
import { DateError, datesMax, slotsOn, type Series } from './series.ts';
import { words } from './words.ts';

const anyOf = (names: readonly string[]): string =>
  names.map(name => `${name}|${name.slice(0, 3)}`).join('|');
const indexIn = (names: readonly string[], name: string): number =>
  names.findIndex(one => one.slice(0, 3).toLowerCase() === name.slice(0, 3).toLowerCase()) + 1;

const month = `(${anyOf(monthNames)}|sept)\\b\\.?`;
const weekday = `\\b(${anyOf(words.weekdays)}|tues|thurs)s?\\b`;
const dayNumber = String.raw`(\d{1,2})(?:st|nd|rd|th|\.)?`;
const year = String.raw`(?:,? (\d{4})\b)?`;
const clock = String.raw`\b(\d{1,2})(?:[:.](\d\d))?(?::\d\d)? ?([ap]m)?\b`;
const pattern = (source: string): RegExp => new RegExp(source, 'i');

/** Which of the two numbers in `3/4` is the day. */
export type DateOrder = 'day-first' | 'month-first';

interface WrittenDate {
  readonly text: string;
  readonly year: number | undefined;
  /** Day and month; if `isAmbiguous`, in the order in which they were written. */
  readonly numbers: readonly [number, number];
  readonly isAmbiguous: boolean;
}

function dateIn(line: string): WrittenDate | undefined {
  const found = (text: string, y: string | undefined, a: number, b: number, isAmbiguous = false) => ({
    text,
    year: y === undefined ? undefined : Number(y.length === 2 ? `20${y}` : y),
    numbers: [a, b] as const,
    isAmbiguous,
  });
  let m = /\b(\d{4})[-/](\d\d?)[-/](\d\d?)(?:T|\b)/.exec(line);
  if (m) return found(m[0], m[1], Number(m[3]), Number(m[2]));
  m = pattern(`(?<![\\d:])${dayNumber} (?:of )?${month}${year}`).exec(line);
  if (m) return found(m[0], m[3], Number(m[1]), indexIn(monthNames, m[2] ?? ''));
  m = pattern(`\\b${month} ${dayNumber}(?![\\d:])${year}`).exec(line);
  if (m) return found(m[0], m[3], Number(m[2]), indexIn(monthNames, m[1] ?? ''));
  m = /\b(\d\d?)\.(\d\d?)\.(\d{4}|\d\d\b)?/.exec(line);
  if (m) return found(m[0], m[3], Number(m[1]), Number(m[2]));
  m = /\b(\d\d?)\/(\d\d?)(?:\/(\d{4}|\d\d))?\b/.exec(line);
  return m ? found(m[0], m[3], Number(m[1]), Number(m[2]), true) : undefined;
}

/** Without a year: the next such day, today included. */
function dayOf(written: WrittenDate, order: DateOrder, today: string): Temporal.PlainDate {
  const [a, b] = written.numbers;
  const fields = written.isAmbiguous && order === 'month-first' ? { day: b, month: a } : { day: a, month: b };
  const now = Temporal.PlainDate.from(today);
  try {
    const hasPassed = Temporal.PlainDate.compare(now.with(fields), now) < 0;
    const inYear = written.year ?? now.year + Number(hasPassed);
    return Temporal.PlainDate.from({ ...fields, year: inYear }, { overflow: 'reject' });
  } catch (cause) {
    throw new DateError(words.errors.noSuchDate(written.text), { cause });
  }
}

function timeOf(text: string, hours = '', minutes = '00', half?: string): string {
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0);
  if (Number(hours) > (half ? 12 : 24) || Number(minutes) > 59)
    throw new DateError(words.errors.noSuchTime(text.trim()));
  return `${String(hour % 24).padStart(2, '0')}:${minutes}`;
}

/** A number alone is a time only after "at", or in a range. */
function timesIn(line: string): { text: string; from: string; to: string } {
  let m = pattern(`(?:from )?${clock} ?(?:-|–|to|until) ?${clock}`).exec(line);
  if (m) {
    const to = timeOf(m[0], m[4], m[5], m[6]);
    // In "2-4pm" both are in the afternoon, and in "9-5pm" only the second is.
    const alike = Number(m[1]) > 12 ? to : timeOf(m[0], m[1], m[2], m[3] ?? m[6]);
    return { text: m[0], from: alike < to ? alike : timeOf(m[0], m[1], m[2], m[3]), to };
  }
  m = pattern(`(?:\\bat |(?=\\b\\d\\d?(?:[:.]\\d\\d| ?[ap]m\\b)))${clock}`).exec(line);
  return m ? { text: m[0], from: timeOf(m[0], m[1], m[2], m[3]), to: '' } : { text: '', from: '', to: '' };
}

const tidy = (rest: string): string => rest.replace(/\s+/g, ' ').replace(/^[ ,.:;·–-]+|[ ,.:;·–-]+$/g, '');

/** Whether every line has a date. */
export const areDates = (lines: readonly string[]): boolean =>
  lines.length > 0 && lines.every(line => dateIn(line) !== undefined);

/** The order that the list itself settles, as `25/4` does; otherwise the first date that could mean two days. */
export function orderIn(lines: readonly string[]): DateOrder | WrittenDate {
  const written = lines.flatMap(line => dateIn(line) ?? []).filter(({ isAmbiguous }) => isAmbiguous);
  if (written.some(({ numbers: [a] }) => a > 12)) return 'day-first';
  if (written.some(({ numbers: [, b] }) => b > 12)) return 'month-first';
  return written.find(({ numbers: [a, b] }) => a !== b) ?? 'day-first';
}

/** What a line says beside its date and time becomes the label. */
export function parseDates(lines: readonly string[], order: DateOrder, zone: string, today: string): Dated[] {
  if (lines.length > datesMax) throw new DateError(words.errors.tooMany(datesMax));
  return lines.flatMap(line => {
    const written = dateIn(line);
    if (written === undefined) throw new DateError(words.errors.noSuchDate(line));
    const isUtc = /T[\d:]+Z\b/.test(line);
    if (/T[\d:]+[+-]\d\d:?\d\d/.test(line) || isUtc) return [withOffset(line, zone)];
    const [before = '', ...after] = line.split(written.text);
    const rest = `${before.replace(pattern(`${weekday}[., ]*$`), '')} ${after.join(' ')}`;
    const { text, from, to } = timesIn(rest);
    const label = tidy(rest.replace(text, ''));
    const spans = slotsOn(dayOf(written, order, today), { from, to, minutes: 0, zone });
    if (spans.length === 0) throw new DateError(words.errors.noSuchTime(line));
    return spans.map(span => ({ ...span, label }));
  });
}

/** A timestamp such as `2027-04-03T10:00+02:00` names its instant, whatever zone is chosen. */
function withOffset(line: string, zone: string): Dated {
  const [text = line] = /\d{4}-\S+/.exec(line) ?? [];
  try {
    const start = Temporal.Instant.from(text);
    const [startMs, endMs] = [start.epochMilliseconds, start.add({ hours: 1 }).epochMilliseconds];
    return { startMs, endMs, zone, isAllDay: false, label: tidy(line.replace(text, '')) };
  } catch (cause) {
    throw new DateError(words.errors.noSuchDate(text), { cause });
  }
}

/**
 * Reads "Every Saturday from 9 to 17, each hour, until June". The last day is empty if the sentence
 * names none, or one that is ambiguous. Undefined: it is no such sentence.
 */
export function parseSeries(
  sentence: string,
  today: string,
): (Omit<Series, 'zone'> & { readonly label: string }) | undefined {
  const days = pattern(`\\bevery (?:day\\b|weekday\\b|weekend\\b|(?:${weekday}(?:, | and | & )?)+)`).exec(
    sentence,
  );
  if (days === null) return undefined;
  let rest = sentence.slice(days.index + days[0].length);
  const take = (source: string): RegExpExecArray | null => {
    const match = pattern(source).exec(rest);
    rest = rest.replace(match?.[0] ?? '', ' ');
    return match;
  };
  const step = take(String.raw`\b(?:each|every) (half (?:an )?|\d+ ?)?(hour|h\b|min)\w*`);
  const amount = step?.[1] === undefined ? 1 : Number(step[1]) || 0.5;
  // "until 17:00" ends the day, not the series.
  const until = take(
    String.raw`\b(?:until|till|through) (?!\d\d?(?:[:.]\d\d)? ?(?:[ap]m|,|$|until))(.+?)(?= from | at |, \D|$)`,
  );
  const { from, to } = timesIn(rest);
  const named = [...days[0].matchAll(new RegExp(weekday, 'gi'))].map(([name]) =>
    indexIn(words.weekdays, name),
  );
  const group = /weekday/i.test(days[0])
    ? [1, 2, 3, 4, 5]
    : /weekend/i.test(days[0])
      ? [6, 7]
      : [1, 2, 3, 4, 5, 6, 7];
  return {
    label: tidy(sentence.slice(0, days.index)),
    firstDay: today,
    lastDay: lastDayIn(until?.[1] ?? '', today),
    weekdays: named.length > 0 ? named : group,
    from,
    to,
    minutes: step ? Math.round(amount * (/^h/i.test(step[2] ?? '') ? 60 : 1)) : 0,
  };
}

/** A month alone means its last day. */
function lastDayIn(text: string, today: string): string {
  const written = dateIn(text);
  const order = orderIn([text]);
  if (written !== undefined) return typeof order === 'string' ? dayOf(written, order, today).toString() : '';
  const [, name, inYear] = pattern(`\\b${month}${year}`).exec(text) ?? [];
  if (name === undefined) return '';
  const [now, number] = [Temporal.PlainDate.from(today), indexIn(monthNames, name)];
  const first = now.with({
    day: 1,
    month: number,
    year: Number(inYear ?? now.year + Number(number < now.month)),
  });
  return first.with({ day: first.daysInMonth }).toString();
}
