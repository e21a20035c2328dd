import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shownText } from '../../workspace/text/shown-text.ts';
import { encodeMarkdown, markdownAttribute } from '../editor/transfer/copy.ts';
import { fragmentOf } from '../page/as-html.ts';
import { ImageStore } from '../images/image-store.ts';
import { sessionForEach } from '../testing/session.ts';
import { readText } from './list.ts';
import { readerFor } from './table-readers.ts';

const space = sessionForEach();
const imageStore = () => new ImageStore(space());
const words = [
  'Book the hall',
  'Ask Bo, then Cleo',
  'Print 20 flyers',
  'Äpfel',
  '买菜',
  'Tea; no milk',
  'Nets',
  'Rope',
];
const items = fc.uniqueArray(
  fc.record({
    title: fc.constantFrom(...words),
    marker: fc.constantFrom('- ', '* ', '1. ', '7. ', '- [ ] ', '- [x] ', '1. [ ] ', '## ', '> ', '> - ', ''),
    style: fc.constantFrom('', '**', '*', '`'),
    isNested: fc.boolean(),
  }),
  { minLength: 2, selector: ({ title }) => title },
);

test('whatever Copy writes of a page’s lines is pasted as their words alone', async () => {
  await fc.assert(
    fc.property(items, fc.nat(), (all, skip) => {
      const isItem = (marker = ''): boolean => /^[-*\d]/.test(marker);
      const lines = all.map(({ title, marker, style, isNested }, at) => {
        const indent = isNested && isItem(marker) && isItem(all[at - 1]?.marker) ? '   ' : '';
        // Directly below a line of text, a number other than 1 begins no list.
        return `${isItem(marker) && marker !== '7. ' ? indent : '\n'}${marker}${style}${title}${style}${isItem(marker) ? '' : '\n'}`;
      });
      // A selection may begin at any line.
      const first = skip % (all.length - 1);
      const markdown = lines.join('\n');
      const from = lines.slice(0, first).join('\n').length + Number(first > 0);
      const copied = shownText(markdown, { hasMarkers: true }).within({ from, to: markdown.length }).text;
      const box = document.createElement('div');
      box.append(fragmentOf(markdown.slice(from), imageStore()));
      const list = readText(copied, box.innerHTML);
      expect('items' in list && list.items.map(({ title }) => title), `${copied}\n${box.innerHTML}`).toEqual(
        all.slice(first).map(({ title }) => title),
      );
    }),
    { numRuns: 400 },
  );
});

const cellOf = (texts: readonly string[]) =>
  fc.record({ text: fc.constantFrom(...texts), style: fc.constantFrom('', '**', '*', '`') });
const remarks = [
  '',
  'by Friday',
  'in the shed, left',
  'tea | coffee',
  'the "big" one',
  '"Big" one',
  '"Big"',
  "'=1",
];
const rows = fc.uniqueArray(fc.record({ title: cellOf(words), remark: cellOf(remarks) }), {
  minLength: 2,
  selector: ({ title }) => title.text,
});

test.for(['board', 'poll', 'bookings'] as const)(
  'whatever Copy writes of a table’s rows is pasted as their cells, with an item for each row: %s',
  async kind => {
    const reader = await readerFor(kind);
    const stored = ({ text, style }: { text: string; style: string }): string =>
      text && `${style}${text.replaceAll('|', '\\|')}${style}`;
    await fc.assert(
      fc.property(rows, fc.nat(), fc.boolean(), (all, skip, hasHead) => {
        const body = all.map(({ title, remark }) => `| ${stored(title)} | ${stored(remark)} |`);
        const lines = ['| Title | Notes |', '| --- | :-: |', ...body];
        const first = hasHead ? 0 : skip % (all.length - 1);
        const markdown = lines.join('\n');
        const from = hasHead ? 0 : lines.slice(0, 2 + first).join('\n').length + 1;
        const copied = shownText(markdown, { hasMarkers: true }).within({ from, to: markdown.length }).text;
        const box = document.createElement('div');
        box.setAttribute(markdownAttribute, encodeMarkdown(markdown.slice(from)));
        box.append(fragmentOf(markdown.slice(from), imageStore()));
        const pasted = readText(copied, box.outerHTML);
        const wanted = all.slice(first).map(({ title, remark }) => [title.text, remark.text]);
        if ('rows' in pasted)
          expect(
            pasted.rows.slice(Number(hasHead)).map(([title, remark = '']) => [title, remark]),
            copied,
          ).toEqual(wanted);
        else expect(wanted.map(([, remark]) => remark).join(''), copied).toBe('');
        const list = 'rows' in pasted ? reader.read(pasted, reader.guess(pasted.rows)) : pasted;
        expect(
          list.items.map(({ title }) => title),
          copied,
        ).toEqual(wanted.map(([title]) => title));
      }),
      { numRuns: 100 },
    );
  },
);
