/**
 * One device's disk in virtual time. What was synced stays; of what was committed and not synced, a power cut
 * leaves any subset of the transactions (each of them whole, as IndexedDB promises); a killed process loses
 * neither. Records can be corrupted, a full disk refuses writes, and a wiped one is empty.
 */
import { assert } from '../base/assert.ts';
import { toHex } from '../base/bytes.ts';
import type { ReplicaId } from '../base/ids.ts';
import {
  batchKeyBytes,
  encodeHead,
  encodeSnapshot,
  FoundRecords,
  headKeyBytes,
  isBeyond,
  readBatchKey,
  readHeadKey,
  readRowKey,
  recordKinds,
  rowKeyBytes,
  checksumRecord,
  snapshotKeyBytes,
  type RecordKind,
} from '../storage/records.ts';
import type { BatchKey, CommitResult, ScrubStep, StoredSpace, StoreTransaction } from '../storage/store.ts';

/** A stored value with its checksum. */
export interface DiskRow {
  readonly key: Uint8Array;
  readonly record: Uint8Array;
}

type Kind = RecordKind;
/** By the hex of the key; undefined deletes a row. */
type Writes = Readonly<Record<Kind, ReadonlyMap<string, DiskRow | undefined>>>;
type Rows = Readonly<Record<Kind, Map<string, DiskRow>>>;

const noRows = (): Rows => ({
  batch: new Map(),
  head: new Map(),
  outbox: new Map(),
  agreement: new Map(),
  snapshot: new Map(),
});

function writesOf(transaction: StoreTransaction): Writes {
  const { batches, heads, outbox, settled, agreement, forgotten, snapshot } = transaction;
  const put = (kind: Kind, key: Uint8Array, value?: Uint8Array) =>
    [toHex(key), { key, record: checksumRecord(kind, key, value) }] as const;
  return {
    batch: new Map(batches?.map(batch => put('batch', batchKeyBytes(batch), batch.bytes))),
    head: new Map(heads?.map(head => put('head', headKeyBytes(head.replicaId), encodeHead(head)))),
    outbox: new Map([
      ...(outbox ?? []).map(row => put('outbox', rowKeyBytes(row))),
      ...(settled ?? []).map(row => [toHex(rowKeyBytes(row)), undefined] as const),
    ]),
    snapshot: new Map(
      snapshot === undefined
        ? []
        : [snapshot === null ? ['', undefined] : put('snapshot', snapshotKeyBytes, encodeSnapshot(snapshot))],
    ),
    agreement: new Map([
      ...(forgotten ?? []).map(key => [toHex(key), undefined] as const),
      ...(agreement ?? []).map(({ key, value }) => put('agreement', key, value)),
    ]),
  };
}

function apply(rows: Rows, writes: Writes): void {
  for (const kind of recordKinds) {
    for (const [hex, row] of writes[kind]) {
      if (row === undefined) rows[kind].delete(hex);
      else rows[kind].set(hex, row);
    }
  }
}

/** By key, which is by replica, sequence and, in a fork, batch id. */
function inOrder(rows: ReadonlyMap<string, DiskRow>): DiskRow[] {
  return [...rows].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row);
}

interface Unsynced {
  readonly transaction: StoreTransaction;
  readonly writes: Writes;
}

export class Disk {
  /** Refuses every transaction while set. */
  failure: 'full' | 'failed' | undefined;
  /**
   * How long a transaction takes, in milliseconds of virtual time, and at most how much longer by
   * chance.
   */
  strictMs = 2;
  relaxedMs = 1;
  jitterMs = 8;
  /** Transactions take effect one after the other: the one begun last is done then. */
  busyUntilMs = 0;
  #synced = noRows();
  #unsynced: Unsynced[] = [];
  /** All batches by key, as a reader goes through them; undefined once something was written. */
  #inOrder: { readonly keys: readonly string[]; readonly rows: readonly DiskRow[] } | undefined;

  commit(transaction: StoreTransaction): CommitResult {
    if (this.failure !== undefined) return { ok: false, reason: this.failure };
    this.#inOrder = undefined;
    this.#unsynced.push({ transaction, writes: writesOf(transaction) });
    if (transaction.durability === 'strict') this.sync();
    return { ok: true };
  }

  /** A flush covers everything before it. */
  sync(): void {
    for (const { writes } of this.#unsynced) apply(this.#synced, writes);
    this.#unsynced = [];
  }

  load(): StoredSpace {
    const rows = this.#rows();
    const found = findRest(rows);
    for (const { key, record } of inOrder(rows.agreement)) found.agreementRow(key, record);
    for (const { key, record } of inOrder(rows.batch)) found.batch(readBatchKey(key), record);
    return found.log;
  }

  resume(): StoredSpace {
    const rows = this.#rows();
    const found = findRest(rows);
    for (const { key, record } of inOrder(rows.agreement)) found.agreementRow(key, record);
    for (const { key, record } of inOrder(rows.batch)) {
      const batch = readBatchKey(key);
      if (isBeyond(found.snapshot, batch)) found.batch(batch, record);
    }
    return found;
  }

  scrub(after: BatchKey | undefined, recordsMax: number): ScrubStep {
    const found = after === undefined ? findRest(this.#rows()) : new FoundRecords();
    const { keys, rows } = (this.#inOrder ??= batchesOf(this.#rows()));
    const from = after === undefined ? 0 : firstBehind(keys, toHex(batchKeyBytes(after)));
    const some = rows.slice(from, from + recordsMax);
    for (const { key, record } of some) found.batch(readBatchKey(key), record);
    const last = some.length < recordsMax ? undefined : some.at(-1);
    const { batches: whole, damaged } = found;
    return { ok: true, whole, damaged, next: last && readBatchKey(last.key) };
  }

  /** Everything that a reader finds, synced or not. */
  #rows(): Rows {
    const rows = noRows();
    for (const kind of recordKinds) for (const [hex, row] of this.#synced[kind]) rows[kind].set(hex, row);
    for (const { writes } of this.#unsynced) apply(rows, writes);
    return rows;
  }

  /** Of the unsynced transactions, only those that `survives` accepts are left, and are durable now. */
  losePower(survives: (transaction: StoreTransaction) => boolean): void {
    this.#inOrder = undefined;
    this.#unsynced = this.#unsynced.filter(({ transaction }) => survives(transaction));
    this.sync();
  }

  /** The n-th synced batch record, wrapping around. */
  record(n: number): (DiskRow & BatchKey) | undefined {
    const { batch } = this.#synced;
    const row = [...batch.values()][n % Math.max(1, batch.size)];
    const key = row && readBatchKey(row.key);
    return row && key && { ...row, ...key };
  }
  /** The last synced record of a log. */
  lastOf(replicaId: ReplicaId): (DiskRow & BatchKey) | undefined {
    let last: (DiskRow & BatchKey) | undefined;
    for (let n = 0; n < this.#synced.batch.size; n++) {
      const row = this.record(n);
      if (row?.replicaId === replicaId && (last === undefined || row.sequence > last.sequence)) last = row;
    }
    return last;
  }
  /** The synced rows of a kind, by key. */
  synced(kind: Kind): DiskRow[] {
    return inOrder(this.#synced[kind]);
  }

  /** Flips bits of one byte of a stored batch. */
  corrupt({ key, record }: DiskRow, at: number, flip: number): void {
    assert(flip > 0 && flip < 256, 'corruption changes something');
    const bytes = record.slice();
    const offset = at % bytes.length;
    bytes[offset] = (bytes[offset] ?? 0) ^ flip;
    this.overwrite('batch', key, bytes);
  }
  overwrite(kind: Kind, key: Uint8Array, record: Uint8Array): void {
    this.#inOrder = undefined;
    this.#synced[kind].set(toHex(key), { key, record });
  }

  wipe(): void {
    this.#inOrder = undefined;
    this.#synced = noRows();
    this.#unsynced = [];
  }

  /** Copies the contents to another disk, as when somebody copies a profile. */
  copyTo(other: Disk): void {
    this.sync();
    other.#inOrder = undefined;
    apply(other.#synced, this.#synced);
  }
}

function batchesOf({ batch }: Rows): { readonly keys: readonly string[]; readonly rows: readonly DiskRow[] } {
  const keys = [...batch.keys()].sort();
  return { keys, rows: keys.map(key => batch.get(key) as DiskRow) };
}
/** The index of the first key after `key`. */
function firstBehind(keys: readonly string[], key: string): number {
  let [low, high] = [0, keys.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] as string) <= key) low = middle + 1;
    else high = middle;
  }
  return low;
}

function findRest(rows: Rows): FoundRecords {
  const found = new FoundRecords();
  for (const { key, record } of inOrder(rows.head)) found.head(readHeadKey(key), record);
  for (const { key, record } of inOrder(rows.outbox)) found.outboxRow(readRowKey(key), record);
  found.snapshotRecord(rows.snapshot.get('')?.record);
  return found;
}
