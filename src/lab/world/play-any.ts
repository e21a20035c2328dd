/** Runs any experiment, for the build and tests, where it does not matter how much code is loaded. */
import type { Experiment } from '../../recording/experiment.ts';
import type { Recording } from '../../recording/recording.ts';
import { playGroup } from './engines/play.ts';
import { playProtocol } from './play-protocol.ts';
import { play } from './play.ts';
import { protocols } from './protocols.ts';

export function playAny(experiment: Experiment): Recording {
  const { group, protocol } = experiment.rules;
  if (protocol === undefined) return group === undefined ? play(experiment) : playGroup(experiment);
  const found = protocols[protocol.name];
  if (found === undefined) throw new Error(`there is no protocol "${protocol.name}"`);
  return playProtocol(experiment, found);
}
