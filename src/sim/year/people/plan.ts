/** The second act of a year: what happens to people who have several devices and spaces. */
import { SeededRandom } from '../../../base/random.ts';
import { pick } from '../steps.ts';

export const episodes = [
  'newDevice',
  'newCode',
  'newSpace',
  'openForWeeks',
  'wipe',
  'theft',
  'lossWhileLocking',
] as const;
const episodesPerYear = 4;

export interface Episode {
  readonly kind: (typeof episodes)[number];
  /** Decides the details, so that they stay the same when other episodes are left out. */
  readonly seed: number;
}

export interface PeoplePlan {
  readonly seed: string;
  readonly steps: readonly Episode[];
}

export function planPeople(seed: string): PeoplePlan {
  const random = new SeededRandom(seed).split('people');
  const next = (): Episode => ({ kind: pick(random, episodes), seed: random.below(2 ** 30) });
  return { seed, steps: Array.from({ length: episodesPerYear }, next) };
}
