import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { drawn } from '../commit.mjs';
import { ROOT } from '../run.mjs';
import { bundle, filesOf, planted } from '../sim/bundle.mjs';
import { plants, spreadingPlants } from './membership.mjs';

const all = [...plants, ...spreadingPlants];

test.each(all.map(plant => [plant.name, plant]))('%s fits the code as it is', (_name, plant) => {
  for (const file of filesOf(plant)) {
    const code = readFileSync(join(ROOT, file), 'utf8');
    expect(planted(code, file, plant)).not.toBe(code);
  }
});

test('there are at least eight bugs, each under a name of its own', () => {
  expect(new Set(all.map(({ name }) => name)).size).toBe(all.length);
  expect(plants.length).toBeGreaterThanOrEqual(8);
});

/**
 * Seeds that must be enough; a rumour that is missed for good came at seed 256. None of the first
 * 300 finds anything where nothing is planted; src/sim/crowd/worlds.test.ts plays 40 of them, and
 * src/replica/peers/broadcast.test.ts 60 of the tree's.
 */
const seedsMax = 300;

/** Of each kind, at one commit. */
const some = (bugs, count) => drawn(bugs, count, ({ name }) => name).map(plant => [plant.name, plant]);

const found = (model, cache) => async (_name, plant) => {
  const { script, remove } = await bundle(model, cache, plant);
  try {
    const { hunt } = await import(pathToFileURL(script).href);
    expect(hunt(seedsMax)).toBeDefined();
  } finally {
    remove();
  }
};
test.each(some(plants, 1))('%s is found', found('src/sim/crowd/hunt.testing.ts', 'peerloom-crowd'));
test.each(some(spreadingPlants, 1))('%s is found', found('src/replica/ring.testing.ts', 'peerloom-ring'));
