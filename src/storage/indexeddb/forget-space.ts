/** Deletes all that this browser stores of one space. */
import { deleteDB, openDB } from 'idb';
import type { SpaceId } from '../../base/ids.ts';
import { browserStores, removeKeys } from './browser-stores.ts';
import { freeReserve } from './reserve.ts';
import { removedKeyOf } from './spaces-aside.ts';

/**
 * No tab may have the space open. `documents`: the ids under which drafts are stored.
 *
 * Only a mark stays. If the device joins again, its logs must not begin anew under their old names.
 * So the mark is their next incarnation: the time, which is more than anybody reaches by counting.
 */
export async function forgetSpace(spaceId: SpaceId, documents: readonly string[]): Promise<void> {
  localStorage.setItem(removedKeyOf(spaceId), String(Date.now()));
  const databases = (await indexedDB.databases()).map(({ name = '' }) => name);
  for (const store of browserStores.filter(({ scope }) => scope !== 'device')) {
    const { kind, prefix, scope, table = '' } = store;
    if (kind === 'database') {
      for (const name of databases) if (name.startsWith(prefix + spaceId)) await deleteDB(name);
    } else if (kind === 'rows') {
      // Opening a database that is not there would create it without its tables.
      if (databases.includes(prefix)) await deleteRows(prefix, table, spaceId);
    } else for (const id of scope === 'document' ? documents : [spaceId]) removeKeys(store, id);
  }
  // The next file that is stored writes it again.
  await freeReserve();
}

async function deleteRows(name: string, table: string, spaceId: SpaceId): Promise<void> {
  const database = await openDB(name);
  try {
    await database.delete(table, spaceId);
    // An array sorts after every string.
    await database.delete(table, IDBKeyRange.bound([spaceId], [spaceId, []]));
  } finally {
    database.close();
  }
}
