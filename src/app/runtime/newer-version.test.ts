import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { askAgainAfterMs, askEveryMs, askForNewerVersions } from './newer-version.ts';

const hourMs = 60 * 60_000;
let tab: AbortController;
const update = vi.fn(() => Promise.reject<ServiceWorkerRegistration>(new Error('no answer')));

const is = (what: { readonly hidden?: boolean; readonly onLine?: boolean }) => {
  if (what.hidden !== undefined) vi.spyOn(document, 'hidden', 'get').mockReturnValue(what.hidden);
  if (what.onLine !== undefined) vi.spyOn(navigator, 'onLine', 'get').mockReturnValue(what.onLine);
};
const looksBack = () => {
  is({ hidden: false });
  document.dispatchEvent(new Event('visibilitychange'));
  window.dispatchEvent(new Event('focus'));
};
const looksAway = () => {
  is({ hidden: true });
  document.dispatchEvent(new Event('visibilitychange'));
};

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date', 'setInterval', 'clearInterval'] });
  is({ hidden: false, onLine: true });
  tab = new AbortController();
  update.mockClear();
  askForNewerVersions({ update }, tab);
});
afterEach(() => {
  tab.abort();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test('a visible tab checks for a new version about once an hour, whether or not it gets an answer', () => {
  expect(update).not.toHaveBeenCalled();
  vi.advanceTimersByTime(24 * askEveryMs);
  expect(update.mock.calls.length).toBeGreaterThanOrEqual(20);
  expect(update.mock.calls.length).toBeLessThanOrEqual(24);
});

test('a hidden tab makes no update check and has no timer; it checks once when it becomes visible', () => {
  looksAway();
  expect(vi.getTimerCount()).toBe(0);
  vi.advanceTimersByTime(72 * hourMs);
  expect(update).not.toHaveBeenCalled();
  looksBack();
  expect(update).toHaveBeenCalledOnce();
});

test('switching between tabs does not check for an update each time', () => {
  for (let second = 0; second < askAgainAfterMs / 1000 - 1; second += 10) {
    looksAway();
    vi.advanceTimersByTime(10_000);
    looksBack();
  }
  expect(update.mock.calls.length).toBeLessThanOrEqual(1);
});

test('no update check is made offline, and coming back online triggers one', () => {
  is({ onLine: false });
  vi.advanceTimersByTime(5 * hourMs);
  looksBack();
  expect(update).not.toHaveBeenCalled();
  is({ onLine: true });
  window.dispatchEvent(new Event('online'));
  expect(update).toHaveBeenCalledOnce();
});

test('a clock that was set back by years does not stop update checks', () => {
  vi.setSystemTime(new Date(2001, 1, 1));
  looksBack();
  expect(update).toHaveBeenCalledOnce();
});
