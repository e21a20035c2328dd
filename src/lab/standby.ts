/**
 * A world that stands at the moment shown, so that what a visitor does there need not be played
 * from the beginning. It gets there in small pieces, between which the Worker hears what it is
 * asked.
 */
import type { Experiment } from '../recording/experiment.ts';
import type { Recording } from '../recording/recording.ts';
import { Playing } from './world/play.ts';

/** Real time that a piece takes. */
const pieceMs = 8;

export class Standby {
  #playing: Playing | undefined;
  #next: ReturnType<typeof setTimeout> | undefined;

  /** To be at `atMs` of `experiment`, soon. */
  stand(experiment: Experiment, atMs: number): void {
    this.#playing = this.#beginningOf(experiment, atMs) ?? new Playing(experiment);
    clearTimeout(this.#next);
    this.#goOn(this.#playing, atMs);
  }
  #goOn(playing: Playing, atMs: number): void {
    this.#next = setTimeout(() => {
      const untilMs = performance.now() + pieceMs;
      try {
        while (playing.goOn(atMs)) {
          if (performance.now() < untilMs) continue;
          this.#goOn(playing, atMs);
          return;
        }
      } catch {
        // Nobody has asked for it yet. The play that does is told why it breaks.
        this.#playing = undefined;
      }
    });
  }

  play(experiment: Experiment): Recording {
    clearTimeout(this.#next);
    const playing = this.#beginningOf(experiment, Infinity) ?? new Playing(experiment);
    // It is played out, or broken where it throws.
    this.#playing = undefined;
    return playing.finish(experiment);
  }

  #beginningOf(experiment: Experiment, atMs: number): Playing | undefined {
    const playing = this.#playing;
    return playing !== undefined && playing.nowMs <= atMs && playing.isBeginningOf(experiment)
      ? playing
      : undefined;
  }
}
