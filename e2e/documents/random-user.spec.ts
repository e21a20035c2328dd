/** The random user (docs/testing.md) on five real peers, with reloads and the network switch. */
import * as fc from 'fast-check';
import { runSeed } from '../../src/app/testing/random-user/run-story.ts';
import { Stories } from '../../src/app/testing/random-user/story.ts';
import { realPeers } from './random-user/real-peers.ts';
import { expect, test } from '../support/test.ts';

const stories = new Stories('all', fc.constant(5));
const shrinks = process.env.PEERLOOM_SHRINK !== undefined;

for (let seed = 1; seed <= 30; seed++)
  test(
    `five people who write at random lose no word, with seed ${String(seed)}`,
    { tag: '@slow' },
    async ({ browser, server }) => {
      test.setTimeout(shrinks ? 0 : 600_000);
      expect(await runSeed(realPeers(browser, server.url), stories, seed, shrinks)).toBeUndefined();
    },
  );
