import { expect, test } from 'vitest';
import { dayOf, duration, timeOf, whenOf } from './format.ts';

const at = (year: number, month: number, day: number, hour = 18, minute = 40) =>
  new Date(year, month - 1, day, hour, minute).getTime();
const now = at(2026, 11, 26, 20, 0);

test('a time is given by its day, or by its date if the day is not clear', () => {
  expect(whenOf(at(2026, 11, 26), now)).toBe('today 18:40');
  expect(whenOf(at(2026, 11, 25), now)).toBe('yesterday 18:40');
  expect(whenOf(at(2026, 11, 24), now)).toBe('Tuesday 18:40');
  expect(whenOf(at(2026, 11, 19), now)).toBe('19 November 2026');
  expect(dayOf(at(2026, 11, 24), now)).toBe('Tuesday');
});

test('a time in another year says which, however near it is', () => {
  expect(whenOf(at(2025, 11, 26), now)).toBe('26 November 2025');
  const newYear = at(2027, 1, 1, 0, 5);
  expect(whenOf(at(2026, 12, 31, 23, 50), newYear)).toBe('31 December 2026, 23:50');
  expect(dayOf(at(2026, 12, 31), newYear)).toBe('31 December 2026');
});

test('a time ahead of our clock is neither today nor a day of this week', () => {
  expect(whenOf(at(2051, 3, 14), now)).toBe('14 March 2051, 18:40');
  expect(whenOf(at(2026, 11, 26, 22, 0), now)).toBe('26 November 2026, 22:00');
  expect(whenOf(at(2026, 11, 28), now)).toBe('28 November 2026, 18:40');
  expect(dayOf(at(2051, 3, 14), now)).toBe('14 March 2051');
});

test('a time from a clock that is a few seconds ahead shows as today, at midnight too', () => {
  expect(whenOf(now + 30_000, now)).toBe('today 20:00');
  const midnight = at(2026, 11, 27, 0, 0);
  expect(whenOf(midnight + 5000, midnight - 5000)).toMatch(/^today/);
});

test('a time of day stands alone only if it is read on that day', () => {
  expect(timeOf(at(2026, 11, 26, 9), now)).toBe('09:40');
  expect(timeOf(at(2026, 11, 25, 23), now)).toBe('25 November 2026, 23:40');
});

test('durations grow in unit', () => {
  expect([40, 400, 9960, 89_000, 90_000, 3 * 3_600_000, 72 * 3_600_000].map(duration)).toEqual([
    '40 ms',
    '0.4 s',
    '10 s',
    '89 s',
    '2 min',
    '3 h',
    '3 days',
  ]);
});
