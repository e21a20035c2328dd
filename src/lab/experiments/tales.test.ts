import { expect, test } from 'vitest';
import type { Step } from '../../experiment/experiment.ts';
import { isPlayedAlike, linkTo, openLink } from '../../experiment/link.ts';
import { play } from '../world/play.ts';
import { readExperiment } from '../../experiment/read-experiment.ts';
import { playTale, otherwise, taleHashes, taleOf } from './tales.testing.ts';
import { endsReading, ownersBy } from './promised.ts';
import { tales } from './tales.ts';

test('each tale has a hash of its own, and an experiment that the Worker takes', () => {
  expect(taleHashes.map(([id]) => id)).toEqual(tales.map(({ id }) => id));
  for (const { experiment } of tales)
    expect(readExperiment(JSON.parse(JSON.stringify(experiment)))).toEqual({ ok: true, experiment });
});

test.each(taleHashes)('%s is played as it was, and keeps what it promises', (id, hash) => {
  const recording = playTale(id);
  const kept = taleOf(id).mustHappen.map(({ words, isSo }) => [words, isSo(recording)]);
  expect(kept).toEqual(taleOf(id).mustHappen.map(({ words }) => [words, true]));
  expect(recording.hash).toBe(hash);
});

test.each(tales.map(tale => [tale.id, tale]))(
  '%s has one right answer, and opens after what it tells before',
  (_, tale) => {
    expect(tale.answers.filter(({ isRight }) => isRight)).toHaveLength(1);
    expect(tale.experiment.tale).toBe(tale.id);
    expect(tale.opensAtMs).toBeGreaterThan(tale.experiment.steps[0]!.atMs);
  },
);

test('a visitor who opens a link is told where today’s code plays it otherwise', () => {
  const { hash, experiment } = playTale('one-sentence');
  const opened = openLink(linkTo({ experiment, atMs: 7000, hash }));
  if (opened.type !== 'moment') throw new Error(opened.type);
  expect(isPlayedAlike(opened, play(opened.experiment))).toBe(true);
  expect(isPlayedAlike(opened, play({ ...opened.experiment, seed: 'another' }))).toBe(false);
});

// ── What they invite to try ─────────────────────────────────────────────────────────────────────────────────

const place = '10 o’clock';
const booked = [
  { atMs: 6300, type: 'book', device: 0, place },
  { atMs: 6600, type: 'book', device: 2, place },
] as const;
const readAtTheEnd = ({ bookings, endsMs }: ReturnType<typeof playTale>) =>
  bookings.flatMap(({ device, state, untilMs }) => (untilMs === endsMs ? [[device, state]] : []));

test('with Cleo on her side Ana has the boat, who asked first', () => {
  const parted = {
    atMs: 6200,
    type: 'part',
    groups: [
      [0, 1, 2],
      [3, 4],
    ],
  } as const;
  expect(readAtTheEnd(otherwise('ten-o-clock', 6200, parted, ...booked))).toEqual([
    [0, 'confirmed'],
    [2, 'refused'],
  ]);
});

test('without Eli neither side has three, and both wait', () => {
  const closed = { atMs: 6200, type: 'kill', device: 4 } as const;
  expect(readAtTheEnd(otherwise('ten-o-clock', 6200, closed, ...booked))).toEqual([
    [0, 'wished'],
    [2, 'wished'],
  ]);
});

test('with Ana’s clock a minute ahead Bo’s words are lost, though he wrote last', () => {
  const [, , ...after] = taleOf('one-sentence').experiment.steps;
  const ahead = { atMs: 4500, type: 'clock', device: 0, byMs: 60_000 } as const;
  const steps = taleOf('one-sentence').experiment.steps.slice(1, 2);
  const { verdicts, knowledge } = otherwise('one-sentence', 4500, ahead, ...steps, ...after);
  expect(verdicts.at(-1)!.words).toContain('lost what Bo wrote');
  expect(knowledge.at(-1)!.lastWritten).toBe('We meet at ten. Bring bread.');
});

test('where phi decides nobody is suspected who is there, and one who is gone a little later', () => {
  const [first] = taleOf('slow-is-not-dead').tryNext;
  const { knots, verdicts } = playTale('slow-is-not-dead', { rules: first!.rules! });
  const suspected = knots.filter(({ kind }) => kind === 'suspects');
  expect(suspected[0]!.atMs).toBeGreaterThan(15_000);
  expect(verdicts).toHaveLength(1);
});

test('of nine, five on one side have the boat, and four have not', () => {
  const parted = {
    atMs: 6200,
    type: 'part',
    groups: [
      [0, 1, 2, 3, 4],
      [5, 6, 7, 8],
    ],
  } as const;
  const [first, ...planned] = taleOf('three-times-three').experiment.steps;
  const played = playTale('three-times-three', { steps: [first!, parted, ...planned], forMs: 12_000 });
  expect(ownersBy(12_000)(played)).toEqual([0]);
});

test('with her clock set right Ana’s question gives way to what Cleo wrote last', () => {
  const right: Step = { atMs: 4700, type: 'clock', device: 0, byMs: -60_000 };
  const steps = taleOf('clock-cannot-decide').experiment.steps.flatMap((step): readonly Step[] =>
    step.type === 'part' ? [step, right] : [step],
  );
  expect(new Set(endsReading(playTale('clock-cannot-decide', { steps }), 'lastWritten'))).toEqual(
    new Set(['I come later. ']),
  );
});

test('without tokens who slept writes over what another wrote, and the verdict says so', () => {
  const [first] = taleOf('holder-slept').tryNext;
  const played = playTale('holder-slept', { rules: first!.rules! });
  expect(new Set(endsReading(played, 'text'))).toEqual(new Set(['Calm sea.']));
  expect(played.verdicts.at(-1)).toMatchObject({
    holds: false,
    words: 'What Bo wrote is gone. Ana wrote over it after the time was up.',
  });
});

test('who wakes up while the lock is still theirs writes', () => {
  const thaw = { atMs: 7000, type: 'thaw', device: 0 } as const;
  const { knowledge, knots } = otherwise('holder-slept', 7000, thaw);
  expect(knowledge.at(-1)!.text).toBe('Calm sea.');
  expect(knots.filter(({ kind }) => kind === 'refusal')).toEqual([]);
});

test('where one has lied, two have the boat for good: neither log gives way', () => {
  const { steps } = taleOf('four-failures').experiment;
  const healed = [...steps, { atMs: 23_000, type: 'heal' } as const];
  const recording = playTale('four-failures', { steps: healed, forMs: 28_000 });
  const { bookings, endsMs, messages, verdicts } = recording;
  const owners = bookings.filter(
    ({ place: day, state, untilMs }) => day === 'Thursday' && state === 'confirmed' && untilMs === endsMs,
  );
  expect(owners.map(({ device }) => device).sort()).toEqual([0, 2]);
  expect(verdicts.at(-1)!.words).toMatch(/^\w+ now follows \w+, and has decided another entry \d+\./);
  // Who leads goes on trying, and no faster than their heart beats.
  const refused = messages.filter(({ words, sentMs }) => words.startsWith('refused') && sentMs > 25_000);
  expect(refused.length).toBeLessThan(3 * 4 * 4);
});

test.each(taleOf('eight-beliefs').tryNext.map(({ words, rules }) => [words.split('*')[1], rules!] as const))(
  'a visitor who believed “%s” ends with one page and one owner',
  { tags: 'slow' },
  (_, rules) => {
    const recording = playTale('eight-beliefs', { rules });
    const kept = taleOf('eight-beliefs').mustHappen.map(({ words, isSo }) => [words, isSo(recording)]);
    expect(kept).toEqual(taleOf('eight-beliefs').mustHappen.map(({ words }) => [words, true]));
  },
);
