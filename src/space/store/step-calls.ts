/**
 * The calls of saga steps that are under way in this process, so that `tx.once` can refuse to skip an undo. A step
 * often writes to another space's store, so they are not kept by space.
 */
import type { StepCaller, UndoAttempt } from '../../replica/store/transaction.ts';
import type { StepContext } from './saga.ts';

const calls = new Set<StepCaller>();
const bySignal = new WeakMap<AbortSignal, StepCaller>();
/** Until the step's function first waits. */
let running: StepCaller | undefined;
/** In Node it follows a step across `await`. Browsers have nothing like it. */
const asyncContext = (
  globalThis as { process?: { getBuiltinModule?(id: string): { AsyncLocalStorage: new () => AsyncContext } } }
).process?.getBuiltinModule?.('node:async_hooks');
const followed = asyncContext && new asyncContext.AsyncLocalStorage();

interface AsyncContext {
  run(caller: StepCaller, act: () => unknown): unknown;
  getStore(): StepCaller | undefined;
}

/** @internal */
export async function callStep(
  act: (context: StepContext) => unknown,
  context: StepContext,
): Promise<unknown> {
  const { key, onceKey, signal } = context;
  const caller = { key, undo: key === onceKey ? undefined : { key, onceKey, hasOwnId: false } };
  const end = (): void => void calls.delete(caller);
  calls.add(caller);
  // A call that has timed out may never return.
  signal.addEventListener('abort', end);
  bySignal.set(signal, caller);
  try {
    return await whileRunning(caller, () => act(context));
  } finally {
    end();
  }
}

function whileRunning(caller: StepCaller, act: () => unknown): unknown {
  running = caller;
  try {
    return followed === undefined ? act() : followed.run(caller, act);
  } finally {
    running = undefined;
  }
}

/**
 * The step that begins a transaction now, or whose signal that has. If that cannot be told, as after an `await` in
 * a browser or behind a queue, any step under way may be it.
 * @internal
 */
export function callersOf(signal: AbortSignal | undefined): StepCaller[] {
  const inherited = followed?.getStore();
  // Timers and promises that a step has started keep its context when it is over.
  const known =
    running ?? (signal && bySignal.get(signal)) ?? (inherited && calls.has(inherited) && inherited);
  // Copies, or the id of an unrelated transaction would pass for the undo's own.
  return known ? [known] : Array.from(calls, ({ key, undo }) => ({ key, undo: undo && { ...undo } }));
}

/**
 * A key ends in its step's number, so a further digit means another step.
 * @internal
 */
export const undoOf = (id: string): UndoAttempt | undefined =>
  [...calls].findLast(
    ({ key, undo }) => undo && id.includes(key) && !/\d/.test(id.charAt(id.indexOf(key) + key.length)),
  )?.undo;
