/**
 * Members of one group in small worlds where everything goes wrong. After each step we check what
 * must hold.
 */
import { expect, test } from 'vitest';
import { World } from './world.testing.ts';

/** The seed in the message is enough to see it again: `new World(seed).play(3000)`. */
test(
  '[RAFT1] 60 simulations: the invariants hold under loss, duplication, reordering, partitions and crashes',
  { tags: 'slow' },
  () => {
    for (let seed = 1; seed <= 60; seed++) {
      const world = new World(seed);
      expect(() => world.play(3000), `seed ${seed}`).not.toThrow();
    }
  },
);

test('[RAFT1] the same seed gives the same run', () => {
  const told = (seed: number) => {
    const world = new World(seed);
    world.play(1000);
    return JSON.stringify(world.members.map(({ raft, state }) => [raft?.term, state.index, state.hash]));
  };
  expect(told(7)).toBe(told(7));
  expect(told(7)).not.toBe(told(8));
});
