import { expect, test } from 'vitest';
import { playStory, storyHashes } from '../experiments/stories.testing.ts';

test.each(storyHashes)('%s runs in Chromium as in Node', { tags: 'rest' }, (id, hash) => {
  expect(playStory(id).hash).toBe(hash);
});
