/** A cluster member's database in IndexedDB, owned through a Web Lock. */
import type { MemberStorage } from '../member-storage.ts';
import { Connection } from './connection.ts';
import { IndexedDbStore } from './indexeddb-store.ts';

/** A tab that reloads may find its predecessor's lock still held. */
const lockWaitMs = 3000;

/** Undefined if another tab has it open. */
export async function openMemberStorage(name: string): Promise<MemberStorage | undefined> {
  const release = await new Promise<(() => void) | undefined>(resolve => {
    navigator.locks
      .request(
        name,
        { signal: AbortSignal.timeout(lockWaitMs) },
        () => new Promise<void>(done => resolve(done)),
      )
      .catch(() => resolve(undefined));
  });
  if (release === undefined) return undefined;
  const store = await IndexedDbStore.openNamed(name).catch((error: unknown) => {
    release();
    throw error;
  });
  const legacy = new Connection<{ records: { key: string; value: unknown } }>(name);
  return {
    location: `the database ${name}`,
    store,
    legacy: {
      read: () =>
        legacy.use(async database => {
          if (!database.objectStoreNames.contains('records')) return [];
          const keys = await database.getAllKeys('records');
          const values = await database.getAll('records');
          return keys.map((key, at): [string, unknown] => [key, values[at]]);
        }),
      clear: () =>
        legacy.use(async database => {
          if (database.objectStoreNames.contains('records')) await database.clear('records');
        }),
    },
    close() {
      legacy.close();
      store.close();
      release();
      return Promise.resolve();
    },
  };
}
