import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isByDay, openingDay, periodsOf, slotsAtOnce, slotsIn } from './periods.ts';

/** Day 0 is a Monday. */
const dateOf = (day: number): string => new Date(Date.UTC(2038, 0, 4 + day)).toISOString().slice(0, 10);

test('[GUEST25] every slot is on one page, and a page has one day or a dozen slots', async () => {
  const sheets = fc
    .integer({ min: 0, max: 400 })
    .chain(max => fc.array(fc.integer({ min: 0, max }), { maxLength: 200, size: 'max' }));
  await fc.assert(
    fc.property(sheets, slots => {
      const periods = periodsOf(slots, dateOf);
      expect(periods.flatMap(slotsIn)).toEqual(slots.toSorted((a, b) => a - b));
      for (const period of periods)
        if (isByDay(period)) expect(period.length).toBeLessThanOrEqual(7);
        else expect(period.length === 1 || slotsIn(period).length <= slotsAtOnce).toBe(true);
    }),
  );
});

test('[GUEST25] a long weekend stays together, and a season is cut between weeks', () => {
  const times = (days: readonly number[]) => days.flatMap(day => Array<number>(5).fill(day));
  const lengths = (days: readonly number[]) => periodsOf(times(days), dateOf).map(({ length }) => length);
  expect(lengths([5, 6, 7])).toEqual([3]);
  expect(lengths(Array.from({ length: 14 }, (_, at) => 3 + at))).toEqual([4, 7, 3]);
  const fromSunday = periodsOf(times(Array.from({ length: 14 }, (_, at) => 3 + at)), dateOf, 7);
  expect(fromSunday.map(({ length }) => length)).toEqual([3, 7, 4]);
});

test('[GUEST25] a sheet opens at the first day with a free place', () => {
  const days = periodsOf([0, 1, 2], dateOf).flat();
  expect(openingDay(days, slot => slot > 0)?.date).toBe(dateOf(1));
  expect(openingDay(days, () => false)?.date).toBe(dateOf(0));
});
