/** What kinds of documents put right after a merge. Every device runs it, with the same result. */
import type { SpaceSession } from '../session/space-session.ts';
import { repairMoves } from './board/moves.ts';

export function repairAfterMerge(session: SpaceSession): void {
  repairMoves(session);
}
