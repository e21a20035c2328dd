/** What a seed of the scenario `packs` decides. */
import { SeededRandom } from '../../base/random.ts';
import { pick } from '../year/steps.ts';

/** How often each is picked, relative to the others. */
const always = { type: 10, reload: 2, leave: 1, invite: 1 };
/** A seed has about half of these. */
const sometimes = {
  crash: 1,
  cutPower: 3,
  rot: 4,
  fillDisk: 1,
  partition: 2,
  copyProfile: 1,
  secondTab: 1,
  forge: 3,
  compact: 2,
  lock: 1,
  backUp: 1,
};
export const features = Object.keys(sometimes);
const stepCount = 40;

export interface Step {
  readonly kind: keyof typeof always | keyof typeof sometimes;
  /** Picks a tab, modulo their number. */
  readonly who: number;
  readonly choice: number;
  readonly pauseMs: number;
}

export interface PacksPlan {
  readonly seed: string;
  readonly longLogBatches: number;
  readonly diskStallMs: number;
  readonly hasMailbox: boolean;
  readonly steps: readonly Step[];
}

export function planPacks(seed: string): PacksPlan {
  const random = new SeededRandom(seed).split('plan');
  const weights = [
    ...Object.entries(always),
    ...Object.entries(sometimes).filter(() => random.below(2) === 0),
  ];
  const kinds = weights.flatMap(([kind, weight]) => Array<Step['kind']>(weight).fill(kind as Step['kind']));
  return {
    seed,
    longLogBatches: pick(random, [4, 8, 16]),
    diskStallMs: pick(random, [10, 100, 400]),
    hasMailbox: random.below(3) === 0,
    steps: Array.from({ length: stepCount }, () => ({
      kind: pick(random, kinds),
      who: random.below(840),
      choice: random.below(1000),
      pauseMs: random.below(pick(random, [50, 1000, 3000, 8000])),
    })),
  };
}
