/**
 * The runs of the shipped experiments that every JavaScript engine must reproduce. The hashes change when the
 * code that they run behaves differently.
 */
import type { Experiment, Step } from '../../recording/experiment.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Story } from '../story.ts';
import { playAny } from '../world/play-any.ts';
import { stories } from './stories.ts';

export const storyHashes = stories.map(({ id, hash }) => [id, hash] as const);

export function storyOf(id: string): Story {
  const story = stories.find(one => one.id === id);
  if (story === undefined) throw new Error(`there is no story ${id}`);
  return story;
}

export const playStory = (id: string, change: Partial<Experiment> = {}): Recording =>
  playAny({ ...storyOf(id).experiment, ...change });

/** As "Branch from here" does it: the steps planned after that moment are dropped. */
export function branched(id: string, fromMs: number, ...steps: readonly Step[]): Recording {
  const before = storyOf(id).experiment.steps.filter(({ atMs }) => atMs <= fromMs);
  return playStory(id, { steps: [...before, ...steps] });
}
