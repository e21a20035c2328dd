import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shownText } from '../../workspace/text/shown-text.ts';
import { fragmentOf } from '../page/as-html.ts';
import { ImageStore } from '../images/image-store.ts';
import { sessionForEach } from '../testing/session.ts';
import { readText } from './list.ts';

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

test('whatever Copy writes of a page’s lines is pasted as their words alone', () => {
  fc.assert(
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
