import { expect, test } from 'vitest';
import { playStory, storyHashes } from '../experiments/stories.testing.ts';

test.each(storyHashes)('%s is played in Chromium as in Node', (id, hash) => {
  expect(playStory(id).hash).toBe(hash);
});
