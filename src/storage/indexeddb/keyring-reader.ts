/** Reads a space's keyring in a Worker, without the rest of `ProfileStore`. The page has made the database. */
import type { SpaceId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { Connection } from './connection.ts';
import type { SpaceRecord } from './profile-store.ts';

/** The function resolves with undefined if there is no keyring, or the database cannot be read. */
export function keyringReader(spaceId: SpaceId): () => Promise<Keyring | undefined> {
  const connection = new Connection('peerloom');
  const read = () =>
    connection
      .use(async database => ((await database.get('spaces', spaceId)) as SpaceRecord | undefined)?.keyring)
      .catch(() => undefined);
  // Connects ahead of the first keystroke.
  void read();
  return read;
}
