/** A long paragraph is parsed in pieces (src/workspace/text/syntax/long-paragraphs.ts), which no view may show. */
import { TreeFragment, type Tree } from '@lezer/common';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shownText } from '../../workspace/text/shown-text.ts';
import { markdownParser } from '../../workspace/text/syntax/parser.ts';
import { describePage, readPage } from '../testing/merging/page.ts';
import { htmlOfExport } from '../testing/random-user/exported.ts';
import { blocksOf } from './page-elements.ts';

const filler = 'The committee met at the boat house and went through the accounts. ';
const report = (lines: number): string =>
  Array.from(
    { length: lines },
    (_, n) => `${filler}Day **${String(n)}** is in [the log](https://example.org).`,
  ).join('\n');

function rendered(text: string): HTMLElement {
  const root = document.createElement('div');
  root.append(...blocksOf({ text }).map(({ element }) => element));
  return root;
}

function pieceLengths(tree: Tree): number[] {
  const lengths: number[] = [];
  tree.iterate({
    enter({ name, from, to }) {
      if (name === 'Paragraph') lengths.push(to - from);
    },
  });
  return lengths;
}

test.each([
  ['a paragraph', report(1200)],
  ['a quote', report(1200).replace(/^/gm, '> ')],
  ['an item', `- ${report(1200).replaceAll('\n', '\n  ')}`],
])('%s of 20,000 words is one block with its formatting, and is parsed in short pieces', (_, text) => {
  const root = rendered(text);
  const count = (selector: string): number => root.querySelectorAll(selector).length;
  expect([count('p, li'), count('strong'), count('a'), count('br')]).toEqual([1, 1200, 1200, 1199]);
  expect(shownText(text).text).not.toMatch(/[*[\]>]/);
  expect(Math.max(...pieceLengths(markdownParser.parse(text)))).toBeLessThan(2500);
});

test('a span of 16,000 characters crosses line breaks, wherever it begins', () => {
  const long = `${filler}\n`.repeat(235).trim();
  for (const before of [0, 7, 400])
    for (const [open, close, tag] of [
      ['**', '**', 'strong'],
      ['[', '](https://example.org)', 'a'],
      ['`', '`', 'code'],
    ] as const) {
      const root = rendered(
        `${filler}\n`.repeat(before) + `So ${open}${long}${close}\n` + `${filler}\n`.repeat(400),
      );
      expect(root.querySelector(tag)?.textContent.length, tag).toBeGreaterThan(15_000);
    }
});

test('one hostile line is plain words, and the lines far from it keep their formatting', () => {
  const root = rendered(`${report(50)}\nSo ${'a* '.repeat(30_000)}**b**\n${report(50)}`);
  expect(root.textContent).toContain('**b**');
  expect(root.querySelectorAll('strong').length).toBeGreaterThan(80);
});

const anyLine = fc
  .tuple(
    fc.constantFrom(
      '',
      '',
      '',
      '',
      '17. ',
      '[Ana]: ',
      '    ',
      '**Note:** ',
      '[a](https://b.example/c) ',
      '\\- ',
    ),
    fc.array(fc.constantFrom(filler, filler, filler, '**a** ', '**b ', 'c** ', '_d ', 'e_ ', '5 * 3 '), {
      maxLength: 5,
    }),
    fc.constantFrom('end', 'end', 'end  ', 'end\\'),
  )
  .map(([start, words, end]) => start + words.join('') + end);
const anyLines = fc.array(anyLine, { minLength: 20, maxLength: 60 });

test('a paragraph parsed in pieces reads as another parser reads it whole', async () => {
  await fc.assert(
    fc.property(anyLines, lines => {
      const text = ['Start', ...lines, 'End'].join('\n');
      const html = htmlOfExport(text).replace(/(?<!<br \/>)\n/g, '<br>');
      const { body } = new DOMParser().parseFromString(html, 'text/html');
      expect(describePage(readPage(rendered(text)))).toBe(describePage(readPage(body)));
    }),
    { numRuns: 40 },
  );
});

test('after an edit, the reused pieces read as a new parse does', async () => {
  await fc.assert(
    fc.property(
      anyLines,
      fc.nat(),
      fc.constantFrom('**', '\n', '\n17. ', '[', '_', '\\', 'a'),
      (lines, place, insert) => {
        const before = ['Start', ...lines].join('\n');
        const at = place % before.length;
        const text = before.slice(0, at) + insert + before.slice(at);
        const fragments = TreeFragment.applyChanges(TreeFragment.addTree(markdownParser.parse(before)), [
          { fromA: at, toA: at, fromB: at, toB: at + insert.length },
        ]);
        expect(shownText(text, { tree: markdownParser.parse(text, fragments) }).text).toBe(
          shownText(text).text,
        );
      },
    ),
    { numRuns: 60 },
  );
});
