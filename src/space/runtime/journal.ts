/**
 * Brings a read of the disk up to date with the transactions that were stored meanwhile. Reading
 * again instead would never end beside a program that writes more often than a read takes.
 */
import { toHex } from '../../base/bytes.ts';
import type { OutboxRow, StoredSpace, StoreTransaction } from '../../storage/store.ts';

/** The read may already include some of `journal`: puts and deletes can be repeated in order. */
export function withJournal(stored: StoredSpace, journal: readonly StoreTransaction[]): StoredSpace {
  if (journal.length === 0) return stored;
  const merge = <Row>(
    keyOf: (row: Row) => string,
    put: (from: StoredSpace | StoreTransaction) => readonly Row[] | undefined,
    deleted: (from: StoreTransaction) => readonly string[] | undefined = () => [],
  ): Row[] => {
    const rows = new Map(put(stored)?.map(row => [keyOf(row), row]));
    for (const transaction of journal) {
      for (const key of deleted(transaction) ?? []) rows.delete(key);
      for (const row of put(transaction) ?? []) rows.set(keyOf(row), row);
    }
    return [...rows].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row);
  };
  return {
    ...stored,
    batches: merge<StoredSpace['batches'][number]>(
      batch => positionOf(batch) + batch.batchId,
      from => from.batches,
    ),
    heads: merge<StoredSpace['heads'][number]>(
      head => head.replicaId,
      from => from.heads,
    ),
    outbox: merge(
      positionOf,
      from => from.outbox,
      from => from.settled?.map(positionOf),
    ),
    agreement: merge<StoredSpace['agreement'][number]>(
      row => toHex(row.key),
      from => from.agreement,
      from => from.forgotten?.map(toHex),
    ),
  };
}

/** Sorts like the store's keys. */
const positionOf = ({ replicaId, sequence }: OutboxRow): string =>
  replicaId + String(sequence).padStart(16, '0');
