import { expect, test } from 'vitest';
import type { Settings } from '../../recording/experiment.ts';
import { changed, scenesOf, type Story } from '../story.ts';
import { playAny } from '../world/play-any.ts';
import { fallsIn } from './pictures.testing.ts';
import { stories } from './stories.ts';
import { playStory } from './stories.testing.ts';

// stories.test.ts checks each story's scenes and variants, and raft-cluster.test.ts the playground's settings.

const settingsOf = ({ controls = [] }: Story): readonly Settings[] =>
  controls
    .reduce<Settings[]>(
      (all, { setting, options }) =>
        all.flatMap(one => options.map(option => ({ ...one, [setting]: option }))),
      [{}],
    )
    .filter(one =>
      controls.every(({ setting, atMost }) => atMost === undefined || one[setting]! <= one[atMost]!),
    );

test.for(stories.filter(({ controls, devicesOf }) => controls !== undefined && devicesOf === undefined))(
  'in $id no monotonic value decreases, in any scene under any settings',
  { tags: 'slow' },
  story => {
    for (const change of new Set(scenesOf(story).map(scene => scene.change)))
      for (const settings of settingsOf(story)) {
        const recording = playAny(changed(changed(story.experiment, change), { settings }));
        expect(fallsIn(recording, story.view), JSON.stringify(settings)).toEqual([]);
      }
  },
);

test('the monotonicity check notices a commit index that falls without a crash', () => {
  const recording = playStory('log-repair');
  const last = recording.knowledge.at(-1)!;
  const knowledge = [...recording.knowledge, { ...last, committed: 1 }];
  expect(fallsIn({ ...recording, knowledge })).toEqual([expect.stringMatching(/^commit index falls to 1/)]);
});
