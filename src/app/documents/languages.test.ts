import { expect, test } from 'vitest';
import { datedTitle, encodeSpan } from '../../base/time-span.ts';
import { mentionsOf } from '../../ui/mentions.ts';
import { doneColumn } from './board/card-face.ts';
import { showSpan, fullTitle, recordedTitle } from './dates/local-dates.ts';
import { parseDates } from './dates/parse.ts';
import { useLocale } from './dates/phrases/locales.testing.ts';
import { slotReader } from './slot-table/reader.ts';

const catalogues = Object.entries(
  import.meta.glob<Record<string, { defaultMessage: string }>>('../../../locales/*.json', {
    eager: true,
    import: 'default',
  }),
);
const zone = 'Europe/Berlin';
const typed = (line: string) => parseDates([line], 'day-first', zone, '2027-01-01').dates[0]!;

test.each(catalogues)('the last columns of %s count as done', (_path, messages) => {
  for (const id of ['board.firstColumns.done', 'templates.sprint.done'])
    expect(messages[id]?.defaultMessage).toMatch(doneColumn);
});

test.each(catalogues)(
  'the word for everyone in %s reaches everyone, and no longer word does',
  (_path, messages) => {
    const word = messages['people.mention.everyone']!.defaultMessage;
    expect(
      [`Hi @${word}!`, `@${word.toUpperCase()}`, `@${word}x`].map(text => mentionsOf('Bo', text)),
    ).toEqual([[3], [0], []]);
  },
);

test.each(catalogues)('the examples of a date and a time in %s can be read', (_path, messages) => {
  const exampleOf = (kind: string) => /\d.*\d/.exec(messages[`slotTable.errors.${kind}`]!.defaultMessage)![0];
  const rows = [
    ['Date', 'Start'],
    [exampleOf('date'), exampleOf('time')],
  ];
  const reader = slotReader('bookings', 'UTC');
  const { items } = reader.read({ rows, strayQuotes: [] }, reader.guess(rows));
  expect(items[0]?.when?.startMs).toBe(Date.UTC(2038, 5, 19, 14, 30));
});

test.each([
  ['en-GB', '6 March 2027 15:30-16:00', 'Sat 6 Mar 2027, 15:30–16:00'],
  ['en-US', 'March 6, 2027 3:30pm-4pm', 'Sat, Mar 6, 2027, 3:30 PM–4:00 PM'],
  ['de', '6. März 2027 15:30-16:00', 'Sa., 6. März 2027, 15:30–16:00'],
  ['fr', '6 mars 2027 15:30-16:00', 'sam. 6 mars 2027, 15:30–16:00'],
  ['es', '6 de marzo de 2027 15:30-16:00', 'sáb, 6 mar 2027, 15:30–16:00'],
])('%s shows a date in its own way, and stores what all others do', (locale, line, shown) => {
  useLocale(locale);
  const when = typed(line);
  const title = 'Sat 6 Mar 2027, 15:30–16:00 (Berlin)';
  expect(datedTitle(when)).toBe(title);
  expect(encodeSpan(when)).toEqual([
    Date.UTC(2027, 2, 6, 14, 30),
    Date.UTC(2027, 2, 6, 15),
    zone,
    false,
    title,
  ]);
  const { day, hours } = showSpan(when, zone);
  expect(`${day}, ${hours}`.replace(/\s/g, ' ')).toBe(shown);
  expect(fullTitle({ title, when })).toBe(`${day}, ${hours} (Berlin)`);
});

test('a recorded title is shown with local dates, also over several days', () => {
  useLocale('de');
  expect(recordedTitle('Way to Sun, Sat 6 Mar 2027 to Sun 7 Mar 2027')).toBe(
    'Way to Sun, Sa., 6. März 2027 bis So., 7. März 2027',
  );
});
