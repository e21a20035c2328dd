/** Seeds that once broke an invariant. Faults with a short story are tested in src/space/history. */
import { expect, test } from 'vitest';
import { packsScenario } from './scenario.ts';

test.each([
  ['the undelivered rest of a pack is no damage', 1076],
  ['an unsigned pack is not acknowledged once it has rotted', 3169],
  ['a backup right after opening does not mix the branches of a fork', 3215],
  ['a signed batch does not acknowledge its unsigned dependencies', 7039],
  ['compacting outlasts a fork', 7174],
  ['a backup from under an unproven snapshot reports damage', 7194],
])('%s', { tags: 'rest' }, async (_, seed) => {
  expect((await packsScenario.run(String(seed), 0)).violation).toBeUndefined();
});
