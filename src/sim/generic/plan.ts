/** Everything that a seed decides about a generic world, as data. A `GroupPlan` is such a plan too. */
import { SeededRandom } from '../../base/random.ts';
import { pickFault, pickGroupPlan, type GroupFault, type GroupPlan } from '../consensus/plan.ts';

/** Of a consensus group's faults the world knows those in `FaultKind`, and ignores the others. */
export type Fault = GroupFault | { readonly atMs: number; readonly type: 'die'; readonly device: number };
export type FaultKind = 'crash' | 'die' | 'sleep' | 'cut' | 'slow-disk' | 'set-wall';

export interface Plan extends Pick<
  GroupPlan,
  | 'seed'
  | 'devices'
  | 'latencyMs'
  | 'loss'
  | 'duplicates'
  | 'late'
  | 'diskMs'
  | 'thinkMs'
  | 'rates'
  | 'safetyMs'
> {
  readonly faults: readonly Fault[];
}

/** No fault and no loss: for tests, benchmarks and the Lab, which bring their own. */
export function calmPlan(devices: number, changes: Partial<Plan> = {}): Plan {
  return {
    seed: '0',
    devices,
    latencyMs: [10, 10],
    loss: 0,
    duplicates: 0,
    late: 0,
    diskMs: [1, 1],
    thinkMs: 500,
    rates: [],
    safetyMs: 0,
    faults: [],
    ...changes,
  };
}

export interface PlanShape {
  readonly devices: number;
  /** Relative frequency of each kind. A seed leaves out some kinds and doubles others. */
  readonly faults?: Partial<Record<FaultKind, number>>;
  /** No more than this many `die` faults; 1 by default. */
  readonly deathsMax?: number;
}
const usualFaults = { crash: 8, sleep: 4, cut: 8, 'slow-disk': 2, 'set-wall': 1 };

/** The last 30 s of `minutes` are left for healing. For bounded delay, set `loss` and `late` to 0. */
export function generatePlan(seed: string, minutes: number, shape: PlanShape): Plan {
  const { devices, faults: weights = usualFaults, deathsMax = 1 } = shape;
  const { latencyMs, loss, duplicates, late, diskMs, thinkMs, safetyMs } = pickGroupPlan(seed, minutes);
  const random = new SeededRandom(`plan ${seed}`);
  const pick = (of: readonly number[]): number => of[random.below(of.length)] ?? 0;
  const rates = Array.from({ length: devices }, () => 1 + (random.below(9) - 4) / 1000);
  const kinds = (Object.entries(weights) as [FaultKind, number][]).flatMap(([kind, weight]) =>
    Array.from({ length: weight * pick([0, 1, 1, 2]) }, () => kind),
  );
  const everyMs = pick([1500, 3000, 6000, 15_000]);
  const faults: Fault[] = [];
  let deaths = 0;
  for (let atMs = 1000 + random.below(everyMs); atMs < safetyMs; atMs += 1 + random.below(2 * everyMs)) {
    const type = kinds[random.below(Math.max(1, kinds.length))];
    if (type === undefined) break;
    if (type !== 'die') faults.push(pickFault(random, [[type, 1]], atMs, devices));
    else if (deaths++ < deathsMax) faults.push({ atMs, type, device: random.below(devices) });
  }
  return { seed, devices, latencyMs, loss, duplicates, late, diskMs, thinkMs, rates, safetyMs, faults };
}
