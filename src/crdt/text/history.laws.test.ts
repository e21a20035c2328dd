import { expect, test } from 'vitest';
import { commitSeed, fuzzRuns } from '../../../scripts/commit.mjs';
import { SeededRandom } from '../../base/random.ts';
import { drawHistoryPlan, playHistory } from './history-world.testing.ts';

// `npm run test:laws` plays as many as you like.
const runs = fuzzRuns(200);
const seed = `histories ${String(commitSeed())}`;

test('[TEXT16] [TEXT17] [TEXT18] [TEXT21] [TEXT22] a history says of each counter what happened, saved, loaded and pruned', () => {
  for (let run = 0; run < runs; run++) {
    const plan = drawHistoryPlan(new SeededRandom(seed).split(String(run)), 30);
    expect(() => playHistory(plan), `${seed}, run ${String(run)}`).not.toThrow();
  }
});
