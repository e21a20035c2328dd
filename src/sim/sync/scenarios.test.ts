/** Each named scenario, for half a minute of virtual time: it holds, and its faults really happen. */
import { describe, expect, test } from 'vitest';
import { runPlan } from './run.ts';
import { scenarioOf, scenarios } from './scenarios.ts';

const planOf = (name: string, seed: string, minutes = 0.5) => {
  const plan = scenarioOf(name)?.plan(seed, minutes);
  if (plan === undefined) throw new Error(`there is a scenario ${name}`);
  return plan;
};

const LONG = new Set(['many-logs', 'busy', 'class']);

for (const { name, invariant } of scenarios)
  test(`${name}: ${invariant}`, { tags: LONG.has(name) ? 'slow' : 'rest' }, () => {
    const { violation, counts } = runPlan(planOf(name, 'named'));
    if (violation !== undefined) throw violation;
    for (const count of [counts.edits, counts.messages, counts.merges, counts.commits])
      expect(count).toBeGreaterThan(0);
  });

describe('faults happen', () => {
  test('processes crash and come back in crash-recovery', { tags: 'rest' }, () => {
    const { counts } = runPlan(planOf('crash-recovery', '1', 1));
    expect(counts.crashes).toBeGreaterThan(5);
    expect(counts.restarts).toBeGreaterThan(5);
  });

  test('a seed always picks the same random fault configuration, and different seeds pick different ones', () => {
    expect(planOf('sync', '3')).toEqual(planOf('sync', '3'));
    expect(planOf('sync', '3')).not.toEqual(planOf('sync', '4'));
  });

  test('[SYNC132] the seed chooses whether commits are pipelined', () => {
    const chosen = Array.from({ length: 20 }, (_, seed) => planOf('sync', String(seed)).pipelines);
    expect(new Set(chosen)).toEqual(new Set([true, false]));
  });

  test('over several seeds, the random fault configurations include every kind of fault', () => {
    const kinds = new Set<string>();
    for (let seed = 0; seed < 120; seed++)
      for (const { harm } of planOf('sync', String(seed), 3).faults) kinds.add(harm.type);
    expect([...kinds].sort()).toEqual([
      'clog',
      'clone',
      'close',
      'corrupt',
      'crash',
      'drift',
      'failing',
      'freeze',
      'full',
      'offline',
      'partition',
      'power',
      'shape',
      'signaling',
      'sleep',
      'slow',
      'switch',
      'swizzle',
      'throttle',
      'wall',
      'wipe',
    ]);
  });
});
