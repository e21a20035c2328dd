/** Some seconds of what `npm run sim -- --scenario pbft` runs for longer. */
import { expect, test } from 'vitest';
import { simulatedEngines } from './engines.ts';
import { pickGroupPlan } from './plan.ts';
import { runGroup } from './run.ts';

test(
  '[PBFT1] groups agree across view changes although a primary lies, and a seed repeats exactly',
  { tags: 'rest' },
  () => {
    const pbft = simulatedEngines.find(({ name }) => name === 'pbft');
    const lines: string[] = [];
    const outcomes = ['0', '1', '2', '0'].map(seed =>
      runGroup(pickGroupPlan(seed, 1), line => lines.push(line), pbft),
    );
    expect(outcomes.flatMap(({ violation }) => violation?.message ?? [])).toEqual([]);
    expect(outcomes.some(({ counts }) => counts.elections > 0)).toBe(true);
    expect(lines.some(line => line.includes('is caught'))).toBe(true);
    expect(outcomes[3]?.hash).toBe(outcomes[0]?.hash);
  },
);
