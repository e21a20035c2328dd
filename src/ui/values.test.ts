import { expect, test } from 'vitest';
import { cleanName } from '../replica/peers/profile.ts';
import { initialsOf } from './names.ts';
import { cleanTitle } from '../base/values.ts';

test.each([
  ['Persian', 'کتاب\u200cها'],
  ['a joined emoji', '👩\u200d🍳 Cooking'],
  ['Malayalam, which ends a word with a joiner', 'അവന്\u200d'],
  ['the flag of Scotland', '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}'],
  ['Khmer, with an invisible space', 'ភាសា\u200bខ្មែរ'],
  ['Hebrew, with a direction mark', 'ספר C++\u200e'],
])('titles and names keep their spelling: %s', (_, text) => {
  expect([cleanTitle(text), cleanName(text)]).toEqual([text, text]);
});

test('titles and names lose what can spoof, and are never invisible', () => {
  for (const character of '\u0000\u0085\u2028\u202a\u202d\u202e\u2066\u2067\u2069\ufeff\u{e0041}')
    expect([cleanTitle(`A${character}na`), cleanName(`A${character}na`)]).toEqual(['Ana', 'Ana']);
  expect([cleanTitle('\u200d \u200b'), cleanName('\u200d \u200b')]).toEqual(['', 'Someone']);
});

test('initials are visible characters', () => {
  expect(initialsOf('\u200eAna \u200fBo')).toBe('AB');
});
