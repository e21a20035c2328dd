/** The grammar of weekdays and of repetition. */
import { ordinalAt } from './days.ts';
import type { InflectedWeekday } from './lexicon.ts';
import type { Line, Match } from './line.ts';
import type { Candidate, Weekdays } from './parts.ts';

/** The weekdays from `first` to `last`, which may be in the next week. */
const runOf = (first: number, last: number): number[] =>
  Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, ahead) => ((first + ahead - 1) % 7) + 1);

function weekdayAt(line: Line, at: number): Match<InflectedWeekday> | undefined {
  const short = line.find('shortWeekday', at);
  return (
    line.find('inflectedWeekday', at) ??
    (short && { value: { weekday: short.value, isPlural: false }, end: short.end })
  );
}

/** "Monday", "Mon-Fri", "Tuesdays and Thursdays". */
function weekdayListAt(line: Line, at: number): Match<InflectedWeekday & { days: number[] }> | undefined {
  const first = weekdayAt(line, at);
  if (first === undefined) return undefined;
  const days = [first.value.weekday];
  let last = first;
  for (;;) {
    const afterComma = line.skipSign(',', last.end);
    const through = line.sign('-', last.end) ? last.end + 1 : line.find('to', last.end)?.end;
    const joint = through ?? (line.sign('&+/', afterComma) ? afterComma + 1 : line.skip(afterComma, 'and'));
    const next = joint > last.end ? weekdayAt(line, line.skip(joint, 'on', 'every')) : undefined;
    if (next === undefined) break;
    days.push(
      ...(through === undefined ? [next.value.weekday] : runOf(last.value.weekday, next.value.weekday)),
    );
    last = next;
  }
  const isPlural = first.value.isPlural || last.value.isPlural;
  return { value: { ...last.value, isPlural, days: [...new Set(days)] }, end: last.end };
}

export function weekdaysAt(line: Line, from: number): Candidate[] {
  const run = line.find('weekdayRun', line.skip(from, 'on'));
  if (run) {
    const days = runOf(Math.floor(run.value / 10), run.value % 10);
    return [{ parts: { weekdays: { days, scope: 'every' } }, end: run.end }];
  }
  // The "un" of "un jeudi sur deux".
  const one = line.find('number', from)?.value === 1 ? from + 1 : undefined;
  const nextWeek = line.find('nextWeek', from);
  const afterLead = one ?? line.skip(nextWeek?.end ?? from, 'every', 'on', 'from');
  const isEvery = line.tokens.slice(from, afterLead).some((_, offset) => line.find('every', from + offset));
  const other = line.find('other', afterLead);
  const current = line.find('current', afterLead);
  const next = line.find('next', afterLead);
  const number = ordinalAt(line, afterLead);
  // "Court 2 Saturday" has no ordinal.
  const ordinal =
    number && number.value <= 4 && line.digits(number.end - 1) === undefined ? number : undefined;
  const at = (other ?? current ?? next ?? ordinal)?.end ?? afterLead;
  const list = weekdayListAt(line, at);
  if (list === undefined) return [];
  const { days, isPlural, dayPart } = list.value;
  const outOfTwo = line.find('outOfTwo', list.end);
  const nextAfter = line.find('next', list.end);
  const nextWeekAfter = line.find('nextWeek', list.end);
  const end = (outOfTwo ?? nextWeekAfter ?? nextAfter ?? list).end;
  if (one !== undefined && outOfTwo === undefined) return [];

  const isFortnightly = (other ?? outOfTwo) !== undefined;
  let scope: Weekdays['scope'] = current ? 'current' : 'bare';
  if (next ?? nextAfter) scope = 'next';
  if (nextWeek ?? nextWeekAfter) scope = 'next-week';
  if (isEvery || isPlural || isFortnightly) scope = 'every';
  const isAlone = scope === 'bare' && days.length === 1 && ordinal === undefined;
  // "Sam" and "so" are no weekdays by themselves, and "Sunday roast" is a name.
  if (isAlone && at === from && line.isName(end)) return [];
  if (isAlone && !line.find('inflectedWeekday', at) && !line.sign('(', from - 1)) return [];
  const weekdays = { days, scope, ordinal: ordinal?.value };
  return [
    {
      parts: { weekdays, ...(isFortnightly && { frequency: 'fortnightly' }), ...(dayPart && { dayPart }) },
      end,
    },
  ];
}

export function frequencyAt(line: Line, at: number): Candidate[] {
  const frequency = line.find('frequency', at);
  return frequency ? [{ parts: { frequency: frequency.value }, end: frequency.end }] : [];
}
