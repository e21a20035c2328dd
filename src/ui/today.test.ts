import { afterEach, expect, test, vi } from 'vitest';
import { inThisCentury, today, watchToday } from './today.ts';

afterEach(() => void vi.useRealTimers());

test('a watcher is notified once when midnight passes', () => {
  vi.useFakeTimers({ now: new Date(2038, 5, 14, 23, 58) });
  const dates: string[] = [];
  const stop = watchToday(() => dates.push(today().date));
  vi.advanceTimersByTime(5 * 60_000);
  stop();
  expect(dates).toEqual(['2038-06-15']);
});

test('a year of two digits is in this century', () => {
  expect(['0027-03-15', '1927-03-15', ''].map(inThisCentury)).toEqual(['2027-03-15', '1927-03-15', '']);
});
