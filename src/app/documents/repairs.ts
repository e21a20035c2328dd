/** The repairs that kinds of documents run after a merge. Every device runs them, with the same result. */
import type { SpaceSession } from '../session/space-session.ts';
import { repairMoves } from '../../workspace/merge/moved-cards.ts';

export function repairAfterMerge(session: SpaceSession): void {
  repairMoves(session);
}
