import { expect, test } from 'vitest';
import { frontMatterOf } from './front-matter.ts';

test.each([
  ['Jekyll', '---\ntitle: Garden plan\ndate: 2026-03-04\n---\nDig', 'Garden plan'],
  ['a date as a title', '---\ntitle: 2026-03-04\n---\nDig', '2026-03-04'],
  ['quotes', "---\ntitle: 'It''s: done'\n---\nDig", "It's: done"],
  ['a colon without quotes', '---\ntitle: Trip: the lake\ntags: [a]\n---\nDig', 'Trip: the lake'],
  ['Obsidian', '---\naliases:\n  - Boxes\ntags: [help]\n---\nDig', ''],
  ['Hugo', '+++\ntitle = "Garden"\ndraft = true\n+++\nDig', 'Garden'],
  ['dots at its end', '---\ntitle: Garden\n...\nDig', 'Garden'],
])('reads the front matter of %s', (_name, text, title) => {
  const matter = frontMatterOf(text);
  expect(matter.title).toBe(title);
  expect(text.slice(matter.end)).toBe('Dig');
});

test.each([
  ['nothing between two lines', '---\n---\nDig'],
  ['a line across the page', '---\n\nFirst part\n\n---\n\nSecond part'],
  ['a list between lines', '---\n- one\n- two\n---\nDig'],
  ['no end', '---\ntitle: Garden\nDig'],
  ['words before it', 'Dig\n---\ntitle: Garden\n---\n'],
])('%s is text, not front matter', (_name, text) => {
  expect(frontMatterOf(text)).toEqual({ end: 0, title: '', aliases: [] });
});

test('a YAML alias bomb is not expanded', () => {
  const bomb = [
    'a: &a [x,x,x,x,x,x,x,x,x]',
    ...'bcdefghi'.split('').map((name, at) => {
      const before = 'abcdefgh'[at] ?? 'a';
      return `${name}: &${name} [${Array(9).fill(`*${before}`).join(',')}]`;
    }),
  ].join('\n');
  expect(frontMatterOf(`---\n${bomb}\n---\nDig`).title).toBe('');
});
