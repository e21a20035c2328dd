/**
 * Plans whose trace hashes every engine must give. When the simulator or what it runs does other
 * things, they change.
 */
import type { Plan } from './sync/plan.ts';
import { play } from './sync/play.ts';
import { scenarioOf } from './sync/scenarios.ts';

export const goldenRuns: readonly (readonly [scenario: string, seed: string, hash: string])[] = [
  ['sync', '1', '2db8cae62e64fdb0'],
  ['sync', '4', '496aa1b837aa26c8'],
  ['sync', '9', 'e0b3a95d679bb9f3'],
  ['the-network-is-reliable', '0', 'ce786768f71e54f9'],
  ['crash-recovery', '0', '66769c57935787f5'],
  ['byzantine-oversized', '0', '27858fa45c1cf8e0'],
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
