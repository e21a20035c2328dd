/**
 * The calls of saga steps that are under way in this process, so that `tx.once` can refuse to skip an undo. A step
 * often writes to another space's store, so they are not kept by space.
 */
import type { StepCaller, UndoAttempt } from '../../replica/store/transaction.ts';
import type { StepContext } from './saga.ts';

const attempts = new Set<UndoAttempt>();
const bySignal = new WeakMap<AbortSignal, StepCaller>();
/** Until the step's function first waits. */
let running: StepCaller | undefined;

/** @internal */
export async function callStep(
  act: (context: StepContext) => unknown,
  context: StepContext,
): Promise<unknown> {
  const { key, onceKey, signal } = context;
  const undo = key === onceKey ? undefined : { key, onceKey, hasOwnId: false };
  const end = (): void => {
    if (undo !== undefined) attempts.delete(undo);
  };
  if (undo !== undefined) attempts.add(undo);
  // A call that has timed out may never return.
  signal.addEventListener('abort', end);
  bySignal.set(signal, { key, undo });
  try {
    return await whileRunning({ key, undo }, () => act(context));
  } finally {
    end();
  }
}

function whileRunning(caller: StepCaller, act: () => unknown): unknown {
  running = caller;
  try {
    return act();
  } finally {
    running = undefined;
  }
}

/**
 * The step that begins a transaction now, or whose signal that has.
 * @internal
 */
export const callerOf = (signal: AbortSignal | undefined): StepCaller | undefined =>
  running ?? (signal && bySignal.get(signal));

/**
 * A key ends in its step's number, so a further digit means another step.
 * @internal
 */
export const undoOf = (id: string): UndoAttempt | undefined =>
  [...attempts].findLast(
    ({ key }) => id.includes(key) && !/\d/.test(id.charAt(id.indexOf(key) + key.length)),
  );
