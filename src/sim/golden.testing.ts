/**
 * Plans whose trace hashes every engine must give. When the simulator or what it runs does other
 * things, they change.
 */
import type { Plan } from './sync/plan.ts';
import { runPlan } from './sync/run.ts';
import { scenarioOf } from './sync/scenarios.ts';

export const goldenRuns: readonly (readonly [scenario: string, seed: string, hash: string])[] = [
  ['sync', '1', '4e9f07c38b7463a8'],
  ['sync', '4', '2ee2a39adee52466'],
  ['sync', '9', '75b5c43ff19e0223'],
  ['the-network-is-reliable', '0', 'a1bd8305c48a5792'],
  ['crash-recovery', '0', '4fa9c76a2bf30e0f'],
  ['byzantine-oversized', '0', '6ba35e4ab8f82c46'],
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
