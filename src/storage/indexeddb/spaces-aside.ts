/**
 * A second list of this device's spaces, in local storage. All databases of a site can be lost at once, and a
 * person who has lost the secret of their own space cannot ask the others for its contents. The secret is
 * just as readable in the database. The device's keys are not, and stay only there.
 */
import { fromHex, toHex } from '../../base/bytes.ts';
import type { SpaceId } from '../../base/ids.ts';
import { secretBytes } from '../../base/space-keys.ts';
import type { SpaceRecord } from './profile-store.ts';

const prefix = 'peerloom/space/';

/** Set when a person has removed the space from this device (forget-space.ts). */
export const removedKeyOf = (spaceId: SpaceId): string => `peerloom/removed/${spaceId}`;

/**
 * A copy must not record whether this device may found the Raft group: the device would then found it twice.
 */
export function storeAside({ spaceId, secret, founds: _, ...rest }: SpaceRecord): void {
  try {
    localStorage.setItem(prefix + spaceId, JSON.stringify({ ...rest, secret: secret && toHex(secret) }));
  } catch {
    // The database has it anyway.
  }
}

/** Calls `notify` when another tab has changed the record of this space. */
export function watchAside(spaceId: SpaceId, notify: () => void, signal: AbortSignal): void {
  addEventListener('storage', ({ key }) => key === prefix + spaceId && notify(), { signal });
}

export function storedAside(): SpaceRecord[] {
  try {
    return Object.entries(localStorage).flatMap(([key, value]) =>
      key.startsWith(prefix) ? recordOf(key.slice(prefix.length) as SpaceId, String(value)) : [],
    );
  } catch {
    return [];
  }
}
/** Undefined if it cannot be read. */
function recordOf(spaceId: SpaceId, text: string): SpaceRecord[] {
  try {
    const { secret: hex, ...rest } = JSON.parse(text) as Omit<SpaceRecord, 'secret'> & { secret?: string };
    if (hex === undefined) return rest.keyring === undefined ? [] : [{ ...rest, spaceId }];
    const secret = fromHex(hex);
    return secret.length === secretBytes ? [{ ...rest, spaceId, secret }] : [];
  } catch {
    return [];
  }
}
