import { openDB, wrap, type IDBPDatabase, type OpenDBCallbacks } from 'idb';

/**
 * `idb` makes a `done` promise for every transaction, and it rejects unhandled if the caller only reads, or has
 * already got the error from a request. Whoever awaits it still gets the error.
 */
export async function openDatabase<Schema>(
  name: string,
  version?: number,
  callbacks?: OpenDBCallbacks<Schema>,
): Promise<IDBPDatabase<Schema>> {
  const database = await openDB<Schema>(name, version, callbacks);
  for (const type of ['error', 'abort'])
    database.addEventListener(type, ({ target }) => {
      const transaction = target instanceof IDBRequest ? target.transaction : target;
      wrap(transaction as IDBTransaction).done.catch(() => undefined);
    });
  return database;
}
