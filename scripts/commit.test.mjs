import { expect, test } from 'vitest';
import { commitSeed } from './commit.mjs';

test('a seed that is given counts, and one that is no number is refused', () => {
  expect(commitSeed({ PEERLOOM_SEED: '12' })).toBe(12);
  expect(() => commitSeed({ PEERLOOM_SEED: 'x' })).toThrow('whole number');
});
