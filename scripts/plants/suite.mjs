/** Tests that every list of planted bugs gets (docs/adr/0010-planted-bugs.md). */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ROOT } from '../run.mjs';
import { bundleSim, filesOf, planted } from '../sim/bundle.mjs';
import { plantsOf } from './by-scenario.mjs';
import { findPlant, plantedMinutesOf, plantedSeeds } from './find.mjs';

/** Each bug still applies to the code, under a name of its own. */
export function testFit(plants) {
  test.each(plants)('$name fits the code as it is', plant => {
    expect(plants.filter(({ name }) => name === plant.name)).toHaveLength(1);
    for (const file of filesOf(plant)) {
      const code = readFileSync(join(ROOT, file), 'utf8');
      expect(planted(code, file, plant)).not.toBe(code);
    }
  });
}

/** One test for each bug. The first `fast` ones are in the second tier, and the others are slow. */
export function testFound(plants, where, find, fast = 1) {
  for (const [at, plant] of plants.entries())
    test(`${plant.name} is found ${where}`, { tags: at < fast ? 'rest' : 'slow' }, () => find(plant));
}

/** The simulator's `scenario` finds each of its bugs. */
export function testScenario(scenario, fast = 0) {
  let plain;
  afterAll(async () => (await plain)?.remove());
  const range = { scenario, seeds: plantedSeeds, minutes: plantedMinutesOf(scenario), processes: 1 };
  const find = async plant => {
    const { script } = await (plain ??= bundleSim());
    expect((await findPlant(plant, script, { ...range, from: plant.fromSeed ?? 0 })).broken).toBeDefined();
  };
  testFound(plantsOf(scenario), 'by the simulator', find, fast);
}
