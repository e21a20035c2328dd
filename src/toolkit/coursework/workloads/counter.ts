/** An eventually consistent counter: a final read is the sum of all acknowledged adds and any undecided ones. */
import { isDefiniteError, show } from '../protocol.ts';
import { failureAt, isOk, type Workload } from './workload.ts';

/** Deltas range from `deltaMin` to 4. */
export function counterWorkload(deltaMin: number): Workload {
  return {
    generator: random => () =>
      random.below(2) === 0
        ? { type: 'add', delta: deltaMin + random.below(5 - deltaMin) }
        : { type: 'read' },
    finalOperations: () => [{ type: 'read' }],
    // By its text, since an integer beyond 2^53 is not held as a number.
    results: {
      read: { field: 'value', is: 'an integer', test: value => Number.isInteger(Number(show(value))) },
    },
    check(calls) {
      const adds = calls.filter(({ request, reply }) => request.type === 'add' && !isDefiniteError(reply));
      const sum = adds.filter(isOk).reduce((total, { request }) => total + Number(request.delta), 0);
      const possible = new Set([sum]);
      for (const { request } of adds.filter(add => !isOk(add)))
        for (const value of [...possible]) possible.add(value + Number(request.delta));
      const wrong = calls.find(
        call => call.isFinal && isOk(call) && !possible.has(Number(call.reply?.value)),
      );
      if (wrong === undefined) return undefined;
      const doubt = possible.size > 1 ? ', and the unacknowledged ones cannot explain the difference' : '';
      const text = `Wrong count: the final read of ${wrong.node} is ${show(wrong.reply?.value)}, but the acknowledged adds sum to ${sum}${doubt}.`;
      // An add that was refused may have taken effect.
      const refused = calls.filter(({ request, reply }) => request.type === 'add' && isDefiniteError(reply));
      return failureAt(wrong, 'wrong-sum', text, [...adds, ...refused.slice(-4)]);
    },
  };
}
