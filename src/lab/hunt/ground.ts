/** The starting point of a hunt for a planted bug. */
import type { Experiment } from '../../recording/experiment.ts';
import type { Bug } from './bugs.ts';

export const place = '10 o’clock';

/**
 * The empty experiment from which a hunt begins, by machine or by hand. Three devices are enough for most
 * bugs (the small scope hypothesis: Jackson 2006), and run five times as fast as five.
 */
export const ground: Experiment = {
  version: 1,
  seed: 'hunt',
  devices: ['Ana', 'Bo', 'Cleo'],
  rules: { voters: [0, 1, 2] },
  text: 'We bring bread and cheese.',
  places: [place],
  forMs: 20_000,
  steps: [],
};

/** Where this bug is hunted, with the bug planted. A bare protocol has longer, since a visitor takes each step. */
export function groundOf({ name: plant, protocol }: Pick<Bug, 'name' | 'protocol'>): Experiment {
  if (protocol === undefined) return { ...ground, rules: { ...ground.rules, plant } };
  return {
    ...ground,
    rules: { protocol: { name: protocol, settings: {} }, plant },
    text: '',
    places: [],
    forMs: 60_000,
  };
}
