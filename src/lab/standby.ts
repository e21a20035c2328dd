/**
 * A standby world that is advanced to the moment shown, so that a visitor's step there need not be run from
 * the beginning. It advances in small slices, between which the Worker receives requests.
 */
import type { Experiment } from '../recording/experiment.ts';
import type { Recording } from '../recording/recording.ts';
import { Playing } from './world/play.ts';

/** The real time that a slice takes. */
const pieceMs = 8;

export class Standby {
  #playing: Playing | undefined;
  #next: ReturnType<typeof setTimeout> | undefined;

  /** Starts advancing to `atMs` of `experiment`. */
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
        // Nobody has asked for this run yet. The request that does will get the error.
        this.#playing = undefined;
      }
    });
  }

  play(experiment: Experiment): Recording {
    clearTimeout(this.#next);
    const playing = this.#beginningOf(experiment, Infinity) ?? new Playing(experiment);
    // It is used up, or broken if it throws.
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
