/** Deletes this browser's copy of a space. */
import { forgetSpace } from '../../storage/indexeddb/forget-space.ts';
import { OpenFailure } from '../open-failure.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { spaceKeysOf, type SpaceLink } from '../../base/space-keys.ts';

export async function deleteInPage({ secret, locked }: SpaceLink): Promise<void> {
  const spaceId = locked?.spaceId ?? spaceKeysOf(nobleCrypto, secret).spaceId;
  const { held = [] } = await navigator.locks.query();
  if (held.some(({ name = '' }) => name.startsWith(`peerloom/${spaceId}/`)))
    throw new OpenFailure(
      'busy',
      undefined,
      'the space is open in this browser; close it in every tab first',
    );
  await forgetSpace(spaceId, []);
}
