/** A short story whose result is known before it runs, unlike those of story.ts. */
import { assert } from '../../../base/assert.ts';
import type { SeededRandom } from '../../../base/random.ts';
import type { Drawn, Driver, Snapshot } from './driver.ts';

/** Each check returns its faults. */
export interface Scenario {
  readonly people: number;
  /** The page at the start. */
  readonly text: string;
  readonly description: string;
  run(driver: Driver): Promise<void>;
  checkStored(look: Snapshot): string[];
  checkDrawn(page: Drawn): string[];
}

export function oneOf<T>(random: SeededRandom, all: readonly T[]): T {
  const chosen = all[random.below(all.length)];
  assert(chosen !== undefined, 'there is something to choose from');
  return chosen;
}
