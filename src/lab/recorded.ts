/** Runs every story once. The build lists them, and keeps each recording for the first picture (lab.config.ts). */
import type { Recording } from '../recording/recording.ts';
import { stories } from './experiments/stories.ts';
import type { Listing } from './story.ts';
import { playAny } from './world/play-any.ts';

export const recorded = (): readonly (readonly [Listing, Recording])[] =>
  stories.map(({ id, title, subtitle, module, terms, experiment }) => [
    { id, title, subtitle, module, terms },
    playAny(experiment),
  ]);
