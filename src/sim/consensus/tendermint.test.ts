/** Some seconds of what `npm run sim -- --scenario tendermint` runs for longer. */
import { expect, test } from 'vitest';
import { simulatedEngines } from './engines.ts';
import { pickGroupPlan } from './plan.ts';
import { runGroup } from './run.ts';

const tendermint = simulatedEngines.find(({ name }) => name === 'tendermint')!;

test('groups agree though one member lies, and the same seed gives the same run', { tags: 'rest' }, () => {
  let lies = 0;
  const hashes = ['0', '1', '2', '3', '0'].map(seed => {
    const { violation, counts, hash } = runGroup(
      pickGroupPlan(seed, 1),
      line => (lies += Number(line.includes('is caught'))),
      tendermint,
    );
    expect(violation?.message, `seed ${seed}`).toBeUndefined();
    expect(counts.operations).toBeGreaterThan(10);
    return hash;
  });
  expect(lies).toBeGreaterThan(0);
  expect(new Set(hashes).size).toBe(4);
  expect(hashes[4]).toBe(hashes[0]);
});

/**
 * Reads that were asked again and again filled every height of a slow network (500551, 500553), whose first
 * rounds came to nothing (500406, 500738). A liar reported true time in two parts (500410). Two of six were
 * locked, and their turn to propose came five rounds later (500182).
 */
test.each(['500551', '500553', '500406', '500738', '500410', '500182'])(
  'seed %s goes on after healing',
  { tags: 'slow' },
  seed => {
    expect(runGroup(pickGroupPlan(seed, 10), undefined, tendermint).violation?.message).toBeUndefined();
  },
);
