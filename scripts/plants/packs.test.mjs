import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packPlants } from './packs.mjs';
import { testFit, testScenario } from './suite.mjs';

test('every rule of long histories has a planted bug', () => {
  const rules = readFileSync(new URL('../../src/space/history/SPEC.md', import.meta.url), 'utf8').match(
    /PACK\d+/g,
  );
  expect(new Set(packPlants.map(({ rule }) => rule))).toEqual(new Set(rules));
});
testFit(packPlants);
testScenario('packs');
