/** Reads a space's packs from IndexedDB. Each call has its own connection, and never creates the database. */
import type { IDBPDatabase } from 'idb';
import type { SpaceId } from '../../base/ids.ts';
import { openPack } from '../pack-records.ts';
import type { PackReader } from '../store.ts';
import { Connection } from './connection.ts';
import { databaseNameOf, schemaVersion } from './indexeddb-store.ts';

export function packReaderOf(spaceId: SpaceId): PackReader {
  const read = <T>(run: (database: IDBPDatabase) => Promise<T>): Promise<T> => {
    const connection = new Connection(databaseNameOf(spaceId), schemaVersion);
    return connection.use(run).finally(() => connection.close());
  };
  return {
    packKeys: () => read(database => database.getAllKeys('packs') as Promise<string[]>),
    readPacks: keys =>
      read(database =>
        Promise.all(keys.map(async key => openPack(key, await database.get('packs', key).catch(unlessGone)))),
      ),
  };
}

/** Chromium keeps a large value in a file of its own, and reports it this way if the file is gone. */
function unlessGone(error: unknown): undefined {
  if ((error as Error).name !== 'NotReadableError') throw error;
}
