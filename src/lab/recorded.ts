/**
 * Every tale played once: the build keeps what came of it for the first picture (lab.config.ts).
 */
import { tales } from './experiments/tales.ts';
import type { Recording } from '../experiment/recording.ts';
import { playAny } from './world/play-any.ts';

export const recorded = (): readonly (readonly [id: string, recording: Recording])[] =>
  tales.map(({ id, experiment }) => [id, playAny(experiment)]);
