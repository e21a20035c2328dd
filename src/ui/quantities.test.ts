import { expect, test } from 'vitest';
import { duration } from './format.ts';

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
