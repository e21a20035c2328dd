/** Plays any experiment, where it does not matter what is loaded: in the build and in tests. */
import type { Experiment } from '../../experiment/experiment.ts';
import type { Recording } from '../../experiment/recording.ts';
import { playGroup } from './engines/play.ts';
import { play } from './play.ts';

export const playAny = (experiment: Experiment): Recording =>
  experiment.rules.group === undefined ? play(experiment) : playGroup(experiment);
