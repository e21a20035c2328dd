/**
 * Plans whose trace hashes every engine must give. When the simulator or what it runs does other
 * things, they change.
 */
import type { Plan } from './sync/plan.ts';
import { runPlan } from './sync/run.ts';
import { scenarioOf } from './sync/scenarios.ts';

export const goldenRuns: readonly (readonly [scenario: string, seed: string, hash: string])[] = [
  ['sync', '1', 'cf40f7faf2bb941b'],
  ['sync', '4', '767a6389dfbd8543'],
  ['sync', '9', 'dcfd1fc2db9608ce'],
  ['the-network-is-reliable', '0', 'e4306522bdf5a421'],
  ['crash-recovery', '0', '5ee158de68fb2e56'],
  ['byzantine-oversized', '0', '75811d5b532d6fe6'],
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
