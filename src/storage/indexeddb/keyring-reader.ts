/** Reads a space's keyring in a Worker, without the rest of `ProfileStore`. The page has made the database. */
import { openDB } from 'idb';
import type { SpaceId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import type { SpaceRecord } from './profile-store.ts';

/** The function resolves with undefined if there is no keyring, or the database cannot be read. */
export function keyringReader(spaceId: SpaceId): () => Promise<Keyring | undefined> {
  const opening = openDB('peerloom', undefined, {
    // The browser has lost it. Only `ProfileStore` may make it again.
    upgrade: (_database, _from, _to, transaction) => {
      transaction.done.catch(() => undefined);
      transaction.abort();
    },
    blocking: (_current, _blocked, event) => (event.target as IDBDatabase).close(),
  }).catch(() => undefined);
  return () =>
    opening
      .then(async database => ((await database?.get('spaces', spaceId)) as SpaceRecord | undefined)?.keyring)
      .catch(() => undefined);
}
