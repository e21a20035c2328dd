import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { beginsWord, containsWords, fold, foldedWords } from './text-match.ts';

const variants = [
  ['e', 'é', 'È', 'ê', 'e\u0301', 'E'],
  ['ss', 'ß', 'SS', 'ẞ'],
  ['oe', 'œ', 'Œ', 'OE'],
  ['n', 'ñ', 'Ñ'],
  ['u', 'ü', 'Ü'],
  ['i', 'İ', 'ı', 'I'],
  ['σ', 'ς', 'Σ'],
  ['fi', 'ﬁ'],
  ["'", '’', 'ʼ'],
];

test('[MATCH1] any two spellings of a word match in every use', async () => {
  const pair = fc
    .constantFrom(...variants)
    .chain(all => fc.tuple(fc.constantFrom(...all), fc.constantFrom(...all)));
  await fc.assert(
    fc.property(fc.array(pair, { minLength: 1 }), pairs => {
      const written = `x${pairs.map(([one]) => one).join('')}`;
      const typed = `X${pairs.map(([, other]) => other).join('')}`;
      expect(fold(typed)).toBe(fold(written));
      expect(foldedWords(typed)).toEqual(foldedWords(written));
      expect([containsWords(`a${written}z`, typed), beginsWord(`a ${written}z`, typed)]).toEqual([
        true,
        true,
      ]);
    }),
  );
});

test.each([
  ['कल', 'काल'],
  ['か', 'が'],
  ['ปา', 'ป่า'],
])('[MATCH1] %s and %s are different words', (one, other) => {
  expect(fold(one)).not.toBe(fold(other));
});

test('[MATCH2] an apostrophe ends a word', () => {
  expect(foldedWords("la sœur d’Anne, l'été")).toEqual(['la', 'soeur', 'd', 'anne', 'l', 'ete']);
  expect([
    beginsWord('Jeanne d’Arc', 'arc'),
    beginsWord('Jeanne d’Arc', "d'a"),
    beginsWord('Jeanne', 'anne'),
  ]).toEqual([true, true, false]);
});
