/** An experiment's verdict is worth something only if it can say no. */
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { plants } from './raft.mjs';
import { bundle } from '../sim/bundle.mjs';

test('where an entry counts with one copy too few, "ten o’clock, twice" has two owners', async () => {
  const plant = plants.find(({ name }) => name === 'commits-by-one-too-few');
  const { script, remove } = await bundle('src/lab/experiments/tales.testing.ts', 'peerloom-lab', plant);
  try {
    const { playTale } = await import(pathToFileURL(script).href);
    const last = playTale('ten-o-clock').verdicts.at(-1);
    expect(last.words).toMatch(/^Two were told \*confirmed\*: Ana at \d+\.\d s, Cleo at \d+\.\d s\.$/);
    expect(last.shownBy.map(({ device }) => device)).toEqual([0, 2]);
  } finally {
    remove();
  }
});
