/** Some seconds of what `npm run sim -- --scenario caspaxos` runs for longer. */
import { expect, test } from 'vitest';
import { drawGroup } from '../consensus/plan.ts';
import { playRegisters } from './play.ts';

test.each(['leader', 'classic', 'fast'] as const)(
  'registers in %s ballots are registers',
  { tags: 'rest' },
  mode => {
    for (let seed = 0; seed < 4; seed++) {
      const { violation, counts } = playRegisters(drawGroup(String(seed), 1), mode);
      expect(violation?.message, `seed ${seed}`).toBeUndefined();
      expect(counts.operations).toBeGreaterThan(20);
    }
  },
);

test('the same seed plays the same world everywhere', () => {
  const hash = (seed: string) => playRegisters(drawGroup(seed, 0.6), 'leader').hash;
  expect([hash('7'), hash('8')]).toEqual(['d085470b5d9eabac', 'f2d8d2a3ecb7f8d7']);
});
