import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { Finder } from './finder.ts';
import { partsOfPage } from '../documents/search-parts.ts';

const id = (n: number): DocumentId => n.toString(16).padStart(32, '0') as DocumentId;
const page = (n: number, text: string) => ({
  documentId: id(n),
  parts: [{ key: '', from: 0, text, view: {} }],
});

describe('partsOfPage', () => {
  test('the parts of a page are its text, piece after piece, at the places they name', async () => {
    const line = fc.oneof(
      fc.string({ maxLength: 60 }),
      fc.constantFrom('# Heading', '', '## Other'),
      fc.nat(20_000).map(length => 'word '.repeat(length / 5)),
      fc.nat(20_000).map(length => 'x'.repeat(length)),
    );
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 12 }), lines => {
        const text = lines.join('\n');
        let end = 0;
        for (const { from, text: part } of partsOfPage(text)) {
          expect(text.slice(end, from).trim()).toBe('');
          expect(text.slice(from, from + part.length)).toBe(part);
          expect(part.length).toBeLessThanOrEqual(8000 + 1500);
          end = from + part.length;
        }
        expect(text.slice(end).trim()).toBe('');
      }),
    );
  });
});

describe('Finder', () => {
  test('a word is found by its beginning, with a typing error, and without its accents, at its place', () => {
    const finder = new Finder();
    const text = `# Ferry\n\n${'The tide turns. '.repeat(200)}\n\nSmoked fish from the Smokehouse at the Café Zoë.`;
    finder.put(page(1, text));
    finder.put(page(2, 'Nothing of that kind'));
    for (const query of ['smokeh', 'smokehuose', 'cafe zoe', 'fish smokehouse']) {
      const [found, ...more] = finder.find(query, 50).found;
      expect(more).toEqual([]);
      expect(found?.documentId).toBe(id(1));
      const place = text.slice(found?.from, found?.to).toLowerCase();
      expect(['smokehouse', 'café', 'smoked', 'fish']).toContain(place);
      for (const [from, to] of found?.marks ?? [])
        expect(found?.snippet.slice(from, to)).toMatch(/^(smokehouse|smoked|café|zoë|fish)$/i);
      expect(found?.marks.length).toBeGreaterThan(0);
    }
  });

  test('search results hide Markdown syntax, and still highlight the match', () => {
    const finder = new Finder();
    finder.put(
      page(
        1,
        '# Ferry notes\n\n- [ ] Ask at **the** smokehouse\n> See [the harbour office](https://harbour.example/a_b) at `9:20`',
      ),
    );
    const [found] = finder.find('the office', 50).found;
    expect(found?.snippet).toBe('Ferry notes Ask at the smokehouse See the harbour office at 9:20');
    expect(found?.marks.map(([from, to]) => found.snippet.slice(from, to))).toEqual(['the', 'the', 'office']);
  });

  test.each([
    ['AG', 'AG'],
    ['ete', 'été'],
    ['anne', 'Anne'],
    ["d'Anne", 'd'],
    ['soeur', 'sœur'],
    ['FUSS', 'Fuß'],
    ['Versammlung', 'Jahreshauptversammlung'],
    ['haupt fuß', 'Fuß'],
  ])('[MATCH2] “%s” finds “%s”', (query, word) => {
    const finder = new Finder();
    const text = 'Vote à l’AG, pour l’été, chez la sœur d’Anne. Zu Fuß zur Jahreshauptversammlung.';
    finder.put(page(1, text));
    expect(finder.find(query, 50).found.map(({ from, to }) => text.slice(from, to))).toEqual([word]);
  });

  test('[MATCH3] a part of a compound is found after whole words and beginnings, however often it is there', async () => {
    const letters = (minLength: number) =>
      fc.string({ unit: fc.constantFrom(...'abcdeäöß'), minLength, maxLength: 9 });
    await fc.assert(
      fc.property(letters(3), letters(4), letters(0), (head, part, tail) => {
        const finder = new Finder();
        finder.put(page(1, `xyz${head}${part}${tail} `.repeat(9)));
        finder.put(page(2, `${part}xyz `.repeat(5)));
        finder.put(page(3, `${part} and many other words`));
        finder.put(page(4, 'nothing'));
        expect(finder.find(part, 50).found.map(({ documentId }) => documentId)).toEqual([
          id(3),
          id(2),
          id(1),
        ]);
      }),
      { numRuns: 30 },
    );
  });

  test('words of a script without spaces are found inside a line', () => {
    const finder = new Finder();
    finder.put(page(1, '明日は北の港で会いましょう'));
    expect(finder.find('港', 50).found.map(({ from, to }) => [from, to])).toEqual([[5, 6]]);
  });

  test('every match is counted and can be reached, and one document does not crowd out another', () => {
    const finder = new Finder();
    const parts = Array.from({ length: 300 }, (_, n) => ({ key: String(n), from: 0, text: 'paint' }));
    finder.put({ documentId: id(1), parts });
    finder.put(page(2, 'Somebody has to paint the long fence behind the shed.'));
    const { found, total } = finder.find('paint', 20);
    expect([found.length, total]).toEqual([20, 301]);
    expect(found.map(({ documentId }) => documentId)).toContain(id(2));
    expect(finder.find('paint', 400).found).toHaveLength(301);
  });

  test('rewritten text is found in its new form, and removed text is not found', () => {
    const finder = new Finder();
    finder.put(page(1, 'lantern'));
    finder.put(page(1, 'rope'));
    expect(finder.find('lantern', 50).found).toEqual([]);
    expect(finder.find('rope', 50).found.length).toBe(1);
    finder.drop(id(1));
    expect(finder.find('rope', 50).found).toEqual([]);
  });

  test('no text and no query throws, and every place lies in its document', { tags: 'slow' }, async () => {
    await fc.assert(
      fc.property(
        fc.string({ unit: 'binary', maxLength: 300 }),
        fc.string({ unit: 'binary', maxLength: 20 }),
        (text, query) => {
          const finder = new Finder();
          finder.put(page(1, `${text} lantern`));
          for (const { from, to } of [...finder.find(query, 50).found, ...finder.find('lantern', 50).found]) {
            expect(from).toBeGreaterThanOrEqual(0);
            expect(to).toBeGreaterThan(from);
            expect(to).toBeLessThanOrEqual(text.length + 8);
          }
          expect(finder.find('lantern', 50).found.length).toBe(1);
        },
      ),
    );
  });
});
