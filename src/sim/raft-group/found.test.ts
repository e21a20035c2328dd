/** Seeds of `takeovers` that once broke something. */
import { expect, test } from 'vitest';
import { takeoverScenario } from './takeovers.ts';

test.each([
  ['188', '[AGREE27] a majority that was cut off during a renewal renewed as well, and lost its commit'],
  ['359', '[AGREE27] a majority went on in the old epoch after its leader had renewed'],
  ['1420', '[AGREE9] a sole voter that had just restarted forgot the last booking that it had confirmed'],
])('seed %s: %s', async seed => {
  expect((await takeoverScenario.run(seed, 0.7)).violation).toBeUndefined();
});
