/** Reads an English sentence such as "Every Saturday from 9 to 17, each hour, until June" into the form. */
import { Temporal } from 'temporal-polyfill';
import { hoursIn, readHours, type HalfDay, type Hours } from './hours.ts';
import { daysIn, normalised, orderIn, tidy } from './parse.ts';
import type { Series } from './series.ts';

const weekdayNames = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const weekday = `\\b(?:${weekdayNames.map(name => `${name}|${name.slice(0, 3)}`).join('|')}|tues|thur)s?\\b`;
const through = ' ?(?:-|to|through|till|until) ?';
const numberOf = (name: string): number =>
  weekdayNames.findIndex(one => one.toLowerCase().startsWith(name.slice(0, 3).toLowerCase())) + 1;
const ordinals = ['first', 'second', 'third', 'fourth'];
const nthWeekday = `((?:last|${ordinals.join('|')}|1st|2nd|3rd|4th) ${weekday})`;
/** Other ways to say "every second Wednesday of the month". */
const monthly = new RegExp(
  `\\b(?:(?:every |each |(?:on )?the )?${nthWeekday} (?:(?:of|in) the|(?:of |in )?(?:each|every)) month|(?:monthly|every month),? (?:on )?(?:the )?${nthWeekday})`,
  'i',
);

function weekdaysIn(text: string): number[] {
  if (/weekend/i.test(text)) return [6, 7];
  const named = /weekday/i.test(text) ? 'Mon-Fri' : /^day/i.test(text) ? 'Mon-Sun' : text;
  return [...named.matchAll(new RegExp(`(${weekday})(?:${through}(${weekday}))?`, 'gi'))].flatMap(
    ([, first = '', last = first]) =>
      Array.from(
        { length: ((numberOf(last) - numberOf(first) + 7) % 7) + 1 },
        (_, n) => ((numberOf(first) + n - 1) % 7) + 1,
      ),
  );
}

export interface Sentence extends Omit<Series, 'zone'> {
  readonly label: string;
  /** The words that had no effect. */
  readonly ignored: string;
  readonly ambiguous: Hours | undefined;
}

/** The last day is empty if the sentence names none, or an ambiguous one. Undefined: it is no such sentence. */
export function parseSeries(written: string, today: string, half?: HalfDay): Sentence | undefined {
  const sentence = normalised(written)
    .replace(monthly, (_, a?: string, b?: string) => `every ${a ?? b ?? ''} of the month`)
    .replace(/(?<=\bevery )([1-4])(?:st|nd|rd|th)\b/i, (text, n: string) => ordinals[Number(n) - 1] ?? text);
  const head = new RegExp(
    `\\bevery (?:(other|last|${ordinals.join('|')}) (?!day|weekday))?(day\\b|weekday\\b|weekend\\b|${weekday}(?:(?:,? and |, ?| ?[&/] ?|${through})${weekday})*)( of (?:the|each|every) month)?`,
    'i',
  ).exec(sentence);
  if (head === null) return undefined;
  let rest = sentence.slice(head.index + head[0].length);
  const ignored: string[] = [];
  const step = /\b(?:each|every) (half (?:an )?|\d+ ?)?(hour|h\b|min)\w*/i.exec(rest);
  rest = rest.replace(step?.[0] ?? '', ' ');
  const amount = step?.[1] === undefined ? 1 : Number(step[1]) || 0.5;
  const [match] = hoursIn(rest.replace(/\d{4}-\d+-\d+|\d+\.\d+\.\d*/g, '#'));
  const hours = readHours(match, half);
  rest = rest.replace(hours.text, ' ');
  const takeDays = (pattern: RegExp) => {
    const [phrase, text = ''] = pattern.exec(rest) ?? [];
    const order = orderIn([text]);
    const days =
      typeof order === 'string'
        ? daysIn(text.replace(/^may\b(?! \d)/i, 'in May'), order, today, 'month')
        : undefined;
    if (phrase === undefined || days === undefined) return undefined;
    rest = rest.replace(phrase, ' ');
    ignored.push(days.rest.replace(/^in\b/, ''));
    return days;
  };
  const until = takeDays(
    /\b(?:until|till|through|to) (?:the end of )?(.+?)(?= from | starting | except |, \D|$)/i,
  );
  let first =
    takeDays(/\b(?:starting(?: on| from)?|from) (.+?)(?= except |, \D|$)/i)?.first ??
    Temporal.PlainDate.from(today);
  const [weekdays, which] = [weekdaysIn(head[2] ?? ''), head[1]?.toLowerCase()];
  const isFortnightly = which === 'other' || (which === 'second' && head[3] === undefined);
  const nth = isFortnightly ? 0 : ordinals.indexOf(which ?? '') + 1;
  if (nth > 0)
    while (Math.ceil(first.day / 7) !== nth || !weekdays.includes(first.dayOfWeek))
      first = first.add({ days: 1 });
  return {
    label: tidy(sentence.slice(0, head.index)),
    firstDay: first.toString(),
    lastDay: until?.last.toString() ?? '',
    repeat: isFortnightly
      ? 'fortnightly'
      : nth > 0
        ? 'nth-weekday'
        : which === 'last'
          ? 'last-weekday'
          : 'weekly',
    weekdays,
    from: hours.from,
    to: hours.to,
    minutes: step ? Math.round(amount * (/^h/i.test(step[2] ?? '') ? 60 : 1)) : 0,
    ignored: tidy([...ignored, rest].join(' ')),
    ambiguous: hours.isAmbiguous ? hours : undefined,
  };
}
