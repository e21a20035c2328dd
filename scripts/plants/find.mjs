/**
 * Plants each bug in turn and plays until it is found. What counts is an invariant that breaks with
 * the bug and not without it: the same seed is played again as the code is, and if anything breaks
 * then too, the search goes on behind it.
 */
import { bundleSim } from '../sim/bundle.mjs';
import { plantsOf, hasOwnWorld } from './by-scenario.mjs';
import { playSeeds } from '../sim/processes.mjs';

/** Within which a bug has to be found. */
export const plantedSeeds = 200;
/**
 * Of virtual time, in each seed: what a bug needs to show is soon there. A Raft group runs faster than a
 * space, so for longer. Key rotations come as often in a short seed as in a long one.
 */
export const plantedMinutesOf = scenario =>
  ({ locks: 0.5, takeovers: 0.7, mailbox: 3 })[scenario] ?? (hasOwnWorld(scenario) ? 5 : 2);
/** Share of the bugs that must be found. */
export const foundShare = 0.95;

const firstBroken = outcomes =>
  outcomes
    .filter(({ invariant }) => invariant !== undefined)
    .sort((a, b) => Number(a.seed) - Number(b.seed))[0];

const plainRuns = new Map();
/** A seed without any bug. Many bugs are found by the same seed, so each is played once. */
function playPlain(plain, swarm, seed) {
  const key = JSON.stringify([plain, swarm.scenario, swarm.minutes, seed]);
  if (!plainRuns.has(key)) plainRuns.set(key, playSeeds(plain, { ...swarm, from: seed, seeds: 1 }));
  return plainRuns.get(key);
}

/** Plays `script` until a seed breaks that `plain` plays to its end. */
async function find(script, plain, { scenario, from, seeds, minutes, processes }) {
  const swarm = { scenario: hasOwnWorld(scenario) ? scenario : 'sync', minutes, processes, stop: true };
  const outcomes = [];
  let next = from;
  while (next < from + seeds) {
    outcomes.push(...(await playSeeds(script, { ...swarm, from: next, seeds: from + seeds - next })));
    const broken = firstBroken(outcomes.filter(({ seed }) => Number(seed) >= next));
    if (broken === undefined) break;
    const without = await playPlain(plain, swarm, Number(broken.seed));
    if (firstBroken(without) === undefined) return { outcomes, broken };
    next = Number(broken.seed) + 1;
  }
  return { outcomes, broken: undefined };
}

/** Plants one bug and searches for it. `plain` is the simulator's script without the bug. */
export async function findPlant(plant, plain, range) {
  const { script, remove } = await bundleSim(plant.name, range.scenario);
  const scenario = plant.act === undefined ? range.scenario : `${plant.area}/${plant.act}`;
  try {
    return { plant, ...(await find(script, plain, { ...range, scenario })) };
  } finally {
    remove();
  }
}

/** For each bug of the scenario: the outcomes, and the one that shows the bug, if any. */
export async function findPlanted({ onPlant, ...range }) {
  const results = [];
  const plain = await bundleSim();
  try {
    for (const plant of plantsOf(range.scenario)) {
      results.push(
        await findPlant(plant, plain.script, { ...range, from: range.from || (plant.fromSeed ?? 0) }),
      );
      onPlant(results.at(-1));
    }
  } finally {
    plain.remove();
  }
  return results;
}
