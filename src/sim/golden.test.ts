import { expect, test } from 'vitest';
import { goldenHash, goldenPlan, goldenRuns } from './golden.testing.ts';
import { runPlan } from './sync/run.ts';

test.each(goldenRuns)(
  'seed of %s %s gives the same trace in Node',
  { tags: 'rest' },
  (scenario, seed, hash) => {
    expect(goldenHash(scenario, seed)).toBe(hash);
  },
);

test('a plan that went through JSON gives the same trace, and another seed another', { tags: 'rest' }, () => {
  const plan = goldenPlan('sync', '9');
  const again = JSON.parse(JSON.stringify(plan)) as typeof plan;
  expect(runPlan({ ...again, core: plan.core }).hash).toBe(runPlan(plan).hash);
  expect(runPlan(goldenPlan('sync', '10')).hash).not.toBe(runPlan(plan).hash);
});
