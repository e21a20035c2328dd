import { expect, test } from 'vitest';
import { pickLanguage, pickLocale } from './language.ts';
import { rich, t } from './messages.ts';

test('the language is the first wanted one that exists', () => {
  const wanted = [['', 'nl-BE', 'fr-BE', 'en'], ['en', 'fr'], ['fry'], ['constructor'], []];
  expect(wanted.map(tags => pickLanguage(tags, ['en', 'fr']))).toEqual(['fr', 'en', 'en', 'en', 'en']);
});

test.each([
  ['en', 'en-US', 'en-US'],
  ['en', 'en-US@posix', 'en-US'],
  ['en', 'nl-NL', 'en-GB'],
  ['es', 'es-419', 'es-419'],
  ['de', 'en-US', 'de'],
])('%s in a browser set to %s is formatted as %s', (language, browserTag, locale) => {
  expect(pickLocale(language, browserTag)).toBe(locale);
});

test('people’s text is never read as part of a message', () => {
  const name = "<b>{count}</b> '#";
  expect(t('test', '{count, plural, one {#} other {{name}: #}}', { name, count: 1200 })).toBe(
    `${name}: 1,200`,
  );
  expect(rich('test', 'By <b>{name}</b>', { name, b: (bold: unknown[]) => ({ bold }) })).toEqual([
    'By ',
    { bold: [name] },
  ]);
});
