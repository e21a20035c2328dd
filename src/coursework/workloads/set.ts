/** An eventually consistent grow-only set. A broadcast is one too, with other names in its messages. */
import { isDefiniteError, show } from '../protocol.ts';
import { failureAt, isOk, type Call, type Workload } from './workload.ts';

/** Requests of `type` add their field `item`, and replies to reads list all items in `field`. */
export function setWorkload(type: string, item: string, field: string): Workload {
  const addsOf = (calls: readonly Call[]) => calls.filter(({ request }) => request.type === type);
  const readsOf = (calls: readonly Call[]) =>
    calls
      .filter(call => call.request.type === 'read' && isOk(call))
      .map(call => ({ ...call, items: new Set(call.reply?.[field] as unknown[] | null) }));
  return {
    request: (index, random) => (random.below(2) === 0 ? { type, [item]: index } : { type: 'read' }),
    finalRequest: { type: 'read' },
    // Go encodes an empty slice as null.
    result: { field, is: 'an array', test: value => value === null || Array.isArray(value) },
    check(calls) {
      const adds = new Map(addsOf(calls).map(add => [add.request[item], add]));
      const reads = readsOf(calls);
      for (const read of reads)
        for (const value of read.items) {
          const add = adds.get(value);
          const wasSent = add !== undefined && add.invokedMs <= read.endedMs;
          if (wasSent && !isDefiniteError(add.reply)) continue;
          const why = wasSent ? `whose ${type} was refused` : 'which no client had sent';
          const text = `Unexpected ${item}: a read at ${read.node} has ${show(value)}, ${why}.`;
          return failureAt(read, 'invented', text, wasSent ? [add] : []);
        }
      const finals = reads.filter(({ isFinal }) => isFinal);
      for (const [value, add] of adds) {
        const lacking = finals.filter(({ items }) => !items.has(value));
        if (!isOk(add) || lacking[0] === undefined) continue;
        const nodes = lacking.map(({ node }) => node).sort();
        const text = `Lost ${item}: ${add.node} acknowledged the ${type} of ${show(value)}, but it is missing from the final read of ${nodes.join(', ')}.`;
        return failureAt(lacking[0], 'lost', text, [add]);
      }
      return undefined;
    },
    staleMs(calls) {
      const reads = readsOf(calls);
      return addsOf(calls)
        .filter(isOk)
        .map(add => {
          const lastMiss = reads.findLast(({ items }) => !items.has(add.request[item]));
          return Math.max(0, (lastMiss?.invokedMs ?? 0) - add.endedMs);
        });
    },
  };
}
