/** A text for each space that uses a mailbox (src/space/mailbox/notes.ts), in a database of its own. */
import type { IDBPDatabase } from 'idb';
import type { SpaceId } from '../../base/ids.ts';
import { openDatabase } from './open-database.ts';

const name = 'peerloom-mailboxes';

/** Opened for each use, so it never blocks another tab and survives a browser that closes it. */
async function withDatabase<T>(use: (database: IDBPDatabase) => Promise<T>): Promise<T> {
  const database = await openDatabase(name, 1, { upgrade: made => void made.createObjectStore('notes') });
  try {
    return await use(database);
  } finally {
    database.close();
  }
}

export function mailboxNotesOf(spaceId: SpaceId) {
  return {
    /** A device that has never used a mailbox gets no database for that. */
    read: async (): Promise<string | undefined> =>
      (await indexedDB.databases()).some(database => database.name === name)
        ? withDatabase(database => database.get('notes', spaceId) as Promise<string | undefined>)
        : undefined,
    update: (change: (text: string | undefined) => string): Promise<string> =>
      withDatabase(async database => {
        const { store, done } = database.transaction('notes', 'readwrite');
        const text = change((await store.get(spaceId)) as string | undefined);
        await Promise.all([store.put(text, spaceId), done]);
        return text;
      }),
  };
}
