/**
 * Plans whose trace hashes every engine must give. When the simulator or what it runs does other
 * things, they change.
 */
import type { Plan } from './sync/plan.ts';
import { runPlan } from './sync/run.ts';
import { scenarioOf } from './sync/scenarios.ts';

export const goldenRuns: readonly (readonly [scenario: string, seed: string, hash: string])[] = [
  ['sync', '1', '9422fe486e5e3a65'],
  ['sync', '4', '3245f223aae50169'],
  ['sync', '9', '2eaa3019ada0d4dd'],
  ['the-network-is-reliable', '0', '1ab48ad092f0f770'],
  ['crash-recovery', '0', '05cddf61fc894e25'],
  ['byzantine-oversized', '0', 'ff9b10283c987bfa'],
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
