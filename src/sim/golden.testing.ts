/**
 * Plans whose trace hashes every engine must give. When the simulator or what it runs does other
 * things, they change.
 */
import type { Plan } from './sync/plan.ts';
import { runPlan } from './sync/run.ts';
import { scenarioOf } from './sync/scenarios.ts';

export const goldenRuns: readonly (readonly [scenario: string, seed: string, hash: string])[] = [
  ['sync', '1', '13c0d73616d37e76'],
  ['sync', '4', 'b1fa51cf45be29c9'],
  ['sync', '9', '528b4dfb9f611700'],
  ['the-network-is-reliable', '0', 'fdb7126b1bbbac99'],
  ['crash-recovery', '0', '378732afbccf88cf'],
  ['byzantine-oversized', '0', 'fd901e0f5bf6a633'],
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
