/**
 * What `npm test` plays in the simulator: one of the swarms, with other seeds at each commit, and
 * one of the bugs that can be planted. The named scenarios and each engine's fixed seeds are tests
 * of `src/sim`; longer searches are `npm run sim`'s.
 */
import { commitSeed, drawn } from '../commit.mjs';
import { bundleSim } from './bundle.mjs';
import { idleness, sumUp } from './outcomes.mjs';
import { findPlanted, plantedMinutesOf, plantedSeeds } from '../plants/find.mjs';
import { plantsOf } from '../plants/by-scenario.mjs';
import { playSeeds } from './processes.mjs';

/** Seeds and virtual minutes. Those of `locks` are among its first thousand. */
const swarms = [
  { scenario: 'sync', seeds: 20, minutes: 10 },
  { scenario: 'locks', seeds: 8, minutes: 1, from: commitSeed() % 992 },
  { scenario: 'raft', seeds: 30, minutes: 10 },
  { scenario: 'multi-paxos', seeds: 10, minutes: 5 },
  { scenario: 'zab', seeds: 10, minutes: 5 },
  { scenario: 'tendermint', seeds: 10, minutes: 5 },
  { scenario: 'caspaxos', seeds: 20, minutes: 2 },
];
/** No seed breaks an invariant, and all of them did something. */
async function play(script, swarm, say) {
  const { from = commitSeed() } = swarm;
  // A second process would compile the same code again, and take the core of the browser's tests.
  const sum = sumUp(await playSeeds(script, { ...swarm, from, processes: 1 }), swarm);
  const hours = (sum.simulatedMs / 3_600_000).toFixed(1);
  say(
    `${swarm.scenario}: ${sum.seeds} seeds from ${from} on, ${hours} hours, ${sum.speed.toFixed(0)} times real time a core`,
  );
  for (const { seed, invariant, message, command } of sum.violations)
    say(`seed ${seed} breaks "${invariant}": ${message}; ${command}`);
  const short = sum.seeds < swarm.seeds ? `only ${sum.seeds} seeds were played` : undefined;
  const idle = short ?? idleness(sum, swarm.scenario);
  if (idle !== undefined) say(idle);
  return idle === undefined && sum.violations.length === 0;
}

/** A test for this commit's swarm, and one for a bug that must be found. */
export async function simulate(say) {
  const { script, remove } = await bundleSim();
  let [passed, failed] = [0, 0];
  try {
    for (const swarm of drawn(swarms, 1, ({ scenario }) => scenario)) {
      if (await play(script, swarm, say)) passed++;
      else failed++;
    }
  } finally {
    remove();
  }
  const [scenario = 'raft'] = drawn(['raft', 'multi-paxos', 'locks'], 1);
  const only = drawn(
    plantsOf(scenario).map(({ name }) => name),
    1,
  );
  await findPlanted({
    scenario,
    from: 0,
    seeds: plantedSeeds,
    minutes: plantedMinutesOf(scenario),
    only,
    onPlant: ({ plant, broken }) => {
      if (broken === undefined) failed++;
      else passed++;
      say(
        `${plant.name}: ${broken === undefined ? 'NOT FOUND' : `seed ${broken.seed}, ${broken.invariant}`}`,
      );
    },
  });
  return { passed, failed };
}
