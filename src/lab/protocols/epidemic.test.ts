import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { finalRows } from '../experiments/replicated.ts';
import { playStory } from '../experiments/stories.testing.ts';
import { spread } from './epidemic.ts';

const expected = (count: number): number => Math.log2(count) + Math.log(count);

function meanRounds(count: number, mode: 'push' | 'push-pull'): number {
  const random = new SeededRandom(`mean ${count}`);
  const rounds = Array.from(
    { length: Math.min(50, 100_000 / count) },
    () => spread(count, { fanout: 1, mode }, random).length - 1,
  );
  return rounds.reduce((sum, one) => sum + one) / rounds.length;
}

test.for([100, 1000, 10_000])(
  'push to one peer reaches %d members within two rounds of log₂ N + ln N, and push-pull sooner',
  { tags: 'rest' },
  count => {
    const push = meanRounds(count, 'push');
    expect(Math.abs(push - expected(count))).toBeLessThan(2);
    expect(meanRounds(count, 'push-pull')).toBeLessThan(push - 3);
  },
);

test('the story’s figures for push gossip are within two rounds of log₂ N + ln N', { tags: 'rest' }, () => {
  const shown = finalRows(playStory('gossip'), 1);
  for (const count of [100, 1000, 10_000])
    expect(Math.abs(Number(shown.get(count.toLocaleString('en'))) - expected(count))).toBeLessThan(2);
});

test('with push gossip, the number of informed members at most doubles in a round', () => {
  const counts = spread(500, { fanout: 1, mode: 'push' }, new SeededRandom('doubling'));
  expect(counts.filter((count, round) => count > 2 * (counts[round - 1] ?? 1))).toEqual([]);
  expect(counts.at(-1)).toBe(500);
});
