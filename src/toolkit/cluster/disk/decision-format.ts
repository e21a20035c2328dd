/**
 * How a journal stores the log of a Byzantine engine. All members take snapshots at the same heights,
 * however large the store is, so writing each would cost more with every key. But a snapshot follows
 * from an earlier one and the decisions between them. So only its position is written.
 */
import { assert } from '../../../base/assert.ts';
import type { DecisionChange, DecisionLog, StoredDecisions } from '../../../consensus/bft/decisions.ts';
import { decodeValue } from '../../../consensus/bft/value.ts';
import { Machine } from '../../../consensus/machine/machine.ts';
import type { StateFormat } from './journal.ts';

const noData = new Uint8Array();
/**
 * A lagging member trusts a snapshot only if enough members confirm its hash. Too few may have reached it
 * yet, so the last decisions before it stay.
 */
const keptHeights = 2;

/** `format.compactedTo` is the height up to which other members can do with a snapshot. */
export function decisionFormat<
  Log extends DecisionLog,
  Change extends DecisionChange,
  Saved extends StoredDecisions,
>(
  format: StateFormat<Log, Change, Saved> & { compactedTo(log: Log): number },
): StateFormat<Log, Change, Saved> {
  return {
    ...format,
    save(log) {
      const saved = format.save(log);
      const compactedTo = Math.max(saved.compactedTo, format.compactedTo(log) - keptHeights);
      return {
        ...saved,
        compactedTo,
        decisions: saved.decisions.filter(({ height }) => height > compactedTo),
      };
    },
    abridge(log, change) {
      const { kept } = change;
      // A snapshot from another member stands for decisions that are not here.
      if (kept === undefined || kept.snapshot.height >= log.next) return change;
      return { ...change, kept: { ...kept, snapshot: { ...kept.snapshot, data: noData } } };
    },
    replay(log, changes) {
      const isAbridged = ({ kept }: Change) => kept?.snapshot.data.length === 0;
      for (const change of changes)
        format.apply(log, isAbridged(change) ? { ...change, kept: undefined } : change);
      const last = changes.findLast(isAbridged)?.kept;
      if (last) log.keep({ ...last.snapshot, data: stateAt(log, last.snapshot.height) }, last.compactTo);
    },
  };
}

function stateAt(log: DecisionLog, height: number): Uint8Array {
  const restored = Machine.restore(log.snapshot?.data ?? noData);
  assert(log.snapshot !== undefined && restored.ok, 'a snapshot that was stored can be read');
  const machine = restored.value;
  for (let at = log.snapshot.height + 1; at <= height; at++) {
    const items = decodeValue(log.at(at)?.value ?? noData);
    assert(items.ok, 'the decisions before an abridged snapshot are stored');
    for (const { item } of items.value)
      machine.apply(machine.index + 1, item.type === 'command' ? item.data : noData, item.author?.by);
  }
  return machine.snapshot();
}
