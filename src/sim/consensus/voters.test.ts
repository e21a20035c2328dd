import { expect, test } from 'vitest';
import { releasedUrl } from '../../../e2e/released/unpack.ts';
import { runVoters } from './voters.ts';

const { VoterPolicy: released } = await import(/* @vite-ignore */ releasedUrl('ff654d2c', 'group.mjs'));

function violations(from: number, count: number, policy?: typeof released): string[] {
  return Array.from({ length: count }, (_, at) => String(from + at)).flatMap(seed => {
    const { violation, counts } = runVoters(seed, 2, undefined, policy);
    if (violation !== undefined) return `seed ${seed}: ${violation.message}`;
    expect(counts.rounds).toBeGreaterThan(0);
    return [];
  });
}

test('[VOTE13][VOTE14][VOTE15] after five seconds together, any minority of the voters can fail', () => {
  expect(violations(0, 4)).toEqual([]);
});

test('[VOTE14] beside leaders of 1.4 the group stays safe, and goes on', { tags: 'rest' }, () => {
  expect(violations(0, 10, released)).toEqual([]);
});

test.each([0, 500, 1000, 1500])('500 seeds from %i, alone and beside 1.4', { tags: 'slow' }, from => {
  expect([...violations(from, 500), ...violations(from, 500, released)]).toEqual([]);
});
