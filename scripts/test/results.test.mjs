import { expect, test } from 'vitest';
import { checkedAgainst, countLine, longestLines, skipLines, strictly, tierLines } from './results.mjs';

const results = [
  { name: 'a.test.ts one', state: 'passed' },
  { name: 'a.test.ts two', state: 'unselected', tier: 'slow' },
  { name: 'b.spec.ts:3 three', state: 'skipped', detail: 'not installed: nginx', tier: 'rest' },
  { name: 'c.test.ts four', state: 'skipped', detail: 'no conformance data in ../data' },
];

test('the count includes every skipped test, and each reason has a line', () => {
  expect(countLine(results)).toBe('1 passed, 0 failed, 2 skipped');
  expect(skipLines(results).map(line => line.trim())).toEqual([
    '1  not installed: nginx (b.spec.ts)',
    '1  no conformance data in ../data (c.test.ts)',
  ]);
});

test('--strict fails a test that was skipped for a missing program', () => {
  expect(results.map(strictly).map(({ state }) => state)).toEqual([
    'passed',
    'unselected',
    'failed',
    'skipped',
  ]);
});

test('a runner that crashes, or finds no test, is a failure', () => {
  expect(countLine(checkedAgainst({ ok: true }, 'Vitest', results))).toContain('0 failed');
  expect(countLine(checkedAgainst({ ok: false, code: 1 }, 'Vitest', results))).toContain('1 failed');
  expect(countLine(checkedAgainst({ ok: true }, 'Vitest', []))).toContain('1 failed');
});

test('every test is counted in one tier, whether or not it ran', () => {
  expect(tierLines(results).map(line => line.trim())).toEqual([
    '2  npm test',
    '1  npm run test:rest',
    '1  npm run test:slow',
  ]);
});

test('the longest tests come first, and quick ones are left out', () => {
  const timed = [1500, 20, 12_000].map((durationMs, at) => ({ name: `test ${at}`, durationMs }));
  expect(longestLines(timed).map(line => line.trim())).toEqual(['12.0 s  test 2', '1.5 s  test 0']);
});
