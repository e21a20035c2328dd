import { expect, test } from 'vitest';
import { plants } from './sync.mjs';
import { testFit, testScenario } from './suite.mjs';

testFit(plants);
testScenario('sync', 1);

test('there are planted bugs for documents, sync, clocks and storage', () => {
  expect(new Set(plants.map(({ area }) => area))).toEqual(new Set(['crdt', 'sync', 'clocks', 'storage']));
  expect(plants.length).toBeGreaterThanOrEqual(12);
});
