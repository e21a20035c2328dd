import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { isPlayedAlike, linkTo, openLink } from '../../recording/link.ts';
import { readExperiment } from '../../recording/read-experiment.ts';
import { Timeline } from '../../recording/diagram/timeline.ts';
import { highlightedIn } from '../page/guide.ts';

import { changed, scenesOf } from '../story.ts';
import { playWatched } from '../world/deliveries.testing.ts';
import { playAny } from '../world/play-any.ts';
import { fallsIn, opaqueIn } from './pictures.testing.ts';
import { stories } from './stories.ts';
import { playStory, storyOf } from './stories.testing.ts';

const sceneWordsMax = 45;

describe.each(stories.map(story => [story.id, story] as const))('%s', (id, story) => {
  const { experiment } = story;
  const scenes = scenesOf(story);

  test(
    'runs as recorded, meets its stated expectations, and each scene has its diagram',
    { tags: 'rest' },
    () => {
      const { recording, misdrawn } = playWatched(experiment);
      expect.soft(misdrawn).toEqual([]);
      expect
        .soft(
          story.mustHappen.filter(({ isSo }) => !isSo(recording)).map(({ words }) => words),
          recording.verdicts.at(-1)?.words,
        )
        .toEqual([]);
      for (const [at, { atMs, highlight, change }] of scenes.entries()) {
        const timeline = new Timeline(
          change === undefined ? recording : playAny(changed(experiment, change)),
        );
        if (change !== undefined)
          expect.soft(fallsIn(timeline.recording, story.view), `scene ${at + 1}`).toEqual([]);
        expect.soft(atMs, `scene ${at + 1}`).toBeGreaterThanOrEqual(timeline.recording.beginsMs);
        expect.soft(atMs, `scene ${at + 1}`).toBeLessThanOrEqual(timeline.recording.endsMs);
        expect
          .soft(story.view?.panel?.(timeline, atMs) ?? timeline.blocks(atMs), `the panel of scene ${at + 1}`)
          .not.toEqual([]);
        if (highlight !== undefined)
          expect.soft(highlightedIn(story, at, timeline), `what scene ${at + 1} highlights`).not.toEqual([]);
      }
      expect.soft(fallsIn(recording, story.view)).toEqual([]);
      expect.soft(opaqueIn(recording)).toEqual([]);
      expect(recording.hash).toBe(story.hash);
    },
  );

  // A variant with a planted bug needs other code: scripts/plants/lab.test.mjs runs it.
  test.each(story.tries.filter(({ change }) => change.rules?.plant === undefined))(
    'Try it: $title',
    { tags: 'rest' },
    ({ change, expect: { words, isSo } }) => {
      const variant = changed(experiment, change);
      expect(readExperiment(variant).ok).toBe(true);
      const { recording, misdrawn } = playWatched(variant);
      expect(misdrawn).toEqual([]);
      expect(fallsIn(recording, story.view)).toEqual([]);
      expect(isSo(recording), `${words}; the last verdict is "${recording.verdicts.at(-1)?.words}"`).toBe(
        true,
      );
    },
  );

  test('is complete, and fits into a link', async () => {
    expect((await import(/* @vite-ignore */ `./${id}.ts`)).story).toBe(story);
    expect(experiment.story).toBe(id);
    expect(story.answers.filter(({ isRight }) => isRight)).toHaveLength(1);
    expect(scenes.filter(({ isKey }) => isKey)).toHaveLength(1);
    expect(scenes.map(({ text }) => text).filter(text => text.split(' ').length > sceneWordsMax)).toEqual([]);
    for (const list of [story.setup, story.explanation, story.tries, story.questions, story.mustHappen])
      expect(list).not.toEqual([]);
    expect(existsSync(story.concept.source), story.concept.source).toBe(true);
    expect(openLink(linkTo({ experiment, atMs: 1, hash: '0'.repeat(16) }))).toMatchObject({ experiment });
  });

  test('names each of its terms', () => {
    const told = [story.title, story.concept.called, ...scenes.map(({ text }) => text)]
      .join(' ')
      .replaceAll('*', '')
      .toLowerCase();
    expect(story.terms.filter(term => !told.includes(term.toLowerCase()))).toEqual([]);
  });
});

test('a visitor who opens a link is told where today’s code runs it differently', { tags: 'rest' }, () => {
  const { hash, experiment } = playStory('one-sentence');
  const opened = openLink(linkTo({ experiment, atMs: 7000, hash }));
  if (opened.type !== 'moment') throw new Error(opened.type);
  expect(isPlayedAlike(opened, playAny(opened.experiment))).toBe(true);
  expect(isPlayedAlike(opened, playAny({ ...opened.experiment, seed: 'another' }))).toBe(false);
});

test.each([1500, 2000, 2500, 3000, 3500, 4000])(
  'a timeout of %d ms has false alarms, or is slower than phi',
  timeoutMs => {
    const { verdicts } = playAny(
      changed(storyOf('slow-is-not-dead').experiment, { settings: { timeoutMs } }),
    );
    const [phi, fixed] = [
      ...verdicts.at(-1)!.words.matchAll(/(\d+) false alarms?, crash noticed after ([\d.]+)/g),
    ].map(([, alarms, seconds]) => [Number(alarms), Number(seconds)]);
    expect(phi![0]).toBe(0);
    expect(fixed![0]! > 0 || fixed![1]! > phi![1]!).toBe(true);
  },
);

test(
  'no network in the fallacies story is faster than the perfect one, and all begin with the same leader',
  { tags: 'slow' },
  () => {
    const { experiment, view } = storyOf('eight-beliefs');
    const [table] = view!.panel!(new Timeline(playAny(experiment)), 9000);
    if (table?.type !== 'comparison') throw new Error('there is no table');
    const runs = table.variants.map(({ change }) => playAny(changed(experiment, change)));
    expect(new Set(runs.map(({ knots }) => knots.find(({ kind }) => kind === 'leads')!.device)).size).toBe(1);
    const [perfect, ...others] = runs.map(run =>
      table.measure(run).map(cell => Number.parseFloat(cell as string)),
    );
    for (const column of [0, 1])
      for (const other of others) expect(other[column]).toBeGreaterThanOrEqual(perfect![column]!);
    // The story's question: the edit is slowest behind a photo.
    expect(others[2]![0]).toBe(Math.max(...others.map(([edit]) => edit!)));
  },
);

test('every device that has applied a booking shows its owner', { tags: 'slow' }, () => {
  for (const id of ['ten-o-clock', 'short-log']) {
    const timeline = new Timeline(playStory(id));
    const [place] = timeline.recording.experiment.places;
    const owners = [1, 2].map(
      device => timeline.knowledge(device, timeline.recording.endsMs)!.owners![place!],
    );
    expect(owners).toEqual(id === 'short-log' ? ['Ana', 'Ana'] : ['Cleo', 'Cleo']);
  }
});

test('a pre-vote is shown as one, in the old term', { tags: 'rest' }, () => {
  const { knowledge } = playStory('leader-goes-home', { rules: { voters: [0, 1, 2] }, seed: 'home 17' });
  const roles = knowledge
    .filter(({ device, atMs }) => device === 1 && atMs > 5000)
    .map(({ role, term }) => `${role} ${term}`);
  expect([...new Set(roles)]).toEqual(['follower 1', 'pre-candidate 1', 'candidate 2', 'leader 2']);
});

test(
  'the verdict names the refused token, and the Byzantine member that was caught',
  { tags: 'rest' },
  () => {
    expect(playStory('holder-slept').verdicts.at(-1)!.words).toMatch(
      /^Refused Ana’s write: token 9 is older than \d+/,
    );
    expect(new Timeline(playStory('one-lies')).verdict(7500)!.words).toContain(
      'Cleo holds two conflicting votes signed by Dov',
    );
  },
);

test('a protocol names a setting that it cannot take, and refuses a request that it does not know', () => {
  const { experiment } = storyOf('gossip');
  expect(() => playAny(changed(experiment, { settings: { fanout: 'many' } }))).toThrow(
    '"fanout" must be a number from 1 to 8',
  );
  const { bookings } = playAny(
    changed(storyOf('sets').experiment, { add: [{ atMs: 8000, type: 'ask', device: 0, request: 'juggle' }] }),
  );
  expect(bookings.at(-1)).toMatchObject({ state: 'refused', words: 'not possible' });
});
