import { expect, test } from 'vitest';
import { runVoters } from './voters.ts';

function violations(from: number, count: number): string[] {
  return Array.from({ length: count }, (_, at) => String(from + at)).flatMap(seed => {
    const { violation, counts } = runVoters(seed, 2);
    if (violation !== undefined) return `seed ${seed}: ${violation.message}`;
    expect(counts.rounds).toBeGreaterThan(0);
    return [];
  });
}

test('[VOTE13][VOTE14][VOTE15] after five seconds together, any minority of the voters can fail', () => {
  expect(violations(0, 4)).toEqual([]);
});

test.each([0, 500, 1000, 1500])('500 seeds from %i', { tags: 'slow' }, from => {
  expect(violations(from, 500)).toEqual([]);
});
