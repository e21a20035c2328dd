/** The suites about transactions, and that they notice a wrong answer. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { describeWithData } from './data.ts';
import { judgeFolder } from './transactions/files.ts';
import { judges } from './transactions/suites.ts';

for (const [suite, judge] of Object.entries(judges))
  describeWithData(suite, suite, folder => {
    test('every file goes as expected', { tags: 'rest' }, () => {
      const { failed, passed } = judgeFolder(suite, folder, judge);
      expect(failed).toEqual([]);
      expect(passed).toBeGreaterThan(0);
    });
  });

function wrongIn(suite: keyof typeof judges, files: Record<string, string>): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-suite-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return judgeFolder(suite, folder, judges[suite]).failed.flatMap(({ wrong }) => wrong);
}

test.each([
  ['bank', 'reads a total of 3, not 2', ['read', { a: 1, b: 1 }], ['read', { a: 2, b: 1 }]],
  ['bank', 'negative', ['read', { a: 3, b: -1 }]],
  ['counter', 'reads 1, not 2 to 2', ['add', 2], ['read', 1]],
  ['set', 'is lost', ['add', 2], ['read', []]],
  ['set', 'nobody added [3]', ['read', [3]]],
  ['comments', 'sees 2 without 1', ['write', 1], ['write', 2], ['read', [2]]],
  [
    'long-fork',
    'each see a write',
    [
      'read',
      [
        ['r', 0, 1],
        ['r', 1, null],
      ],
    ],
    [
      'read',
      [
        ['r', 0, null],
        ['r', 1, 1],
      ],
    ],
  ],
])('a history of %s is invalid: %s', (workload, why, ...calls) => {
  const events = calls.flatMap(([f, value]) =>
    ['invoke', 'ok'].map(type => JSON.stringify({ type, f, value })),
  );
  const files = { 'a.jsonl': events.join('\n'), 'a.verdict.json': JSON.stringify({ workload, valid: true }) };
  expect(wrongIn('workloads', files)).toEqual([expect.stringContaining(why)]);
});

test.each([
  [
    'elle',
    'expected valid: false',
    { transactions: [], verdicts: [{ ask: { models: ['serializable'] }, valid: false }] },
  ],
  ['ladder', 'holds, but expected violated', { sessions: [], levels: { causal: false } }],
  ['isolation-schedules', 'refused: []', { level: 'serializable', start: {}, steps: [], refused: ['T1'] }],
  [
    'postgres-isolation',
    'nobody is refused',
    { data: {}, sessions: { s: { c: 'commit' } }, permutations: [{ order: 'c', mustAbort: true }] },
  ],
  ['ladder', 'cannot be judged', {}],
  [
    'commit-tables',
    'Completing to FailedToComplete is not allowed',
    {
      ends: ['Compensated', 'Completed', 'FailedToCompensate', 'FailedToComplete'],
      allowed: [
        ...['Compensating', 'Completing'].map(next => ({ state: 'Active', event: null, next })),
        ...['Compensated', 'FailedToCompensate'].map(next => ({ state: 'Compensating', event: null, next })),
        { state: 'Completing', event: null, next: 'Completed' },
      ],
    },
  ],
] as const)('%s reports "%s"', (suite, why, file) => {
  expect(wrongIn(suite, { 'a.json': JSON.stringify(file) })).toEqual([expect.stringContaining(why)]);
});
