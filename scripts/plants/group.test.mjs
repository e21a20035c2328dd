import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { bundle } from '../sim/bundle.mjs';
import { plants } from './group.mjs';
import { testFit } from './suite.mjs';

const named = plants.map(plant => [plant.name, plant]);
/** What each story ends in once its bug is planted. src/replica/raft-group/access.test.ts has the right end. */
const harm = {
  cyBringsElisEpochRecord: { areInAnasGroup: [false, false] },
  readerWantsAVote: { votes: true },
};

testFit(plants);

test.each(named)('%s is found', { tags: 'rest' }, async (_name, plant) => {
  const { script, remove } = await bundle(
    'src/replica/raft-group/access.testing.ts',
    'peerloom-group',
    plant,
  );
  try {
    const stories = await import(pathToFileURL(script).href);
    expect(await stories[plant.story]()).toMatchObject(harm[plant.story]);
  } finally {
    remove();
  }
});
