/** Repeats signed records in a later batch, for devices that will never get the batches themselves. */
import type { Gate } from '../../replica/access/gate.ts';
import { encodeList } from '../../sync/access/carried.ts';
import { recordKinds, type Batch, type RecordBody } from '../../sync/batch.ts';

/** Items are gathered up to this size. One alone may be larger, as it was in its old batch. */
const bodyBytesTarget = 128 * 1024;

/** Of each device. */
export function latestNames(gate: Gate, batches: readonly Batch[]): Batch[] {
  const latest = new Map<string, Batch>();
  for (const batch of batches.flatMap(one => [one, ...gate.namesIn(one)])) {
    if (batch.body.type !== 'record' || batch.body.kind !== recordKinds.name) continue;
    const device = String(gate.keyOf(batch.replicaId));
    if (batch.stamp.wallMs >= (latest.get(device)?.stamp.wallMs ?? 0)) latest.set(device, batch);
  }
  return [...latest.values()];
}

export const carriedRecords = (records: readonly Batch[]): RecordBody[] =>
  inGroups(
    records.map(({ bytes }) => bytes),
    ({ length }) => length,
  ).map(some => encodeList('carried', some));

export function inGroups<Item>(items: readonly Item[], sizeOf: (item: Item) => number): [Item, ...Item[]][] {
  const groups: [Item, ...Item[]][] = [];
  let left = 0;
  for (const item of items) {
    if (sizeOf(item) <= left) groups.at(-1)?.push(item);
    else {
      groups.push([item]);
      left = bodyBytesTarget;
    }
    left -= sizeOf(item);
  }
  return groups;
}
