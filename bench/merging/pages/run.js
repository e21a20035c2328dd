import '../../../src/ui/tokens.css';
import { openPeerloom } from '../../../src/app/testing/merging/peerloom.ts';
import { runStory } from '../../../src/app/testing/merging/run-story.ts';
import { describeStory, storyKinds } from '../../../src/app/testing/merging/stories.ts';
import { openProseMirror } from '../prosemirror.ts';

const engines = { peerloom: openPeerloom, prosemirror: openProseMirror };

globalThis.runSeed = async (engine, kind, seed) => {
  const story = storyKinds[kind](seed);
  return { story: describeStory(story), ...(await runStory(engines[engine], story)) };
};
