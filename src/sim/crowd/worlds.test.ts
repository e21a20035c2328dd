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
  '[MEM50] in 40 large groups no healthy member is declared dead, gossip revives no dead one, and all views converge',
  { tags: 'slow' },
  () => {
    expect(hunt(40)).toBeUndefined();
  },
);

test('[MEM50] the same seed gives the same run', () => {
  expect(runCrowd(7, crypto)).toEqual(runCrowd(7, crypto));
  expect(runCrowd(7, crypto)).not.toEqual(runCrowd(8, crypto));
});
