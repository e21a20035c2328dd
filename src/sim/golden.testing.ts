/**
 * Plans whose trace hashes every engine must give. When the simulator or what it runs does other
 * things, they change.
 */
import type { Plan } from './sync/plan.ts';
import { play } from './sync/play.ts';
import { scenarioOf } from './sync/scenarios.ts';

export const goldenRuns: readonly (readonly [scenario: string, seed: string, hash: string])[] = [
  ['sync', '1', 'f4d239551b9e169c'],
  ['sync', '4', '05d71dbdf8232e24'],
  ['sync', '9', '0b724a67aa051a8d'],
  ['the-network-is-reliable', '0', '844984daf0e91148'],
  ['crash-recovery', '0', '96b002f9f9fe3c11'],
  ['byzantine-oversized', '0', 'aebe1ab34ea5358b'],
];
const minutes = 0.5;

export function goldenPlan(scenario: string, seed: string): Plan {
  const plan = scenarioOf(scenario)?.plan(seed, minutes);
  if (plan === undefined) throw new Error(`there is no scenario ${scenario}`);
  return plan;
}

export function goldenHash(scenario: string, seed: string): string {
  const { violation, counts, hash } = play(goldenPlan(scenario, seed));
  if (violation !== undefined) throw violation;
  if (counts.merges === 0) throw new Error('nothing happened');
  return hash;
}
