/**
 * Chooses the signaling servers at which this tab finds its space's peers
 * (docs/adr/0033-servers-of-a-space.md).
 *
 * Members may rank servers only if all rank the same list. So the list is a value of the space, in its
 * catalogue, and syncs like any other change. A tab without it joins every server that it knows: that is a
 * joiner, or a member of a space that has no list.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { Mesh } from '../../net/webrtc/mesh.ts';
import { serversAmong } from '../../net/webrtc/server-addresses.ts';
import { rankServers, serversJoined } from '../../net/webrtc/server-ranks.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { canJoin, othersAmong, pageServers } from '../session/page-servers.ts';

export interface OpenedSpace {
  readonly session: Pick<SpaceSession, 'catalogue'>;
  /** Resolves at the first change of a document, which may come before this code has loaded. */
  readonly changed: Promise<void>;
  /** The servers that an invitation has named to this device. */
  readonly named: readonly string[];
  readonly isFounder: boolean;
}

/** The list's name in the root of the catalogue. */
const key = 'servers' satisfies StoredKey<'catalogue'>;

export function followServers(
  mesh: Pick<Mesh, 'setServers'>,
  topic: string,
  { session, changed, named, isFounder }: OpenedSpace,
): void {
  const { catalogue } = session;
  const known = pageServers(named);
  const listed = (): string[] => {
    const list = catalogue.document.root.get(key);
    return Array.isArray(list) ? serversAmong(list) : [];
  };
  const follow = (): void => {
    const ranked = rankServers(nobleCrypto, topic, listed().filter(canJoin));
    // Servers that the operator has named since come last, for when those of the list are gone.
    const urls = new Set([...ranked, ...rankServers(nobleCrypto, topic, known)]);
    if (ranked.length === 0) mesh.setServers(known, Infinity);
    else mesh.setServers([...urls], serversJoined);
  };
  follow();
  catalogue.subscribe(follow);
  if (!isFounder || othersAmong(known).length === 0) return;
  // With the first change: a space that nobody has touched stays empty.
  void changed.then(() => {
    if (listed().length === 0) catalogue.transact(({ root }) => root.set(key, known));
  });
}
