/** `--scenario year`: the runtime and its services over a year of a club (docs/simulation.md). */
import { violationOf, type Outcome } from '../checker.ts';
import { fromSeeds, type AsyncScenario, type Shrunk } from '../scenario.ts';
import { TraceHash } from '../trace-hash.ts';
import { Club } from './club.ts';
import { features, pairs, planYear, type YearPlan } from './plan.ts';
import { VirtualWorld } from './world.ts';

const runsMax = 300;

async function runYear(plan: YearPlan): Promise<Outcome & { readonly story: readonly string[] }> {
  const world = new VirtualWorld(plan.seed);
  const club = new Club(world, plan);
  const violation = await world
    .run(() => club.run())
    .then(
      () => undefined,
      (error: unknown) =>
        violationOf(() => {
          throw error;
        }),
    );
  const hash = new TraceHash();
  hash.word(world.events);
  hash.bytes(club.founder.runtime.replica.fingerprint());
  const counts = { ...club.counts, expiries: world.host.expired, events: world.events };
  return { seed: plan.seed, violation, atMs: world.nowMs, counts, hash: String(hash), story: club.story };
}

/** Leaves out steps in halves, quarters and so on, as long as the same invariant breaks (ddmin). */
async function shrink(seed: string): Promise<Shrunk | undefined> {
  const plan = planYear(seed);
  const first = await runYear(plan);
  let [{ steps }, least, played] = [plan, first, 0];
  if (first.violation === undefined) return undefined;
  const { invariant } = first.violation;
  for (let size = steps.length >> 1; size > 0; size >>= 1)
    for (let to = steps.length; to > 0 && played++ < runsMax; to -= size) {
      const fewer = [...steps.slice(0, Math.max(0, to - size)), ...steps.slice(to)];
      const outcome = await runYear({ ...plan, steps: fewer });
      if (outcome.violation?.invariant === invariant) [steps, least] = [fewer, outcome];
    }
  return {
    invariant,
    message: least.violation?.message ?? '',
    played,
    faults: [plan.steps.length, steps.length],
    nodes: [plan.peopleMax, 1 + least.story.filter(line => line.includes('invites')).length],
    safetyMs: [first.atMs, Math.round(least.atMs)],
    test: least.story.join('\n'),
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
      'fenceChecks',
      'conflictChecks',
      'pairChecks',
      'recoveryChecks',
      'rivalChecks',
    ),
    ...fromSeeds(500, ...pairs),
  },
  swarm: { seeds: 16, minutes: 0, seedsBelow: 34 },
  run: async (seed, _minutes, trace) => {
    const outcome = await runYear(planYear(seed));
    for (const line of outcome.story) trace?.(line);
    return outcome;
  },
  shrink,
};
