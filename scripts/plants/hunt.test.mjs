/** The bugs that a visitor can plant, and the hunt for schedules that show them. */
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { bugOf, bugs } from '../../src/lab/hunt/bugs.ts';
import { hunt, play, scheduleOf } from '../../src/lab/hunt/hunt.testing.ts';
import { protocolScheduleOf } from '../../src/lab/hunt/protocol-schedules.ts';
import { commitSeed, share } from '../commit.mjs';
import { bundle } from '../sim/bundle.mjs';
import { allPlants } from './by-scenario.mjs';
import { testFound } from './suite.mjs';

/** Two cores play twice as many in a minute. */
const playsMax = 300;

async function find({ name }) {
  const plant = allPlants.find(one => one.name === name);
  const { script, remove } = await bundle('src/lab/hunt/hunt.testing.ts', 'peerloom-hunt', plant);
  try {
    const planted = await import(pathToFileURL(script).href);
    const { plays, recording, verdict } = planted.hunt('0 0', name, planted.play);
    expect(plays).toBeLessThan(playsMax);
    expect(verdict.holds).toBe(false);
    const rules = { ...recording.experiment.rules, plant: undefined };
    const without = play({ ...recording.experiment, rules });
    expect(without.verdicts.filter(({ holds }) => !holds)).toEqual([]);
  } finally {
    remove();
  }
}
const [ofReplicas, ofProtocols] = [true, false].map(is =>
  bugs.filter(({ protocol }) => (protocol === undefined) === is),
);
testFound(ofReplicas, 'by a schedule that passes without it', find);
testFound(ofProtocols, 'by a schedule that passes without it', find, ofProtocols.length);

test.each(['value-of-first-promise', 'figure-8'])(
  'without %s, no schedule of its protocol finds a violation',
  { tags: 'rest' },
  name => {
    for (let n = 0; n < share(40); n++) {
      const seed = `${String(commitSeed())} ${String(n)}`;
      // Only a bundle has the bug: here the rule that names it has no effect.
      const wrong = play(protocolScheduleOf(bugOf(name), seed)).verdicts.filter(({ holds }) => !holds);
      expect([seed, wrong]).toEqual([seed, []]);
    }
  },
);

test('without a planted bug, no schedule finds a violation', { tags: 'slow' }, () => {
  for (let n = 0; n < share(80); n++) {
    const experiment = scheduleOf(`${String(commitSeed())} ${String(n)}`);
    const wrong = play(experiment).verdicts.filter(({ holds }) => !holds);
    expect([experiment.seed, wrong]).toEqual([experiment.seed, []]);
  }
});

test('a found schedule has only the steps that it needs', () => {
  // What is wrong here is that two devices are closed at once.
  const judge = experiment => {
    const closed = new Set();
    const verdicts = [];
    for (const { type, device, atMs } of experiment.steps) {
      if (type === 'kill') closed.add(device);
      if (type === 'start') closed.delete(device);
      if (closed.size === 2) verdicts.push({ atMs, holds: false, words: 'Two are closed.', shownBy: [] });
    }
    return { experiment, verdicts };
  };
  const told = [];
  const { recording, verdict, plays } = hunt('two', undefined, judge, progress => told.push(progress));
  expect(recording.experiment.steps.map(({ type }) => type)).toEqual(['kill', 'kill']);
  expect(recording.experiment.steps.every(({ atMs }) => atMs % 100 === 0)).toBe(true);
  expect(verdict.atMs).toBe(recording.experiment.steps.at(-1).atMs);
  expect(told.at(-1)).toEqual({ plays, steps: 2 });
});
