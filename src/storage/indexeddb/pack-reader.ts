/** Reads a space's packs from IndexedDB. It is connected only while it is in use, and never creates the database. */
import { deleteDB, openDB, type IDBPDatabase } from 'idb';
import type { SpaceId } from '../../base/ids.ts';
import { openPack } from '../pack-records.ts';
import type { PackReader } from '../store.ts';
import { Connection } from './connection.ts';
import { databaseNameOf, schemaVersion } from './indexeddb-store.ts';

/** Serving a joiner reads one pack after another, and connecting costs more than a read. */
const lingerMs = 250;

export function packReaderOf(spaceId: SpaceId): PackReader {
  const connection = () => new Connection<unknown>(databaseNameOf(spaceId), schemaVersion);
  let shared = connection();
  let users = 0;
  const release = (): void => {
    if (--users === 0) shared.close();
  };
  const read = <T>(run: (database: IDBPDatabase) => Promise<T>): Promise<T> => {
    if (shared.ended) shared = connection();
    users++;
    return shared.use(run).finally(() => setTimeout(release, lingerMs));
  };
  return {
    // Chromium stores an origin's databases in one LevelDB, where deleted records stay until a compaction.
    reclaim: async () => {
      for (const step of [deleteScratch, () => read(missReads), deleteScratch]) {
        await step();
        await new Promise(resolve => setTimeout(resolve, 1000));
      }
    },
    packKeys: () => read(database => database.getAllKeys('packs') as Promise<string[]>),
    readPacks: keys =>
      read(database =>
        Promise.all(keys.map(async key => openPack(key, await database.get('packs', key).catch(unlessGone)))),
      ),
  };
}

/** Deleting any database makes Chromium compact LevelDB's top level, and remove replaced files. */
async function deleteScratch(): Promise<void> {
  (await openDB('peerloom-scratch')).close();
  await deleteDB('peerloom-scratch');
}
/** LevelDB merges a file into the next level once it has been searched without a match, 128 times for 2 MB. */
const missReads = (database: IDBPDatabase): Promise<unknown> => {
  const { store } = database.transaction('packs');
  return Promise.all(Array.from({ length: 256 }, () => store.get('')));
};

/** Chromium keeps a large value in a file of its own, and reports it this way if the file is gone. */
function unlessGone(error: unknown): undefined {
  if ((error as Error).name !== 'NotReadableError') throw error;
}
