/** The grammar of times of day, their ranges and their lengths. Each rule returns all its readings, longest first. */
import { dayAt, yearFirstDayAt } from './days.ts';
import type { Line, Match } from './line.ts';
import type { Candidate, WrittenTime } from './parts.ts';
import { zoneMarkAt, zoneOfCity } from './zones.ts';

/** `isBare`: nothing in it says that it is a time, as in "7" and "7.30". */
type TimeMatch = Match<WrittenTime> & { readonly isBare: boolean };

const blank = { minute: undefined, dayPart: undefined, zone: undefined };
const currencies = '€$£%';

/** Two digits directly after one of `signs`. */
const pairAfter = (line: Line, signs: string, at: number): number | undefined =>
  line.joined(signs, at) && line.isJoined(at + 1) ? line.digits(at + 1, 2) : undefined;

/** The 30 of "18 h 30", and the seconds of "18 h 30 min 00 s". */
function minutesAfterSuffix(line: Line, at: number): Match<number> | undefined {
  const value = line.digits(at, 2);
  if (value === undefined) return undefined;
  const unit = line.find('unit', at + 1);
  if (unit?.value === 'minute')
    return { value, end: unit.end + (line.tokens[unit.end + 1]?.key === 's' ? 2 : 0) };
  // "18 Uhr 20 Plätze" may be either. French writes its minutes apart as a rule.
  const isUsual = line.isJoined(at) || (line.tokens[at - 1]?.key === 'h' && !line.isJoined(at - 1));
  return isUsual || !line.isName(at + 1) ? { value, end: at + 1 } : undefined;
}

/** The hour and the minutes, without a part of the day. */
function clocksAt(line: Line, from: number): TimeMatch[] {
  const military = line.digits(from, 4);
  const unit = line.find('hourSuffix', from + 1);
  if (military !== undefined && unit) {
    const value = {
      ...blank,
      hour: Math.floor(military / 100),
      minute: military % 100,
      form: 'padded' as const,
    };
    return [{ value, end: unit.end, isBare: false }];
  }
  const named = line.find('namedHour', from);
  const before = line.find('beforeHour', from);
  const at = before?.end ?? from;
  const number = named ?? line.number(at);
  if (number === undefined || line.sign(currencies, from - 1)) return [];
  const hour = number.value;
  const minute = named || before ? undefined : pairAfter(line, ":.'", number.end);
  const hasColon = minute !== undefined && line.sign(':', number.end);
  const afterMinutes = number.end + (minute === undefined ? 0 : 2);
  const afterDigits = afterMinutes + (hasColon && pairAfter(line, ':', afterMinutes) !== undefined ? 2 : 0);
  if (line.sign(currencies, afterDigits)) return [];
  const suffix = line.find('hourSuffix', afterDigits);
  const end = line.skip(suffix?.end ?? afterDigits, 'timeSuffix');
  const isInDigits = line.digits(at) !== undefined && before === undefined;
  let form: WrittenTime['form'] = minute === undefined ? 'spoken' : 'digits';
  if (suffix && isInDigits) form = 'suffixed';
  if (line.tokens[at]?.key.startsWith('0')) form = 'padded';
  if (named) form = 'named';
  const value = { ...blank, hour, minute: minute ?? before?.value, form };
  const plain = { value, end, isBare: !hasColon && end === afterDigits && !named && !before };
  if (value.minute !== undefined) return [plain];
  const spoken = line.find('afterHour', end);
  const after = spoken ?? (suffix && minutesAfterSuffix(line, end));
  if (after === undefined) return [plain];
  const whole = { ...value, minute: after.value, form: spoken && !named ? ('spoken' as const) : form };
  return [{ value: whole, end: line.skip(after.end, 'hourSuffix', 'timeSuffix'), isBare: false }, plain];
}

function dayPartAfter(line: Line, at: number) {
  const noun = line.find('dayPartNoun', at);
  const part = line.find('dayPart', at) ?? (noun && !line.isName(noun.end) ? noun : undefined);
  // In "Gruppe 3 am 13.4." the "am" is German.
  const isGerman = line.tokens[at]?.key === 'am' && !line.isJoined(at) && line.joined('.', at + 2);
  return isGerman && line.digits(at + 1) !== undefined ? undefined : part;
}

/** One time, with its part of the day and its zone. */
function timeAt(line: Line, at: number): TimeMatch[] {
  return clocksAt(line, at).flatMap(clock => {
    const part = dayPartAfter(line, clock.end);
    const { hour, minute = 0 } = clock.value;
    const isBare = clock.isBare && part === undefined;
    if (isBare && (hour > 24 || minute > 59)) return [];
    const end = part ? line.skip(part.end, 'timeSuffix') : clock.end;
    const zone = zoneMarkAt(line, end);
    return {
      value: { ...clock.value, dayPart: part?.value, zone: zone?.value },
      end: zone?.end ?? end,
      isBare,
    };
  });
}

/** A number alone is a time after "at", unless a name follows: "at 12 High Street". */
const isTime = (line: Line, { isBare, end, value }: TimeMatch, isIntroduced: boolean): boolean =>
  !isBare || value.minute !== undefined || (isIntroduced && !line.isName(end));

/** The position after "at about", or "start:". */
function skipLead(line: Line, at: number): number {
  const end = line.skip(at, 'at', 'from');
  return end > at ? line.skipSign(':', end) : at;
}

/** `isTimeColumn`: the text is known to hold times, so a number alone is one. */
export function hoursAt(line: Line, from: number, isTimeColumn: boolean): Candidate[] {
  const between = line.find('between', from);
  const at = skipLead(line, between?.end ?? from);
  const isIntroduced = at > from || isTimeColumn;
  const isInWords = line.digits(at) === undefined;
  return timeAt(line, at).flatMap(start => {
    const hasSign = line.sign(start.value.form === 'suffixed' ? '-/' : '-', start.end);
    const joint = hasSign ? start.end + 1 : line.find(between ? 'and' : 'to', start.end)?.end;
    const ends = joint === undefined || start.value.hour === 24 ? [] : timeAt(line, line.skip(joint, 'at'));
    // "At ten to eight" may be 7:50.
    if (ends.length > 0 && isInWords && start.isBare && line.skip(from, 'from', 'between') === from)
      return [];
    const ranges = ends.flatMap(end => {
      const isWeak = !isIntroduced && start.isBare && end.isBare;
      // "Kinder 6-10 Jahre".
      if (isWeak && line.isName(from - 1) && line.isName(end.end)) return [];
      return { parts: { start: start.value, end: end.value }, end: end.end, isWeak };
    });
    if (between || !isTime(line, start, isIntroduced)) return ranges;
    return [
      ...ranges,
      { parts: { start: start.value }, end: start.end, isWeak: start.isBare && !isIntroduced },
    ];
  });
}

/** An end that stands apart from its start: "until 9pm", "to 4 April, 12:00", "to 10am on 4 April". */
export function endAt(line: Line, from: number): Candidate[] {
  const word = line.find('to', from);
  const at = line.sign('-', from) ? from + 1 : word && line.skipSign(':', word.end);
  if (at === undefined) return [];
  const timesAt = (position: number): TimeMatch[] => {
    const first = line.skip(position, 'at');
    return timeAt(line, first).filter(time =>
      isTime(line, time, first > position || (position === at && !!word)),
    );
  };
  const daysAt = (position: number) => dayAt(line, position).filter(({ form }) => form !== 'needs-month');
  // In "départ à 19h" the word also means "at".
  const isEnd = word !== undefined && line.find('at', from)?.end !== word.end;
  return [
    ...daysAt(at).flatMap(day =>
      timesAt(line.skipSign(',', day.end)).map(time => ({
        parts: { lastDay: day.value, end: time.value },
        end: time.end,
      })),
    ),
    ...timesAt(at).flatMap(time => [
      ...daysAt(line.skip(time.end, 'of')).map(day => ({
        parts: { lastDay: day.value, end: time.value },
        end: day.end,
      })),
      ...(isEnd ? [{ parts: { end: time.value }, end: time.end }] : []),
    ]),
  ];
}

/** ISO 8601: `2027-04-03T10:00`, with or without an offset. */
export function timestampAt(line: Line, at: number): Candidate[] {
  const day = yearFirstDayAt(line, at);
  const rest = day && line.slice(day.end, line.tokens.length);
  const match = /^T(\d\d?):(\d\d)(?::\d\d(?:\.\d+)?)?(Z|[+-](?:0\d|1[0-4]):?[034][05])?(?!\w)/.exec(
    rest ?? '',
  );
  if (day === undefined || match === null) return [];
  const [text, hour, minute, offset] = match;
  const zone = offset === 'Z' ? '+00:00' : offset?.replace(/:?(\d\d)$/, ':$1');
  const start = { ...blank, hour: Number(hour), minute: Number(minute), form: 'padded' as const, zone };
  const last = (line.tokens[day.end]?.from ?? 0) + text.length;
  const end = line.tokens.findIndex(({ to }) => to === last) + 1;
  const ends = line.sign('-', end) ? timeAt(line, end + 1) : [];
  return [
    ...ends.map(time => ({ parts: { days: [day.value], start, end: time.value }, end: time.end })),
    { parts: { days: [day.value], start }, end },
  ];
}

/** `90 minutes`, `1.5 hours`, `1h30`, `half an hour`, in minutes. `isFraction`: a part of an hour in words, which no name has. */
function lengthAt(line: Line, at: number): (Match<number> & { readonly isFraction?: boolean }) | undefined {
  const whole = line.digits(at) ?? line.find('number', at)?.value;
  const decimals = line.joined('.,', at + 1) && line.isJoined(at + 2) ? line.digits(at + 2, 1) : undefined;
  const unit = line.find('unit', line.skipSign('-', at + (decimals === undefined ? 1 : 3)));
  const phrase = line.find('length', at);
  if (whole === undefined || unit === undefined || unit.value === 'longer' || (phrase?.end ?? 0) > unit.end)
    return phrase && { ...phrase, isFraction: phrase.value % 60 !== 0 };
  const amount = whole + (decimals ?? 0) / 10;
  if (unit.value === 'minute') return { value: Math.round(amount), end: unit.end };
  const fraction = line.find('afterHour', unit.end);
  if (fraction !== undefined && fraction.value > 0)
    return { value: Math.round(60 * amount) + fraction.value, end: fraction.end, isFraction: true };
  const minutes = minutesAfterSuffix(line, unit.end);
  return { value: Math.round(60 * amount) + (minutes?.value ?? 0), end: minutes?.end ?? unit.end };
}

/** "For 2 hours", "90 min", "every half hour". */
export function lengthsAt(line: Line, at: number): Candidate[] {
  const step = line.find('step', at);
  if (step) return [{ parts: { stepMinutes: step.value }, end: step.end }];
  // "Yoga de hora y media", "hora y media de yoga": the preposition is no part of the name either.
  const fraction = lengthAt(line, line.skip(at, 'within'));
  if (fraction?.isFraction === true) {
    const after = line.skip(fraction.end, 'within');
    return [{ parts: { lengthMinutes: fraction.value }, end: line.isName(after) ? after : fraction.end }];
  }
  const every = line.find('every', at);
  const lead = every ?? line.find('lasting', at);
  const length = lengthAt(line, lead ? line.skip(line.skipSign(':', lead.end), 'at') : at);
  if (length === undefined || length.value === 0) return [];
  if (every) return [{ parts: { stepMinutes: length.value }, end: length.end }];
  // Without "for", "2 heures" is a time, and "Happy hour" and "5 minute talks" are names.
  const isLength =
    line.digits(at) !== undefined && !line.find('hourSuffix', at + 1) && !line.isName(length.end);
  return lead || isLength ? [{ parts: { lengthMinutes: length.value }, end: length.end }] : [];
}

/** A part of the day that stands apart from its time, "tonight", and "all day". */
export function dayPartsAt(line: Line, at: number): Candidate[] {
  const today = [{ daysAhead: 0 }];
  const allDay = line.find('allDay', at);
  if (allDay) return [{ parts: { allDay: true }, end: allDay.end }];
  const tonight = line.find('tonight', at);
  if (tonight) return [{ parts: { days: today, dayPart: 'night' }, end: tonight.end, isWeak: true }];
  const lead = line.find('current', at) ?? line.find('every', at);
  const noun = line.find('dayPartNoun', lead?.end ?? at);
  if (lead && noun) {
    const day = line.find('every', at) ? { frequency: 'daily' as const } : { days: today };
    return [{ parts: { ...day, dayPart: noun.value }, end: noun.end, isWeak: true }];
  }
  const phrase = line.find('dayPart', at);
  // "am" and "pm" belong directly to a time.
  if (phrase && phrase.value !== 'am' && phrase.value !== 'pm')
    return [{ parts: { dayPart: phrase.value }, end: phrase.end }];
  // "Friday evening" has a part of the day. "Quiz night" and "Evening class" are names.
  const followsDay = (['inflectedWeekday', 'relativeDay'] as const).some(kind => line.follows(kind, at));
  const isAlone = at > 0 && !line.isName(at - 1) && !line.isName(noun?.end ?? at) && !line.sign("'", at - 1);
  return noun &&
    (followsDay || (isAlone && (line.follows('month', at) || line.tokens[at - 1]?.type !== 'word')))
    ? [{ parts: { dayPart: noun.value }, end: noun.end, isWeak: !followsDay }]
    : [];
}

/** "(Berlin)" after a time, as `spanText` writes it. */
export function cityAt(line: Line, at: number): Candidate[] {
  if (!line.sign('(', at) || line.isName(at - 1)) return [];
  const close = line.tokens.findIndex(({ key }, position) => position > at && key === ')');
  const zone = zoneOfCity(line.slice(at + 1, close));
  return zone === undefined ? [] : [{ parts: { zone }, end: close + 1 }];
}
