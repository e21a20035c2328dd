import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { share } from '../../../../scripts/commit.mjs';
import { engineNames, type EngineName } from '../../../recording/engine-rules.ts';
import { groupExperiments } from '../../../recording/experiment.testing.ts';
import type { Experiment, Step } from '../../../recording/experiment.ts';
import { playGroup } from './play.ts';

const place = 'boat';
const four: Experiment = {
  version: 1,
  seed: 'four',
  devices: ['Ana', 'Bo', 'Cleo', 'Dov'],
  rules: {},
  text: '',
  places: [place],
  forMs: 14_000,
  steps: [],
};
const played = (engine: EngineName, ...steps: readonly Step[]) =>
  playGroup({ ...four, rules: { group: { engine } }, steps });
const toldAt = ({ bookings }: ReturnType<typeof playGroup>, device: number, atMs: number) =>
  bookings.find(booking => booking.device === device && booking.fromMs <= atMs && booking.untilMs >= atMs)
    ?.words;

test(
  'under any faults, a consensus group books no place twice, and the run is deterministic',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(groupExperiments({ forMs: 8000, steps: 16, hasTwins: false }), experiment => {
        const recording = playGroup(experiment);
        const { messages, knots, knowledge, links, verdicts, work, endsMs } = recording;
        for (const times of [
          ...[knots, knowledge, links, verdicts, work!.writes].map(list => list.map(({ atMs }) => atMs)),
          messages.map(({ sentMs }) => sentMs),
        ])
          expect(times).toEqual(times.toSorted((a, b) => a - b));
        for (const { sentMs, arrivedMs = endsMs, isLost } of messages) {
          expect(arrivedMs).toBeGreaterThanOrEqual(sentMs);
          expect(isLost && arrivedMs < endsMs).toBe(false);
        }
        expect(verdicts.every(({ holds }) => holds)).toBe(true);
        expect(playGroup(experiment).hash).toBe(recording.hash);
      }),
      { numRuns: share(100) },
    );
  },
);

test.each(['tendermint', 'pbft'] as const)(
  '%s tolerates one of four members running twice, under any other faults',
  { tags: 'rest' },
  async engine => {
    const devices = ['Ana', 'Bo', 'Cleo', 'Dov', 'Dov’s twin'];
    const group = { engine, twins: [3, 4] } as const;
    await fc.assert(
      fc.property(groupExperiments({ forMs: 8000, steps: 16 }), experiment => {
        const steps: readonly Step[] = [
          ...experiment.steps,
          { atMs: 8000, type: 'heal' },
          { atMs: 8000, type: 'book', device: 0, place },
          { atMs: 8000, type: 'book', device: 2, place },
        ];
        const { verdicts } = playGroup({
          ...{ ...experiment, devices, places: ['10 o’clock', place, 'Court 1'], steps },
          ...{ rules: { group }, forMs: 12_000 },
        });
        expect(verdicts.every(({ holds }) => holds)).toBe(true);
      }),
      { numRuns: share(20) },
    );
  },
);

test.each(engineNames)('%s: of two who book one place, one gets it, and the other is told who', engine => {
  const recording = played(
    engine,
    { atMs: 4000, type: 'book', device: 0, place },
    { atMs: 4000, type: 'book', device: 2, place },
  );
  const words = [0, 2].map(device => toldAt(recording, device, 14_000));
  const owner = words.indexOf('Confirmed');
  expect(words).toEqual(owner === 0 ? ['Confirmed', 'Taken by Ana'] : ['Taken by Cleo', 'Confirmed']);
  expect(recording.work!.requests.map(({ answeredMs }) => answeredMs !== undefined)).toEqual([true, true]);
});

test.each(engineNames)('%s: a cancelled place can be booked by another device', engine => {
  const recording = played(
    engine,
    { atMs: 4000, type: 'book', device: 0, place },
    { atMs: 7000, type: 'cancel', device: 0, place },
    { atMs: 9000, type: 'book', device: 1, place },
  );
  expect([0, 1].map(device => toldAt(recording, device, 14_000))).toEqual(['Cancelled', 'Confirmed']);
  expect(recording.verdicts.at(-1)!.words).toBe('One owner at every moment.');
});

test.each(engineNames)(
  '%s: a device that crashed after a request repeats it, and a full disk delays one',
  engine => {
    const killed = played(
      engine,
      { atMs: 4000, type: 'book', device: 1, place },
      { atMs: 4001, type: 'kill', device: 1 },
      { atMs: 6000, type: 'start', device: 1 },
    );
    expect(toldAt(killed, 1, 5000)).toBeUndefined();
    expect(toldAt(killed, 1, 14_000)).toBe('Confirmed');

    const everywhere = (full: boolean, atMs: number) =>
      [0, 1, 2, 3].map((device): Step => ({ atMs, type: 'disk', device, full }));
    const full = played(
      engine,
      ...everywhere(true, 4000),
      { atMs: 4100, type: 'book', device: 1, place },
      ...everywhere(false, 7000),
    );
    expect(toldAt(full, 1, 6999)).toBe('Requesting…');
    expect(toldAt(full, 1, 14_000)).toBe('Confirmed');
  },
);

test.each(engineNames)(
  '%s: held-back messages arrive when they are released, and nothing is lost',
  engine => {
    const hold = (state: 'held' | 'whole', atMs: number) =>
      [0, 1, 2].map((from): Step => ({ atMs, type: 'link', from, to: 3, state, bothWays: true }));
    const recording = played(
      engine,
      ...hold('held', 4000),
      { atMs: 4100, type: 'book', device: 3, place },
      ...hold('whole', 5000),
    );
    const held = recording.messages.filter(
      ({ from, to, sentMs }) => (from === 3 || to === 3) && sentMs > 4000 && sentMs < 4900,
    );
    expect(held.length).toBeGreaterThan(0);
    expect(held.every(({ arrivedMs = 0 }) => arrivedMs >= 5000)).toBe(true);
    expect(toldAt(recording, 3, 4900)).toBe('Requesting…');
    expect(toldAt(recording, 3, 14_000)).toBe('Confirmed');
  },
);

test('each engine describes its state in its own terms', { tags: 'rest' }, () => {
  const saysOf = (engine: EngineName) => {
    const { knowledge, messages } = played(engine, { atMs: 4000, type: 'book', device: 0, place });
    const { own } = knowledge.at(-1)!;
    return [...own!.lines.map(({ word }) => word), ...messages.map(({ words }) => words)].join('\n');
  };
  expect(saysOf('raft')).toMatch(/^term\n[^]*RequestVote, term 1/);
  expect(saysOf('multi-paxos')).toMatch(/^ballot\n[^]*prepare 1\.\w+ from slot 2[^]*accepted 2/);
  expect(saysOf('zab')).toMatch(/^phase\n[^]*COMMIT-LD 1[^]*COMMIT 1\.1/);
  expect(saysOf('tendermint')).toMatch(/^height\nround\n[^]*prevote[^]*precommit/);
  expect(saysOf('caspaxos')).toMatch(/^boat\n[^]*prepare 1\.Ana[^]*accept 1\.Ana: Ana/);
});
