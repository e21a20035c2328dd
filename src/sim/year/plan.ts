/** A year of a club as a list of steps. Any sublist is a plan too, which is what shrinking needs. */
import { SeededRandom } from '../../base/random.ts';

/** How often each is picked, relative to the others. */
const always = { write: 10, share: 6, leave: 8, away: 4, invite: 2 };
/** A seed has only some of these, so that a common fault does not hide a rare one (Groce et al., Swarm Testing). */
const sometimes = {
  remove: 1,
  renew: 1,
  switchMailbox: 1,
  crash: 2,
  offline: 1,
  fillDisk: 1,
  loseDevice: 1,
  hostDown: 1,
  hostFull: 1,
  hostLosesFolder: 1,
  scratchSpace: 1,
};

export type Feature = keyof typeof sometimes;
export const features = Object.keys(sometimes) as Feature[];

export interface Step {
  readonly kind: keyof typeof always | Feature;
  /** Picks a member, modulo their number. */
  readonly who: number;
  /** For `away`, days. */
  readonly choice: number;
  readonly pauseMs: number;
}

export interface YearPlan {
  readonly seed: string;
  readonly peopleMax: number;
  readonly steps: readonly Step[];
}

export function planYear(seed: string): YearPlan {
  const random = new SeededRandom(seed).split('plan');
  const weights = [
    ...Object.entries(always),
    ...Object.entries(sometimes).filter(() => random.below(2) === 0),
  ];
  const kinds = weights.flatMap(([kind, weight]) => Array<Step['kind']>(weight).fill(kind as Step['kind']));
  const steps: Step[] = [];
  for (let days = 0; days < 365;) {
    const kind = steps.length < 2 ? 'invite' : (kinds[random.below(kinds.length)] ?? 'write');
    const choice = kind === 'away' ? 1 + random.below(random.below(4) === 0 ? 150 : 14) : random.below(1000);
    if (kind === 'away') days += choice;
    steps.push({
      kind,
      choice,
      who: random.below(27_720),
      pauseMs: random.below([50, 1000, 5000, 30_000][random.below(4)] ?? 1),
    });
  }
  return { seed, peopleMax: 3 + random.below(10), steps };
}
