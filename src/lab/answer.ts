/**
 * The message handler of a Lab Worker: runs what the page asks for, so that the page keeps drawing meanwhile.
 */
import type { Experiment } from '../recording/experiment.ts';
import { readExperiment } from '../recording/read-experiment.ts';
import type { PlayAnswer, PlayRequest, Recording, StandRequest } from '../recording/recording.ts';
import { errorMessage } from '../base/errors.ts';

export interface Player {
  play(experiment: Experiment): Recording;
  /** The visitor is viewing this moment, and may act there. */
  stand?(experiment: Experiment, atMs: number): void;
}

function answerTo({ id, experiment }: PlayRequest, player: Player): PlayAnswer {
  const read = readExperiment(experiment);
  if (!read.ok) return { id, type: 'failed', reason: read.reason };
  try {
    return { id, type: 'played', recording: player.play(read.experiment) };
  } catch (error) {
    // An assertion of the cores: a visitor's steps may have found a bug of ours.
    return { id, type: 'failed', reason: errorMessage(error) };
  }
}

export function answerWith(player: Player): void {
  addEventListener('message', ({ data }: MessageEvent<PlayRequest | StandRequest>) => {
    if ('id' in data) postMessage(answerTo(data, player));
    else {
      const read = readExperiment(data.experiment);
      if (read.ok) player.stand?.(read.experiment, data.standAtMs);
    }
  });
}
