/** The grammar of days: one, a range or a list. Each rule returns all its readings, longest first. */
import type { Line, Match } from './line.ts';
import type { Candidate, WrittenDay } from './parts.ts';

/** `undotted`: 24.4, which may be a time. `needs-month`: a number alone, which takes the month of its neighbour. */
type DayMatch = Match<WrittenDay> & {
  readonly form: 'numeric' | 'undotted' | 'day-first' | 'month-first' | 'relative' | 'needs-month';
};

const listLengthMax = 31;
/** A smaller number after a month may be an hour. */
const shortYearMin = 25;

const fullYear = (year: number): number => (year < 100 ? 2000 + year : year);

/** `2027-04-03`, `20270403`, `2027年4月3日` */
export function yearFirstDayAt(line: Line, at: number): Match<WrittenDay> | undefined {
  const compact = /^(20\d\d)(0[1-9]|1[0-2])(\d\d)$/.exec(line.tokens[at]?.key ?? '');
  // After a word, eight digits are the number of an order or a photo.
  if (compact && at === 0)
    return {
      value: { year: Number(compact[1]), month: Number(compact[2]), day: Number(compact[3]) },
      end: at + 1,
    };
  const value = {
    year: line.digits(at, 4),
    month: line.digits(at + 2, 1, 2),
    day: line.digits(at + 4, 1, 2),
  };
  if (Object.values(value).includes(undefined)) return undefined;
  const separators = [1, 3, 5].map(offset => line.tokens[at + offset]?.key).join('');
  if (separators === '年月日') return { value, end: at + 6 };
  return /^([-/.])\1/.test(separators) && line.isJoined(at + 2) ? { value, end: at + 5 } : undefined;
}

/** `3.4.`, `3. 4. 2027`, `3/4`, `3/4/27`, `3-4-2027` */
function numericDaysAt(line: Line, at: number): DayMatch[] {
  const day = line.digits(at, 1, 2);
  const month = line.digits(at + 2, 1, 2);
  if (day === undefined || month === undefined || !line.joined('./-', at + 1)) return [];
  const separator = line.tokens[at + 1]?.key ?? '';
  const isDotted = separator === '.';
  if (!isDotted && !line.isJoined(at + 2)) return [];
  const isClosed = line.joined(separator, at + 3);
  const year = line.isJoined(at + 4)
    ? line.digits(at + 4, 2, 4)
    : isDotted
      ? yearAt(line, at + 4)
      : undefined;
  const matchUpTo = (end: number, form: DayMatch['form'], written?: number): DayMatch => ({
    value: {
      day,
      month,
      year: written && fullYear(written),
      swappable: isDotted ? undefined : line.slice(at, end),
    },
    end,
    form,
  });
  if (isClosed && year !== undefined) return [matchUpTo(at + 5, 'numeric', year)];
  // Without a year, only what can be a date is one: "50/50" and "18.30" are not.
  const smaller = isDotted ? month : Math.min(day, month);
  if (separator === '-' || smaller > 12 || Math.min(day, month) < 1 || Math.max(day, month) > 31) return [];
  if (!isDotted) return [matchUpTo(at + 3, 'numeric')];
  if (isClosed) return [matchUpTo(at + 4, 'numeric')];
  return line.isJoined(at + 2) ? [matchUpTo(at + 3, 'undotted')] : [];
}

/** Four digits that can be a year. Others are a count or a time. */
function yearAt(line: Line, at: number): number | undefined {
  const year = line.digits(at, 4) ?? 0;
  return year >= 1970 && year < 3000 ? year : undefined;
}

/** The position after the hyphen of "24-Apr"; otherwise `at`. */
const skipTie = (line: Line, at: number): number =>
  line.joined('-/', at) && line.isJoined(at + 1) ? at + 1 : at;

/** The match with the year that follows it, if one does, and without. `hasTies`: it is written as "24-Apr-27". */
function withYear(line: Line, match: DayMatch, hasTies = false): DayMatch[] {
  const { end, form } = match;
  const isTied = line.sign("'", end) || (hasTies && skipTie(line, end) > end);
  const at = isTied ? end + 1 : line.skip(line.skipSign(',', end), 'of');
  const short = line.digits(at, 2) ?? -1;
  // "3 April 28 people" and "April 24, 27" have no year.
  const isShortYear = isTied
    ? short >= 0
    : short >= shortYearMin && form === 'day-first' && !line.sign(',', end) && !line.isName(at + 1);
  const year = isShortYear ? fullYear(short) : yearAt(line, at);
  return year === undefined ? [match] : [{ ...match, value: { ...match.value, year }, end: at + 1 }, match];
}

/** `3`, `3.`, `3rd`, `premier` */
export function ordinalAt(line: Line, at: number): Match<number> | undefined {
  const value = line.digits(at, 1, 2);
  if (value === undefined) return line.find('ordinal', at);
  const dot = line.joined('.', at + 1) ? 1 : 0;
  const suffix = line.isJoined(at + 1 + dot) ? line.find('ordinalSuffix', at + 1 + dot) : undefined;
  return { value, end: suffix?.end ?? at + 1 + (line.vocabulary.hasOrdinalDot ? dot : 0) };
}

function dayNumberAt(line: Line, at: number): Match<number> | undefined {
  const number = ordinalAt(line, at) ?? line.find('number', at);
  return number && number.value >= 1 && number.value <= 31 ? number : undefined;
}

function namedDaysAt(line: Line, at: number): DayMatch[] {
  const number = dayNumberAt(line, at);
  if (number) {
    const day = number.value;
    const month = line.find('month', line.skip(skipTie(line, number.end), 'of'));
    const alone: DayMatch[] = line.digits(at)
      ? [{ value: { day }, end: number.end, form: 'needs-month' }]
      : [];
    if (month === undefined) return alone;
    return withYear(
      line,
      { value: { day, month: month.value }, end: month.end, form: 'day-first' },
      skipTie(line, number.end) > number.end,
    );
  }
  const month = line.vocabulary.hasMonthFirst ? line.find('month', at) : undefined;
  const dayAt = month && line.skip(skipTie(line, month.end), 'on');
  const day = dayAt !== undefined && line.digits(dayAt) ? dayNumberAt(line, dayAt) : undefined;
  if (month === undefined || day === undefined) return [];
  // In "Julio el 24 de abril" the day has its month already.
  if (line.find('of', day.end) && line.find('month', line.skip(day.end, 'of'))) return [];
  const matches = withYear(
    line,
    { value: { day: day.value, month: month.value }, end: day.end, form: 'month-first' },
    skipTie(line, month.end) > month.end,
  );
  // In "3 April 9-12" the month has its day already.
  const before = line.joined('.', at - 1) ? at - 2 : at - 1;
  const hasDay = line.digits(before, 1, 2) !== undefined && line.isBoundary(before);
  return matches.filter(({ value }) => !hasDay || value.year !== undefined);
}

/** One day, with the weekday and the articles before it. */
export function dayAt(line: Line, from: number): DayMatch[] {
  const first = line.skip(from, 'on');
  const plainAt = (at: number): DayMatch[] => {
    const yearFirst = yearFirstDayAt(line, at);
    if (yearFirst) return [{ ...yearFirst, form: 'numeric' }];
    return [...numericDaysAt(line, at), ...namedDaysAt(line, at)];
  };
  const weekday = line.find('weekday', first) ?? line.find('shortWeekday', first);
  const afterWeekday = weekday ? plainAt(line.skip(line.skipSign(',', weekday.end), 'on')) : [];
  const relative = line.find('relativeDay', first);
  return [
    ...afterWeekday.map(match => ({ ...match, value: { ...match.value, weekday: weekday?.value } })),
    ...plainAt(first),
    ...(relative
      ? [{ value: { daysAhead: relative.value }, end: relative.end, form: 'relative' as const }]
      : []),
  ].sort((a, b) => b.end - a.end);
}

/** `June`, `the end of June 2028` */
function wholeMonthAt(line: Line, at: number): Match<WrittenDay> | undefined {
  const month = line.find('month', at);
  return month && withYear(line, { value: { month: month.value }, end: month.end, form: 'month-first' })[0];
}

/** Gives each day without a month that of its neighbour: "3-5 July", "July 3-5". Undefined if one has none. */
function sharingMonths(matches: readonly DayMatch[]): WrittenDay[] | undefined {
  const days = matches.map(({ value, form }, at) => {
    if (form !== 'needs-month') return value;
    const hasMonth = (other: DayMatch): boolean => other.form !== 'needs-month';
    const before = matches.slice(0, at).findLast(hasMonth);
    const after = matches.slice(at).find(hasMonth);
    const donor = before?.form === 'month-first' ? before : after?.form === 'month-first' ? undefined : after;
    if (donor?.value.month === undefined) return undefined;
    return {
      ...value,
      month: donor.value.month,
      year: value.year ?? donor.value.year,
      swappable: donor.value.swappable,
    };
  });
  return days.every(day => day !== undefined) ? days : undefined;
}

/** A later day of a range or a list. The year of "July 3-5, 2027" follows a number alone. */
const laterDaysAt = (line: Line, at: number): DayMatch[] =>
  dayAt(line, at).flatMap(match =>
    match.form === 'needs-month'
      ? withYear(line, match)
      : match.form === 'undotted' && line.isName(match.end)
        ? []
        : match,
  );

function rangesFrom(line: Line, first: DayMatch, isBetween: boolean): Candidate[] {
  const joint = line.sign('-', first.end)
    ? first.end + 1
    : line.find(isBetween ? 'and' : 'to', first.end)?.end;
  if (joint === undefined) return [];
  return laterDaysAt(line, joint).flatMap(last => {
    const [firstDay, lastDay] = sharingMonths([first, last]) ?? [];
    // "10.10-11.10" and "9-10.10" are times.
    if (firstDay === undefined || lastDay === undefined || last.form === 'undotted') return [];
    return { parts: { days: [firstDay], lastDay }, end: line.skip(last.end, 'inclusive') };
  });
}

/** Commas alone make no list of numbers, since "Room 12, 24 April" is none. */
function listsFrom(line: Line, before: readonly DayMatch[], end: number): Candidate[] {
  const afterComma = line.skipSign(',', end);
  const joint = line.sign('&+/', afterComma)
    ? afterComma + 1
    : (line.find('and', afterComma)?.end ?? afterComma);
  if (joint === end || before.length >= listLengthMax) return [];
  return laterDaysAt(line, joint).flatMap((next, rank) => {
    const matches = [...before, next];
    const isList = joint > afterComma || matches.every(({ form }) => form !== 'needs-month');
    const days = isList && next.form !== 'undotted' ? sharingMonths(matches) : undefined;
    return [
      ...(rank === 0 ? listsFrom(line, matches, next.end) : []),
      ...(days ? [{ parts: { days }, end: next.end }] : []),
    ];
  });
}

/** A day by itself. A number alone is one only after a weekday or an article: "Saturday the 24th". */
function singleDay(line: Line, from: number, { value, end, form }: DayMatch): Candidate[] {
  const isIntroduced = line.tokens[from]?.type === 'word';
  const isPadded = line.digits(end - 1, 2) !== undefined && line.digits(end - 3, 2) !== undefined;
  // "Sat 9-12" has hours.
  const beginsRange = line.sign('-', end) || (line.find('to', end) !== undefined && !line.find('at', end));
  const isCount = line.isName(end) || line.find('unit', end) !== undefined;
  if (form === 'needs-month' && (!isIntroduced || isCount || beginsRange)) return [];
  // "Version 1.2", "Room 2.10".
  if (form === 'undotted' && !isIntroduced && !isPadded && line.isName(from - 1)) return [];
  const isWeak =
    (form === 'needs-month' && value.weekday === undefined) ||
    form === 'relative' ||
    (form === 'undotted' && !isIntroduced);
  return [{ parts: { days: [value] }, end, isWeak }];
}

export function daysAt(line: Line, from: number): Candidate[] {
  const between = line.find('between', from);
  const at = between?.end ?? line.skip(from, 'from');
  const firsts = dayAt(line, at);
  if (between) return firsts.flatMap(first => rangesFrom(line, first, true));
  return [
    ...firsts.flatMap(first => [
      ...rangesFrom(line, first, false),
      ...listsFrom(line, [first], first.end),
      ...singleDay(line, at, first),
    ]),
    ...monthsAt(line, from),
  ];
}

/** "From May" and "in June", which bound a series. */
function monthsAt(line: Line, at: number): Candidate[] {
  return (['within', 'from'] as const).flatMap(kind => {
    const lead = line.find(kind, at);
    const month = lead && wholeMonthAt(line, lead.end);
    if (month === undefined) return [];
    const parts = { days: [month.value], ...(kind === 'within' && { lastDay: month.value }) };
    return { parts, end: month.end, isWeak: true };
  });
}

/** "Until 30 June", "until the end of May". */
export function lastDayAt(line: Line, from: number): Candidate[] {
  const at = line.find('to', from)?.end;
  if (at === undefined) return [];
  const month = wholeMonthAt(line, line.skip(at, 'on', 'endOf'));
  return [...dayAt(line, at).filter(({ form }) => form !== 'needs-month'), ...(month ? [month] : [])].map(
    ({ value, end }) => ({ parts: { lastDay: value }, end: line.skip(end, 'inclusive') }),
  );
}

/** "In two weeks". It is only found here; chrono counts the days. */
export function distanceAt(line: Line, at: number): Candidate[] {
  const lead = line.find('ahead', at);
  const unit = lead && line.find('unit', lead.end + 1);
  if (unit?.value !== 'longer') return [];
  const distance = { text: line.slice(at, unit.end), language: line.vocabulary.locales[0] };
  return [{ parts: { days: [{ distance }] }, end: unit.end, isWeak: true }];
}
