import { expect, test } from 'vitest';
import { LinkCheck } from './link-check.ts';

test('[NET45] a link fails if it misses a heartbeat after the change, whatever had waited from before', () => {
  const check = new LinkCheck();
  for (const linkId of ['alive', 'stale', 'silent', 'ended']) check.received(linkId, 9500);
  check.begin(10_000);
  check.received('stale', 10_010);
  check.received('alive', 11_100);
  check.forget('ended');
  expect(check.failed(11_400)).toEqual([]);
  expect(check.failed(11_500)).toEqual(['stale', 'silent']);
});

test('[NET45] once a new socket has opened, a link that has missed a heartbeat fails at once', () => {
  const check = new LinkCheck();
  check.received('old', 8900);
  check.received('recent', 9900);
  check.begin(10_000);
  expect(check.failed(10_300)).toEqual([]);
  check.rejoined();
  expect(check.failed(10_300)).toEqual(['old']);
});

test('[NET91] the network is suspected only when every link is silent', () => {
  const check = new LinkCheck();
  expect(check.areAllSilent(5000)).toBe(false);
  check.received('one', 5000);
  check.received('other', 6000);
  expect([7000, 7500].map(nowMs => check.areAllSilent(nowMs))).toEqual([false, true]);
});

test.each([
  ['a tick of a hidden tab', 1000, 1000, false],
  ['a frozen process', 30_000, 30_000, true],
  ['a suspended system, whose monotonic clock stood still', 250, 30_000, true],
  ['a wall clock that was set back', 250, -30_000, false],
])('[NET45] whether it counts as sleep: %s', (_name, monotonicMs, wallMs, expected) => {
  const check = new LinkCheck();
  expect(check.hasSlept(9000, 1e12)).toBe(false);
  expect(check.hasSlept(9000 + monotonicMs, 1e12 + wallMs)).toBe(expected);
});
