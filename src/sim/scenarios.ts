/** The scenarios of `npm run sim` that need no runtime. main.ts, scripts/sim.mjs and the swarm test read this table. */
import { commitScenarios } from './commit/scenarios.ts';
import { days, runDay } from './consensus/day.ts';
import { leaseEngine, simulatedEngines } from './consensus/engines.ts';
import { habits } from './consensus/habits.ts';
import { pickLeasePlan } from './consensus/lease-world.ts';
import { pickGroupPlan } from './consensus/plan.ts';
import { runGroup } from './consensus/run.ts';
import { runVisits } from './consensus/visits.ts';
import { runVoters } from './consensus/voters.ts';
import { filesScenario } from './files/scenario.ts';
import { linesScenario } from './lines/scenario.ts';
import { caspaxosScenario } from './registers/run.ts';
import { replicationScenarios } from './replication/scenarios.ts';
import { fromSeeds, planned, shrinker, type Scenario } from './scenario.ts';
import { sagaScenarios } from './store/sagas.ts';
import { choreographyScenario } from './store/choreography.ts';
import { storeScenarios } from './store/scenarios.ts';
import { schedulerScenarios } from './schedulers/scenarios.ts';
import { runPlan } from './sync/run.ts';
import { scenarios as syncScenarios } from './sync/scenarios.ts';
import { asTest, shrinkPlan } from './sync/shrink.ts';

const syncCounts = fromSeeds(0, 'edits', 'messages', 'merges', 'commits');
const logCounts = fromSeeds(0, 'messages', 'commits', 'elections', 'operations');

const sync = syncScenarios.map((scenario): Scenario => {
  const { name, plays, invariant } = scenario;
  const isSwarm = name === 'sync';
  return {
    name,
    plays,
    invariant,
    needs: { ...syncCounts, ...(isSwarm ? fromSeeds(20, 'faults', 'crashes', 'restarts') : {}) },
    ...(isSwarm ? { swarm: { seeds: 20, minutes: 10 } } : {}),
    run: (seed, minutes, trace) =>
      runPlan(scenario.plan(seed, minutes), trace === undefined ? {} : { trace }),
    shrink: shrinker({
      draw: (seed, minutes) => scenario.plan(seed, minutes),
      run: plan => runPlan(plan),
      shrink: shrinkPlan,
      nodes: plan => plan.nodes.length,
      asTest: (plan, broken, seed) => asTest(plan, `${broken} (${name}, seed ${seed})`),
    }),
  };
});

const groups = simulatedEngines.map((engine): Scenario => ({
  name: engine.name,
  plays: engine.plays,
  invariant: 'histories are linearizable',
  needs: {
    ...logCounts,
    ...fromSeeds(0, 'wishes', 'snapshots'),
    ...fromSeeds(20, 'faults', 'crashes', 'staleWritesRefused'),
    // PBFT's voters never change.
    ...(engine.name === 'pbft' ? {} : fromSeeds(20, 'changes')),
  },
  swarm:
    engine.name === 'raft'
      ? { seeds: 30, minutes: 10 }
      : { seeds: 16, minutes: engine.name === 'pbft' ? 2 : 5 },
  ...planned(pickGroupPlan, (plan, trace) => runGroup(plan, trace, engine)),
}));

export const scenarios: readonly Scenario[] = [
  ...sync,
  ...groups,
  {
    name: leaseEngine.name,
    plays: leaseEngine.plays,
    invariant: 'no leader is elected during a lease',
    needs: logCounts,
    swarm: { seeds: 16, minutes: 5 },
    ...planned(pickLeasePlan, (plan, trace) => runGroup(plan, trace, leaseEngine)),
  },
  caspaxosScenario,
  ...commitScenarios,
  ...schedulerScenarios,
  ...replicationScenarios,
  filesScenario,
  linesScenario,
  ...storeScenarios,
  ...sagaScenarios,
  choreographyScenario,
  ...days.map((day): Scenario => ({
    name: day.name,
    plays: day.plays,
    invariant: 'locks can be had',
    needs: logCounts,
    run: (seed, minutes, trace) => runDay(seed, day, minutes, trace),
  })),
  {
    name: 'voters',
    plays: 'the policy of voters, with partitions, crashes and departures',
    invariant: 'any minority can fail',
    needs: logCounts,
    run: (seed, minutes, trace) => runVoters(seed, minutes, trace),
  },
  ...habits.map((habit): Scenario => ({
    name: habit.name,
    plays: habit.plays,
    invariant: 'it goes on when all meet',
    needs: logCounts,
    run: (seed, minutes, trace) => runVisits(seed, habit, minutes, trace),
  })),
];
