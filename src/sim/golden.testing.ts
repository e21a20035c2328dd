/**
 * Plans whose trace hashes every engine must give. When the simulator or what it runs does other
 * things, they change.
 */
import type { Plan } from './sync/plan.ts';
import { runPlan } from './sync/run.ts';
import { scenarioOf } from './sync/scenarios.ts';

export const goldenRuns: readonly (readonly [scenario: string, seed: string, hash: string])[] = [
  ['sync', '1', 'b0334856678324a3'],
  ['sync', '4', '469b3b8a724cd27f'],
  ['sync', '9', '9d7fdb88435a5ae2'],
  ['the-network-is-reliable', '0', 'a928d2936566cf69'],
  ['crash-recovery', '0', 'd496566345460720'],
  ['byzantine-oversized', '0', 'cb19bdf87db5276e'],
];
const minutes = 0.5;

export function goldenPlan(scenario: string, seed: string): Plan {
  const plan = scenarioOf(scenario)?.plan(seed, minutes);
  if (plan === undefined) throw new Error(`there is no scenario ${scenario}`);
  // The hashes are those of runs without pipelined commits.
  return { ...plan, pipelines: false };
}

export function goldenHash(scenario: string, seed: string): string {
  const { violation, counts, hash } = runPlan(goldenPlan(scenario, seed));
  if (violation !== undefined) throw violation;
  if (counts.merges === 0) throw new Error('nothing happened');
  return hash;
}
