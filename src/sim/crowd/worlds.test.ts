/**
 * Crowds in which everything goes wrong, drawn from seeds; what must hold of them stands in
 * ledger.ts.
 */
import { expect, test } from 'vitest';
import { nobleCrypto } from '../../base/crypto.ts';
import { sharedHashing } from '../shared-hashing.ts';
import { hunt } from './hunt.testing.ts';
import { runCrowd } from './run.ts';

const crypto = sharedHashing(nobleCrypto);

/** One seed in a message is all it takes to see it again: `runCrowd(seed, crypto)`. */
test(
  '[MEM50] 40 crowds: nobody well is buried, nobody returns by gossip, and in the end all believe what is so',
  { tags: 'slow' },
  () => {
    expect(hunt(40)).toBeUndefined();
  },
);

test('[MEM50] the same seed plays the same crowd', () => {
  expect(runCrowd(7, crypto)).toEqual(runCrowd(7, crypto));
  expect(runCrowd(7, crypto)).not.toEqual(runCrowd(8, crypto));
});
