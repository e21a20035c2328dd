/**
 * Reads typed dates, one a line, with chrono. Words that it does not understand become the label,
 * which the dialog points out. A date that contradicts itself is refused.
 */
import { casual as german } from 'chrono-node/de';
import { casual as american, GB as british, type ParsedResult } from 'chrono-node/en';
import { casual as spanish } from 'chrono-node/es';
import { casual as french } from 'chrono-node/fr';
import { Temporal } from 'temporal-polyfill';
import { monthNames, type Dated } from '../../../base/time-span.ts';
import { hoursIn, readHours, type HalfDay, type Hours } from './hours.ts';
import { DateError, datesMax, spanOver } from './series.ts';
import { words } from './words.ts';
import { weekdayName } from '../../../ui/wall-dates.ts';

/** Which of the two numbers in `3/4` is the day. */
export type DateOrder = 'day-first' | 'month-first';

const lineLengthMax = 400;
const numericDate = /\b\d{4}[-/.]\d\d?[-/.]\d\d?\b|\b\d\d?-\d\d?-\d{4}|\b\d\d?\.\d\d?\.\d*/g;
/** chrono reads the first range of "3 April 9-12 and 14-17" as days. */
const twoRanges = /- ?\d[\d:.]*(?: ?[ap]m)? (?:and|und|et|y|&) \d[\d:.]*(?: ?[ap]m)? ?- ?\d/i;

export const normalised = (line: string): string =>
  line
    .slice(0, lineLengthMax)
    .normalize('NFKC')
    .replace(/[٠-٩۰-۹]/g, digit => String(digit.charCodeAt(0) % 16))
    .replace(/[–—−]/g, '-')
    .replace(/\s+/g, ' ')
    // "18. 3. 2027", and "18. 3." without a year.
    .replace(/(?<![\d.:])(\d\d?\.) ?((?:0?[1-9]|1[0-2])\.)(?: ?(?=\d{4}\b)|(?!\d))/g, '$1$2')
    .replace(/(?<=\d ?)([ap])\. ?m\b\.?/gi, '$1m')
    .replace(/(?<=\d) (?:in the (?:afternoon|evening))/gi, 'pm')
    .replace(/(?<=\d) in the morning/gi, 'am')
    .replace(/\b(?:12 )?(?:noon|midday)\b/gi, '12pm')
    .replace(/\b(?:12 )?midnight\b/gi, '12am')
    .replace(/(?<=\d)T(?=\d)/, ' ');

export const tidy = (rest: string): string =>
  rest.replace(/\s+/g, ' ').replace(/^[ ,.:;·-]+|[ ,.:;·-]+$/g, '');

/**
 * Numbers that chrono takes into a date with a named month: it reads
 * "3 April 12 people" as the year 2012. Each pattern matches only that number, in the text of a date.
 */
const strayNumbers = [
  /(?<=\d\D*\p{L}{3}[.,]* (?:- )?)(?<!(?:-|\b(?:to|until|till|through)) ?\p{L}*\.? (?<!\d \p{L}+ - ))(?:\d{1,3}|[3-8]\d{3})(?=\W*$)/u,
  /(?<=\p{L}{3}\.? \d\d?(?:st|nd|rd|th)?,? )(?:\d{1,3}|[3-8]\d{3})(?=[\W\d]*$)(?!\d)/u,
];
const month = `\\b(?:${monthNames.map(name => `${name}|${name.slice(0, 3)}`).join('|')}|sept)\\.?`;
/** chrono takes the 30 of "April 30 - May 2" for a year. */
const monthFirstRange = new RegExp(String.raw`(${month}) (\d\d?) ?(?:-|to) ?(${month}) (\d\d?)\b`, 'i');
/** A number beside a date that is whole without it. chrono would take it for a day or an hour. */
const besideWholeDate = [
  new RegExp(String.raw`(?<![\d/.:-]|${month} )\d\d?(?=,? \d\d?(?:\.|st|nd|rd|th|er)? \p{L})`, 'iu'),
  /(?<=\p{L} )\d\d?(?= (?!until|till|through)\p{L}{3,} \d\d?,? \d{4})/u,
  /(?<=\d.*[ /.]\d{4},? |\d{4}-\d+-\d+,? |\d\/\d\d?,? )\d{1,3}(?= |$)/,
];
/** Hides digits from chrono as full-width ones, which `normalize` turns back. */
const hideDigits = (digits: string): string =>
  digits.replace(/\d/g, digit => String.fromCharCode(0xff10 + Number(digit)));

/** A number or range right after the name may belong to it, as in "Court 1 - 3 April" or "Room 12 April 3". */
function doubtfulNumberIn(line: string, label: string): string | undefined {
  const doubtful =
    /(\p{L}+) (\d\d? ?- ?\d\d?(?= )|\d\d?(?= \p{L}{3,} \d\d?(?: |,|$)(?!-|to\b|uhr|[ap]m)))/giu;
  const parts = label.split(' ');
  return [...normalised(line).matchAll(doubtful)].find(
    ([text, word = '']) => parts.includes(word) && !label.includes(text),
  )?.[2];
}

export interface Days {
  readonly first: Temporal.PlainDate;
  readonly last: Temporal.PlainDate;
  /** The text around them. */
  readonly rest: string;
  /** Monday is 1. */
  readonly weekday: number | undefined;
}

/** Without a year: the next such day, today included. `unit`: with `month`, a month alone is all its days. */
export function daysIn(
  written: string,
  order: DateOrder,
  today: string,
  unit: 'day' | 'month' = 'day',
): Days | undefined {
  const isDotted = /\b\d\d?\.\d\d?\./.test(written);
  const text = besideWholeDate.reduce(
    (left, pattern) => left.replace(pattern, hideDigits),
    written.replace(/\b(\d\d?)\.(\d\d?)\.(?!\d)/g, '$1/$2').replace(monthFirstRange, '$2 $1 - $4 $3'),
  );
  const now = new Date(`${today}T00:00`);
  const parsers = [order === 'day-first' || isDotted ? british : american, german, french, spanish];
  let best: ParsedResult | undefined;
  for (const parser of /\p{L}/u.test(text) ? parsers : parsers.slice(0, 1)) {
    const found = parser
      .parse(text, now, { forwardDate: true })
      .find(({ start }) => start.isCertain(unit) && !start.isCertain('hour'));
    if (tidy(found?.text ?? '').length > tidy(best?.text ?? '').length) best = found;
    if (tidy(best?.text ?? '') === tidy(text)) break;
  }
  if (best === undefined) return undefined;
  const dateText = best.text;
  const stray = strayNumbers.find(pattern => pattern.test(dateText));
  // "3 Apr 27", if that is this year or the next.
  const endsWithYear =
    tidy(text).endsWith(tidy(dateText)) &&
    [0, 1].some(ahead => tidy(dateText).endsWith(` ${String((now.getFullYear() + ahead) % 100)}`));
  if (stray !== undefined && !endsWithYear)
    return daysIn(text.replace(dateText, dateText.replace(stray, hideDigits)), order, today, unit);
  const { start, end } = best;
  const dayOf = (parts: typeof start) =>
    Temporal.PlainDate.from({
      year: parts.get('year') ?? 0,
      month: parts.get('month') ?? 1,
      day: parts.get('day') ?? 1,
    });
  const first = dayOf(start);
  return {
    first,
    last: start.isCertain('day') ? dayOf(end ?? start) : first.with({ day: first.daysInMonth }),
    // A zone after the date is not applied, so it is among the words that were not understood.
    rest: text
      .replace(
        start.isCertain('timezoneOffset')
          ? best.text.replace(/ \(?(?:[a-z]{2,4}|(?:gmt|utc)?[+-][\d:]+)\)? *$/i, '')
          : best.text,
        ' ',
      )
      .normalize('NFKC'),
    weekday: start.isCertain('weekday') ? (((start.get('weekday') ?? 0) + 6) % 7) + 1 : undefined,
  };
}

/** The hours are the first candidate whose removal leaves a day. */
function split(written: string, order: DateOrder, today: string) {
  const line = normalised(written);
  const candidates = hoursIn(line.replace(numericDate, date => '#'.repeat(date.length)));
  const without = (text: string, match: RegExpExecArray | undefined): string =>
    match
      ? text.slice(0, match.index) + ' '.repeat(match[0].length) + text.slice(match.index + match[0].length)
      : text;
  const [start, end] = candidates;
  // "3 April 18:00 - 4 April 12:00"
  if (start && end && start[4] === undefined && end[4] === undefined) {
    const days = daysIn(tidy(without(without(line, start), end)), order, today);
    if (days && !days.first.equals(days.last)) return { days, start, end };
  }
  for (const match of [...candidates, undefined]) {
    const days = daysIn(without(line, match).replace(/ +/g, ' '), order, today);
    if (days !== undefined) return { days, start: match, end: undefined };
  }
  return undefined;
}

/** Whether at least half of the first lines have a date. */
export function areDates(lines: readonly string[], today = '2000-01-01'): boolean {
  const sample = lines.slice(0, 20);
  return (
    sample.length > 0 && 2 * sample.filter(line => split(line, 'day-first', today)).length >= sample.length
  );
}

/** The order that the list itself settles, as `25/4` does; otherwise the first date that could mean two days. */
export function orderIn(
  lines: readonly string[],
): DateOrder | { readonly text: string; readonly numbers: readonly [number, number] } {
  const written = lines.flatMap(line => {
    const [text, a, b] =
      /(?<![\d/-])(\d\d?)(?:\/|-(?=\d\d?-\d{4}))(\d\d?)(?:[/-]\d{2,4})?\b/.exec(normalised(line)) ?? [];
    return text === undefined ? [] : [{ text, numbers: [Number(a), Number(b)] as const }];
  });
  if (written.some(({ numbers: [a] }) => a > 12)) return 'day-first';
  if (written.some(({ numbers: [, b] }) => b > 12)) return 'month-first';
  return written.find(({ numbers: [a, b] }) => a !== b) ?? 'day-first';
}

export interface Reading {
  readonly dates: readonly Dated[];
  /** Sentences about what was skipped or not understood. */
  readonly remarks: readonly string[];
  /** The earliest hours that could be in either half of the day. */
  readonly ambiguous?: Hours | undefined;
}

/** Skips and names a line that cannot be read. Throws if that leaves none. */
export function parseDates(
  lines: readonly string[],
  order: DateOrder,
  zone: string,
  today: string,
  half?: HalfDay,
): Reading {
  if (lines.length > datesMax) throw new DateError(words.errors.tooMany(datesMax));
  let ambiguous: Hours | undefined;
  const doubtful = new Set<string>();
  const read = (line: string): Dated => {
    if (/T[\d:.]+(?:Z\b|[+-]\d\d:?\d\d)/.test(line)) return withOffset(line, zone);
    if (twoRanges.test(normalised(line))) throw new DateError(words.errors.twoRanges(line));
    const { days, start, end } = split(line, order, today) ?? {};
    if (days === undefined) throw new DateError(words.errors.noSuchDate(line));
    const { first, last, rest, weekday = first.dayOfWeek } = days;
    if (weekday !== first.dayOfWeek)
      throw new DateError(words.errors.otherWeekday(line, weekdayName(first.dayOfWeek)));
    const number = doubtfulNumberIn(line, tidy(rest));
    if (number !== undefined) doubtful.add(number);
    const hours = readHours(start, half);
    if (hours.isAmbiguous && hours.from < (ambiguous?.from ?? '24')) ambiguous = hours;
    return {
      ...spanOver(first, last, { from: hours.from, to: end ? readHours(end).from : hours.to, zone }),
      label: tidy(rest),
    };
  };
  const problems: string[] = [];
  const dates = lines.flatMap(line => {
    try {
      return read(line);
    } catch (error) {
      if (!(error instanceof DateError)) throw error;
      problems.push(error.message);
      return [];
    }
  });
  if (dates.length === 0) throw new DateError(problems[0]);
  const labels = [...new Set(dates.flatMap(({ label }) => label || []))];
  return {
    dates,
    ambiguous,
    remarks: [
      ...(labels.length > 0 ? [words.asName(labels)] : []),
      ...(doubtful.size > 0 ? [words.asDate([...doubtful])] : []),
      ...problems.map(words.leftOut),
    ],
  };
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
