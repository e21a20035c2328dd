import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shownExcerpt, shownInline, shownText } from './shown-text.ts';
import { asPasted, asTyped, literalText } from './stored-text.ts';

test.each([
  ['# A **b** _c_ ~~d~~ `*e*`', 'A b c d *e*'],
  ['17\\. April &amp; Boat\\*2027', '17. April & Boat*2027'],
  ['> 1. a\n> 1. b\n\n- [x] c\n- d', '1. a\n2. b\n\n☑ c\n• d'],
  ['[a](www.b.org) [c][] [d] <https://e.org>\n\n[c]: www.c.org', 'a c [d] https://e.org\n\n'],
  ['a<!-- b -->\n\n```js\n**c**\n```', 'a\n\n**c**'],
  ['| a | `b\\|` |\n|-|-|\n|  | c<br>d |', 'a\tb|\n\tc\nd'],
  ['---\ntitle: a\n---\nb\n===', '\nb'],
])('%j shows as %j, with either line end', (markdown, text) => {
  for (const end of ['\n', '\r\n'])
    expect(shownText(markdown.replaceAll('\n', end), { hasMarkers: true }).text).toBe(text);
});

test('positions follow the shown order of rows and columns, and skip conflicting versions', () => {
  const markdown = '| a | b |\n|-|-|\n| c | **d** |\n| e | f |';
  const shown = shownText(markdown, {
    orders: [{ from: 0, rows: [0, 2, 1], columns: [1, 0] }],
    versions: [{ at: markdown.indexOf('f') + 1, markdown: ' / *g*' }],
  });
  expect(shown.text).toBe('b\ta\nf / g\te\nd\tc');
  for (const letter of 'abcdef') {
    const at = shown.text.indexOf(letter);
    const from = markdown.indexOf(letter);
    expect(shown.toStored(at, at + 1)).toEqual({ from, to: from + 1 });
    expect(shown.toShown(from + 1)).toBe(at + 1);
  }
});

test('part of a line, a row or a cell is read in its place', () => {
  expect(shownExcerpt('a **b c** d', { from: 6, to: 11 })).toBe('c d');
  expect(shownExcerpt('| a | *b* |')).toBe('a\tb');
  expect(shownInline('# 1. *a* ').text).toBe('# 1. a ');
});

const signs = fc
  .array(fc.constantFrom(...'a|1|. |)|(|*|_|~|`|\\|[|]|:|<|>|br|&|amp;|#|-|+|=|!|\n| a'.split('|'), '|'), {
    maxLength: 24,
    size: 'max',
  })
  .map(parts => parts.join(''));

test('literal text shows as it was given', { tags: 'rest' }, async () => {
  await fc.assert(
    fc.property(signs, text => {
      expect(shownText(literalText(text)).text).toBe(text);
    }),
    { numRuns: 500 },
  );
});

test.each([
  ['3. April\n17. April', '3\\. April\n17\\. April'],
  ['1. Mai\n\n8. Mai', '1. Mai\n\n8\\. Mai'],
  ['- 1. Mai', '- 1\\. Mai'],
  ['Chef*in und Chef*in, *so*', 'Chef\\*in und Chef\\*in, *so*'],
  ['[Ana]: agreed', '\\[Ana]: agreed'],
  ['Thanks\n--\nAna', 'Thanks\n\\--\nAna'],
  ['C:\\_old', 'C:\\\\_old'],
])('pasted %j is escaped as typed text is', (text, markdown) => {
  expect(asTyped(text)).toBe(markdown);
});

test('other pasted Markdown is unchanged', () => {
  const markdown = '# A\n\n1. **b**s `2*3*4`\n2. www.c.org/d*e\n\n```\n5. f*g\n```';
  expect(asTyped(markdown)).toBe(markdown);
});

test.each([
  '2*4*96 inch, or 2 * 4 * 96 and 2**3**2',
  'rm *.txt *.md',
  'def __init__(self, *args, **kwargs, **more): calls[0](x)',
  '# a comment\necho `date` > _log_',
  'Write to <ana@example.org> &amp; <b>Bo</b>',
  String.raw`\\server\share\*.doc, or \d+\.\d+`,
  'Total\n-----\n> 10\n===',
  '- 5 °C',
  '+ cheap\n- far\n- loud',
  '~~ from $x$ ~~5~~',
])('the pasted plain text %j shows as it was', text => {
  expect(shownText(asPasted(text)).text).toBe(text);
});

test('a list in pasted plain text stays a list, with literal items', () => {
  expect(asPasted('Buy:\n- *.txt *.md\n  - _a_\n\n1. one\n17. April')).toBe(
    'Buy:\n- \\*.txt \\*.md\n  - \\_a\\_\n\n1. one\n17\\. April',
  );
});

test.each([
  '# Plan\n\n*Soon*',
  'A\n## B',
  '```\na_*\n```',
  '| a | b |\n|---|---|',
  '- [x] hall',
  'See [the *map*](https://example.org)',
  'Bring **boots**.',
])('the pasted text %j is evidently Markdown', markdown => {
  expect(asPasted(markdown)).toBe(markdown);
});
