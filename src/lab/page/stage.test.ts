import { expect, test } from 'vitest';
import type { Experiment } from '../../recording/experiment.ts';
import type { Recording } from '../../recording/recording.ts';
import { recording } from './recording.testing.ts';
import { Stage } from './stage.ts';

/** A stage whose runs are answered by hand. */
function staged(atMs: number) {
  const played: { experiment: Experiment; answer: (with_: Partial<Recording>) => void; fail: () => void }[] =
    [];
  const stage = new Stage(
    recording,
    atMs,
    experiment =>
      new Promise((resolve, reject) => {
        const answer = (more: Partial<Recording>) => resolve({ ...recording, experiment, ...more });
        played.push({ experiment, answer, fail: () => reject(new Error('an assertion')) });
      }),
    () => undefined,
  );
  return { stage, played };
}

test('what a visitor does is a step at the moment shown, among those that are planned', () => {
  const { stage, played } = staged(9000.4);
  stage.act({ type: 'kill', device: 3 });
  expect(played[0]?.experiment.steps.map(({ type, atMs }) => [type, atMs])).toEqual([
    ['part', 8000],
    ['kill', 9001],
    ['book', 9200],
    ['book', 11_000],
  ]);
  expect(stage.isPlaying).toBe(true);
});

test('playback waits for the result of a step', async () => {
  const { stage, played } = staged(9000);
  stage.act({ type: 'heal' });
  stage.tick(1000);
  expect(stage.ms).toBe(9000);
  played[0]?.answer({});
  await expect.poll(() => stage.isWaiting).toBe(false);
  stage.tick(1000);
  expect(stage.ms).toBe(9300);
});

test('letters typed one after the other are one step, also where one is taken back', () => {
  const { stage } = staged(9000);
  const write = (at: number, remove: number, insert: string) =>
    stage.act({ type: 'write', device: 1, at, remove, insert });
  write(4, 0, 'b');
  write(5, 0, 'l');
  write(6, 0, 'x');
  write(6, 1, 'u');
  write(7, 0, 'e');
  const written = stage.experiment.steps.filter(({ type }) => type === 'write');
  expect(written).toEqual([{ type: 'write', atMs: 9000, device: 1, at: 4, remove: 0, insert: 'blue' }]);
  write(0, 1, '');
  expect(stage.experiment.steps.filter(({ type }) => type === 'write')).toHaveLength(2);
  stage.pause();
});

test('branching drops the planned steps, and keeps their outcome for comparison', async () => {
  const { stage, played } = staged(9500);
  const before = stage.timeline;
  stage.branch();
  expect(stage.experiment.steps.map(({ atMs }) => atMs)).toEqual([8000, 9200]);
  played[0]?.answer({ bookings: [] });
  await expect.poll(() => stage.isWaiting).toBe(false);
  expect(stage.other).toEqual({ fromMs: 9500, timeline: before });
  expect(stage.timeline).not.toBe(before);
});

test('stepping to an event announces it, and the selection stays', () => {
  const { stage } = staged(9400);
  stage.step(1);
  expect([stage.ms, stage.reached?.type, stage.chosen]).toEqual([9500, 'knot', undefined]);
  stage.goTo(9501);
  expect(stage.reached).toBeUndefined();
});

test('a step that cannot run is reported, and is no part of the experiment', async () => {
  const { stage, played } = staged(9000);
  stage.act({ type: 'wipe', device: 0 });
  played[0]?.fail();
  await expect.poll(() => stage.failure).toBe('an assertion');
  expect(stage.experiment).toBe(recording.experiment);
});

test('only the simulation result for the latest step is used', async () => {
  const { stage, played } = staged(9000);
  stage.act({ type: 'kill', device: 0 });
  stage.act({ type: 'kill', device: 1 });
  played[1]?.answer({ hash: 'second' });
  played[0]?.answer({ hash: 'first' });
  await expect.poll(() => stage.isWaiting).toBe(false);
  expect(stage.timeline.recording.hash).toBe('second');
});
