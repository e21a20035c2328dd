/** A year of a club as a list of steps. Any sublist is a plan too, which is what shrinking needs. */
import { SeededRandom } from '../../base/random.ts';
import { longLogBatches } from '../../replica/history/history.ts';
import { pick } from './steps.ts';

/** How often each is picked, relative to the others. */
const always = { write: 6, share: 4, leave: 9, away: 7, invite: 2 };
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
  attach: 2,
  book: 5,
  cancel: 1,
  meet: 1,
  pair: 1,
  backUp: 1,
  restore: 1,
  takeOver: 3,
  replaceFounder: 1,
  removeSpace: 1,
  addDevice: 1,
  twoAdmins: 1,
  printCode: 1,
  recover: 1,
};

const erasing = { erase: 1, twoErase: 1 };

const stepsPerYear = 80;

export type Feature = keyof typeof sometimes;
export const features = Object.keys(sometimes) as Feature[];

export const pairOf = (a: string, b: string): string => [a, b].sort().join('+');
export const pairs = features.flatMap((a, at) => features.slice(at + 1).map(b => pairOf(a, b)));

export interface Step {
  readonly kind: keyof typeof always | keyof typeof erasing | 'slowLine' | 'slowLink' | Feature;
  /** Picks a member, modulo their number. */
  readonly who: number;
  /** For `away`, days. */
  readonly choice: number;
  readonly pauseMs: number;
}

interface YearSettings {
  /** A year has some hundred batches, so only a low value leads to packs. */
  readonly longLogBatches: number;
  readonly compacts: boolean;
  readonly erases: boolean;
  /** Members run merge repair. Off in recorded seeds, whose runs it would change. */
  readonly repairs?: boolean;
  readonly hasGuests?: boolean;
  readonly hasSlowLines?: boolean;
  readonly diskStallMs: number;
  /** How long an admin who erases takes to read the log. An old space takes seconds. */
  readonly loadMs: number;
}

export function settingsOf(seed: string): YearSettings {
  const choose = <Value>(name: keyof YearSettings, ...values: Value[]): Value =>
    pick(new SeededRandom(seed).split(name), values);
  return {
    longLogBatches: choose('longLogBatches', 8, 32, longLogBatches),
    compacts: choose('compacts', false, true),
    erases: choose('erases', false, true),
    hasGuests: choose('hasGuests', false, true),
    hasSlowLines: choose('hasSlowLines', false, true),
    diskStallMs: choose('diskStallMs', 10, 40, 150),
    loadMs: choose('loadMs', 20, 1000, 1500, 3000),
  };
}

export interface YearPlan extends YearSettings {
  readonly seed: string;
  readonly peopleMax: number;
  /** Beyond this many open tabs, the least recently used one closes. */
  readonly togetherMax: number;
  readonly steps: readonly Step[];
}

export function planYear(seed: string, settings = settingsOf(seed)): YearPlan {
  const random = new SeededRandom(seed).split('plan');
  const weights = [
    ...Object.entries(always),
    ...Object.entries(sometimes).filter(() => random.below(2) === 0),
    ...(settings.erases ? Object.entries(erasing) : []),
  ];
  const kinds = weights.flatMap(([kind, weight]) => Array<Step['kind']>(weight).fill(kind as Step['kind']));
  const peopleMax = 3 + random.below(10);
  const founding = random.below(10) === 0 ? peopleMax - 1 : 2;
  const steps: Step[] = [];
  let days = 0;
  while (steps.length < stepsPerYear) {
    const kind = steps.length < founding ? 'invite' : (kinds[random.below(kinds.length)] ?? 'write');
    const choice = kind === 'away' ? 1 + random.below(random.below(4) === 0 ? 150 : 14) : random.below(1000);
    if (kind === 'away') days += choice;
    steps.push({
      kind,
      choice,
      who: random.below(27_720),
      pauseMs: random.below([50, 50, 1000, 1000, 5000, 5000, 5000, 30_000][random.below(8)] ?? 1),
    });
  }
  // The absences add up to a year.
  const stretched = steps.map(step =>
    step.kind === 'away' ? { ...step, choice: Math.ceil((365 * step.choice) / days) } : step,
  );
  const trip = settings.hasSlowLines === true ? tripOf(seed, kinds) : [];
  return { ...settings, seed, peopleMax, togetherMax: 1 + random.below(4), steps: [...stretched, ...trip] };
}

/** The year ends with a trip: three members do some of the same `kinds` of steps on a slow connection. */
function tripOf(seed: string, kinds: readonly Step['kind'][]): Step[] {
  const random = new SeededRandom(seed).split('trip');
  const stepOf = (kind: Step['kind'], who: number): Step => ({
    kind,
    who,
    choice: random.below(1000),
    pauseMs: random.below(5000),
  });
  const active = kinds.filter(kind => kind !== 'away' && kind !== 'leave');
  const visits = Array.from({ length: 3 }, () => random.below(27_720)).flatMap(who => [
    stepOf('slowLine', who),
    stepOf(pick(random, active), who),
    stepOf(pick(random, active), who),
  ]);
  return [{ ...stepOf('away', 0), choice: 1 }, stepOf('slowLink', 0), ...visits];
}
