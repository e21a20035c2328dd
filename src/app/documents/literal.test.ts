/** Whatever people write as text is that text in Markdown, for our reader and for any other. */
import * as fc from 'fast-check';
import { micromark } from 'micromark';
import { gfmAutolinkLiteral, gfmAutolinkLiteralHtml } from 'micromark-extension-gfm-autolink-literal';
import { gfmFootnote, gfmFootnoteHtml } from 'micromark-extension-gfm-footnote';
import { gfmStrikethrough, gfmStrikethroughHtml } from 'micromark-extension-gfm-strikethrough';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import { gfmTaskListItem, gfmTaskListItemHtml } from 'micromark-extension-gfm-task-list-item';
import { expect, test } from 'vitest';
import { fragmentOf } from '../page/as-html.ts';
import { ImageStore } from '../images/image-store.ts';
import { sessionForEach } from '../testing/session.ts';
import { literal, literalLines } from '../../workspace/export/literal.ts';
import { boardAsMarkdown } from '../../workspace/export/board-export.ts';
import type { WholeBoard } from '../../workspace/model/board.ts';
import { cleanTitle } from '../../base/values.ts';

const space = sessionForEach();
const imageStore = () => new ImageStore(space());

function ours(markdown: string): HTMLElement {
  const box = document.createElement('div');
  box.append(fragmentOf(markdown, imageStore()));
  return box;
}
function theirs(markdown: string): HTMLElement {
  const extensions = [gfmAutolinkLiteral(), gfmFootnote(), gfmStrikethrough(), gfmTable(), gfmTaskListItem()];
  const htmlExtensions = [
    gfmAutolinkLiteralHtml(),
    gfmFootnoteHtml(),
    gfmStrikethroughHtml(),
    gfmTableHtml(),
    gfmTaskListItemHtml(),
  ];
  const html = micromark(markdown, { extensions, htmlExtensions });
  return new DOMParser().parseFromString(html, 'text/html').body;
}

/** Text among all that could be a mark. */
const pieces = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom('a', 'b', ' ', 'x1', 'Ana', 'é', '漢', '🙂') },
  {
    weight: 4,
    arbitrary: fc.constantFrom(
      ...['#', '*', '_', '**', '`', '~', '~~', '[', ']', '(', ')', '<', '>', '|', '\\', '!', '&', ';', '$'],
      ...['-', '---', '+', '=', '===', '1.', '12)', ':', '^', '@', '.', '/', '"', "'", '{', '}', '%'],
      ...['&amp;', '&#35;', '<b>', '<!--', '-->', '[^1]', '[x]', '[ ]', '![', '](', ':--', '| - |'],
      ...['https://example.org/a_b*c', 'www.example.org/~x', 'a_b@example.org', 'http://', 'mailto:a@b.c'],
    ),
  },
  { weight: 1, arbitrary: fc.string({ unit: 'grapheme', maxLength: 5 }) },
);
const text = fc.array(pieces, { minLength: 1, maxLength: 12 }).map(parts => parts.join(''));

const same = /[ \t\u00a0]+/g;
const read = (element: Element | null): string => (element?.textContent ?? '').replace(same, ' ').trim();

test('a card title full of Markdown characters is exported so that it renders literally', () => {
  for (const name of [
    '# 1 | **x** <b>',
    '---',
    '12. March',
    '~~old~~',
    '+49 30 1234',
    'C# & F#',
    '[ ] x',
    '1 < 2',
  ])
    expect([name, read(ours(`- ${literal(name)}\n`).querySelector('li'))]).toEqual([name, name]);
  expect(literal('Ana, at 9:20 (Pier 2)')).toBe('Ana, at 9:20 (Pier 2)');
});

test(
  'any title is that title in a heading, a list and a table, for every reader',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(text, written => {
        const title = cleanTitle(written);
        fc.pre(title !== '');
        const safe = literal(title);
        const markdown = `# ${safe}\n\n- ${safe}\n\n| a |\n| - |\n| ${safe} |\n`;
        const wanted = title.replace(same, ' ').trim();
        for (const page of [ours(markdown), theirs(markdown)]) {
          expect([...page.children].map(({ localName }) => localName)).toEqual(['h1', 'ul', 'table']);
          for (const place of ['h1', 'li', 'td']) expect(read(page.querySelector(place))).toBe(wanted);
          expect(page.querySelector('em, strong, del, code, img, input, sup, br')).toBeNull();
        }
      }),
      { numRuns: 400 },
    );
  },
);

test('a card’s note means below its card what it means by itself', () => {
  const notes = [
    '**Urgent**[^1], see [the offer] and [this][the offer]\n\n- [x] Measure\n\t- twice\n\n[the offer]: https://example.org/a\n\n[^1]: One',
    'See [the offer][][^1]\n\n[the offer]: https://example.org/b\n\n[^1]: Two\n\n```\nopen',
  ];
  const comments = [{ by: { name: 'Ana', colour: 1 }, wallMs: 0, text: '*not bold*' }];
  const cards = notes.map(note => ({ title: 'Card', note, tags: [], people: [], comments, commentCount: 1 }));
  const markdown = boardAsMarkdown('Board', {
    columns: [{ title: 'To do', cards }],
    fields: [],
  } as unknown as WholeBoard);
  for (const page of [ours(markdown), theirs(markdown)]) {
    const links = [...page.querySelectorAll<HTMLAnchorElement>('a[href^=https]')];
    expect(links.map(({ href }) => href.at(-1))).toEqual(['a', 'a', 'b']);
    expect(read(page.querySelector('strong'))).toBe('Urgent');
    expect(read(page.querySelector('li li li'))).toBe('twice');
    expect(read(page.querySelector('pre'))).toBe('open');
    expect(page.textContent.match(/One|Two|\*not bold\*/g)).toHaveLength(4);
  }
});

test('dollar signs in a title make no formula', () => {
  expect(literalLines('$x$ costs\n$5')).toEqual(['\\$x\\$ costs\\', '$5']);
});

test('any comment keeps its lines below its card', { tags: 'rest' }, async () => {
  await fc.assert(
    fc.property(fc.array(text, { minLength: 1, maxLength: 6 }), written => {
      const lines = written.map(line => cleanTitle(line));
      fc.pre(lines.some(line => line !== ''));
      const note = literalLines(lines.join('\n')).map(line => (line === '' ? '' : `  ${line}`));
      const markdown = `- Card\n\n${note.join('\n')}\n- Next\n`;
      for (const page of [ours(markdown), theirs(markdown)]) {
        for (const line of page.querySelectorAll('br')) line.replaceWith('\n');
        const [first, second] = page.querySelectorAll('li');
        const shown = [...(first?.children ?? [])].flatMap(one => one.textContent.split('\n'));
        const wanted = ['Card', ...lines.filter(line => line !== '')];
        expect(shown.map(line => line.replace(same, ' ').trim()).filter(Boolean)).toEqual(
          wanted.map(line => line.replace(same, ' ').trim()),
        );
        expect(read(second ?? null)).toBe('Next');
        expect(page.querySelectorAll('li').length).toBe(2);
      }
    }),
    { numRuns: 300 },
  );
});
