/** Damages a record of a disk, but never the last copy of a batch or of its signature. */
import type { BatchId } from '../../base/ids.ts';
import type { Random } from '../../base/ports.ts';
import { readBatchKey } from '../../storage/records.ts';
import { rangesOf } from '../../sync/packs/key.ts';
import type { VirtualDevice } from '../year/device.ts';
import { pick } from '../year/steps.ts';
import type { Ledger } from './ledger.ts';

/** The batches that a disk can read. */
export async function intactOn({ store }: VirtualDevice, ledger: Ledger): Promise<Set<BatchId>> {
  const { batches, packs = [] } = await store.load();
  const ids = batches.map(({ batchId }) => batchId);
  for (const key of packs.filter(one => rangesOf(one).length > 0)) {
    const records = await store.readPacks([key]);
    if (!records.includes(undefined)) ids.push(...(ledger.contents.get(key) ?? []));
  }
  return new Set(ids);
}

/**
 * `others`: the devices that can restore it. Resolves with what was damaged, or undefined if it was spared.
 */
export async function rot(
  { disk, store }: VirtualDevice,
  others: readonly VirtualDevice[],
  ledger: Ledger,
  random: Random,
): Promise<string | undefined> {
  const kind = pick(random, ['pack', 'pack', 'pack', 'pack', 'batch', 'batch', 'snapshot', 'head'] as const);
  if (store.rows[kind].size === 0) return undefined;
  const [key, row] = pick(random, [...store.rows[kind]]);
  const ids =
    kind === 'batch' ? [readBatchKey(row.key)?.batchId as BatchId] : (ledger.contents.get(key) ?? []);
  const copies = await Promise.all(others.map(other => intactOn(other, ledger)));
  if (!ids.every(id => copies.some(intact => intact.has(id)))) return undefined;
  for (const other of others) other.disk.sync();
  disk.rot(kind, key);
  return `${kind} ${key.slice(0, 8)}`;
}
