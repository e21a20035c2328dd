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
    generator: random => index => (random.below(2) === 0 ? { type, [item]: index } : { type: 'read' }),
    finalOperations: () => [{ type: 'read' }],
    // Go encodes an empty slice as null.
    results: { read: { field, is: 'an array', test: value => value === null || Array.isArray(value) } },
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
        const last = lacking.at(-1);
        if (last === undefined) continue;
        // An add without an acknowledgement has taken effect once a read has seen it.
        const witness = isOk(add)
          ? add
          : reads.find(({ items, endedMs }) => endedMs < last.invokedMs && items.has(value));
        if (witness === undefined) continue;
        const nodes = lacking.map(({ node }) => node).sort();
        const known =
          witness === add ? `${add.node} acknowledged the ${type} of` : `a read at ${witness.node} had`;
        const text = `Lost ${item}: ${known} ${show(value)}, but it is missing from the final read of ${nodes.join(', ')}.`;
        return failureAt(last, 'lost', text, [...new Set([add, witness])]);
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
