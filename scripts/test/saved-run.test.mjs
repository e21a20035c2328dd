import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readRun, saveRun, splitByFile } from './saved-run.mjs';

const folder = mkdtempSync(join(tmpdir(), 'peerloom-saved-run-'));
afterAll(() => rmSync(folder, { recursive: true }));

const results = [
  { name: 'lint', state: 'passed' },
  { name: 'a 1', file: 'a', tier: 'core', part: 'unit', state: 'passed' },
  { name: 'a 2', file: 'a', tier: 'rest', part: 'unit', state: 'unselected' },
  { name: 'b 1', file: 'b', tier: 'core', part: 'unit', state: 'passed' },
  { name: 'b 2', file: 'b', tier: 'slow', part: 'unit', state: 'unselected' },
];

test('a later run loads each file with a test of its tier, and counts no earlier result as its own', () => {
  const path = join(folder, 'whole.json');
  saveRun(path, 7, results);
  expect(splitByFile(readRun(path, 7), ['rest'])).toMatchObject({
    files: ['a'],
    others: [
      { name: 'b 1', state: 'unselected' },
      { name: 'b 2', state: 'unselected' },
    ],
  });
});

test('a missing list, or another commit’s, is refused', () => {
  const path = join(folder, 'old.json');
  expect(() => readRun(path, 7)).toThrow('cannot read');
  saveRun(path, 7, results);
  expect(() => readRun(path, 8)).toThrow('not saved at this commit');
});
