/**
 * A sample of `npm run crash-points`, and that it finds a store which says too early that it has
 * kept something.
 */
import { expect, test } from 'vitest';
import { crashPoints, pointsOf } from './crash-points.mjs';

test('there are at least 25 points', () => {
  const points = pointsOf();
  expect(points.length).toBeGreaterThanOrEqual(25);
  expect(new Set(points).size).toBe(points.length);
});

for (const point of pointsOf())
  test(
    `killed at ${point}, and with a full disk: nothing that was sent or acknowledged is lost`,
    { tags: point === 'commit.strict' ? 'rest' : 'slow' },
    async () => {
      const { rows, violations } = await crashPoints({ points: [point], kills: 1, fulls: 1, atOnce: 2 });
      expect(violations).toEqual([]);
      for (const { struck } of rows) expect(struck).toBeGreaterThan(0);
    },
  );

test(
  'planted bug: a store that answers before it has written loses acknowledged data, and is detected',
  { tags: 'slow' },
  async () => {
    const { violations } = await crashPoints({
      points: ['commit.strict'],
      kills: 2,
      fulls: 0,
      plant: 'hasty',
    });
    expect(violations.join('\n')).toMatch(/were promised and|was sent and is not there/);
  },
);
