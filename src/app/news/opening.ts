/** When a space was opened, and what it had then. Noted at once, since the code of What's new loads later. */
import type { ReplicaId } from '../../base/ids.ts';
import type { SpaceSession } from '../session/space-session.ts';

export interface Opening {
  readonly wallMs: number;
  readonly clock: readonly (readonly [ReplicaId, number])[];
}

export const openingOf = ({ replica }: SpaceSession): Opening => ({
  wallMs: Date.now(),
  clock: [...(replica?.clock ?? [])],
});
