import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Numbers } from './numbers.ts';

const ascending = fc
  .uniqueArray(fc.nat(2 ** 32 - 1), { maxLength: 200 })
  .map(some => some.sort((a, b) => a - b));

test('numbers behave like an array, and what is cut off goes on as its own row', async () => {
  await fc.assert(
    fc.property(ascending, fc.nat(200), fc.nat(2 ** 32 - 1), (array, cut, number) => {
      const numbers = new Numbers();
      for (const one of array) numbers.push(one);
      const isAlike = (some: Numbers, model: readonly number[]): void => {
        expect(some.length).toBe(model.length);
        for (let at = -model.length - 1; at <= model.length; at++) expect(some.at(at)).toBe(model.at(at));
        expect(some.countBelow(number)).toBe(model.filter(one => one < number).length);
      };
      isAlike(numbers, array);
      const rest = numbers.cut(Math.min(cut, array.length));
      const [before, after] = [array.slice(0, cut), array.slice(cut)];
      for (const half of [before, after]) half.push(2 ** 32 - 1);
      for (const half of [numbers, rest]) half.push(2 ** 32 - 1);
      isAlike(numbers, before);
      isAlike(rest, after);
    }),
  );
});
