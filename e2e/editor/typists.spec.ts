/** People who type at the same time (docs/testing.md), in browsers of their own and in real time. */
import { runScenario } from '../../src/app/testing/random-user/run-scenario.ts';
import { realPeers } from '../documents/random-user/real-peers.ts';
import { expect, test } from '../support/test.ts';

for (let seed = 1; seed <= 20; seed++)
  test(
    `what people type at the same time stays whole, with seed ${String(seed)}`,
    { tag: '@slow' },
    async ({ browser, server }) => {
      test.setTimeout(600_000);
      expect(await runScenario(realPeers(browser, server.url), seed)).toBeUndefined();
    },
  );
