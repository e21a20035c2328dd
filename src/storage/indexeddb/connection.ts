/**
 * A connection to a database that is reopened after the browser has closed it. WebKit closes every connection
 * when its network process ends, which iOS does to a tab in the background.
 *
 * Reopening creates no database unless its owner allows that. If it is gone, the site's data was cleared, and
 * an empty one would silently replace what the page has read.
 */
import type { IDBPDatabase, OpenDBCallbacks } from 'idb';
import { openDatabase } from './open-database.ts';

/** `closed`: by its owner. `outdated`: a newer version has taken it over. */
export type ConnectionEnd = 'closed' | 'outdated';

export class Connection<Schema> {
  /** Why it will not be reopened; undefined while it is in use. */
  ended: ConnectionEnd | undefined;
  /** How often it has been opened. */
  generation = 0;
  /** Called when the browser has closed it. The next use reconnects. */
  onDropped: (() => void) | undefined;
  /** Called when a use has found the database gone. That use rejects. */
  onGone: (() => void) | undefined;
  readonly name: string;
  readonly #version: number | undefined;
  #database: IDBPDatabase<Schema> | undefined;
  #upgrade: OpenDBCallbacks<Schema>['upgrade'];
  #opening: Promise<IDBPDatabase<Schema>> | undefined;

  /** Without `open`, the first use connects to the database if it exists. */
  constructor(name: string, version?: number) {
    this.name = name;
    this.#version = version;
  }

  get isConnected(): boolean {
    return this.#database !== undefined;
  }

  /** Opens it for the first time, which may create or upgrade it. */
  async open(callbacks: Pick<OpenDBCallbacks<Schema>, 'upgrade' | 'blocked'>): Promise<this> {
    this.#upgrade = callbacks.upgrade;
    await this.#connect(callbacks);
    return this;
  }
  /** Creates the database again, empty, if it is gone. */
  async recreate(): Promise<void> {
    if (this.#upgrade && !this.isConnected && !this.ended) await this.#connect({ upgrade: this.#upgrade });
  }

  /**
   * Calls `run` at once if connected, so transactions begin in the order of the calls. `run` is
   * repeated on a new connection only if the old one refused to begin its transaction.
   */
  async use<T>(run: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
    const database = this.#database;
    if (database !== undefined)
      try {
        return await run(database);
      } catch (error) {
        const { name } = error as Error;
        // WebKit does not always send `close`, and reports a lost server as `UnknownError`.
        if (name === 'InvalidStateError' || name === 'UnknownError') this.#drop(database);
        if (name !== 'InvalidStateError') throw error;
      }
    return run(await (this.#database ?? this.#reopen()));
  }

  /** The database finishes the transactions that have begun. */
  close(why: ConnectionEnd = 'closed'): void {
    this.ended ??= why;
    this.#drop(this.#database);
  }

  #drop(database: IDBPDatabase<Schema> | undefined): void {
    database?.close();
    if (this.#database === database) this.#database = undefined;
  }

  #reopen(): Promise<IDBPDatabase<Schema>> {
    if (this.ended) throw new DOMException(`${this.name} is closed`, 'InvalidStateError');
    return (this.#opening ??= this.#connect({
      upgrade: (_database, _from, _to, transaction) => {
        this.onGone?.();
        transaction.done.catch(() => undefined);
        transaction.abort();
      },
    })
      .catch((error: unknown) => {
        if ((error as Error).name === 'VersionError') this.close('outdated');
        throw error;
      })
      .finally(() => (this.#opening = undefined)));
  }

  async #connect(callbacks: OpenDBCallbacks<Schema>): Promise<IDBPDatabase<Schema>> {
    const dropped = (): void => {
      this.#drop(database);
      this.onDropped?.();
    };
    const database = await openDatabase<Schema>(this.name, this.#version, {
      ...callbacks,
      // Without a version, somebody deletes it.
      blocking: (_version, wanted) => (wanted === null ? dropped() : this.close('outdated')),
      terminated: dropped,
    });
    this.generation++;
    this.#drop(this.#database);
    this.#database = database;
    if (this.ended) this.#drop(database);
    return database;
  }
}
