/** Deletes this browser's copy of a space. */
import { forgetSpace } from '../../storage/indexeddb/forget-space.ts';
import { OpenFailure } from '../open-failure.ts';
import type { SpaceId } from '../../base/ids.ts';

export async function deleteInPage(spaceId: SpaceId): Promise<void> {
  const { held = [] } = await navigator.locks.query();
  if (held.some(({ name = '' }) => name.startsWith(`peerloom/${spaceId}/`)))
    throw new OpenFailure(
      'busy',
      undefined,
      'the space is open in this browser; close it in every tab first',
    );
  await forgetSpace(spaceId, []);
}
