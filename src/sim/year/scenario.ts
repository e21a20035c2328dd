/** `--scenario year`: the runtime and its services over a year of a club (docs/simulation.md). */
import { fromSeeds, type AsyncScenario } from '../scenario.ts';
import { TraceHash } from '../trace-hash.ts';
import { Club } from './club.ts';
import { features, pairs, planYear, type YearPlan } from './plan.ts';
import { inSteps, type Story } from './steps.ts';
import { violationIn } from './violation.ts';
import { VirtualWorld } from './world.ts';

export async function runYear(plan: YearPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.longLogBatches = plan.longLogBatches;
  world.diskStallMs = plan.diskStallMs;
  const club = new Club(world, plan);
  const violation = await violationIn(world, () => club.run());
  const hash = new TraceHash();
  hash.word(world.events);
  hash.bytes(club.founder.runtime.replica.fingerprint());
  const counts = { ...club.counts, expiries: world.host.expired, events: world.events };
  return {
    seed: plan.seed,
    violation,
    atMs: world.nowMs,
    counts,
    hash: String(hash),
    story: club.story,
    devices: 1 + (club.counts.invite ?? 0),
  };
}

export const yearScenario: AsyncScenario = {
  name: 'year',
  plays: 'a year of a club on real runtimes and the real mailbox host, with removals, absences and losses',
  invariant: 'a guest gets everything',
  needs: {
    ...fromSeeds(0, 'write', 'share', 'invite'),
    ...fromSeeds(20, ...features, 'expiries', 'canCloseChecks', 'removalChecks', 'goneChecks'),
    ...fromSeeds(
      100,
      'safeChecks',
      'fileChecks',
      'guestChecks',
      'endedLinkChecks',
      'erasedLinkChecks',
      'fenceChecks',
      'conflictChecks',
      'pairChecks',
      'recoveryChecks',
      'rivalChecks',
      'erasureChecks',
      'compactions',
    ),
    ...fromSeeds(500, ...pairs),
  },
  swarm: { seeds: 16, minutes: 0 },
  ...inSteps(planYear, runYear),
};
