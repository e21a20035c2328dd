import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { bundle } from '../sim/bundle.mjs';
import { plants, spreadingPlants } from './membership.mjs';
import { testFit, testFound } from './suite.mjs';

const all = [...plants, ...spreadingPlants];

testFit(all);

test('there are at least eight planted bugs', () => {
  expect(plants.length).toBeGreaterThanOrEqual(8);
});

/**
 * Seeds that must be enough; a rumour that is missed for good came at seed 256. None of the first
 * 300 finds anything where nothing is planted; src/sim/crowd/worlds.test.ts plays 40 of them, and
 * src/replica/peers/broadcast.test.ts 60 of the tree's.
 */
const seedsMax = 300;

const found = (model, cache) => async plant => {
  const { script, remove } = await bundle(model, cache, plant);
  try {
    const { hunt } = await import(pathToFileURL(script).href);
    expect(hunt(seedsMax)).toBeDefined();
  } finally {
    remove();
  }
};
testFound(plants, 'in a crowd', found('src/sim/crowd/hunt.testing.ts', 'peerloom-crowd'));
testFound(spreadingPlants, 'in an overlay', found('src/replica/ring.testing.ts', 'peerloom-ring'));
