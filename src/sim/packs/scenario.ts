/** `--scenario packs`: long histories on the runtime that ships, with bad disks and a forger (docs/simulation.md). */
import { fromSeeds, type AsyncScenario } from '../scenario.ts';
import { TraceHash } from '../trace-hash.ts';
import { inSteps, type Story } from '../year/steps.ts';
import { violationIn } from '../year/violation.ts';
import { VirtualWorld } from '../year/world.ts';
import { features, planPacks, type PacksPlan } from './plan.ts';
import { Team } from './team.ts';

async function runPacks(plan: PacksPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.longLogBatches = plan.longLogBatches;
  world.diskStallMs = plan.diskStallMs;
  const team = new Team(world, plan);
  const violation = await violationIn(world, () => team.run());
  const hash = new TraceHash();
  hash.word(world.events);
  hash.word(world.nowMs);
  const counts = { ...team.counts, events: world.events };
  const { story, tabs } = team;
  return {
    seed: plan.seed,
    violation,
    atMs: world.nowMs,
    counts,
    hash: String(hash),
    story,
    devices: tabs.length,
  };
}

export const packsScenario: AsyncScenario = {
  name: 'packs',
  plays: 'packs and checkpoints on real runtimes, with rot, power cuts, copied profiles and a forger',
  invariant: 'what was saved stays',
  needs: { ...fromSeeds(0, 'type'), ...fromSeeds(50, ...features) },
  swarm: { seeds: 16, minutes: 0 },
  ...inSteps(planPacks, runPacks),
};
