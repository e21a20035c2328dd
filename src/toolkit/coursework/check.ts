/** Checks a node: runs seeds until one fails, shrinks that one, and records it. */
import { isInconclusive, type RunFailure } from './failure.ts';
import type { Options } from './options.ts';
import { drawPlans, shrinkPlan, type Plan } from './plan.ts';
import { runInRealTime } from './real-time.ts';
import type { Outcome } from './trial.ts';
import type { VirtualRunner } from './virtual/runner.ts';

/** Shrinking is bounded by work and not by time, so that its result is the same on every machine. */
const shrinkRunsMax = 200;
const shrinkEventsMax = 1_000_000;

export interface Result {
  /** One for each schedule that ran, before shrinking. */
  readonly outcomes: readonly Outcome[];
  /** How many seeds ran. */
  readonly seeds: number;
  /** The failing run, or the last one. */
  readonly run: Outcome['run'];
  readonly shrunk?: { readonly from: Plan; readonly to: Plan };
}

/** With few enough requests, a correct node seems unavailable too. A flood needs its load. */
const isShrinkable = (failure: RunFailure): boolean =>
  !isInconclusive(failure) && failure.kind !== 'unavailable' && failure.kind !== 'flood';

function* plansOf({ settings, seed, seeds, mildSeeds }: Options) {
  for (let count = 1; count <= seeds; count++) {
    const [harsh, drawn] = drawPlans(settings, seed + count - 1);
    const mild = count <= mildSeeds ? drawn : undefined;
    yield { plan: harsh, seeds: count, isLast: count === seeds && mild === undefined };
    if (mild !== undefined) yield { plan: mild, seeds: count, isLast: count === seeds };
  }
}

export async function check(options: Options, runner: VirtualRunner): Promise<Result> {
  const { program, out, prints } = options;
  const outcomes: Outcome[] = [];
  for (const { plan, seeds, isLast } of plansOf(options)) {
    if (program.type === 'command') {
      const { run, ...figures } = await runInRealTime(program, plan);
      outcomes.push({ ...figures, run: { ...run, messages: [], logs: [] } });
      if (run.failure !== null || isLast) return { outcomes, seeds, run };
      continue;
    }
    const outcome = await runner.run(
      program.file,
      plan,
      isLast && (out !== undefined || Object.values(prints).includes(true)),
    );
    outcomes.push(outcome);
    const { failure } = outcome.run;
    if (failure === null && !isLast) continue;
    // An endless loop is recorded already, and each further run would cost a timeout.
    if (failure === null || failure.kind === 'endless-loop') return { outcomes, seeds, run: outcome.run };

    let runs = isShrinkable(failure) ? shrinkRunsMax : 0;
    let events = shrinkEventsMax;
    const least = await shrinkPlan(plan, async candidate => {
      if (runs-- <= 0 || events <= 0) return false;
      const { run, counts } = await runner.run(program.file, candidate);
      events -= run.failure?.kind === 'endless-loop' ? Infinity : counts.events;
      return run.failure?.kind === failure.kind;
    });
    const { run } = await runner.run(program.file, least, true);
    // A node that has found a source of nondeterminism must not pass by its second attempt.
    if (run.failure === null) return { outcomes, seeds, run: { ...outcome.run, isTruncated: true } };
    return { outcomes, seeds, run, ...(least !== plan && { shrunk: { from: plan, to: least } }) };
  }
  throw new Error('A check needs at least one seed.');
}
