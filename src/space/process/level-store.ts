/**
 * The Store port on LevelDB (classic-level): one database per space, in a separate folder, open in
 * one process.
 *
 * In four cases LevelDB does not do what the port promises. This adapter makes up for them:
 *
 * - If a write fails half way (a full disk), anything written after it can be lost at the next
 *   start, because the log's reader no longer finds its beginning (log_writer.cc counts what it
 *   meant to write). So after a failed commit the database is opened again before the next one,
 *   which begins a new log.
 * - Damaged files make every opening or reading fail. They are repaired, and what cannot be
 *   repaired is put aside, never deleted: the space then comes back from peers. Records are written
 *   uncompressed, so one damaged byte damages only one record.
 * - The keys of a consensus log only ascend, so LevelDB seldom merges a deletion with the row that it
 *   deletes, and the files grow for ever. So those rows are compacted explicitly.
 * - A deleted record stays readable in the files. So after an erasure they are all rewritten.
 */
import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { fromHex } from '../../base/bytes.ts';
import {
  batchKeyBytes,
  encodeHead,
  encodeSnapshot,
  FoundRecords,
  headKeyBytes,
  readBatchKey,
  readHeadKey,
  readRowKey,
  rowKeyBytes,
  checksumRecord,
  snapshotKeyBytes,
} from '../../storage/records.ts';
import { nobodyThere, type Reach } from '../../storage/failpoints.ts';
import type {
  BatchKey,
  CommitResult,
  PackReader,
  ScrubStep,
  Store,
  StoredSpace,
  StoreTransaction,
} from '../../storage/store.ts';
import { openPack } from '../../storage/pack-records.ts';
import { TransientFailure } from '../runtime/failures.ts';
import { syncFolder } from './durable-files.ts';
import { codeOf, countAside, isFull, openDatabase, rescued } from './level-files.ts';
import {
  beyond,
  keyed,
  packKeysOf,
  packWritesOf,
  plain,
  prefixes,
  rowsOf,
  type Database,
  type Kind,
} from './level-rows.ts';

/** Two bytes: how many deletions of agreement rows are still followed by a purge, and 1 while one is due. */
const purgeKey = Uint8Array.of(0x65);
const laterPurges = 4;
/** How many batches are read at once while opening: some megabytes of a large space. */
const batchesAtOnce = 1000;

/** Another process uses the folder. */
export class StoreBusy extends Error {
  override readonly name = 'StoreBusy';
}

/** `reject` is for an owner that cannot get back what a repair drops. */
type OnDamage = 'repair' | 'reject';

export class LevelStore implements Store, PackReader {
  /** How often the files here could not be read at all, and were put aside. */
  readonly putAside: number;
  readonly #folder: string;
  readonly #reach: Reach;
  /** Undefined while there is none, after a failed commit. */
  #database: Database | undefined;
  /** Commits, reads and closing run one after another. */
  #turn: Promise<unknown> = Promise.resolve();
  #closed = false;
  /** About how much has been deleted or replaced since opening. */
  #deletedBytes = 0;
  /**
   * The bytes of agreement rows written since they were compacted. Unknown at first, so the first deletion
   * compacts.
   */
  #uncompactedBytes = Infinity;
  #compactions = 0;
  /**
   * Since an erasure. The Raft group drops its earlier values some time after the move (ERASE9), and they
   * must go too.
   */
  #purgesLeft = 0;
  readonly #onDamage: OnDamage;

  private constructor(
    folder: string,
    database: Database,
    putAside: number,
    reach: Reach,
    onDamage: OnDamage,
  ) {
    this.#onDamage = onDamage;
    this.#folder = folder;
    this.#database = database;
    this.putAside = putAside;
    this.#reach = reach;
  }

  /**
   * Rejects with `StoreBusy` if another process has it, and also if nobody may write on that disk.
   */
  static async open(
    folder: string,
    reach: Reach = nobodyThere,
    onDamage: OnDamage = 'repair',
  ): Promise<LevelStore> {
    await mkdir(dirname(folder), { recursive: true, mode: 0o700 });
    await reach('store.opening');
    const database = await openDatabase(folder).catch((error: unknown) => {
      if (codeOf(error) === 'LEVEL_LOCKED') throw new StoreBusy(folder, { cause: error });
      if (onDamage === 'reject') throw error;
      return rescued(folder, error);
    });
    await reach('store.opened');
    const store = new LevelStore(folder, database, await countAside(folder), reach, onDamage);
    // Damage is found and repaired by the first read.
    await store.#resumePurge(database).catch(() => undefined);
    return store;
  }

  async #resumePurge(database: Database): Promise<void> {
    const [left = 0, isDue = 0] = (await database.get(purgeKey)) ?? [];
    this.#purgesLeft = left;
    if (isDue === 1) await this.#purge(database);
  }

  /** LevelDB rewrites a table only when an overlapping one is merged into it. Two deletions at the ends overlap all. */
  async #purge(database: Database): Promise<void> {
    const ends = [Uint8Array.of(0), Uint8Array.of(255)] as const;
    await database.compactRange(...ends);
    await database.batch(ends.map(key => ({ type: 'del', key })));
    await database.compactRange(...ends);
    await database.put(purgeKey, Uint8Array.of(this.#purgesLeft, 0));
  }

  async load(): Promise<StoredSpace> {
    return (await this.#read(false)).log;
  }
  resume(): Promise<StoredSpace> {
    return this.#read(true);
  }

  #read(resumes: boolean): Promise<FoundRecords> {
    return this.#inTurn(async () => {
      await this.#reach('load.begun');
      const read = async (): Promise<FoundRecords> => {
        const found = await this.#findRest(await this.opened());
        await this.#reach('load.outbox');
        found.packKeys(await packKeysOf(await this.opened()));
        for (const [key, record] of await rowsOf(await this.opened(), 'agreement', Infinity))
          found.agreementRow(key, record);
        if (resumes && found.snapshot !== undefined) {
          for (const [key, record] of await beyond(await this.opened(), found.snapshot))
            found.batch(readBatchKey(key), record);
          await this.#reach('load.beyond');
          return found;
        }
        for (let after: Uint8Array | undefined, more = true; more;) {
          const rows = await rowsOf(await this.opened(), 'batch', batchesAtOnce, after);
          await this.#reach('load.some-batches');
          for (const [key, record] of rows) found.batch(readBatchKey(key), record);
          after = rows.at(-1)?.[0];
          more = rows.length === batchesAtOnce;
        }
        return found;
      };
      const found = await read().catch(async (error: unknown) => {
        if (this.#onDamage === 'reject') throw error;
        await this.#database?.close().catch(() => undefined);
        this.#database = await rescued(this.#folder, error);
        return read();
      });
      await this.#reach('load.done');
      return found;
    });
  }

  scrub(after: BatchKey | undefined, recordsMax: number): Promise<ScrubStep> {
    return this.#inTurn(async (): Promise<ScrubStep> => {
      if (this.#closed) return { ok: false, reason: 'closed' };
      try {
        await this.#reach('scrub.begun');
        const database = await this.opened();
        const found = after === undefined ? await this.#findRest(database) : new FoundRecords();
        const rows = await rowsOf(database, 'batch', recordsMax, after && batchKeyBytes(after));
        await this.#reach('scrub.read');
        for (const [key, record] of rows) found.batch(readBatchKey(key), record);
        const last = rows.length < recordsMax ? undefined : rows.at(-1);
        await this.#reach('scrub.done');
        const { batches: whole, damaged } = found;
        return { ok: true, whole, damaged, next: last && readBatchKey(last[0]) };
      } catch {
        return { ok: false, reason: 'failed' };
      }
    });
  }

  packKeys(): Promise<string[]> {
    return this.#whileOpen(packKeysOf);
  }
  readPacks(keys: readonly string[]): Promise<(Uint8Array | undefined)[]> {
    return this.#whileOpen(async database => {
      const records = await database.getMany(keys.map(key => keyed('pack', fromHex(key))));
      return keys.map((key, at) => openPack(key, records[at] && plain(records[at])));
    });
  }
  #whileOpen<T>(read: (database: Database) => Promise<T>): Promise<T> {
    return this.#inTurn(async () => {
      if (this.#closed) throw new TransientFailure('the store is closed');
      return read(await this.opened());
    });
  }

  async #findRest(database: Database): Promise<FoundRecords> {
    const found = new FoundRecords();
    for (const [key, record] of await rowsOf(database, 'head', Infinity))
      found.head(readHeadKey(key), record);
    await this.#reach('load.heads');
    for (const [key, record] of await rowsOf(database, 'outbox', Infinity))
      found.outboxRow(readRowKey(key), record);
    for (const [, record] of await rowsOf(database, 'snapshot', 1)) found.snapshotRecord(record);
    await this.#reach('load.snapshot');
    return found;
  }

  commit(change: StoreTransaction): Promise<CommitResult> {
    const { batches, heads, outbox, settled, agreement, forgotten, snapshot, durability } = change;
    // This runs before any wait, so the caller may reuse its bytes.
    const put = (kind: Kind, key: Uint8Array, value?: Uint8Array) => {
      return { type: 'put' as const, key: keyed(kind, key), value: checksumRecord(kind, key, value) };
    };
    const writes = [
      ...(batches ?? []).map(batch => put('batch', batchKeyBytes(batch), batch.bytes)),
      ...(heads ?? []).map(head => put('head', headKeyBytes(head.replicaId), encodeHead(head))),
      ...(outbox ?? []).map(row => put('outbox', rowKeyBytes(row))),
      ...(settled ?? []).map(row => ({ type: 'del' as const, key: keyed('outbox', rowKeyBytes(row)) })),
      ...(snapshot ? [put('snapshot', snapshotKeyBytes, encodeSnapshot(snapshot))] : []),
      ...(snapshot === null ? [{ type: 'del' as const, key: keyed('snapshot', snapshotKeyBytes) }] : []),
      ...(forgotten ?? []).map(key => ({ type: 'del' as const, key: keyed('agreement', key) })),
      ...(agreement ?? []).map(({ key, value }) => put('agreement', key, value)),
      ...packWritesOf(change),
    ];
    const point = pointOf(change);
    return this.#inTurn(async (): Promise<CommitResult> => {
      if (this.#closed) return { ok: false, reason: 'closed' };
      try {
        await this.#reach('commit.in-turn');
        const database = await this.opened();
        await this.#reach(`commit.${point}`);
        const purges = change.purges === true || (this.#purgesLeft > 0 && (forgotten?.length ?? 0) > 0);
        const left = change.purges === true ? laterPurges : this.#purgesLeft - Number(purges);
        const mark = { type: 'put' as const, key: purgeKey, value: Uint8Array.of(left, 1) };
        await database.batch(purges ? [...writes, mark] : writes, { sync: durability === 'strict' });
        // On macOS, LevelDB's `fsync` leaves the bytes in the drive's cache. Node's flushes all of that.
        if (durability === 'strict' && process.platform === 'darwin') await syncFolder(this.#folder);
        this.#purgesLeft = left;
        await this.#reach(`commit.${point}-done`);
        this.#deletedBytes +=
          (change.packed?.length ?? 0) * looseBytes + (change.snapshot?.state.length ?? 0);
        if (point === 'compact') this.#deletedBytes = Infinity;
        await (purges ? this.#purge(database) : this.#compactAgreement(database, change)).catch(
          (cause: unknown) => this.#refused(cause),
        );
        return { ok: true };
      } catch (cause) {
        return this.#refused(cause);
      }
    });
  }

  /** After a deletion, once half of the rows' bytes are new: so it costs a constant for each byte written. */
  async #compactAgreement(
    database: Database,
    { agreement = [], forgotten = [] }: StoreTransaction,
  ): Promise<void> {
    for (const { key, value } of agreement)
      this.#uncompactedBytes += key.length + value.length + rowOverheadBytes;
    if (forgotten.length === 0 || this.#uncompactedBytes < compactedBytesMin) return;
    const range = [Uint8Array.of(prefixes.agreement), Uint8Array.of(prefixes.agreement + 1)] as const;
    if (2 * this.#uncompactedBytes < (await database.approximateSize(...range))) return;
    this.#uncompactedBytes = 0;
    await database.compactRange(...range);
    if (++this.#compactions % compactionsPerOpening > 0) return;
    await database.close();
    await database.open();
  }

  /**
   * Nobody knows whether a failed write was written after all. It is written again, which then
   * changes nothing.
   */
  async #refused(cause: unknown): Promise<CommitResult> {
    const database = this.#database;
    this.#database = undefined;
    await this.#reach('commit.failed').catch(() => undefined);
    await database?.close().catch(() => undefined);
    return { ok: false, reason: (await isFull(cause, this.#folder)) ? 'full' : 'failed', cause };
  }

  /** The current database. After a failed commit, it is opened again. */
  async opened(): Promise<Database> {
    if (this.#database !== undefined) return this.#database;
    await this.#reach('commit.reopening');
    const database = await openDatabase(this.#folder);
    this.#database = database;
    await this.#reach('commit.reopened');
    return database;
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#turn.then(work);
    this.#turn = turn.catch(() => undefined);
    return turn;
  }

  close(): void {
    void this.closed();
  }

  /** Resolves once everything that was begun is done and the folder is free. */
  closed(): Promise<void> {
    return this.#inTurn(async () => {
      this.#closed = true;
      await this.#reach('close.begun');
      if (this.#database !== undefined)
        await reclaim(this.#database, this.#deletedBytes).catch(() => undefined);
      await this.#database?.close();
      this.#database = undefined;
      await this.#reach('close.done');
    });
  }
}

function pointOf({ packed, droppedPacks, snapshot, durability }: StoreTransaction) {
  if (packed !== undefined) return 'pack';
  if (droppedPacks !== undefined) return 'compact';
  return snapshot === undefined ? durability : 'snapshot';
}

/** A record's header, and LevelDB's own. */
const rowOverheadBytes = 24;
const compactedBytesMin = 64 * 1024;
/** Each compaction adds about a kilobyte to LevelDB's files LOG and MANIFEST, which only opening resets. */
const compactionsPerOpening = 512;

/** A keystroke's batch, head and outbox row. */
const looseBytes = 400;
const reclaimedBytesMin = 512 * 1024;

/** LevelDB frees deleted records only as more is written. This rewrites its files if that frees a good part. */
async function reclaim(database: Database, deletedBytes: number): Promise<void> {
  const all = [Uint8Array.of(0), Uint8Array.of(255)] as const;
  if (deletedBytes > reclaimedBytesMin && 4 * deletedBytes > (await database.approximateSize(...all)))
    await database.compactRange(...all);
}
