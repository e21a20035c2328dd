/** Moves a card to another board, in this person's name. workspace/merge/moved-cards.ts repairs concurrent moves. */
import type { DocumentId } from '../../../base/ids.ts';
import { moveCardToBoard, type CardRef } from '../../../workspace/model/card-moves.ts';
import { selfOf } from '../../people/directory.ts';
import type { ContentSession } from '../../session/space-session.ts';

export const moveToBoard = (session: ContentSession, from: CardRef, board: DocumentId): CardRef | undefined =>
  moveCardToBoard(session, from, board, selfOf(session));
