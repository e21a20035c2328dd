import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { ROOT } from '../run.mjs';
import { bundle, planted } from '../sim/bundle.mjs';
import { plants } from './group.mjs';

const named = plants.map(plant => [plant.name, plant]);
/** What each story ends in once its bug is planted. src/replica/group/locks.test.ts has the right end. */
const harm = {
  cyBringsElisCharter: { areInAnasGroup: [false, false] },
  readerWantsAVote: { votes: true },
};

test.each(named)('%s fits the code as it is', (_name, plant) => {
  const code = readFileSync(join(ROOT, plant.file), 'utf8');
  expect(planted(code, plant.file, plant)).not.toBe(code);
});

test.each(named)('%s is found', async (_name, plant) => {
  const { script, remove } = await bundle('src/replica/group/locks.testing.ts', 'peerloom-group', plant);
  try {
    const stories = await import(pathToFileURL(script).href);
    expect(await stories[plant.story]()).toMatchObject(harm[plant.story]);
  } finally {
    remove();
  }
});
