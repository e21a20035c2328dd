/**
 * What a store writes for a record: its value with a checksum, the same in every adapter. Sometimes a disk
 * returns other bytes than it was given, without an error; databases check at best their own pages. So every
 * record is checked whenever it is read. A damaged one is reported, and its content is never used.
 *
 *     record = version(1)  length(4, big-endian)  crc(4, big-endian)  value
 *
 * The checksum also covers kind and key, so a record under a wrong key is found. It covers the length, too,
 * so a cut record is always found, instead of being missed once in 2^32 times. docs/protocols/store.md has
 * the bytes.
 */
import { concatBytes, fromHex, toHex, utf8 } from '../base/bytes.ts';
import { Reader, Writer, decode } from '../base/codec.ts';
import { batchIdBytes, idBytes, type BatchId, type ReplicaId } from '../base/ids.ts';
import { clockEntriesMax, counterMax } from '../base/limits.ts';
import { crc32c } from './crc32c.ts';
import type {
  AgreementRow,
  BatchKey,
  DamagedRecord,
  Head,
  OutboxRow,
  Snapshot,
  StoredBatch,
  StoredSpace,
} from './store.ts';

const recordVersion = 1;
const headerBytes = 9;

export const recordKinds = ['batch', 'head', 'outbox', 'agreement', 'snapshot'] as const;
export type RecordKind = (typeof recordKinds)[number];
/** Only the stores of long logs have packs. */
export type AnyRecordKind = RecordKind | 'pack';

/** Bytes that sort like the keys. */
export function batchKeyBytes({ replicaId, sequence, batchId }: BatchKey): Uint8Array<ArrayBuffer> {
  return concatBytes(rowKeyBytes({ replicaId, sequence }), fromHex(batchId));
}
export function rowKeyBytes({ replicaId, sequence }: OutboxRow): Uint8Array<ArrayBuffer> {
  const key = new Uint8Array(idBytes + 8);
  key.set(fromHex(replicaId));
  const view = new DataView(key.buffer);
  view.setUint32(idBytes, Math.floor(sequence / 2 ** 32));
  view.setUint32(idBytes + 4, sequence % 2 ** 32);
  return key;
}
export function headKeyBytes(replicaId: ReplicaId): Uint8Array<ArrayBuffer> {
  return fromHex(replicaId);
}
/** A store has one snapshot. */
export const snapshotKeyBytes = new Uint8Array();
export function readHeadKey(bytes: Uint8Array): ReplicaId | undefined {
  return bytes.length === idBytes ? (toHex(bytes) as ReplicaId) : undefined;
}

/** The inverse; undefined if `bytes` are no such key. */
export function readRowKey(bytes: Uint8Array): OutboxRow | undefined {
  if (bytes.length !== idBytes + 8) return undefined;
  const reader = new Reader(bytes);
  const replicaId = reader.id(idBytes) as ReplicaId;
  const view = new DataView(bytes.buffer, bytes.byteOffset + idBytes, 8);
  const sequence = view.getUint32(0) * 2 ** 32 + view.getUint32(4);
  return sequence <= counterMax ? { replicaId, sequence } : undefined;
}
export function readBatchKey(bytes: Uint8Array): BatchKey | undefined {
  if (bytes.length !== idBytes + 8 + batchIdBytes) return undefined;
  const row = readRowKey(bytes.subarray(0, idBytes + 8));
  const batchId = new Reader(bytes.subarray(idBytes + 8)).id(batchIdBytes) as BatchId;
  return row && { ...row, batchId };
}

const kindSums = Object.fromEntries([...recordKinds, 'pack'].map(kind => [kind, crc32c(utf8(kind))]));

function sumOf(kind: AnyRecordKind, key: Uint8Array, record: Uint8Array): number {
  const before = crc32c(key, kindSums[kind]);
  return crc32c(record.subarray(headerBytes), crc32c(record.subarray(0, 5), before));
}

/** `value` in the form that is stored under `key`, in newly allocated bytes. */
export function checksumRecord(
  kind: AnyRecordKind,
  key: Uint8Array,
  value: Uint8Array = new Uint8Array(),
): Uint8Array<ArrayBuffer> {
  const record = new Uint8Array(headerBytes + value.length);
  const view = new DataView(record.buffer);
  record[0] = recordVersion;
  view.setUint32(1, value.length);
  record.set(value, headerBytes);
  view.setUint32(5, sumOf(kind, key, record));
  return record;
}

type OpenedRecord =
  | { readonly ok: true; readonly value: Uint8Array }
  | { readonly ok: false; readonly reason: 'short' | 'version' | 'length' | 'checksum' };

/** The value, as a view, if the record is what was stored under this key. */
export function openRecord(kind: AnyRecordKind, key: Uint8Array, record: Uint8Array): OpenedRecord {
  if (record.length < headerBytes) return { ok: false, reason: 'short' };
  if (record[0] !== recordVersion) return { ok: false, reason: 'version' };
  const view = new DataView(record.buffer, record.byteOffset, headerBytes);
  if (view.getUint32(1) !== record.length - headerBytes) return { ok: false, reason: 'length' };
  if (view.getUint32(5) !== sumOf(kind, key, record)) return { ok: false, reason: 'checksum' };
  return { ok: true, value: record.subarray(headerBytes) };
}

export function encodeHead({ sequence, batchId }: Head): Uint8Array<ArrayBuffer> {
  return new Writer().varUint(sequence).bytes(fromHex(batchId)).finish();
}
function decodeHead(replicaId: ReplicaId, value: Uint8Array): Head | undefined {
  const decoded = decode(value, (reader): Head => {
    const sequence = reader.varUint(counterMax);
    return { replicaId, sequence, batchId: reader.id(batchIdBytes) as BatchId };
  });
  return decoded.ok ? decoded.value : undefined;
}

export function encodeSnapshot({ clock, state }: Snapshot): Uint8Array<ArrayBuffer> {
  const writer = new Writer().varUint(clock.size);
  for (const [replicaId, count] of clock) writer.id(replicaId).varUint(count);
  return concatBytes(writer.finish(), state);
}
function decodeSnapshot(value: Uint8Array): Snapshot | undefined {
  const decoded = decode(value, (reader): Snapshot => {
    const clock = new Map<ReplicaId, number>();
    for (let left = reader.varUint(clockEntriesMax); left > 0; left--) {
      const replicaId = reader.id(idBytes) as ReplicaId;
      clock.set(replicaId, reader.varUint(counterMax));
    }
    return { clock, state: reader.bytes(reader.left) };
  });
  return decoded.ok ? decoded.value : undefined;
}

/**
 * Whether a batch is not in the snapshot. If its key is invalid, the batch is read anyway, and
 * reported.
 */
export function isBeyond(snapshot: Snapshot | undefined, key: BatchKey | undefined): boolean {
  return (
    snapshot === undefined || key === undefined || key.sequence >= (snapshot.clock.get(key.replicaId) ?? 0)
  );
}

/**
 * What a store finds in its records as it reads them one after another. A key is undefined if it is
 * invalid.
 */
export class FoundRecords implements StoredSpace {
  readonly batches: StoredBatch[] = [];
  readonly heads: Head[] = [];
  readonly outbox: OutboxRow[] = [];
  readonly agreement: AgreementRow[] = [];
  readonly damaged: DamagedRecord[] = [];
  snapshot: Snapshot | undefined;
  packs: readonly string[] | undefined;

  packKeys(keys: readonly string[]): void {
    if (keys.length > 0) this.packs = keys;
  }

  batch(key: BatchKey | undefined, record: Uint8Array): void {
    const opened = key && openRecord('batch', batchKeyBytes(key), record);
    if (key === undefined) this.damaged.push({ kind: 'unknown' });
    else if (opened?.ok === true) this.batches.push({ ...key, bytes: opened.value });
    else this.damaged.push({ kind: 'batch', ...key });
  }

  head(replicaId: ReplicaId | undefined, record: Uint8Array): void {
    if (replicaId === undefined) {
      this.damaged.push({ kind: 'unknown' });
      return;
    }
    const opened = openRecord('head', headKeyBytes(replicaId), record);
    const head = opened.ok ? decodeHead(replicaId, opened.value) : undefined;
    if (head === undefined) this.damaged.push({ kind: 'head', replicaId });
    else this.heads.push(head);
  }

  /** Everything except the snapshot. */
  get log(): StoredSpace {
    const { batches, heads, outbox, agreement, damaged, packs } = this;
    return { batches, heads, outbox, agreement, damaged, packs, snapshot: undefined };
  }

  /** Undefined if there is none. */
  snapshotRecord(record: Uint8Array | undefined): void {
    if (record === undefined) return;
    const opened = openRecord('snapshot', snapshotKeyBytes, record);
    this.snapshot = opened.ok ? decodeSnapshot(opened.value) : undefined;
    if (this.snapshot === undefined) this.damaged.push({ kind: 'snapshot' });
  }

  outboxRow(row: OutboxRow | undefined, record: Uint8Array): void {
    if (row !== undefined) this.outbox.push(row);
    if (row === undefined) this.damaged.push({ kind: 'unknown' });
    else if (!openRecord('outbox', rowKeyBytes(row), record).ok)
      this.damaged.push({ kind: 'outbox', ...row });
  }

  agreementRow(key: Uint8Array, record: Uint8Array): void {
    const opened = openRecord('agreement', key, record);
    if (opened.ok) this.agreement.push({ key, value: opened.value });
    else this.damaged.push({ kind: 'agreement', key });
  }
}
