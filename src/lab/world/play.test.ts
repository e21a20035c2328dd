import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { share } from '../../../scripts/commit.mjs';
import { experiments } from '../../recording/experiment.testing.ts';
import type { Experiment, Step } from '../../recording/experiment.ts';
import type { Recording } from '../../recording/recording.ts';
import { playWatched } from './deliveries.testing.ts';
import { play, Playing } from './play.ts';

const place = 'boat';
const three: Experiment = {
  version: 1,
  seed: 'three',
  devices: ['Ana', 'Bo', 'Cleo'],
  rules: { voters: [0, 1, 2] },
  text: 'Bring bread.',
  places: [place],
  forMs: 14_000,
  steps: [],
};
const played = (...steps: readonly Step[]): Recording => play({ ...three, steps });
const knownAt = ({ knowledge }: Recording, device: number, atMs = Infinity) =>
  knowledge.findLast(known => known.device === device && known.atMs <= atMs)!;

const isInOrder = (times: readonly number[]) => times.every((ms, n) => n === 0 || ms >= times[n - 1]!);

test(
  'under any faults, a simulation continues, books no place twice, and is deterministic',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(experiments({ forMs: 8000, steps: 16, isHonest: true }), experiment => {
        const { recording, misdrawn } = playWatched(experiment);
        expect(misdrawn).toEqual([]);
        const { messages, knots, knowledge, bookings, faults, links, verdicts, endsMs } = recording;
        for (const list of [knots, knowledge, links, verdicts])
          expect(isInOrder(list.map(({ atMs }) => atMs))).toBe(true);
        expect(isInOrder(messages.map(({ sentMs }) => sentMs))).toBe(true);
        for (const { sentMs, arrivedMs = endsMs, isLost } of messages) {
          expect(arrivedMs).toBeGreaterThanOrEqual(sentMs);
          expect(isLost && arrivedMs < endsMs).toBe(false);
        }
        for (const { fromMs, untilMs } of [...bookings, ...faults])
          expect(untilMs).toBeGreaterThanOrEqual(fromMs);
        // Nobody can know that a disk behind a cut link was wiped, and the Lab rightly points that out.
        const isWiped = experiment.steps.some(({ type }) => type === 'wipe');
        const broken = verdicts.filter(
          ({ holds, words }) => !holds && !(isWiped && words.includes('has a full copy')),
        );
        if (experiment.places.length > 0) expect(broken).toEqual([]);
        expect(play(experiment).hash).toBe(recording.hash);
      }),
      { numRuns: share(40) },
    );
  },
);

test(
  'a run that branches from another equals the same run from the beginning',
  { tags: 'slow' },
  async () => {
    const experiment = experiments({ forMs: 8000, steps: 16, isHonest: true });
    await fc.assert(
      fc.property(experiment, fc.integer({ min: 0, max: 8000 }), (whole, atMs) => {
        const before = { ...whole, steps: whole.steps.filter(step => step.atMs <= atMs) };
        const playing = new Playing(before);
        while (playing.goOn(atMs));
        const restores = (steps: readonly Step[]) => steps.filter(({ type }) => type === 'restore').length;
        // What is done late, or needs a copy from the beginning, is run from there.
        const isLate = whole.steps.some(step => step.atMs > atMs && step.atMs < playing.nowMs);
        expect(playing.isBeginningOf(whole)).toBe(
          !isLate && restores(whole.steps) === restores(before.steps) && playing.nowMs <= whole.forMs,
        );
        expect(playing.isBeginningOf({ ...whole, text: `${whole.text}!` })).toBe(false);
        if (playing.isBeginningOf(whole)) expect(playing.finish(whole)).toEqual(play(whole));
      }),
      { numRuns: share(40) },
    );
  },
);

test('a run begins when all devices know the leader and have the page', { tags: 'rest' }, () => {
  const recording = played();
  for (const device of [0, 1, 2]) {
    const { leader, text, voters, reachable, isUp } = knownAt(recording, device, recording.beginsMs + 500);
    expect([leader, text, voters, reachable, isUp]).toEqual([
      recording.knots.find(({ kind }) => kind === 'leads')!.device,
      three.text,
      [0, 1, 2],
      3,
      true,
    ]);
  }
});

test('of two who book one place, one gets it, and the other is told who', { tags: 'rest' }, () => {
  const { bookings, endsMs } = played(
    { atMs: 5000, type: 'book', device: 1, place },
    { atMs: 5010, type: 'book', device: 2, place },
  );
  const last = bookings
    .filter(({ untilMs }) => untilMs === endsMs)
    .map(({ device, words }) => [device, words]);
  // Whose request reaches the leader first depends on who leads.
  expect(['1,Confirmed,2,Taken by Bo', '1,Taken by Cleo,2,Confirmed']).toContain(last.sort().join());
});

test(
  'a cancelled place can be booked by another device, which is not a double booking',
  { tags: 'rest' },
  () => {
    const { bookings, verdicts, endsMs } = played(
      { atMs: 5000, type: 'book', device: 1, place },
      { atMs: 7000, type: 'cancel', device: 1, place },
      { atMs: 9000, type: 'book', device: 2, place },
    );
    expect(bookings.find(({ state, untilMs }) => state === 'confirmed' && untilMs === endsMs)!.device).toBe(
      2,
    );
    expect(verdicts.at(-1)!.words).toBe('One owner at every moment.');
  },
);

test(
  'a crashed device restarts with its vote, its log and its text; a wiped one is a new device',
  { tags: 'rest' },
  () => {
    const kill = { atMs: 6000, type: 'kill', device: 1 } as const;
    const start = { atMs: 8000, type: 'start', device: 1 } as const;
    const killed = played(
      { atMs: 5000, type: 'write', device: 1, at: 0, remove: 0, insert: 'Please: ' },
      kill,
      start,
    );
    expect(knownAt(killed, 1, 7000).isUp).toBe(false);
    expect(knownAt(killed, 1)).toMatchObject({ isUp: true, text: 'Please: Bring bread.', voters: [0, 1, 2] });
    expect(knownAt(killed, 0).reachable).toBe(3);

    const wiped = played({ atMs: 6000, type: 'wipe', device: 1 });
    expect(knownAt(wiped, 1)).toMatchObject({ role: 'learner', text: 'Bring bread.' });
    expect(knownAt(wiped, 0).reachable).toBe(2);
  },
);

test('a link is cut one way alone, and what is sent on it then is lost', { tags: 'rest' }, () => {
  const { messages, links } = played({
    atMs: 5000,
    type: 'link',
    from: 0,
    to: 1,
    state: 'cut',
    bothWays: false,
  });
  const sent = (from: number, to: number) =>
    messages.filter(message => message.from === from && message.to === to && message.sentMs > 5000);
  expect(sent(0, 1).every(({ isLost }) => isLost)).toBe(true);
  expect(sent(1, 0).some(({ arrivedMs }) => arrivedMs !== undefined)).toBe(true);
  expect(links.filter(({ state }) => state === 'cut')).toEqual([
    { from: 0, to: 1, atMs: 5000, state: 'cut' },
  ]);
});

test('a held link loses nothing, and a lossy one only what it drops', { tags: 'rest' }, () => {
  const link = { atMs: 5000, type: 'link', from: 0, bothWays: false } as const;
  const steps = [
    { ...link, to: 1, state: 'held' },
    { ...link, to: 2, state: 'lossy' },
  ] as const;
  const { recording, misdrawn } = playWatched({ ...three, steps, forMs: 9000 });
  expect(misdrawn).toEqual([]);
  const lost = recording.messages.filter(({ isLost }) => isLost);
  expect(new Set(lost.map(({ from, to }) => `${from} to ${to}`))).toEqual(new Set(['0 to 2']));
});

test('nobody writes into the middle of a character, or behind the end', { tags: 'rest' }, () => {
  const text = 'a😀b';
  const write = { type: 'write', device: 0, insert: '-' } as const;
  const steps = [
    { ...write, atMs: 5000, at: 2, remove: 0 },
    { ...write, atMs: 5100, at: 99, remove: 99 },
    { ...write, atMs: 5200, at: 0, remove: 3 },
  ];
  const { knowledge } = play({ ...three, rules: { ...three.rules, lastWriterWins: true }, text, steps });
  expect(knowledge.at(-1)).toMatchObject({ text: '-😀b-', lastWritten: '-😀b-' });
});

test('after healing, all reconnect and read the same', { tags: 'rest' }, () => {
  const recording = played(
    { atMs: 4000, type: 'part', groups: [[0], [1], [2]] },
    { atMs: 5000, type: 'write', device: 0, at: 0, remove: 0, insert: 'Cheese. ' },
    { atMs: 5000, type: 'write', device: 2, at: 12, remove: 0, insert: ' And wine.' },
    { atMs: 6000, type: 'kill', device: 1 },
    { atMs: 7000, type: 'heal' },
  );
  for (const device of [0, 1, 2])
    expect(knownAt(recording, device)).toMatchObject({
      text: 'Cheese. Bring bread. And wine.',
      reachable: 3,
    });
  expect(recording.faults.map(({ words, untilMs }) => [words, untilMs])).toEqual([
    ['Ana | Bo | Cleo', 7000],
    ['Bo’s process has crashed', 7000],
  ]);
});
