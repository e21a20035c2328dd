/** Deletes all that this browser stores of one space. */
import { deleteDB, openDB } from 'idb';
import type { SpaceId } from '../../base/ids.ts';
import { forgetMailboxNotes } from './mailbox-notes.ts';
import { removedKeyOf } from './spaces-aside.ts';

/**
 * No tab may have the space open. `documents`: the ids under which drafts are stored.
 *
 * Only a mark stays. If the device joins again, its logs must not begin anew under their old names.
 * So the mark is their next incarnation: the time, which is more than anybody reaches by counting.
 */
export async function forgetSpace(spaceId: SpaceId, documents: readonly string[]): Promise<void> {
  localStorage.setItem(removedKeyOf(spaceId), String(Date.now()));
  const profile = await openDB('peerloom');
  await profile.delete('spaces', spaceId);
  profile.close();
  const known =
    'databases' in indexedDB ? await indexedDB.databases() : [{ name: `peerloom-space-${spaceId}` }];
  for (const { name = '' } of known) if (name.includes(spaceId)) await deleteDB(name);
  if ('databases' in indexedDB) await forgetMailboxNotes(spaceId);
  const isOurs = (key: string): boolean => [spaceId, ...documents].some(id => key.includes(id));
  for (const storage of [localStorage, sessionStorage])
    for (const key of Object.keys(storage))
      if (isOurs(key) && key !== removedKeyOf(spaceId)) storage.removeItem(key);
}
