/**
 * Warns tabs of a version without access lists, which stay in the old room and would only see the others
 * leave. The last write before a first access list is a catalogue entry of an unknown kind, which they list
 * as made by a newer version. Another admin's access list does the same for versions without admins.
 */
import { catalogueIdOf, accessListNote, type SpaceId } from '../../base/ids.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { System } from '../runtime/platform.ts';
import { within } from '../until.ts';

/** A peer that is slow must not hold up a removal. */
const patienceMs = 3000;

/** Resolves when the entry has reached all linked peers, since their links are about to end. */
export async function notifyOlderTabs(
  system: System,
  driver: ReplicaDriver,
  spaceId: SpaceId,
  note = accessListNote,
): Promise<void> {
  driver.transact(catalogueIdOf(nobleCrypto, spaceId), document => {
    const entry = document.map('documents').map(note);
    entry.set('kind', 'lock');
    entry.set('title', 'Reload: access to this space has changed');
  });
  const isDelivered = (): boolean => {
    const { keeping, peers } = driver.replica.status();
    return (
      keeping.type !== 'keeping' && peers.every(({ state, behind }) => state !== 'connected' || behind === 0)
    );
  };
  await within(system, patienceMs, driver, isDelivered);
}
