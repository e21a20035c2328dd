/**
 * The bytes of a space's files in IndexedDB, one `Blob` for each piece. They have a database of
 * their own, because a new version of the log's database would close it in every older tab.
 */
import type { DBSchema } from 'idb';
import type { SpaceId } from '../../base/ids.ts';
import { applyChange } from '../file-store.ts';
import type { CopyChange, CopyRecord, FileId, FileStore, UpdateResult } from '../file-store.ts';
import { Connection } from './connection.ts';
import { freeReserve, holdReserve } from './reserve.ts';

interface Schema extends DBSchema {
  records: { key: FileId; value: CopyRecord };
  pieces: { key: [FileId, number]; value: Blob | Uint8Array<ArrayBuffer> };
}

const namePrefix = 'peerloom-files-';
const rereadEveryMs = 1000;

/** Notifies this tab whenever it gains or loses the lock of this name, until `signal` aborts. */
export type Election = (name: string, elected: (isElected: boolean) => void, signal: AbortSignal) => void;

export class IndexedDbFileStore implements FileStore<Blob> {
  readonly #connection: Connection<Schema>;
  readonly #tabs: BroadcastChannel;
  readonly #closed = new AbortController();
  /** The files whose records this tab has read or written. */
  readonly #known = new Set<FileId>();

  /** Updates begin in order, also while one waits for the reserve. */
  #turn: Promise<unknown> = Promise.resolve();

  readonly #takesBlobs: boolean;
  readonly #election: Election | undefined;

  private constructor(connection: Connection<Schema>, takesBlobs: boolean, election: Election | undefined) {
    this.#election = election;
    this.#takesBlobs = takesBlobs;
    this.#connection = connection;
    this.#tabs = new BroadcastChannel(connection.name);
  }

  static async open(spaceId: SpaceId, election?: Election): Promise<IndexedDbFileStore> {
    const connection = await new Connection<Schema>(namePrefix + spaceId, 1).open({
      upgrade: db => {
        db.createObjectStore('records', { keyPath: 'id' });
        db.createObjectStore('pieces');
      },
    });
    return new IndexedDbFileStore(connection, await canStoreBlobs(connection), election);
  }

  /** Those of which this browser stores files. */
  static async spaces(): Promise<SpaceId[]> {
    return (await indexedDB.databases()).flatMap(({ name = '' }) =>
      name.startsWith(namePrefix) ? (name.slice(namePrefix.length) as SpaceId) : [],
    );
  }

  async load(): Promise<CopyRecord[]> {
    const records = await this.#connection.use(database => database.getAll('records'));
    for (const { id } of records) this.#known.add(id);
    return records;
  }

  async update(id: FileId, change: CopyChange): Promise<UpdateResult> {
    let begun: { readonly error: DOMException | null } | undefined;
    this.#known.add(id);
    try {
      const turn = this.#turn.then(() => (change.type === 'piece' ? holdReserve() : undefined));
      this.#turn = Promise.allSettled([turn]);
      await turn;
      return await this.#connection.use<UpdateResult>(async database => {
        // Even a read is `readwrite`, so that all answers come in the order of the transactions.
        const durability = change.type === 'read' ? 'relaxed' : 'strict';
        const transaction = database.transaction(['records', 'pieces'], 'readwrite', { durability });
        begun = transaction;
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
            pieces.put(
              this.#takesBlobs ? new Blob([change.bytes as Uint8Array<ArrayBuffer>]) : change.bytes.slice(),
              [id, change.index],
            ),
          erases === true && pieces.delete(piecesOf(id, 0)),
          record === undefined ? records.delete(id) : records.put(record),
          transaction.done,
        ]);
        if (!this.#closed.signal.aborted) this.#tabs.postMessage(id);
        return { type: 'done', record };
      });
    } catch (error) {
      const cause = begun?.error ?? error;
      if (!(cause instanceof DOMException && cause.name === 'QuotaExceededError')) return { type: 'failed' };
      await freeReserve();
      return { type: 'full' };
    }
  }

  async read(id: FileId, index: number): Promise<Uint8Array | undefined> {
    const piece = await this.#connection.use(database => database.get('pieces', [id, index]));
    if (piece instanceof Uint8Array) return piece;
    // The browser keeps each Blob in a file, which may be gone or cut short.
    return piece?.arrayBuffer().then(
      buffer => new Uint8Array(buffer),
      () => undefined,
    );
  }

  async blob(id: FileId): Promise<Blob> {
    return new Blob(await this.#connection.use(database => database.getAll('pieces', piecesOf(id, 1))));
  }

  /** Unknown: Chromium's estimate is the usage plus 10 GiB on every disk. */
  freeBytes(): Promise<number> {
    return Promise.resolve(Infinity);
  }

  watch(events: Parameters<FileStore['watch']>[0]): void {
    const { signal } = this.#closed;
    this.#tabs.addEventListener('message', ({ data }: MessageEvent<FileId>) => events.changed(data));
    // The browser may have cleared the database. Its copies are then fetched again, like any that are missing.
    const reread = (): void =>
      void this.#connection.recreate().then(
        () => signal.aborted || this.#known.forEach(id => events.changed(id)),
        () => setTimeout(reread, rereadEveryMs),
      );
    this.#connection.onDropped = reread;
    this.#election?.(this.#connection.name, isElected => events.elected(isElected), signal);
  }

  close(): Promise<void> {
    this.#closed.abort();
    this.#tabs.close();
    this.#connection.close();
    return Promise.resolve();
  }
}

const piecesOf = (id: FileId, first: number): IDBKeyRange => IDBKeyRange.bound([id, first], [id, Infinity]);

/** WebKit's private windows refuse a Blob (WebKit bug 156347). Pieces are plain bytes there. */
function canStoreBlobs(connection: Connection<Schema>): Promise<boolean> {
  return connection.use(async database => {
    const { store, done } = database.transaction('pieces', 'readwrite', { durability: 'relaxed' });
    const key: [FileId, number] = ['', 0];
    try {
      await Promise.all([
        done,
        Promise.resolve()
          .then(() => store.put(new Blob(['?']), key))
          .then(() => store.delete(key)),
      ]);
      return true;
    } catch (error) {
      return error instanceof DOMException && error.name === 'QuotaExceededError';
    }
  });
}
