import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { share } from '../../../scripts/commit.mjs';
import { Timeline } from '../../recording/diagram/timeline.ts';
import type { Action, Settings, Step } from '../../recording/experiment.ts';
import { linkTo, openLink } from '../../recording/link.ts';
import { ask } from '../experiments/ask.ts';
import { fallsIn } from '../experiments/pictures.testing.ts';
import { story } from '../experiments/raft-playground.ts';
import { changed, underRules } from '../story.ts';
import { playAny } from '../world/play-any.ts';

function experimentOf(settings: Settings, add: readonly Step[], forMs: number) {
  const experiment = changed(story.experiment, { settings, add, forMs });
  return underRules(experiment, experiment.rules, story);
}

test('a spare server is added, gets the log, and counts for the majority', () => {
  const steps: Step[] = [
    ask(100, 0, 'time out'),
    ask(1500, 0, 'add S4'),
    ask(1550, 0, 'remove S2'),
    ask(3000, 3, 'write x'),
    {
      atMs: 4500,
      type: 'part',
      groups: [
        [0, 1],
        [2, 3],
      ],
    },
    ask(4600, 0, 'write y'),
  ];
  const recording = playAny(experimentOf({ nodes: 3, spares: 1 }, steps, 6000));
  const answers = new Map(recording.bookings.map(({ place, words }) => [place, words]));
  expect(Object.fromEntries(answers)).toMatchObject({
    'remove S2': 'an earlier entry must commit first',
    'write x': 'committed at #4',
    'write y': 'waiting…',
  });
  expect(new Timeline(recording).knowledge(3, 4400)?.entries.map(entry => entry?.words)).toEqual([
    'no-op',
    '+S4',
    'x',
  ]);
});

test('a server becomes a candidate exactly when the timer that is shown runs out', () => {
  const recording = playAny(experimentOf({}, [{ atMs: 3000, type: 'kill', device: 0 }], 8000));
  const timeline = new Timeline(recording);
  const candidacies = recording.knots.filter(({ kind }) => kind === 'asks-for-votes');
  expect(candidacies.length).toBeGreaterThan(1);
  for (const { device, atMs } of candidacies)
    expect(timeline.knowledge(device, atMs - 0.01)?.own?.timer?.untilMs).toBe(atMs);
});

const device = fc.nat(8);
const requests = [
  'time out',
  'write x',
  ...[1, 2, 3, 4, 5, 6, 7].flatMap(n => [`add S${n}`, `remove S${n}`]),
];
const actions: fc.Arbitrary<readonly Action[]> = fc.oneof(
  fc.record({ type: fc.constantFrom('kill', 'start', 'freeze', 'thaw', 'wipe'), device }).map(one => [one]),
  fc.constant([{ type: 'heal' as const }]),
  fc.array(fc.nat(2), { minLength: 9, maxLength: 9 }).map(sides => [
    {
      type: 'part' as const,
      groups: [0, 1, 2].map(side => sides.flatMap((of, at) => (of === side ? at : []))),
    },
  ]),
  fc
    .record({ type: fc.constant('ask' as const), device, request: fc.constantFrom('time out', 'write y') })
    .map(one => [one]),
  // At every server, so that the leader is among them.
  {
    weight: 2,
    arbitrary: fc
      .constantFrom(...requests)
      .map(request => Array.from({ length: 9 }, (_, at) => ask(0, at, request))),
  },
);
const plays = fc.tuple(
  fc.record(
    Object.fromEntries(story.controls!.map(({ setting, options }) => [setting, fc.constantFrom(...options)])),
  ),
  fc.array(fc.tuple(fc.integer({ min: 0, max: 14_000 }), actions), { minLength: 8, maxLength: 25 }),
);

test(
  'under any settings and steps Raft is safe, no monotonic value decreases, and the link reproduces the run',
  { tags: 'rest' },
  async () => {
    await fc.assert(
      fc.property(plays, ([settings, timed]) => {
        const steps = timed.flatMap(([atMs, all]) => all.map(action => ({ ...action, atMs })));
        const experiment = experimentOf(settings, steps, 16_000);
        const recording = playAny(experiment);
        expect(recording.verdicts.filter(({ holds }) => !holds)).toEqual([]);
        expect(fallsIn(recording)).toEqual([]);
        expect(openLink(linkTo({ experiment, atMs: 0, hash: recording.hash }))).toMatchObject({ experiment });
      }),
      { numRuns: share(20) },
    );
  },
);
