import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../run.mjs';
import { checkedAgainst, countLine, fromPlaywright, fromVitest, strictly } from './results.mjs';

const results = [
  { name: 'a.test.ts one', state: 'passed' },
  { name: 'b.spec.ts two', state: 'skipped', tags: ['rest'] },
  { name: 'c.test.ts three', state: 'skipped', tags: ['no-data'] },
];

test('the count includes every skipped test', () => {
  expect(countLine(results)).toBe('1 passed, 0 failed, 2 skipped');
});

test('--strict fails a test that was skipped for a missing program', () => {
  expect(results.map(strictly).map(({ state }) => state)).toEqual(['passed', 'failed', 'skipped']);
});

test('a runner that crashes is a failure', () => {
  expect(countLine(checkedAgainst({ ok: true }, 'Vitest', results))).toContain('0 failed');
  expect(countLine(checkedAgainst({ ok: false, code: 1 }, 'Vitest', results))).toContain('1 failed');
});

test('a Vitest file that does not load is a failure', () => {
  const file = { name: join(ROOT, 'a.test.ts'), message: 'No such module', assertionResults: [] };
  expect(fromVitest({ testResults: [file] })).toEqual([
    { name: 'a.test.ts', state: 'failed', detail: 'No such module' },
  ]);
});

test('a Playwright test that passes only when it is retried is a failure', () => {
  const specs = [{ title: 'one', tags: [], tests: [{ status: 'flaky', results: [] }] }];
  expect(fromPlaywright({ suites: [{ title: 'b.spec.ts', specs }] })).toMatchObject([
    { name: 'e2e/b.spec.ts › one', state: 'failed' },
  ]);
});
