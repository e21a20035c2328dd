/**
 * The spaces of this device, from its profile. A tab holds one space, so going to another one
 * reloads the page.
 */
import { firstPageIdOf, type SpaceId } from '../../base/ids.ts';
import { newSecret } from '../../space/new-secret.ts';
import type { ProfileStore } from '../../storage/indexeddb/profile-store.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { documentHref } from '../session/route.ts';
import type { SpaceList } from '../session/space-list-session.ts';
import { spaceKeysSoon } from './space-keys-soon.ts';

export function spaceListOf(profiles: ProfileStore, open: SpaceId, deviceKey: Uint8Array): SpaceList {
  const hrefOf = (spaceId: SpaceId, lastDocument = firstPageIdOf(nobleCrypto, spaceId)) =>
    documentHref(spaceId, lastDocument);
  return {
    spaces: async () =>
      (await profiles.spaces()).map(({ spaceId, openedMs, place }) => ({
        spaceId,
        openedMs,
        href: hrefOf(spaceId, place?.lastDocument),
        name: place?.name ?? '',
        documents: place?.documents ?? 0,
        isOpen: spaceId === open,
        recent: (place?.recent ?? []).map(one => ({ ...one, href: hrefOf(spaceId, one.documentId) })),
      })),
    create: async () => {
      const secret = await newSecret(deviceKey);
      const { spaceId } = await spaceKeysSoon(secret);
      await profiles.storeSpace({ spaceId, secret, openedMs: Date.now(), founds: true });
      location.hash = hrefOf(spaceId);
    },
  };
}
