/**
 * The tables of phrases, and the verdict on each. A row is `phrase => expectation`, typed on Monday 1 March 2027:
 *
 * | expectation | means |
 * |---|---|
 * | `Party | 04-24 18:00-20:00` | a name and a date. The year is 2027 unless given, and a time without an end lasts an hour |
 * | `07-03..07-05`, `04-24 18:00..04-25 10:00` | one date over several days |
 * | `04-24 + 04-25` | two dates |
 * | `03-06 10:00 every 7 until 06-26` | a series, every so many days |
 * | `ask` | the dialog must ask, or say what is wrong, before it adds anything |
 * | `text` | it is no date |
 */
import { wallTime, type Dated } from '../../../../base/time-span.ts';

export const today = '2027-03-01';
export const zone = 'Europe/Paris';

/** What a person gets for a line. `asked`: a question, a message, or the form with a warning. */
export type Outcome = readonly Dated[] | 'asked' | 'text';
/** `missed`: a date stayed text. `misread`: other dates or another name were offered, without a question. */
export type Verdict = 'read' | 'asked' | 'missed' | 'misread';

export const rowsOf = (table: string): (readonly [phrase: string, expected: string])[] =>
  table
    .split('\n')
    .filter(row => row.includes(' => '))
    .map(row => row.split(' => ') as [string, string]);

const dayMs = 86_400_000;
const withYear = (day: string): string => (day.length === 5 ? `2027-${day}` : day);
const shifted = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * dayMs).toISOString().slice(0, 10);

function expectedDates(when: string): string[] {
  const [, single = when, step, last] = /^(.*) every (\d+) until (.*)$/.exec(when) ?? [];
  const [start = '', end] = single.split('..');
  const [written = '', hours] = start.split(' ');
  const [endDay, endTime] = end?.split(' ') ?? [];
  const [from = '', to = `${String((Number(from.slice(0, 2)) + 1) % 24).padStart(2, '0')}${from.slice(2)}`] =
    hours?.split('-') ?? [];
  const dates: string[] = [];
  for (let day = withYear(written); day <= withYear(last ?? written); day = shifted(day, Number(step ?? 1))) {
    const lastDay =
      endDay === undefined ? shifted(day, Number(hours !== undefined && to <= from)) : withYear(endDay);
    dates.push(hours === undefined ? `${day}..${lastDay}` : `${day} ${from}..${lastDay} ${endTime ?? to}`);
  }
  return dates;
}

export function describeDate({ startMs, endMs, isAllDay, label }: Dated): string {
  const edges = [startMs, endMs - Number(isAllDay)].map(atMs => wallTime(atMs, zone));
  return `${label} | ${edges.map(({ date, time }) => (isAllDay ? date : `${date} ${time}`)).join('..')}`;
}

export function verdictOf(outcome: Outcome, expected: string): Verdict {
  if (outcome === 'asked') return 'asked';
  if (outcome === 'text') return expected === 'text' ? 'read' : 'missed';
  if (expected === 'ask' || expected === 'text') return 'misread';
  const [when = '', label = ''] = expected.split(' | ').reverse();
  const dates = when
    .split(' + ')
    .flatMap(expectedDates)
    .map(date => `${label} | ${date}`);
  return outcome.map(describeDate).join() === dates.join() ? 'read' : 'misread';
}
