import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { bundle } from '../sim/bundle.mjs';
import { operationPlants } from './raft-operation.mjs';
import { leasePlants, plants } from './raft.mjs';
import { testFit, testFound, testScenario } from './suite.mjs';

const all = [...plants, ...operationPlants, ...leasePlants];

testFit(all);
testScenario('raft');
testScenario('raft-leases', 1);

test('there are at least twenty planted bugs', () => {
  expect(all.length).toBeGreaterThanOrEqual(20);
});

/**
 * Seeds that must be enough. None of them finds anything where nothing is planted: worlds.test.ts
 * plays the first 60.
 */
const seedsMax = 200;

testFound(plants, 'in worlds of the core alone', async plant => {
  const { script, remove } = await bundle('src/consensus/raft/world.testing.ts', 'peerloom-raft', plant);
  try {
    const { World } = await import(pathToFileURL(script).href);
    let found;
    for (let seed = 1; seed <= seedsMax && found === undefined; seed++) {
      try {
        new World(seed).play(3000);
      } catch (error) {
        found = error;
      }
    }
    // An assertion of the core that fires has found it, too.
    expect(['Violation', 'AssertionError']).toContain(found?.name);
  } finally {
    remove();
  }
});
