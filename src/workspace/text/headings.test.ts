import { expect, test } from 'vitest';
import { escapeInline } from '../../space/pages/escape.ts';
import { headingLike, headingsOf } from './headings.ts';
import { shownText } from './shown-text.ts';
import { markdownParser } from './syntax/parser.ts';

test('headings have the slugs that GitHub gives them, and those of other programs find them too', () => {
  const text = '# A & **B**\n\n```\n# no\n```\n\nCafé\n---\n\n## Café ##\n\n<a id="old"></a>\n\n## `x.y`';
  const headings = headingsOf(text);
  expect(headings.map(({ slug }) => slug)).toEqual(['a--b', 'café', 'café-1', 'xy']);
  const found = ['a-b', 'cafe', 'old', 'h-xy', 'none'].map(name => headingLike(text, headings, name)?.slug);
  expect(found).toEqual(['a--b', 'café', 'xy', 'xy', undefined]);
});

test.for([
  ['$x$ and $$y$$', 2],
  ['$$\na\n=\n- b\n$$', 1],
  ['$5 and $10', 0],
  ['$5-$10', 0],
  ['5$ or 10$', 0],
  ['$HOME/$USER', 0],
  ['\\$x$ `$y$`', 0],
  ['$5 for $x$', 1],
  ['半径是$r$，面积是$\\pi r^2$平方米', 2],
  ['$k$th', 0],
  ['from $$ to $$$.', 0],
  ['planned ($) and spent ($).', 0],
  ['cheap ($$), dear ($$$) or cheap ($$)', 0],
  ['in "$" or "$"', 0],
  ['($/kg) and ($/lb)', 0],
  ['$PATH:$(pwd) ${a}${b}', 0],
  ['($x$) and $f$(x)', 2],
  ['$$\\text{if $n$ is odd}$$', 1],
  ['The sum is\n$$\na\n+ b\n$$', 1],
  ['$$a\n$$\n$b$', 2],
  [`> $$\n${'> a = b + c\n'.repeat(300)}> $$`, 1],
] as const)('%j has %i formulas, and none once it is escaped', ([text, count]) => {
  const countIn = (markdown: string): number => {
    let found = 0;
    markdownParser
      .parse(markdown)
      .iterate({ enter: ({ name }) => void (found += Number(name === 'Formula')) });
    return found;
  };
  expect(countIn(text)).toBe(count);
  expect(countIn(escapeInline(text))).toBe(0);
  if (!text.includes('\n')) expect(shownText(escapeInline(text)).text).toBe(text);
});
