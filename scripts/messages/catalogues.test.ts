import { readFileSync, readdirSync } from 'node:fs';
import { parseSync, Visitor } from 'vite';
import { expect, test } from 'vitest';
import { checkCatalogue, readCatalogue, translatedLanguages } from './catalogues.ts';
import { callsIn, extractMessages } from './extract.ts';

const english = extractMessages();

test.each(['en', ...translatedLanguages()])('locales/%s.json is complete; see npm run messages', language => {
  expect(checkCatalogue(language, readCatalogue(language), english)).toEqual([]);
});

test('French has no "de" or "que" before a name, which would need an apostrophe before a vowel', () => {
  const beforeName = /(?:\bde|que) (?:<\w+>)?\{(?:names?|who|owner|former|file|column)[,}]/i;
  expect(Object.entries(readCatalogue('fr')).filter(([, message]) => beforeName.test(message))).toEqual([]);
});

const source = '<b>{name}</b> has {count, plural, one {# card} other {# cards}}';
test.each([
  ['de', '', 'is missing'],
  ['de', source.replace('{name}', 'Ana'), 'lacks the parameter name'],
  ['de', `${source} {when}`, 'has the unknown parameter when'],
  ['de', source.replace('one {# card}', ''), 'lacks the plural form "one"'],
  ['de', '<b>{name}</b> hat {count} Karten', 'lacks the case "other" of count'],
  ['pl', source, 'lacks the plural form "few"'],
  ['de', source.replace('<b>{name}</b>', '{b}{name}'), 'lacks <b>'],
  ['fr', source.replace('{count', "l'{count"), 'lacks the parameter count'],
  ['de', source.slice(0, -1), 'is not valid ICU'],
  ['en', `${source}.`, 'differs from the sources'],
])('the check of %s finds that “%s” %s', (language, message, problem) => {
  expect(checkCatalogue(language, { cards: message }, { cards: source }).join()).toContain(
    `cards ${problem}`,
  );
});

test('a call that lacks a value, or that splices its English, is refused', () => {
  expect(() => callsIn('strings.ts', `t('a', 'Hi {name}')`)).toThrow(/strings.ts:1: .*parameters \(name\)/);
  expect(() => callsIn('strings.ts', `t('a', 'Hi ' + name)`)).toThrow('string literals');
});

function inlineTextOf(path: string): string[] {
  const code = readFileSync(path, 'utf8');
  const texts: string[] = [];
  if (!code.includes('html`')) return [];
  new Visitor({
    TaggedTemplateExpression({ tag, quasi }) {
      if (tag.type !== 'Identifier' || !['html', 'svg'].includes(tag.name)) return;
      const markup = quasi.quasis.map(({ value }) => value.raw).join('0');
      texts.push(...markup.replace(/translate="no"[^<]*|&\w+;/g, '>').split(/<[^>]*>/));
      texts.push(...(markup.match(/(?<=(?:label|title|placeholder|alt)=")[^"]+/g) ?? []));
    },
  }).visit(parseSync(path, code).program);
  return texts
    .filter(text => /\p{L}{3}/u.test(text.replace('Peerloom', '')))
    .map(text => `${path}: ${text.trim()}`);
}

test('no template of the app has text of its own', () => {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter(
    name => /^(?:app|ui|recording.diagram|guests)\b.*\.ts$/.test(name) && !/\btest(?:ing)?\b/.test(name),
  );
  expect(files.flatMap(name => inlineTextOf(`src/${name}`))).toEqual([]);
});
