/** An experiment's verdict is worth something only if it can say no. */
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { allPlants } from './by-scenario.mjs';
import { plants } from './raft.mjs';
import { bundle } from '../sim/bundle.mjs';

test(
  'where an entry counts with one copy too few, "ten o’clock, twice" has two owners',
  { tags: 'rest' },
  async () => {
    const plant = plants.find(({ name }) => name === 'commits-by-one-too-few');
    const { script, remove } = await bundle('src/lab/experiments/stories.testing.ts', 'peerloom-lab', plant);
    try {
      const { playStory, storyOf } = await import(pathToFileURL(script).href);
      const recording = playStory('ten-o-clock');
      const tried = storyOf('ten-o-clock').tries.find(({ change }) => change.rules?.plant === plant.name);
      expect(tried.expect.isSo(recording)).toBe(true);
      const last = recording.verdicts.at(-1);
      expect(last.words).toMatch(/^Two were told \*confirmed\*: Ana at \d+\.\d s, Cleo at \d+\.\d s\.$/);
      expect(last.shownBy.map(({ device }) => device)).toEqual([0, 2]);
    } finally {
      remove();
    }
  },
);

test.each([
  ['paxos-by-hand', 'value-of-first-promise'],
  ['figure-8', 'figure-8'],
])('%s breaks as its variant says, with %s planted', { tags: 'rest' }, async (id, name) => {
  const plant = allPlants.find(one => one.name === name);
  const { script, remove } = await bundle('src/lab/experiments/stories.testing.ts', 'peerloom-lab', plant);
  try {
    const { playStory, storyOf } = await import(pathToFileURL(script).href);
    const recording = playStory(id);
    const tried = storyOf(id).tries.find(({ change }) => change.rules?.plant === name);
    expect(tried.expect.isSo(recording), recording.verdicts.at(-1).words).toBe(true);
  } finally {
    remove();
  }
});
