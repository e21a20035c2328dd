import process from 'node:process';
import { expect } from 'vitest';
import { startVitest } from 'vitest/node';
import { ROOT } from '../run.mjs';
import { planted } from '../sim/bundle.mjs';
import { erasurePlants, rulePlants } from './access.mjs';
import { testFit, testFound } from './suite.mjs';

const testsByRule = { LOCK: 'recovery/recovery', ERASE: 'erasure/erasure', MAIL: 'services/mailbox' };

/** The errors of the tests of a bug's rule, with the bug planted. */
async function errorsWith(plant) {
  const transform = (code, id) => (id.endsWith(plant.file) ? planted(code, plant.file, plant) : undefined);
  const { exitCode } = process;
  const vitest = await startVitest(
    'test',
    [],
    {
      ...{ root: ROOT, config: false, watch: false, reporters: [{}], bail: 1, testTimeout: 0 },
      // The cache would answer with the modules of another bug.
      fsModuleCache: false,
      include: [`src/space/${testsByRule[plant.rule.replace(/\d+$/, '')]}.test.ts`],
      testNamePattern: `\\[${plant.rule}\\]`,
      tags: [{ name: 'rest' }, { name: 'slow' }],
    },
    { plugins: [{ name: 'plant', enforce: 'pre', transform }] },
  );
  process.exitCode = exitCode;
  const tests = vitest.state.getTestModules().flatMap(module => [...module.children.allTests('failed')]);
  return tests.flatMap(test => test.result().errors);
}

testFit([...erasurePlants, ...rulePlants]);
testFound(
  rulePlants,
  'by the tests of its rule',
  async plant => expect(await errorsWith(plant)).not.toEqual([]),
  0,
);
