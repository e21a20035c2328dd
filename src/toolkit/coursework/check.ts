/** Checks a node: runs seeds until one fails, shrinks that one, and records it. */
import { isInconclusive, type RunFailure } from './failure.ts';
import type { Options } from './options.ts';
import { drawPlan, shrinkPlan, type Plan } from './plan.ts';
import { runInRealTime } from './real-time.ts';
import type { Outcome } from './trial.ts';
import type { VirtualRunner } from './virtual/runner.ts';

/** Shrinking is bounded by work and not by time, so that its result is the same on every machine. */
const shrinkRunsMax = 200;
const shrinkEventsMax = 1_000_000;

export interface Result {
  /** One for each seed that ran, before shrinking. */
  readonly outcomes: readonly Outcome[];
  /** The failing run, or the last one. */
  readonly run: Outcome['run'];
  readonly shrunk?: { readonly from: Plan; readonly to: Plan };
}

/** With few enough requests, a correct node seems unavailable too. A flood needs its load. */
const isShrinkable = (failure: RunFailure): boolean =>
  !isInconclusive(failure) && failure.kind !== 'unavailable' && failure.kind !== 'flood';

export async function check(
  { program, settings, seed, seeds, out, prints }: Options,
  runner: VirtualRunner,
): Promise<Result> {
  const outcomes: Outcome[] = [];
  for (;;) {
    const plan = drawPlan(settings, seed + outcomes.length);
    const isLast = outcomes.length + 1 === seeds;
    if (program.type === 'command') {
      const { run, ...figures } = await runInRealTime(program, plan);
      outcomes.push({ ...figures, run: { ...run, messages: [], logs: [] } });
      if (run.failure !== null || isLast) return { outcomes, run };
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
    if (failure === null || failure.kind === 'endless-loop') return { outcomes, run: outcome.run };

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
    if (run.failure === null) return { outcomes, run: { ...outcome.run, isTruncated: true } };
    return { outcomes, run, ...(least !== plan && { shrunk: { from: plan, to: least } }) };
  }
}
