import { expect, test } from 'vitest';
import { titleOf } from '../../workspace/model/titles.ts';

test('a page’s title is its first words, without Markdown syntax', () => {
  expect(titleOf(['', '---', '## Plan for **Saturday** ##', 'x'])).toBe('Plan for Saturday');
  expect(titleOf(['- [ ] `Ferry` notes'])).toBe('Ferry notes');
  expect(titleOf(['', '   '])).toBe('Untitled');
});

test('front matter gives a page its title only through a title field', () => {
  const above = ['---', 'date: 2026-03-04', 'title: "Garden plan"', '---', '# Dig first'];
  expect(titleOf(above)).toBe('Garden plan');
  expect(titleOf(above.filter(line => !line.startsWith('title')))).toBe('Dig first');
  expect(titleOf(above.slice(0, 3))).toBe('Garden plan');
  expect(titleOf(['+++', "title = 'Garden'", '+++'])).toBe('Garden');
  expect(titleOf(['---', 'Bring: rope', 'and tents'])).toBe('Bring: rope');
  expect(titleOf(['---', 'Bring rope'])).toBe('Bring rope');
});
