/** The presence field of a lecture, unparsed. lecture-state.ts parses it, and loads only with a lecture. */
import type { ReplicaId } from '../../base/ids.ts';
import type { ReplicaView } from '../../replica/replica-view.ts';

export const lectureField = 'hall';

export const isLecturing = (replica: ReplicaView, peer: ReplicaId): boolean =>
  (replica.presenceFieldOf(peer, lectureField) as { type?: unknown } | null | undefined)?.type === 'lectures';

/** Has an entry for every peer whose presence is known. */
export function lectureFieldsOf(replica: ReplicaView): ReadonlyMap<ReplicaId, unknown> {
  const present = replica
    .status()
    .peers.filter(({ replicaId }) => replica.presenceOf(replicaId) !== undefined);
  return new Map(
    present.map(({ replicaId }) => [replicaId, replica.presenceFieldOf(replicaId, lectureField)]),
  );
}
