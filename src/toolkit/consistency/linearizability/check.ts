/**
 * Whether a history is linearizable (Herlihy & Wing 1990): whether each operation can be thought to
 * have happened at one instant between its invocation and its return, so that everybody saw one
 * object.
 *
 * The objects of a history are searched one by one (search.ts has the algorithm): one search over
 * two objects costs about the product of both, two searches the sum, and locality makes them the
 * same question.
 *
 * The question is NP-complete (Gibbons & Korach 1997), so there is a budget, counted in steps of
 * the model. Beyond it the answer is `unknown`, which is no kind of yes.
 */
import { assert } from '../../../base/assert.ts';
import type { History, Model, Operation } from './operation.ts';
import { search } from './search.ts';
import { validateHistory } from './validate.ts';

/** The result of a linearizability check. */
export type Verdict =
  /**
   * `order`: a linearization of the whole history, as indexes into it. Without those that had no
   * effect.
   */
  | { readonly type: 'linearizable'; readonly order: readonly number[]; readonly steps: number }
  | NotLinearizable
  /** `objects`: those whose search was given up. */
  | { readonly type: 'unknown'; readonly objects: readonly string[]; readonly steps: number };

/** The evidence that a history has no linearization. */
export interface NotLinearizable {
  readonly type: 'not-linearizable';
  /** The object on which it shows; the first one, if on several. */
  readonly object: string;
  /** The operations on that object, as indexes into the history. */
  readonly operations: readonly number[];
  /**
   * The order that came farthest: with it every operation that returned before `blocked` is placed.
   */
  readonly prefix: readonly number[];
  /** The operation at whose return it ends: no order places it as well. */
  readonly blocked: number;
  readonly steps: number;
}

/**
 * Steps of the model in all, unless told otherwise. Recorded histories of a hundred operations take
 * some thousands; this many end within seconds and some hundred megabytes of memo. A `Map` of
 * states holds at most 2^24 of them.
 */
const budgetDefault = 1 << 23;
const budgetMax = 1 << 24;

/**
 * Searches for an order of the operations that fits both the model and their real-time order.
 *
 * @group Start here
 * @example
 * ```ts
 * import { checkLinearizable, registerModel } from 'peerloom/consistency';
 *
 * // The read begins after the write has returned, and still misses it.
 * const verdict = checkLinearizable(registerModel, [
 *   { process: 1, invokedAt: 0, returnedAt: 10,
 *     input: { type: 'write', key: 'x', value: 1 }, output: { type: 'written' } },
 *   { process: 2, invokedAt: 15, returnedAt: 20,
 *     input: { type: 'read', key: 'x' }, output: { type: 'value', value: null } },
 * ]);
 * console.log(verdict.type); // not-linearizable
 * ```
 */
export function check<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
  { budget = budgetDefault }: { budget?: number } = {},
): Verdict {
  assert(
    Number.isSafeInteger(budget) && budget > 0 && budget < budgetMax,
    'budget: whole, above 0, below 2^24',
  );
  validateHistory(model, history);
  const orders: (readonly number[])[] = [];
  const objects = operationsByObject(model, history);
  const givenUp: string[] = [];
  let steps = 0;
  let left = objects.size;
  for (const [object, operations] of objects) {
    // An even share of what is left, so that one hard object does not keep a violation on the next
    // from being found.
    const share = Math.floor((budget - steps) / left--);
    const result = search(model, history, operations, share);
    steps += result.steps;
    if (result.type === 'unknown') givenUp.push(object);
    else if (result.type === 'linearizable') orders.push(result.order);
    else {
      if (
        model.initial === undefined &&
        search(lenientAtStart(model), history, operations, share).type === 'linearizable'
      )
        throw new TypeError(
          'model.initial must be a state such as null for this history: when step returns undefined, it may mean that state or a refusal',
        );
      const { order: prefix, blocked } = result;
      return { type: 'not-linearizable', object, operations, prefix, blocked, steps };
    }
  }
  if (givenUp.length > 0) return { type: 'unknown', objects: givenUp, steps };
  return { type: 'linearizable', order: merged(history, orders), steps };
}

/**
 * For a model that starts from `undefined`, which is also how `step` refuses. This one accepts any answer
 * to an operation that stays in that state. A history that fails even so fails whatever was meant.
 */
export function lenientAtStart<State, Input, Output>(
  model: Model<State, Input, Output>,
): Model<readonly [State], Input, Output> {
  return {
    name: model.name,
    initial: [model.initial],
    step([state], input, output) {
      const next = model.step(state, input, output);
      if (next !== undefined) return [next];
      return state === undefined && model.step(state, input, undefined) === undefined ? [state] : undefined;
    },
    stateKey: ([state]) => model.stateKey(state),
    objectOf: input => model.objectOf(input),
    isReadOnly: (input, output) => model.isReadOnly(input, output),
    inputText: input => model.inputText(input),
    outputText: output => model.outputText(output),
    shows: (operation, by) => model.shows(operation, by),
  };
}

function operationsByObject<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: History<Input, Output>,
): Map<string, number[]> {
  const objects = new Map<string, number[]>();
  for (const [index, { input }] of history.entries()) {
    const object = model.objectOf(input);
    const operations = objects.get(object);
    if (operations === undefined) objects.set(object, [index]);
    else operations.push(index);
  }
  return objects;
}

/**
 * One order out of those of the objects. In each, an operation can be thought to happen at the
 * latest invocation up to it: not before its own, and before its own return, since otherwise the
 * later-invoked had to come after it.
 */
function merged<Input, Output>(
  history: History<Input, Output>,
  orders: readonly (readonly number[])[],
): number[] {
  const placed: { index: number; at: number }[] = [];
  for (const order of orders) {
    let at = -Infinity;
    for (const index of order) {
      at = Math.max(at, (history[index] as Operation<Input, Output>).invokedAt);
      placed.push({ index, at });
    }
  }
  return placed.sort((a, b) => a.at - b.at).map(({ index }) => index);
}
