/** The Store port in memory: for tests and the simulator. Nothing is shared, nothing survives. */
import { fromHex, toHex } from '../base/bytes.ts';
import {
  batchKeyBytes,
  encodeHead,
  FoundRecords,
  isBeyond,
  encodeSnapshot,
  headKeyBytes,
  readBatchKey,
  readHeadKey,
  readRowKey,
  rowKeyBytes,
  checksumRecord,
  snapshotKeyBytes,
  type AnyRecordKind,
} from './records.ts';
import type {
  BatchKey,
  CommitResult,
  ScrubStep,
  PackReader,
  Store,
  StoredSpace,
  StoreTransaction,
} from './store.ts';
import { openPack } from './pack-records.ts';

interface Row {
  readonly key: Uint8Array;
  readonly record: Uint8Array;
}

/** Rows by the hex of their keys, which sorts as they do. */
export type Rows = Map<string, Row>;

/** The rows after `after`, ascending. */
function inOrder(rows: Rows, after?: Uint8Array): Row[] {
  const from = after && toHex(after);
  return [...rows]
    .filter(([hex]) => from === undefined || hex > from)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, row]) => row);
}

export class MemoryStore implements PackReader, Store, PackReader {
  /** The raw rows, for tests that damage them. */
  readonly rows: Readonly<Record<AnyRecordKind, Rows>> = {
    batch: new Map(),
    head: new Map(),
    outbox: new Map(),
    snapshot: new Map(),
    agreement: new Map(),
    pack: new Map(),
  };
  #closed = false;

  load(): Promise<StoredSpace> {
    const found = this.#findRest();
    for (const { key, record } of inOrder(this.rows.agreement)) found.agreementRow(key, record);
    for (const { key, record } of inOrder(this.rows.batch)) found.batch(readBatchKey(key), record);
    return Promise.resolve(found.log);
  }

  resume(): Promise<StoredSpace> {
    const found = this.#findRest();
    for (const { key, record } of inOrder(this.rows.agreement)) found.agreementRow(key, record);
    for (const { key, record } of inOrder(this.rows.batch)) {
      const batch = readBatchKey(key);
      if (isBeyond(found.snapshot, batch)) found.batch(batch, record);
    }
    return Promise.resolve(found);
  }

  scrub(after: BatchKey | undefined, recordsMax: number): Promise<ScrubStep> {
    if (this.#closed) return Promise.resolve({ ok: false, reason: 'closed' });
    const found = after === undefined ? this.#findRest() : new FoundRecords();
    const rows = inOrder(this.rows.batch, after && batchKeyBytes(after)).slice(0, recordsMax);
    for (const { key, record } of rows) found.batch(readBatchKey(key), record);
    const last = rows.length < recordsMax ? undefined : rows.at(-1);
    const { batches: whole, damaged } = found;
    return Promise.resolve({ ok: true, whole, damaged, next: last && readBatchKey(last.key) });
  }

  packKeys(): Promise<string[]> {
    return Promise.resolve([...this.rows.pack.keys()].sort());
  }
  readPacks(keys: readonly string[]): Promise<(Uint8Array | undefined)[]> {
    return Promise.resolve(keys.map(key => openPack(key, this.rows.pack.get(key)?.record)));
  }

  #findRest(): FoundRecords {
    const found = new FoundRecords();
    found.packKeys([...this.rows.pack.keys()].sort());
    for (const { key, record } of inOrder(this.rows.head)) found.head(readHeadKey(key), record);
    for (const { key, record } of inOrder(this.rows.outbox)) found.outboxRow(readRowKey(key), record);
    found.snapshotRecord([...this.rows.snapshot.values()][0]?.record);
    return found;
  }

  commit(transaction: StoreTransaction): Promise<CommitResult> {
    const { batches, heads, outbox, settled, agreement, forgotten, snapshot } = transaction;
    if (this.#closed) return Promise.resolve({ ok: false, reason: 'closed' });
    for (const batch of batches ?? []) this.#put('batch', batchKeyBytes(batch), batch.bytes);
    for (const head of heads ?? []) this.#put('head', headKeyBytes(head.replicaId), encodeHead(head));
    for (const row of outbox ?? []) this.#put('outbox', rowKeyBytes(row));
    for (const row of settled ?? []) this.rows.outbox.delete(toHex(rowKeyBytes(row)));
    if (snapshot === null) this.rows.snapshot.clear();
    else if (snapshot !== undefined) this.#put('snapshot', snapshotKeyBytes, encodeSnapshot(snapshot));
    for (const key of forgotten ?? []) this.rows.agreement.delete(toHex(key));
    for (const { key, value } of agreement ?? []) this.#put('agreement', key, value);
    this.#commitPacks(transaction);
    return Promise.resolve({ ok: true });
  }

  #commitPacks({ packs = [], packed = [], droppedPacks = [] }: StoreTransaction): void {
    for (const { key, bytes } of packs) this.#put('pack', fromHex(key), bytes);
    for (const batch of packed) this.rows.batch.delete(toHex(batchKeyBytes(batch)));
    for (const key of droppedPacks) this.rows.pack.delete(key);
  }

  #put(kind: AnyRecordKind, key: Uint8Array, value?: Uint8Array): void {
    this.rows[kind].set(toHex(key), { key, record: checksumRecord(kind, key, value) });
  }

  close(): void {
    this.#closed = true;
  }
}
