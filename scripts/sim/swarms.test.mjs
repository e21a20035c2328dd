/**
 * Every kind of simulated world, on seeds that change with each commit. Named scenarios and fixed
 * seeds are tests of `src/sim`; `npm run sim` does longer searches.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { commitSeed, share } from '../commit.mjs';
import { bundleSim } from './bundle.mjs';
import { idleness, sumUp } from './outcomes.mjs';
import { playSeeds, runSim } from './processes.mjs';

/** `minutes` is virtual time for each seed. The seeds of `locks` are among its first thousand. */
const swarms = [
  { scenario: 'sync', seeds: 20, minutes: 10 },
  { scenario: 'locks', seeds: 16, minutes: 1, from: commitSeed() % 984 },
  { scenario: 'raft', seeds: 30, minutes: 10 },
  { scenario: 'multi-paxos', seeds: 16, minutes: 5 },
  { scenario: 'zab', seeds: 16, minutes: 5 },
  { scenario: 'tendermint', seeds: 16, minutes: 5 },
  { scenario: 'caspaxos', seeds: 20, minutes: 2 },
];

let sim;
beforeAll(async () => {
  sim = await bundleSim();
});
afterAll(() => sim?.remove());

test.each(swarms)('$scenario: no seed breaks an invariant', async swarm => {
  const seeds = share(swarm.seeds);
  const sum = sumUp(
    await playSeeds(sim.script, { from: commitSeed(), ...swarm, seeds, processes: 1 }),
    swarm,
  );
  expect(
    sum.violations.map(({ invariant, message, command }) => `${invariant}: ${message}; ${command}`),
  ).toEqual([]);
  expect(sum.seeds).toBe(seeds);
  expect(idleness(sum, swarm.scenario)).toBeUndefined();
});

test('small worlds, explored exhaustively, break no invariant', { tags: 'slow' }, async () => {
  const scopes = await runSim(sim.script, ['exhaust']);
  expect(scopes.length).toBeGreaterThan(0);
  expect(scopes.filter(({ played, invariant }) => played === 0 || invariant !== undefined)).toEqual([]);
});
