import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { cdp } from 'vitest/browser';
import { inThisCentury, today, watchToday } from './today.ts';
import { dateFormat } from './intl-cache.ts';

afterEach(() => void vi.useRealTimers());

test('a watcher is notified once when midnight passes', () => {
  vi.useFakeTimers({ now: new Date(2038, 5, 14, 23, 58) });
  const dates: string[] = [];
  const stop = watchToday(() => dates.push(today().date));
  vi.advanceTimersByTime(5 * 60_000);
  stop();
  expect(dates).toEqual(['2038-06-15']);
});

test('a change of time zone notifies watchers, and changes the date and the formatters', async () => {
  const travelTo = (timezoneId: string) => cdp().send('Emulation.setTimezoneOverride', { timezoneId });
  onTestFinished(async () => {
    await travelTo('');
  });
  const now = Date.parse('2038-06-14T20:00Z');
  const hour = () => dateFormat({ hour: 'numeric', hourCycle: 'h23' }).format(now);
  vi.useFakeTimers({ now, toFake: ['Date'] });
  await travelTo('Europe/Berlin');
  expect(hour()).toBe('22');
  const seen: unknown[] = [];
  onTestFinished(watchToday(() => seen.push(today())));
  await travelTo('Asia/Tokyo');
  document.dispatchEvent(new Event('visibilitychange'));
  expect(seen).toEqual([{ date: '2038-06-15', zone: 'Asia/Tokyo' }]);
  expect(hour()).toBe('05');
});

test('a year of two digits is in this century', () => {
  expect(['0027-03-15', '1927-03-15', ''].map(inThisCentury)).toEqual(['2027-03-15', '1927-03-15', '']);
});
