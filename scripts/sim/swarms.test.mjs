/**
 * Every kind of simulated world, on seeds that change with each commit. Named scenarios and fixed
 * seeds are tests of `src/sim`; `npm run sim` does longer searches.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scenarios } from '../../src/sim/scenarios.ts';
import { runtimeScenarios } from '../../src/sim/year/scenarios.ts';
import { commitSeed, share } from '../commit.mjs';
import { bundleSim } from './bundle.mjs';
import { idleness, sumUp, unexpected } from './outcomes.mjs';
import { playSeeds, runSim } from './processes.mjs';

let sim;
beforeAll(async () => {
  sim = await bundleSim();
});
afterAll(() => sim?.remove());

const swarms = [...scenarios, ...runtimeScenarios].filter(({ swarm }) => swarm !== undefined);
const describe = ({ invariant, message, command }) => `${invariant}: ${message}; ${command}`;

test.each(swarms.filter(({ mustBreak }) => !mustBreak))('$name: no seed breaks an invariant', async row => {
  const { minutes, seedsBelow } = row.swarm;
  const seeds = share(row.swarm.seeds);
  const from = seedsBelow === undefined ? commitSeed() : commitSeed() % (seedsBelow - row.swarm.seeds);
  const range = { scenario: row.name, minutes, from, seeds, processes: 1 };
  const sum = sumUp(await playSeeds(sim.script, range), range);
  expect(sum.violations.map(describe)).toEqual([]);
  expect(sum.seeds).toBe(seeds);
  expect(idleness(sum, row)).toBeUndefined();
});

for (const row of swarms.filter(({ mustBreak }) => mustBreak))
  test(`${row.name}: a seed breaks "${row.invariant}"`, async () => {
    const range = { scenario: row.name, ...row.swarm, from: 0, processes: 1, stop: true };
    const sum = sumUp(await playSeeds(sim.script, range), range);
    expect(unexpected(sum, row).map(describe)).toEqual([]);
    expect(idleness(sum, row)).toBeUndefined();
  });

test('small worlds, explored exhaustively, break no invariant', { tags: 'slow' }, async () => {
  const scopes = await runSim(sim.script, ['exhaust']);
  expect(scopes.length).toBeGreaterThan(0);
  expect(scopes.filter(({ played, invariant }) => played === 0 || invariant !== undefined)).toEqual([]);
});
