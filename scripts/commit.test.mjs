import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { commitSeed, runsFactor } from './commit.mjs';

test('a seed that is given counts, and one that is no number is refused', () => {
  expect(commitSeed({ PEERLOOM_SEED: '12' })).toBe(12);
  expect(() => commitSeed({ PEERLOOM_SEED: 'x' })).toThrow('whole number');
});

test("the seed is fixed unless the commit's is asked for", () => {
  expect(commitSeed({})).toBe(1);
  expect(commitSeed({ PEERLOOM_SEED: 'commit' })).not.toBe(1);
});

test('a negative seed from a report of fast-check gives the same inputs again', async () => {
  const seed = commitSeed({ PEERLOOM_SEED: '-448253312' });
  expect(seed).toBeGreaterThan(0);
  expect(await fc.sample(fc.nat(), { seed })).toEqual(await fc.sample(fc.nat(), { seed: -448253312 }));
});

test('the factor of run counts is a positive whole number', () => {
  expect(runsFactor({})).toBe(1);
  expect(runsFactor({ PEERLOOM_RUNS: '50' })).toBe(50);
  for (const bad of ['0', '', '1.5', 'x']) expect(() => runsFactor({ PEERLOOM_RUNS: bad })).toThrow('from 1');
});

test('a property gets the seed and the factor without asking for them', async () => {
  const inputs = [];
  await fc.assert(
    fc.property(fc.nat(), input => void inputs.push(input)),
    { numRuns: 7 },
  );
  expect(inputs).toHaveLength(7 * runsFactor());
  expect(inputs).toEqual(await fc.sample(fc.nat(), { seed: commitSeed(), numRuns: 7 }));
});
