/** Some seconds of what `npm run sim -- --scenario caspaxos` runs for longer. */
import { expect, test } from 'vitest';
import { pickGroupPlan } from '../consensus/plan.ts';
import { runRegisters } from './run.ts';

test.each(['leader', 'classic', 'fast'] as const)(
  'CASPaxos registers with %s ballots are linearizable',
  { tags: 'rest' },
  mode => {
    for (let seed = 0; seed < 4; seed++) {
      const { violation, counts } = runRegisters(pickGroupPlan(String(seed), 1), mode);
      expect(violation?.message, `seed ${seed}`).toBeUndefined();
      expect(counts.operations).toBeGreaterThan(20);
    }
  },
);

test('the same seed gives the same run everywhere', () => {
  const hash = (seed: string) => runRegisters(pickGroupPlan(seed, 0.6), 'leader').hash;
  expect([hash('7'), hash('8')]).toEqual(['d085470b5d9eabac', 'f2d8d2a3ecb7f8d7']);
});
