/**
 * Matches a stored saga with the steps that the program defines now, by their names.
 *
 * A step's idempotency key has its index in the saga's own list. So the steps that have begun keep their places
 * in that list, whatever is added to the program's or moved in it.
 */
import { hasEnded, type SagaRecord, type SagaShape } from './saga-state.ts';

type Step = SagaShape['steps'][number];

export interface MatchedSaga<Plan> {
  /** With `steps`. */
  readonly saga: SagaRecord;
  /** With those steps, in that order. One that is gone has only its name. */
  readonly plan: Plan;
  /** The name of a step that the saga needs and the program lacks. */
  readonly gone: string | undefined;
}

/** Up to version 1.5 a record has only the names of its finished steps, and that of a failed one in `error`. */
function inferredNames(
  steps: readonly Step[],
  { results, error, status, failedWhile }: SagaRecord,
): string[] {
  const names = steps.map(({ name }) => name);
  const isDone = (name: string): boolean => Object.hasOwn(results, name);
  const done = [...Object.keys(results).filter(name => !names.includes(name)), ...names.filter(isDone)];
  const later = names.slice(names.findLastIndex(isDone) + 1);
  const failedAt = later.findIndex(name => error?.startsWith(`${name}: `) === true);
  const rest = later.slice(Math.max(0, failedAt));
  // Once confirms have begun, a participant that was not tried takes no part.
  const isTry = (name: string): boolean => steps[names.indexOf(name)]?.confirmedBy !== undefined;
  const isConfirming = status === 'completed' || (failedWhile ?? status) === 'completing';
  const kept = [...done, ...rest.filter(name => !(isConfirming && isTry(name)))];
  const dropped = steps.flatMap(({ name, confirmedBy }) =>
    confirmedBy === undefined || kept.includes(name) ? [] : [names[confirmedBy]],
  );
  return kept.filter(name => !dropped.includes(name));
}

/** The steps that have begun, and then in the program's order those that it had ahead or that are new behind them. */
function namesAhead(steps: readonly Step[], stored: readonly string[], step: number): string[] {
  const begun = stored.slice(0, step + 1);
  const last = steps.findIndex(({ name }) => name === begun.at(-1));
  const ahead = steps.filter(({ name }, at) => !begun.includes(name) && (at > last || stored.includes(name)));
  return [...begun, ...ahead.map(({ name }) => name)];
}

export function matchSteps<Plan extends SagaShape>(plan: Plan, saga: SagaRecord): MatchedSaga<Plan> {
  const byName = new Map(plan.steps.map(step => [step.name, step]));
  const stored = Array.isArray(saga.steps) ? (saga.steps as string[]) : inferredNames(plan.steps, saga);
  const isUndoing = saga.status === 'compensating';
  const gone = stored.slice(0, isUndoing ? saga.step + 1 : undefined).find(name => !byName.has(name));
  // Try-confirm-cancel keeps the participants with which it began.
  const isTcc = plan.steps.some(({ confirmedBy }) => confirmedBy !== undefined);
  const isSettled = isTcc || isUndoing || hasEnded(saga) || gone !== undefined;
  const names = isSettled ? stored : namesAhead(plan.steps, stored, saga.step);
  const steps = names.map((name, at): Step => {
    const step = byName.get(name) ?? { name };
    if (step.confirmedBy === undefined) return step;
    return { ...step, confirmedBy: names.length / 2 + at, pivot: at === names.length / 2 - 1 };
  });
  const hasPassedPivot = steps.slice(0, saga.step).some(({ pivot }) => pivot === true);
  const status = saga.status === 'running' && hasPassedPivot ? 'completing' : saga.status;
  return { saga: { ...saga, status, steps: names }, plan: { ...plan, steps }, gone };
}
