/** Reads typed or pasted lines as dates, or one line into the form (SPEC.md). */
import type { Dated } from '../../../base/time-span.ts';
import { dayText } from '../../../ui/wall-dates.ts';
import type { DateOrder } from './calendar-days.ts';
import { namesDate } from './grammar/names-date.ts';
import type { Parts } from './grammar/parts.ts';
import { readingOf, scan, type Scan } from './grammar/scan.ts';
import type { HalfDay, OpenHours } from './hours.ts';
import { phraseOf, spansOf, type Phrase, type Setting } from './phrase.ts';
import { DateError, datesMax, type Series } from './series.ts';
import { strings } from './strings.ts';
import { ZoneError } from './written-zone.ts';

/** A date such as `3/4`, which could be two days. */
export interface OpenOrder {
  readonly text: string;
  readonly numbers: readonly [number, number];
}

const swappablesOf = ({ days = [], lastDay = {} }: Parts): OpenOrder[] =>
  [...days, lastDay].flatMap(({ swappable: text, day = 0, month = 0 }) =>
    text === undefined ? [] : { text, numbers: [day, month] as const },
  );

/** The order that one of the dates settles, as `25/4` does; otherwise the first that could be two days. */
export function orderAmong(all: readonly Parts[]): DateOrder | OpenOrder {
  const written = all.flatMap(swappablesOf);
  if (written.some(({ numbers: [first] }) => first > 12)) return 'day-first';
  if (written.some(({ numbers: [, second] }) => second > 12)) return 'month-first';
  return written.find(({ numbers: [first, second] }) => first !== second) ?? 'day-first';
}

/** Undefined in place of a `DateError`. */
function attempt<Result>(run: () => Result): Result | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof DateError) return undefined;
    throw error;
  }
}

/** As `orderAmong`. The words of a line settle it too: a weekday, or a language that has one order. */
export function orderIn(lines: readonly string[], today: string): DateOrder | OpenOrder {
  const scans = lines.slice(0, datesMax).flatMap(line => (/[/-]/.test(line) ? scan(line) : []));
  const order = orderAmong(scans.map(({ parts }) => parts));
  if (typeof order === 'string') return order;
  const open = scans.filter(({ parts }) => swappablesOf(parts).length > 0);
  const fitting = (['day-first', 'month-first'] as const).filter(one =>
    open.every(found => attempt(() => phraseOf(found, { today, order: one }))),
  );
  if (fitting.length === 1) return fitting[0] ?? order;
  return open.every(({ mayBeEnglish }) => !mayBeEnglish) ? 'day-first' : order;
}

export interface Reading {
  readonly dates: readonly Dated[];
  /** Sentences about what was skipped or not understood. */
  readonly remarks: readonly string[];
  /** Hours that could be in either half of the day. Those that suggest neither come first. */
  readonly ambiguous?: OpenHours | undefined;
}

/** Numbers directly after the name may belong to it, as in "Court 1 - 3 April" and "Ages 12-14 3 April". */
function doubtfulNumbers({ chosen, line }: Scan): string[] {
  return chosen.flatMap(({ from, end, parts, isWeak }) => {
    const hasTwoDays = parts.days && (parts.days.length > 1 || parts.lastDay) && line.sign('-,', from + 1);
    const isDoubtful = line.isName(from - 1) && line.digits(from) !== undefined && (hasTwoDays ?? isWeak);
    return isDoubtful ? line.slice(from, hasTwoDays ? from + 3 : end) : [];
  });
}

/** "3-5 July 10-12" is read as one date, but may mean those hours on each day. */
const mayMeanEachDay = (found: Scan, { runs, repeat, minutes, to }: Phrase): boolean =>
  repeat === undefined &&
  minutes === 0 &&
  to !== '' &&
  runs.some(([first, last]) => first !== last) &&
  readingOf(found, 'end')?.parts.lastDay === undefined;

/** Skips and names a line that is not understood whole. Throws if that leaves none. */
export function parseDates(
  lines: readonly string[],
  order: DateOrder,
  zone: string,
  today: string,
  half?: HalfDay,
): Reading {
  if (lines.length > datesMax) throw new DateError(strings.errors.tooMany(datesMax));
  const open: OpenHours[] = [];
  const doubtful = new Set<string>();
  const notes = new Set<string>();
  const read = (line: string): Dated[] => {
    const found = scan(line);
    if (!namesDate(found)) throw new DateError(strings.errors.noSuchDate(line));
    const phrase = phraseOf(found, { today, order, half });
    if (phrase.unread.length > 0) throw new DateError(strings.errors.unread(line, phrase.unread));
    if (phrase.runs.some(([, last]) => last === '')) throw new DateError(strings.errors.endless(line));
    const spans = spansOf(found, phrase, zone);
    if (phrase.open) open.push(phrase.open);
    for (const number of doubtfulNumbers(found)) doubtful.add(number);
    if (mayMeanEachDay(found, phrase)) notes.add(strings.oneLongDate);
    return spans.map(span => ({ ...span, label: phrase.label }));
  };
  const problems: string[] = [];
  const dates: Dated[] = [];
  for (const line of lines) {
    try {
      dates.push(...read(line));
    } catch (error) {
      if (!(error instanceof DateError)) throw error;
      problems.push(error.message);
    }
    if (dates.length > datesMax) throw new DateError(strings.errors.tooMany(datesMax));
  }
  if (dates.length === 0) throw new DateError(problems[0]);
  const labels = [...new Set(dates.flatMap(({ label }) => label || []))];
  return {
    dates,
    ambiguous: open.find(({ suggestsMorning }) => !suggestsMorning) ?? open[0],
    remarks: [
      ...(labels.length > 0 ? [strings.asName(labels)] : []),
      ...(doubtful.size > 0 ? [strings.asDate([...doubtful])] : []),
      ...notes,
      ...problems.map(strings.leftOut),
    ],
  };
}

/** What a line fills the form with. */
export interface Sentence {
  readonly form: Series & { readonly label: string; readonly endDay: string };
  readonly repeats: boolean;
  /** Sentences about what the form lacks. They are shown even while it is incomplete. */
  readonly remarks: readonly string[];
  readonly ambiguous: OpenHours | undefined;
}

/** The zone that a line names, if the form cannot apply it. */
function unreadZone(found: Scan, phrase: Phrase, zone: string): string[] {
  const runs = phrase.runs.slice(0, 1).map(([first, last]) => [first, phrase.repeat ? first : last] as const);
  const probe = { ...phrase, runs, repeat: undefined, minutes: 0 };
  try {
    const [written] = spansOf(found, probe, zone);
    const [chosen] = spansOf({ ...found, parts: {} }, probe, found.parts.zone ?? zone);
    const mark = found.parts.start?.zone ?? found.parts.end?.zone ?? '';
    return written?.startMs === chosen?.startMs ? [] : [mark];
  } catch (error) {
    if (!(error instanceof DateError)) throw error;
    // The form reports any other fault itself.
    return error instanceof ZoneError ? [error.written] : [];
  }
}

/**
 * The form for a series, and for a line that is understood only in part. Undefined for any other line:
 * `parseDates` reads it, or says what is wrong with it.
 */
export function parseSentence(
  line: string,
  setting: Setting & { readonly zone: string },
): Sentence | undefined {
  const found = scan(line);
  const phrase = namesDate(found) ? attempt(() => phraseOf(found, setting)) : undefined;
  const [run, ...moreRuns] = phrase?.runs ?? [];
  if (phrase === undefined || run === undefined) return undefined;
  const { label, repeat, weekdays, from, to, minutes } = phrase;
  const isLong = mayMeanEachDay(found, phrase);
  const isWhole =
    phrase.unread.length === 0 && attempt(() => spansOf(found, phrase, setting.zone)) !== undefined;
  if (isWhole && (moreRuns.length > 0 || (repeat === undefined && minutes === 0 && !isLong)))
    return undefined;
  // The form has no list of days.
  const unread = [
    ...phrase.unread,
    ...unreadZone(found, phrase, setting.zone),
    ...moreRuns.map(([day]) => dayText(day)),
  ];
  const [firstDay, lastDay] = run;
  const days = repeat
    ? { repeat, lastDay, endDay: '' }
    : { lastDay: '', endDay: lastDay === firstDay ? '' : lastDay };
  return {
    form: { label, firstDay, ...days, weekdays, from, to, minutes, zone: found.parts.zone ?? setting.zone },
    repeats: repeat !== undefined,
    remarks: [
      ...(unread.length > 0 ? [strings.unread(unread)] : []),
      ...(isLong ? [strings.oneLongDate] : []),
    ],
    ambiguous: phrase.open,
  };
}
