/** Finds the leader of the Raft group, as far as this tab knows. */
import type { ReplicaId } from '../../../base/ids.ts';
import type { PeerStatus } from '../../../replica/status.ts';

/** At most one: a tab that has left may have claimed to lead, and if two claim it, the later term wins. */
export function leaderOf(
  statuses: ReadonlyMap<ReplicaId, { readonly role: string; readonly term: number }> | undefined,
  peers: readonly Pick<PeerStatus, 'replicaId' | 'state'>[],
): ReplicaId | undefined {
  const gone = new Set(peers.filter(({ state }) => state === 'gone').map(({ replicaId }) => replicaId));
  let leader: ReplicaId | undefined;
  let highest = -1;
  for (const [id, { role, term }] of statuses ?? [])
    if (role === 'leader' && term > highest && !gone.has(id)) [leader, highest] = [id, term];
  return leader;
}
