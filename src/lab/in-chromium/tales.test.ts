import { expect, test } from 'vitest';
import { playTale, taleHashes } from '../experiments/tales.testing.ts';

test.each(taleHashes)('%s is played in Chromium as in Node', (id, hash) => {
  expect(playTale(id).hash).toBe(hash);
});
