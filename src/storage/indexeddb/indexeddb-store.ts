/**
 * The Store port on IndexedDB. There is one database per space, which the tabs of one browser
 * profile share.
 *
 * There is not one record per document, because a crash between two records would tear it. Instead
 * a commit is one transaction over immutable batches. So it happens whole or not at all, and two
 * tabs never race for a row.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import { unwrap, type DBSchema, type IDBPTransaction, type StoreNames } from 'idb';
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import {
  batchKeyBytes,
  encodeHead,
  encodeSnapshot,
  FoundRecords,
  headKeyBytes,
  rowKeyBytes,
  checksumRecord,
  snapshotKeyBytes,
} from '../records.ts';
import type {
  BatchKey,
  CommitResult,
  Head,
  ScrubStep,
  Snapshot,
  Store,
  StoredSpace,
  StoreTransaction,
} from '../store.ts';
import { Connection } from './connection.ts';
import { freeReserve } from './reserve.ts';
import { rowRanges } from '../row-ranges.ts';

/** Every value but the fencing token is a record under its checksum (records.ts). */
interface SpaceSchema extends DBSchema {
  batches: { key: [ReplicaId, number, BatchId]; value: Uint8Array };
  heads: { key: ReplicaId; value: Uint8Array };
  outbox: { key: [ReplicaId, number]; value: Uint8Array };
  /** The keys are the rows' keys in hex. */
  agreement: { key: string; value: Uint8Array };
  snapshots: { key: typeof theSnapshot | typeof fencingTokenKey; value: Uint8Array | number };
  packs: { key: string; value: Uint8Array };
}
const theSnapshot = 'latest';
/** Beside the snapshot, where older versions never look. A table of its own would close their connections. */
export const fencingTokenKey = 'fencing-token';
const allStores = ['batches', 'heads', 'outbox', 'agreement', 'snapshots', 'packs'] as const;
type Stores = StoreNames<SpaceSchema>[];
type Reading = IDBPTransaction<SpaceSchema, Stores>;
type Writing = IDBPTransaction<SpaceSchema, Stores, 'readwrite'>;
type Upgrading = IDBPTransaction<SpaceSchema, Stores, 'versionchange'>;

/** Version 1 had bare values, 2 added records, 3 the Raft group's rows, 4 snapshots, and 5 packs. */
export const schemaVersion = 5;

export function databaseNameOf(spaceId: SpaceId): string {
  return `peerloom-space-${spaceId}`;
}

export interface OpenOptions {
  /**
   * Another tab with an older version has the database open and does not close it: opening waits
   * for that.
   */
  readonly blocked?: () => void;
  /** The browser has deleted the database. This store is closed then, and a new one may take its place (DISK20). */
  readonly cleared?: () => void;
}

const reconnectEveryMs = 1000;

export class IndexedDbStore implements Store {
  readonly #connection: Connection<SpaceSchema>;
  /** The connection on which our log is known to end where we continue it. */
  #checkedGeneration = 1;
  /** The heads of commits that failed since the last good one. Only their answers may have been lost. */
  readonly #doubtful = new Set<BatchId>();

  private constructor(connection: Connection<SpaceSchema>, cleared: OpenOptions['cleared']) {
    this.#connection = connection;
    connection.onGone = () => {
      if (!connection.ended) cleared?.();
      connection.close();
    };
    // Nobody may be typing, so only reconnecting finds out whether the database is still there.
    const reconnect = (): void =>
      void this.#read(({ done }) => done).catch(
        () => connection.ended ?? setTimeout(reconnect, reconnectEveryMs),
      );
    if (cleared) connection.onDropped = reconnect;
  }

  /**
   * Rejects if the browser refuses every database, as in some private windows or a damaged profile.
   */
  static open(spaceId: SpaceId, options?: OpenOptions): Promise<IndexedDbStore> {
    return IndexedDbStore.openNamed(databaseNameOf(spaceId), options);
  }
  static async openNamed(
    databaseName: string,
    { blocked, cleared }: OpenOptions = {},
  ): Promise<IndexedDbStore> {
    const connection = await new Connection<SpaceSchema>(databaseName, schemaVersion).open({
      upgrade: (db, oldVersion, _, transaction) => {
        // Version 1 of a cluster member's database has no batches.
        if (oldVersion === 1 && db.objectStoreNames.contains('batches')) {
          checksumAll(transaction).catch(() => {
            transaction.abort();
          });
        }
        for (const name of allStores) if (!db.objectStoreNames.contains(name)) db.createObjectStore(name);
      },
      blocked: () => blocked?.(),
    });
    return new IndexedDbStore(connection, cleared);
  }

  #read<T>(read: (transaction: Reading) => Promise<T>): Promise<T> {
    return this.#connection.use(database => read(database.transaction(allStores, 'readonly')));
  }

  load(): Promise<StoredSpace> {
    return this.#read(findLog);
  }

  /** Without a whole snapshot it returns all that `load` would. */
  resume(): Promise<StoredSpace> {
    return this.#read(async transaction => {
      const found = await findAll(transaction, firstRows);
      if (found.snapshot === undefined) return findLog(transaction);
      collect(found, await findBeyond(transaction, found.snapshot));
      return found;
    });
  }

  scrub(after: BatchKey | undefined, recordsMax: number): Promise<ScrubStep> {
    return this.#read<ScrubStep>(async transaction => {
      const range =
        after && IDBKeyRange.lowerBound([after.replicaId, after.sequence, after.batchId], /* open */ true);
      const [found, batches] = await Promise.all([
        after === undefined ? findRest(transaction, allRows) : new FoundRecords(),
        findBatches(transaction, range, recordsMax),
      ]);
      collect(found, batches);
      const last = batches.keys.length < recordsMax ? undefined : batches.keys.at(-1);
      return { ok: true, whole: found.batches, damaged: found.damaged, next: last && keyOf(last) };
    }).catch(() => ({ ok: false, reason: this.#connection.ended ? 'closed' : 'failed' }));
  }

  /** Several changes are written in order, and all or none of them. */
  async commit(...changes: readonly StoreTransaction[]): Promise<CommitResult> {
    const connection = this.#connection;
    const heads = changes.flatMap(change => change.heads ?? []);
    const durability = changes.some(change => change.durability === 'strict') ? 'strict' : 'relaxed';
    try {
      const isFenced = await connection.use(async database => {
        const { generation } = connection;
        const transaction = database.transaction(allStores, 'readwrite', { durability });
        for (const { fencingToken } of changes) {
          if (fencingToken === undefined) continue;
          if (fencingToken !== (await transaction.objectStore('snapshots').get(fencingTokenKey))) return true;
        }
        const [head] = heads;
        if (head !== undefined && generation !== this.#checkedGeneration) {
          const stored = await transaction.objectStore('heads').get(head.replicaId);
          if (!continuesLog(head, stored, this.#doubtful)) {
            // Another tab has created the database again.
            if (stored === undefined) connection.onGone?.();
            connection.close();
            throw new Error('the stored log no longer ends where this tab left it');
          }
          this.#checkedGeneration = generation;
        }
        await writeAll(transaction, changes);
        return false;
      });
      if (isFenced) return { ok: false, reason: 'closed' };
      if (heads.length > 0) this.#doubtful.clear();
      return { ok: true };
    } catch (cause) {
      for (const { batchId } of heads) this.#doubtful.add(batchId);
      const failure = connection.isConnected ? 'failed' : 'disconnected';
      const isFull = (cause as Error | null)?.name === 'QuotaExceededError';
      if (isFull) await freeReserve();
      return { ok: false, reason: connection.ended ?? (isFull ? 'full' : failure), cause };
    }
  }

  close(): void {
    this.#connection.close();
  }
}

/**
 * While we were disconnected the disk may have lost the end of our log, or another tab may have
 * continued it. If only the answer to our commit was lost, the stored head is `head` itself or a
 * `doubtful` one.
 */
function continuesLog(head: Head, record: Uint8Array | undefined, doubtful: ReadonlySet<BatchId>): boolean {
  const found = new FoundRecords();
  if (record !== undefined) found.head(head.replicaId, bytesOf(record));
  const [stored] = found.heads;
  // A damaged head proves nothing, and is about to be replaced.
  if (stored === undefined) return record !== undefined || head.sequence === 0;
  return (
    stored.sequence === head.sequence - 1 || stored.batchId === head.batchId || doubtful.has(stored.batchId)
  );
}

function writeAll(transaction: Writing, changes: readonly StoreTransaction[]): Promise<void> {
  // Only the transaction tells whether a write failed: after an abort, its requests may stay
  // unanswered. So nothing listens to them, which also spares each keystroke their events.
  const bare = unwrap(transaction);
  for (const change of changes) write(bare, change);
  // An explicit commit travels with the writes. Otherwise the browser first reports each
  // write's success to this thread, which may be busy painting. On a loaded page that takes 20
  // ms instead of a few.
  bare.commit();
  return transaction.done;
}

function write(bare: IDBTransaction, change: StoreTransaction): void {
  const put = (store: Stores[number], key: IDBValidKey, record: Uint8Array): void =>
    void bare.objectStore(store).put(record, key);
  const remove = (store: Stores[number], key: IDBValidKey | IDBKeyRange): void =>
    void bare.objectStore(store).delete(key);
  for (const batch of change.batches ?? []) {
    const { replicaId, sequence, batchId, bytes } = batch;
    put('batches', [replicaId, sequence, batchId], checksumRecord('batch', batchKeyBytes(batch), bytes));
  }
  for (const head of change.heads ?? []) put('heads', head.replicaId, headRecord(head));
  for (const row of change.outbox ?? [])
    put('outbox', [row.replicaId, row.sequence], checksumRecord('outbox', rowKeyBytes(row)));
  // A newcomer acknowledges a whole history at once.
  for (const { replicaId, from, to } of rowRanges(change.settled))
    remove('outbox', IDBKeyRange.bound([replicaId, from], [replicaId, to - 1]));
  for (const { key, bytes } of change.packs ?? [])
    put('packs', key, checksumRecord('pack', fromHex(key), bytes));
  change.packed?.forEach(({ replicaId, sequence, batchId }) =>
    remove('batches', [replicaId, sequence, batchId]),
  );
  change.droppedPacks?.forEach(key => remove('packs', key));
  const { snapshot } = change;
  if (snapshot === null) remove('snapshots', theSnapshot);
  else if (snapshot !== undefined)
    put('snapshots', theSnapshot, checksumRecord('snapshot', snapshotKeyBytes, encodeSnapshot(snapshot)));
  for (const key of change.forgotten ?? []) remove('agreement', toHex(key));
  for (const { key, value } of change.agreement ?? [])
    put('agreement', toHex(key), checksumRecord('agreement', key, value));
}

const keyOf = ([replicaId, sequence, batchId]: SpaceSchema['batches']['key']): BatchKey => {
  return { replicaId, sequence, batchId };
};
/** Nobody here has written a value of another type. */
export const bytesOf = (value: unknown): Uint8Array =>
  value instanceof Uint8Array ? value : new Uint8Array();
const headRecord = (head: Head) => checksumRecord('head', headKeyBytes(head.replicaId), encodeHead(head));

interface Rows {
  readonly keys: SpaceSchema['outbox']['key'][];
  readonly records: unknown[];
}

async function allRows(transaction: Reading): Promise<Rows> {
  const outbox = transaction.objectStore('outbox');
  const [keys, records] = await Promise.all([outbox.getAllKeys(), outbox.getAll()]);
  return { keys, records };
}
/**
 * Only the first row of each log: a person who has written alone for years has a row for every
 * batch.
 */
async function firstRows(transaction: Reading): Promise<Rows> {
  const rows: Rows = { keys: [], records: [] };
  let cursor = await transaction.objectStore('outbox').openCursor();
  while (cursor !== null) {
    rows.keys.push(cursor.key);
    rows.records.push(cursor.value);
    cursor = await cursor.continue(behind(cursor.key[0]));
  }
  return rows;
}

/** A key after all keys of a log: arrays sort after all numbers. */
const behind = (replicaId: ReplicaId) => [replicaId, []] as unknown as [ReplicaId, number];

async function findRest(transaction: Reading, rowsOf: typeof allRows): Promise<FoundRecords> {
  const heads = transaction.objectStore('heads');
  const [headKeys, headRecords, rows, snapshot] = await Promise.all([
    heads.getAllKeys(),
    heads.getAll(),
    rowsOf(transaction),
    transaction.objectStore('snapshots').get(theSnapshot),
  ]);
  const found = new FoundRecords();
  for (const [i, replicaId] of headKeys.entries()) found.head(replicaId, bytesOf(headRecords[i]));
  for (const [i, [replicaId, sequence]] of rows.keys.entries())
    found.outboxRow({ replicaId, sequence }, bytesOf(rows.records[i]));
  found.snapshotRecord(snapshot === undefined ? undefined : bytesOf(snapshot));
  return found;
}

async function findAll(transaction: Reading, rowsOf: typeof allRows): Promise<FoundRecords> {
  const rows = transaction.objectStore('agreement');
  const [found, keys, records, packs] = await Promise.all([
    findRest(transaction, rowsOf),
    rows.getAllKeys(),
    rows.getAll(),
    transaction.objectStore('packs').getAllKeys(),
  ]);
  found.packKeys(packs);
  for (const [i, key] of keys.entries()) found.agreementRow(fromHex(key), bytesOf(records[i]));
  return found;
}

async function findLog(transaction: Reading): Promise<StoredSpace> {
  const [found, batches] = await Promise.all([findAll(transaction, allRows), findBatches(transaction)]);
  collect(found, batches);
  return found.log;
}

interface Batches {
  readonly keys: SpaceSchema['batches']['key'][];
  readonly records: unknown[];
}

async function findBatches(transaction: Reading, range?: IDBKeyRange, recordsMax?: number): Promise<Batches> {
  const batches = transaction.objectStore('batches');
  const [keys, records] = await Promise.all([
    batches.getAllKeys(range, recordsMax),
    batches.getAll(range, recordsMax),
  ]);
  return { keys, records };
}

/** Goes from log to log, and skips what the snapshot has of each without reading it. */
async function findBeyond(transaction: Reading, { clock }: Snapshot): Promise<Batches> {
  const found: Batches = { keys: [], records: [] };
  let cursor = await transaction.objectStore('batches').openKeyCursor();
  while (cursor !== null) {
    const [replicaId] = cursor.key;
    const from = [replicaId, clock.get(replicaId) ?? 0];
    const { keys, records } = await findBatches(transaction, IDBKeyRange.bound(from, behind(replicaId)));
    found.keys.push(...keys);
    found.records.push(...records);
    cursor = await cursor.continue(behind(replicaId) as unknown as SpaceSchema['batches']['key']);
  }
  return found;
}

function collect(found: FoundRecords, { keys, records }: Batches): void {
  for (const [i, key] of keys.entries()) found.batch(keyOf(key), bytesOf(records[i]));
}

/**
 * Upgrades from version 1: the same values, with checksums. It is all or nothing, since the upgrade
 * is one transaction.
 */
async function checksumAll(transaction: Upgrading): Promise<void> {
  const batches = transaction.objectStore('batches');
  for (let cursor = await batches.openCursor(); cursor !== null; cursor = await cursor.continue())
    await cursor.update(checksumRecord('batch', batchKeyBytes(keyOf(cursor.key)), bytesOf(cursor.value)));
  const heads = transaction.objectStore('heads');
  for (let cursor = await heads.openCursor(); cursor !== null; cursor = await cursor.continue())
    await cursor.update(headRecord(cursor.value as unknown as Head));
  const outbox = transaction.objectStore('outbox');
  for (let cursor = await outbox.openCursor(); cursor !== null; cursor = await cursor.continue()) {
    const [replicaId, sequence] = cursor.key;
    await cursor.update(checksumRecord('outbox', rowKeyBytes({ replicaId, sequence })));
  }
}
