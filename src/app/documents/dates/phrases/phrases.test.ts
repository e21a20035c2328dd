import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scan } from '../grammar/scan.ts';
import { rowsOf, today, verdictOf, zone } from './phrases.testing.ts';
import { outcomeOf } from './typing.testing.ts';
import { useLocale } from './locales.testing.ts';

const tables = Object.entries(
  import.meta.glob<string>('./*.txt', { eager: true, query: '?raw', import: 'default' }),
);
const allRows = tables.flatMap(([, table]) => rowsOf(table));

const wrongAmong = (rows: typeof allRows): string[] =>
  rows.flatMap(([phrase, expected]) => {
    const verdict = verdictOf(outcomeOf(phrase, today, zone), expected);
    return verdict === (expected === 'ask' ? 'asked' : 'read') ? [] : `${verdict}: ${phrase}`;
  });

test.each(tables)(
  '[DATE2] the phrases of %s are read, and only the ambiguous ones are asked about',
  (_name, table) => {
    expect(rowsOf(table).length).toBeGreaterThan(20);
    expect(wrongAmong(rowsOf(table))).toEqual([]);
  },
);

test.each(['en-US', 'de-DE', 'fr-CA', 'es-ES'])(
  '[DATE2] all four languages are read in %s too',
  { tags: 'rest' },
  locale => {
    useLocale(locale);
    expect(wrongAmong(allRows)).toEqual([]);
  },
);

test(
  '[DATE4] whatever is typed, each number is read, in the name, or named as not understood',
  { tags: 'rest' },
  async () => {
    const word = fc.constantFrom(...new Set(allRows.flatMap(([phrase]) => phrase.split(' '))));
    const digitsOf = (text: string): string => (text.match(/\d/g) ?? []).sort().join('');
    await fc.assert(
      fc.property(fc.array(word, { minLength: 1, maxLength: 12 }), words => {
        const text = words.join(' ');
        const { line, chosen, label, unread } = scan(text);
        const read = chosen.map(({ from, end }) => line.slice(from, end));
        expect(digitsOf([...read, label, ...unread].join())).toBe(digitsOf(text));
        expect(() => outcomeOf(text, today, zone)).not.toThrow();
      }),
      { numRuns: 300 },
    );
  },
);
