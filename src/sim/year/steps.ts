/**
 * Runs and shrinks the scenarios whose plan is a list of steps. Any sublist of such a plan is a valid plan
 * too.
 */
import type { Random } from '../../base/ports.ts';
import type { Outcome } from '../checker.ts';
import type { AsyncScenario, Shrunk } from '../scenario.ts';
import { violationIn } from './violation.ts';
import type { VirtualWorld } from './world.ts';

export interface Story extends Outcome {
  /** A sentence for each step that has begun. */
  readonly story: readonly string[];
  readonly devices: number;
}

interface Steps {
  readonly steps: readonly unknown[];
}

const runsMax = 300;

export const pick = <Item>(random: Random, items: readonly Item[]): Item =>
  items[random.below(items.length)] as Item;

/** Each key as often as its weight says, for `pick`. */
export const weighted = <Kind extends string>(weights: Record<Kind, number>): Kind[] =>
  (Object.keys(weights) as Kind[]).flatMap(kind => Array<Kind>(weights[kind]).fill(kind));

/** Runs an act (a sub-scenario), which fills in `counts` and `story`. */
export async function storyOf(
  world: VirtualWorld,
  facts: Pick<Story, 'seed' | 'devices'>,
  { counts, story }: Pick<Story, 'counts' | 'story'>,
  run: () => Promise<void>,
): Promise<Story> {
  const violation = await violationIn(world, run);
  return { ...facts, violation, atMs: world.nowMs, counts, hash: String(world.events), story };
}

/** `run` of a scenario that traces its story. */
export function traced<Plan>(
  planOf: (seed: string) => Plan,
  run: (plan: Plan) => Promise<Story>,
): AsyncScenario['run'] {
  return async (seed, _minutes, trace) => {
    const outcome = await run(planOf(seed));
    for (const line of outcome.story) trace?.(line);
    return outcome;
  };
}

/** `run` and `shrink` of a scenario. */
export function inSteps<Plan extends Steps>(
  planOf: (seed: string) => Plan,
  run: (plan: Plan) => Promise<Story>,
): Required<Pick<AsyncScenario, 'run' | 'shrink'>> {
  return { run: traced(planOf, run), shrink: seed => shrink(planOf(seed), run) };
}

/** Leaves out steps in halves, quarters and so on, as long as the same invariant breaks (ddmin). */
async function shrink<Plan extends Steps>(
  plan: Plan,
  run: (plan: Plan) => Promise<Story>,
): Promise<Shrunk | undefined> {
  const first = await run(plan);
  if (first.violation === undefined) return undefined;
  const { invariant } = first.violation;
  let { steps } = plan;
  let least = first;
  let played = 0;
  for (let size = steps.length >> 1; size > 0; size >>= 1)
    for (let to = steps.length; to > 0 && played++ < runsMax; to -= size) {
      const fewer = [...steps.slice(0, Math.max(0, to - size)), ...steps.slice(to)];
      const outcome = await run({ ...plan, steps: fewer });
      if (outcome.violation?.invariant !== invariant) continue;
      steps = fewer;
      least = outcome;
    }
  return {
    invariant,
    message: least.violation?.message ?? '',
    played,
    faults: [plan.steps.length, steps.length],
    nodes: [first.devices, least.devices],
    safetyMs: [first.atMs, Math.round(least.atMs)],
    test: least.story.join('\n'),
  };
}
