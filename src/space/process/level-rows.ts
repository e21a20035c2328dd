/** How a space's records are laid out in LevelDB, and how ranges of them are read. */
import type { ClassicLevel } from 'classic-level';
import { concatBytes, fromHex, toHex } from '../../base/bytes.ts';
import { batchIdBytes, type ReplicaId } from '../../base/ids.ts';
import { counterMax } from '../../base/limits.ts';
import {
  batchKeyBytes,
  checksumRecord,
  readBatchKey,
  rowKeyBytes,
  type AnyRecordKind,
} from '../../storage/records.ts';
import type { Snapshot, StoreTransaction } from '../../storage/store.ts';

export type Database = ClassicLevel<Uint8Array, Uint8Array>;

/** One letter before each key gives its kind. */
export const prefixes: Readonly<Record<AnyRecordKind, number>> = {
  batch: 0x62,
  head: 0x68,
  outbox: 0x6f,
  agreement: 0x67,
  snapshot: 0x73,
  pack: 0x70,
};
/** Listing keys reads their values too, so each pack's key is also stored alone, under this letter. */
const packListPrefix = 0x6c;
const listed = (key: string): Uint8Array => concatBytes(Uint8Array.of(packListPrefix), fromHex(key));
export type Kind = AnyRecordKind;

export function keyed(kind: Kind, key: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(1 + key.length);
  bytes[0] = prefixes[kind];
  bytes.set(key, 1);
  return bytes;
}
const rangeOf = (kind: Kind, after?: Uint8Array) => ({
  ...(after === undefined ? { gte: Uint8Array.of(prefixes[kind]) } : { gt: keyed(kind, after) }),
  lt: Uint8Array.of(prefixes[kind] + 1),
});

export function packWritesOf({ packs = [], packed = [], droppedPacks = [] }: StoreTransaction) {
  const removed = [
    ...packed.map(batch => keyed('batch', batchKeyBytes(batch))),
    ...droppedPacks.flatMap(key => [keyed('pack', fromHex(key)), listed(key)]),
  ];
  return [
    ...packs.flatMap(({ key, bytes }) => [
      {
        type: 'put' as const,
        key: keyed('pack', fromHex(key)),
        value: checksumRecord('pack', fromHex(key), bytes),
      },
      { type: 'put' as const, key: listed(key), value: new Uint8Array() },
    ]),
    ...removed.map(key => ({ type: 'del' as const, key })),
  ];
}

export async function packKeysOf(database: Database): Promise<string[]> {
  const keys = await database.keys({ gt: listed(''), lt: Uint8Array.of(packListPrefix + 1) }).all();
  return keys.map(key => toHex(key.subarray(1)));
}

export async function rowsOf(
  database: Database,
  kind: Kind,
  limit: number,
  after?: Uint8Array,
): Promise<[key: Uint8Array, record: Uint8Array][]> {
  const range = { ...rangeOf(kind, after), ...(limit === Infinity ? {} : { limit }) };
  const rows = await database.iterator(range).all();
  return rows.map(([key, record]) => [plain(key).subarray(1), plain(record)]);
}

/** Goes from log to log, and skips what the snapshot has of each without reading it. */
export async function beyond(
  database: Database,
  { clock }: Snapshot,
): Promise<[key: Uint8Array, record: Uint8Array][]> {
  const found: [Uint8Array, Uint8Array][] = [];
  for (let from: Uint8Array | undefined; ;) {
    const [first] = await rowsOf(database, 'batch', 1, from);
    if (first === undefined) return found;
    const key = readBatchKey(first[0]);
    if (key === undefined) {
      found.push(first);
      from = first[0];
      continue;
    }
    const { replicaId } = key;
    const count = clock.get(replicaId) ?? 0;
    const after = count === 0 ? undefined : lastKeyOf(replicaId, count - 1);
    const end = lastKeyOf(replicaId, counterMax);
    const rows = await database
      .iterator({
        ...(after === undefined ? { gte: keyed('batch', first[0]) } : { gt: keyed('batch', after) }),
        lte: keyed('batch', end),
      })
      .all();
    found.push(
      ...rows.map(([key, record]): [Uint8Array, Uint8Array] => [plain(key).subarray(1), plain(record)]),
    );
    from = end;
  }
}

/** A key after every batch with this number. */
function lastKeyOf(replicaId: ReplicaId, sequence: number): Uint8Array {
  return concatBytes(rowKeyBytes({ replicaId, sequence }), new Uint8Array(batchIdBytes).fill(255));
}

/**
 * LevelDB returns Buffers, whose `slice` is a view and not a copy. Code that takes a Uint8Array
 * does not expect that.
 */
export function plain({ buffer, byteOffset, length }: Uint8Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, length);
}
