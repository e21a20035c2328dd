import { expect, test } from 'vitest';
import { checkedAgainst, countLine, skipLines, strictly } from './results.mjs';

const results = [
  { name: 'a.test.ts one', state: 'passed' },
  { name: 'a.test.ts two', state: 'skipped', detail: 'slow' },
  { name: 'b.spec.ts:3 three', state: 'skipped', detail: 'not installed: nginx' },
  { name: 'c.test.ts four', state: 'skipped', detail: 'no conformance data in ../data' },
];

test('the count includes every skipped test, and each reason has a line', () => {
  expect(countLine(results)).toBe('1 passed, 0 failed, 3 skipped');
  expect(skipLines(results).map(line => line.trim())).toEqual([
    '1  slow (`npm run test:all` runs them)',
    '1  not installed: nginx (b.spec.ts)',
    '1  no conformance data in ../data (c.test.ts)',
  ]);
});

test('--strict fails a test that was skipped for a missing program', () => {
  expect(results.map(strictly).map(({ state }) => state)).toEqual(['passed', 'skipped', 'failed', 'skipped']);
});

test('a runner that crashes, or finds no test, is a failure', () => {
  expect(countLine(checkedAgainst({ ok: true }, 'Vitest', results))).toContain('0 failed');
  expect(countLine(checkedAgainst({ ok: false, code: 1 }, 'Vitest', results))).toContain('1 failed');
  expect(countLine(checkedAgainst({ ok: true }, 'Vitest', []))).toContain('1 failed');
});
