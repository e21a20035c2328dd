/**
 * The bytes of a space's files in IndexedDB, one `Blob` for each piece. They have a database of
 * their own, because a new version of the log's database would close it in every older tab.
 */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { SpaceId } from '../../base/ids.ts';
import { applyChange } from '../file-store.ts';
import type { CopyChange, CopyRecord, FileId, FileStore, UpdateResult } from '../file-store.ts';

interface Schema extends DBSchema {
  records: { key: FileId; value: CopyRecord };
  pieces: { key: [FileId, number]; value: Blob };
}

/** The quota is shared with the log: a film must leave room for a keystroke. */
const reserveBytes = 200 * 1024 * 1024;

export class IndexedDbFileStore implements FileStore<Blob> {
  readonly #database: IDBPDatabase<Schema>;
  readonly #tabs: BroadcastChannel;
  readonly #closed = new AbortController();

  private constructor(database: IDBPDatabase<Schema>) {
    this.#database = database;
    this.#tabs = new BroadcastChannel(database.name);
  }

  static async open(spaceId: SpaceId): Promise<IndexedDbFileStore> {
    const database = await openDB<Schema>(`peerloom-files-${spaceId}`, 1, {
      upgrade: db => {
        db.createObjectStore('records', { keyPath: 'id' });
        db.createObjectStore('pieces');
      },
      blocking: (_current, _blocked, event) => (event.target as IDBDatabase).close(),
    });
    return new IndexedDbFileStore(database);
  }

  load(): Promise<CopyRecord[]> {
    return this.#database.getAll('records');
  }

  async update(id: FileId, change: CopyChange): Promise<UpdateResult> {
    let transaction;
    try {
      // Even a read is `readwrite`, so that all answers come in the order of the transactions.
      const durability = change.type === 'read' ? 'relaxed' : 'strict';
      transaction = this.#database.transaction(['records', 'pieces'], 'readwrite', { durability });
      transaction.done.catch(() => undefined);
      const [records, pieces] = [transaction.objectStore('records'), transaction.objectStore('pieces')];
      const before = await records.get(id);
      const applied = applyChange(id, before, change);
      if (applied === undefined) {
        await transaction.done;
        return { type: 'refused', record: before };
      }
      const { record, erases } = applied;
      await Promise.all([
        change.type === 'piece' &&
          pieces.put(new Blob([change.bytes as Uint8Array<ArrayBuffer>]), [id, change.index]),
        erases === true && pieces.delete(piecesOf(id, 0)),
        record === undefined ? records.delete(id) : records.put(record),
        transaction.done,
      ]);
      if (!this.#closed.signal.aborted) this.#tabs.postMessage(id);
      return { type: 'done', record };
    } catch (error) {
      const cause = transaction?.error ?? error;
      return {
        type: cause instanceof DOMException && cause.name === 'QuotaExceededError' ? 'full' : 'failed',
      };
    }
  }

  async read(id: FileId, index: number): Promise<Uint8Array | undefined> {
    const piece = await this.#database.get('pieces', [id, index]);
    // The browser keeps each Blob in a file, which may be gone or cut short.
    return piece?.arrayBuffer().then(
      buffer => new Uint8Array(buffer),
      () => undefined,
    );
  }

  async blob(id: FileId): Promise<Blob> {
    return new Blob(await this.#database.getAll('pieces', piecesOf(id, 1)));
  }

  async freeBytes(): Promise<number> {
    const { quota = Infinity, usage = 0 } = await navigator.storage.estimate();
    return Math.max(0, quota - usage - reserveBytes);
  }

  watch(events: Parameters<FileStore['watch']>[0]): void {
    const { signal } = this.#closed;
    this.#tabs.addEventListener('message', ({ data }: MessageEvent<FileId>) => events.changed(data));
    navigator.locks
      .request(this.#database.name, { signal }, () => {
        if (signal.aborted) return undefined;
        events.elected();
        return new Promise(release => signal.addEventListener('abort', release));
      })
      .catch(() => undefined);
  }

  close(): Promise<void> {
    this.#closed.abort();
    this.#tabs.close();
    this.#database.close();
    return Promise.resolve();
  }
}

const piecesOf = (id: FileId, first: number): IDBKeyRange => IDBKeyRange.bound([id, first], [id, Infinity]);
