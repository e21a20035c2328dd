/** A browser's directory of spaces: further fields of the records in its profile. */
import { fromBase64Url } from '../../base/bytes.ts';
import { encodeLinkFragment } from '../../base/space-keys.ts';
import { ProfileStore, type SpaceRecord } from '../../storage/indexeddb/profile-store.ts';
import type { Directory, StoredSpaceLink } from '../directory.ts';

async function withProfiles<Result>(use: (profiles: ProfileStore) => Promise<Result>): Promise<Result> {
  const profiles = await ProfileStore.open();
  return use(profiles).finally(() => profiles.close());
}

/** A space that only the app or version 1.5 has opened has no stored link, but it has its keys. */
function linkOf({ link, spaceId, secret, keyring }: SpaceRecord): string | undefined {
  if (link !== undefined) return link;
  if (keyring?.key === undefined) return secret && `#${encodeLinkFragment(secret)}`;
  const { key, ownSeed = key.seed, generation = 0 } = keyring;
  const seed = ownSeed === undefined ? undefined : fromBase64Url(ownSeed);
  const current = fromBase64Url(key.secret);
  return current && `#${encodeLinkFragment(current, { spaceId, seed, generation })}`;
}

export const pageDirectory: Directory = {
  read: async spaceId => (await withProfiles(profiles => profiles.space(spaceId))) ?? {},
  update: (spaceId, fields) => withProfiles(profiles => profiles.update(spaceId, fields)),
  spaceNamed: async name =>
    (await withProfiles(profiles => profiles.spaces())).find(({ names }) => names?.includes(name))?.spaceId,
  claimName: (name, spaceId) => withProfiles(profiles => profiles.claimName(name, spaceId)),
};

export async function listInPage(): Promise<StoredSpaceLink[]> {
  const links = (await withProfiles(profiles => profiles.spaces())).map(linkOf);
  return links.flatMap(link => (link === undefined ? [] : [{ link }]));
}
