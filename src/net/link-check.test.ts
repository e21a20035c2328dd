import { expect, test } from 'vitest';
import { LinkCheck } from './link-check.ts';

test('[NET45] a link fails if it misses a heartbeat after the change, whatever had waited from before', () => {
  const check = new LinkCheck();
  check.begin(['alive', 'stale', 'silent', 'ended'], 10_000);
  check.received('stale', 10_010);
  check.received('alive', 11_100);
  check.forget('ended');
  expect(check.failed(11_400)).toEqual([]);
  expect(check.failed(11_500)).toEqual(['stale', 'silent']);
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
