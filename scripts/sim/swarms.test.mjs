/**
 * Every kind of simulated world, on consecutive seeds from the run's seed.
 * Named scenarios and fixed seeds are tests of `src/sim`; `npm run sim` does longer searches.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scenarios } from '../../src/sim/scenarios.ts';
import { runtimeScenarios } from '../../src/sim/year/scenarios.ts';
import { commitSeed, share } from '../commit.mjs';
import { bundleSim } from './bundle.mjs';
import { idleness, sumUp, unexpected } from './outcomes.mjs';
import { playSeeds, runSim, startPlayer } from './processes.mjs';

let sim;
/** The tests of single seeds share a process. */
let player;
beforeAll(async () => {
  sim = await bundleSim();
  player = startPlayer(sim.script);
});
afterAll(() => {
  player?.stop();
  sim?.remove();
});

const swarms = [...scenarios, ...runtimeScenarios].filter(({ swarm }) => swarm !== undefined);
/** One seed takes several seconds, or another row has the same algorithm. */
const SECOND_TIER = /^(?:locks|mailbox|packs|year|quorum-(?:5.*|regions|partial))$/;
const describe = ({ invariant, message, command }) => `${invariant}: ${message}; ${command}`;

/** Runs `seeds` seeds, none of which may break an invariant. */
async function runSwarm(row, seeds) {
  const range = { scenario: row.name, minutes: row.swarm.minutes, from: commitSeed(), seeds, processes: 1 };
  const sum = sumUp(await playSeeds(sim.script, range), range);
  expect(sum.violations.map(describe)).toEqual([]);
  expect(sum.seeds).toBe(seeds);
  return sum;
}

for (const row of swarms.filter(({ mustBreak }) => !mustBreak)) {
  test(
    `${row.name}: one seed keeps every invariant`,
    { tags: SECOND_TIER.test(row.name) ? 'rest' : [] },
    async () => {
      const run = { scenario: row.name, minutes: Math.min(row.swarm.minutes, 2), seed: commitSeed() };
      const { violations, counts } = sumUp([await player.play(run)], run);
      expect(violations.map(describe)).toEqual([]);
      // One seed need not reach everything that a swarm must.
      expect(Math.max(...Object.values(counts))).toBeGreaterThan(0);
    },
  );

  test(`${row.name}: no seed breaks an invariant`, { tags: 'slow' }, async () => {
    expect(idleness(await runSwarm(row, share(row.swarm.seeds)), row)).toBeUndefined();
  });
}

for (const row of swarms.filter(({ mustBreak }) => mustBreak))
  test(`${row.name}: a seed breaks "${row.invariant}"`, { tags: 'rest' }, async () => {
    const range = { scenario: row.name, ...row.swarm, from: 0, processes: 1, stop: true };
    const sum = sumUp(await playSeeds(sim.script, range), range);
    expect(unexpected(sum, row).map(describe)).toEqual([]);
    expect(idleness(sum, row)).toBeUndefined();
  });

test('small configurations, explored exhaustively, break no invariant', { tags: 'slow' }, async () => {
  const scopes = await runSim(sim.script, ['exhaust']);
  expect(scopes.length).toBeGreaterThan(0);
  expect(scopes.filter(({ played, invariant }) => played === 0 || invariant !== undefined)).toEqual([]);
});
