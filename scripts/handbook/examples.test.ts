/** Imports the export that each row of the handbook names, and runs an example of the row's guarantee on it. */
import { expect, test } from 'vitest';
import { modules, systems } from '../../src/lab/handbook.ts';
import { consensusExamples } from './consensus.testing.ts';
import { crdtExamples } from './crdt.testing.ts';
import { spaceExamples } from './space.testing.ts';
import { toolkitExamples } from './toolkit.testing.ts';

const entries: Record<string, () => Promise<Record<string, unknown>>> = {
  'peerloom/consensus': () => import('../../src/consensus/index.ts'),
  'peerloom/consistency': () => import('../../src/toolkit/consistency/index.ts'),
  'peerloom/crdt': () => import('../../src/crdt/index.ts'),
  'peerloom/gossip': () => import('../../src/toolkit/gossip/index.ts'),
  'peerloom/replication': () => import('../../src/toolkit/replication/index.ts'),
  'peerloom/space': () => import('../../src/space/node.ts'),
};
const examples = { ...consensusExamples, ...crdtExamples, ...spaceExamples(), ...toolkitExamples };
const rows = modules
  .flatMap(({ id }) => systems[id])
  .flatMap(([term, , , , , exported]) => (exported === undefined ? [] : [[term, ...exported.split(' ')]]));

test('each row with an import has an example, and each example a row', () => {
  expect(Object.keys(examples).sort()).toEqual(rows.map(([term]) => term!).sort());
});

for (const [term = '', entry = '', name = ''] of rows)
  test(`${term}: ${name} from ${entry}`, { tags: 'rest' }, async () => {
    expect.hasAssertions();
    await examples[term]!((await entries[entry]!())[name] as never);
  });
