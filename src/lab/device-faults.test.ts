import { describe, expect, test } from 'vitest';
import { Timeline } from '../recording/diagram/timeline.ts';
import type { Experiment, LinkState, Step } from '../recording/experiment.ts';
import type { Recording } from '../recording/recording.ts';
import { faultsOf, type DeviceFault } from './device-faults.ts';
import { ask } from './experiments/ask.ts';
import { stories } from './experiments/stories.ts';
import { storyOf } from './experiments/stories.testing.ts';
import { changed, underRules } from './story.ts';
import { playAny } from './world/play-any.ts';

const play = (experiment: Experiment, add: Step[]) => playAny(changed(experiment, { add }));
/** All that a visitor sees of a run, except the faults' own labels. */
const seenOf = ({ messages, knots, bookings, knowledge, frames, verdicts }: Recording) =>
  JSON.stringify([messages, knots, bookings, knowledge, frames, verdicts], (_, value) =>
    value instanceof Map ? [...value] : value,
  );

describe.each(stories.map(story => [story.id, story] as const))('%s', (id, story) => {
  const { rules, devices: names, forMs } = story.experiment;
  // Whole replicas are slow to run, and take every fault by the same code.
  const isSlow = rules.protocol === undefined && rules.group === undefined && id !== 'one-sentence';
  const tags = isSlow || id === 'gossip' ? 'slow' : 'rest';
  // The story's own faults would hide or repair ours.
  const isRequest = ({ type }: Step) => ['ask', 'book', 'cancel', 'write'].includes(type);
  const experiment = changed(story.experiment, { drop: step => !isRequest(step) });
  const devices = names.map((_, device) => device);

  test('each fault of a device that is offered does what its label says', { tags }, () => {
    const plain = play(experiment, []);
    const atMs = Math.ceil(plain.beginsMs) + 1;
    const lateMs = Math.floor(0.9 * forMs);
    const sender = plain.messages.find(({ sentMs }) => sentMs > atMs)!.from;
    const sentBy = ({ messages }: Recording) =>
      messages.filter(({ from, sentMs }) => from === sender && sentMs > atMs);

    const crashed = play(experiment, [
      { atMs, type: 'kill', device: sender },
      { atMs: lateMs, type: 'start', device: sender },
    ]);
    const isUp = [lateMs - 1, forMs].map(ms => new Timeline(crashed).knowledge(sender, ms)!.isUp);
    expect([isUp, sentBy(crashed).filter(({ sentMs }) => sentMs < lateMs)]).toEqual([[false, true], []]);
    expect(sentBy(play(experiment, [{ atMs, type: 'freeze', device: sender }]))).toEqual([]);

    // A lost disk must differ from a mere restart.
    const restart = (device: number) =>
      (['kill', 'start'] as const).map(type => ({ atMs: lateMs, type, device }));
    const runs: Record<DeviceFault, (device: number) => [Step[], Step[]]> = {
      clock: device => [[{ atMs, type: 'clock', device, byMs: 60_000 }], []],
      disk: device => [[{ atMs, type: 'disk', device, full: true }], []],
      lie: device => [[{ atMs, type: 'lie', device }], []],
      wipe: device => [[{ atMs: lateMs, type: 'wipe', device }], restart(device)],
      restore: device => [[{ atMs: lateMs, type: 'restore', device }], restart(device)],
    };
    for (const [fault, runsAt] of Object.entries(runs)) {
      const offering = devices.filter(device => faultsOf(experiment, device).includes(fault as DeviceFault));
      const differs = (device: number) => {
        const [faulty, sound] = runsAt(device);
        return [experiment, story.experiment].some(
          one => seenOf(play(one, faulty)) !== seenOf(play(one, sound)),
        );
      };
      expect.soft(offering.some(differs), fault).toBe(offering.length > 0);
    }
  });

  test('each fault of the links does what its label says, until it is healed', { tags }, () => {
    const atMs = Math.ceil(play(experiment, []).beginsMs) + 1;
    const pairs = devices.flatMap(from => devices.slice(from + 1).map(to => ({ from, to })));
    const all = (state: LinkState): Step[] =>
      pairs.map(pair => ({ atMs, type: 'link', ...pair, state, bothWays: true }));
    const sent = (steps: Step[]) => play(experiment, steps).messages.filter(({ sentMs }) => sentMs > atMs);
    const arrived = (steps: Step[]) =>
      sent(steps).filter(({ isLost, arrivedMs }) => !isLost && arrivedMs !== undefined);
    const apart: Step = { atMs, type: 'part', groups: devices.map(device => [device]) };

    expect(arrived([])).not.toEqual([]);
    for (const steps of [all('cut'), all('held'), [apart]]) expect.soft(arrived(steps)).toEqual([]);
    expect(arrived([...all('cut'), apart, { atMs: atMs + 1, type: 'heal' }])).not.toEqual([]);
    // A run of few messages may be lucky.
    const loses = (seed: string) =>
      play({ ...experiment, seed }, all('lossy')).messages.some(({ isLost }) => isLost);
    expect(['a', 'b', 'c', 'd'].some(loses)).toBe(true);
    const takesMs = arrived(all('slow')).map(({ sentMs, arrivedMs }) => arrivedMs! - sentMs);
    expect(Math.min(...takesMs)).toBeGreaterThanOrEqual(500);
  });
});

const raft = storyOf('raft-playground');

test('Raft commits nothing on three full disks of five, and goes on when one has room', () => {
  const full: Step[] = [2, 3, 4].map(device => ({ atMs: 5000, type: 'disk', device, full: true }));
  const room: Step = { atMs: 9000, type: 'disk', device: 4, full: false };
  const timeline = new Timeline(
    playAny(changed(raft.experiment, { forMs: 15_000, add: [...full, ask(5200, 0, 'write x'), room] })),
  );
  const stateAt = (ms: number) => timeline.bookings(0, ms).map(({ state }) => state);
  expect([stateAt(8999), stateAt(15_000)]).toEqual([['wished'], ['confirmed']]);
});

test('a fault that would have no effect is not shown as done', () => {
  const { experiment } = storyOf('sets');
  const add: Step[] = [{ atMs: 100, type: 'disk', device: 0, full: true }];
  expect(play(experiment, add).faults).toEqual(play(experiment, []).faults);
});

test('a partition holds for the nodes that a setting adds', () => {
  const groups = [
    [0, 1],
    [2, 3, 4],
  ];
  const parted = changed(raft.experiment, { add: [{ atMs: 100, type: 'part', groups }] });
  const { rules } = changed(parted, { settings: { nodes: 7 } });
  expect(underRules(parted, rules, raft).steps[0]).toMatchObject({
    groups: [
      [0, 1],
      [2, 3, 4, 5, 6],
    ],
  });
});
