import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shorten, truncate } from './shorten.ts';

test('a text that fits stays as it is, and a longer one ends in an ellipsis', () => {
  expect(shorten('Harbour', 7)).toBe('Harbour');
  expect(shorten('Harbour day', 9)).toBe('Harbour…');
  expect(shorten('minutes of March.pdf', 12, 4)).toBe('minutes….pdf');
  expect(shorten(`${'a'.repeat(78)}😀 more`, 80)).toBe(`${'a'.repeat(78)}…`);
});

test('no character is cut, and the result fits', async () => {
  const character = fc.constantFrom('a', 'e\u0301', '😀', '👩‍👩‍👧', '🇩🇪', '👍🏽', '東');
  await fc.assert(
    fc.property(fc.array(character), fc.integer({ min: 6, max: 30 }), fc.nat(5), (characters, max, tail) => {
      const text = characters.join('');
      const heads = [...characters.keys(), characters.length].map(n => characters.slice(0, n).join(''));
      expect(truncate(text, max)).toBe(heads.findLast(head => head.length <= max));
      const short = shorten(text, max, tail);
      const [head, end = ''] = short.split('…');
      expect(short.length).toBeLessThanOrEqual(max);
      expect(heads).toContain(head);
      expect(heads.map(one => text.slice(one.length))).toContain(end);
    }),
  );
});
