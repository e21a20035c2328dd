/**
 * Moves a card to another board. Boards are separate documents, so a move is a copy and a deletion, and on
 * their own those can duplicate a card: two people move it at once, or one drags it to another column and so
 * takes it out of the trash again.
 *
 * Each move is therefore recorded in the catalogue, and every device applies the same repair (ADR 58). Of the
 * copies of one card the one with the smallest id stays. That choice needs no agreement: whichever records a
 * device knows, it never deletes the smallest of all. A card that was edited before the repair deleted it
 * goes to Review.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { MergeSession } from './session.ts';
import { isLive } from '../model/edits.ts';
import { addToReview, targetKey } from '../model/review.ts';
import type { NoteSession, NoteText } from '../model/session.ts';
import { boardTree } from '../model/board.ts';
import {
  contentOf,
  nameOf,
  readMoves,
  supersede,
  treeOf,
  type CardMove,
  type CardRef,
} from '../model/card-moves.ts';

/** The card itself or, after any number of moves, its copy. Undefined if neither is on a board. */
export function followMoves(session: NoteSession<NoteText>, card: CardRef): CardRef | undefined {
  const reached = new Map([[nameOf(card), card]]);
  let moves: CardMove[] | undefined;
  // The loop also visits what it adds.
  for (const [name, one] of reached) {
    if (isLive(treeOf(session, one), one.id)) return one;
    moves ??= readMoves(session.catalogue.document);
    for (const { from, to } of moves) if (nameOf(from) === name) reached.set(nameOf(to), to);
  }
  return undefined;
}

/** Deletes the duplicates that concurrent moves have left. A card that a person has restored stays. */
export function repairMoves(session: MergeSession): void {
  const moves = readMoves(session.catalogue.document).sort((a, b) => (nameOf(a.to) < nameOf(b.to) ? -1 : 1));
  const remove = (card: CardRef, board: DocumentId, kept: string): void => {
    if (!isLive(treeOf(session, card), card.id)) return;
    const { hash } = contentOf(session, card);
    supersede(session, card, board, session.self);
    if (hash === kept) return;
    const target = { documentId: card.documentId, node: { tree: boardTree, id: card.id } };
    const entry = { key: `${targetKey(target)} ${hash}`, type: 'deletion', target, text: '' } as const;
    session.catalogue.transact(catalogue => addToReview(catalogue, entry));
  };
  const valueOf = (card: CardRef, key: string) =>
    treeOf(session, card).spotOf(card.id) && treeOf(session, card).get(card.id, key);
  const winners = new Map<string, CardMove>();
  /** By the name of a copy: the move that beat it, or the copy that it came from. */
  const beaten = new Map<string, CardMove>();
  for (const move of moves) {
    const contest = `${nameOf(move.from)} ${String(move.round)}`;
    const winner = winners.get(contest);
    if (winner === undefined) winners.set(contest, move);
    else beaten.set(nameOf(move.to), winner);
  }
  // The loop also visits what it adds.
  for (const [name, winner] of beaten)
    for (const move of moves) if (nameOf(move.from) === name) beaten.set(nameOf(move.to), winner);
  for (const { from, to, hash } of winners.values())
    if (typeof valueOf(from, 'movedTo') === 'string') remove(from, to.documentId, hash);
  for (const { to } of moves) {
    const winner = beaten.get(nameOf(to));
    const isRestored = valueOf(to, 'wasMoved') === true && typeof valueOf(to, 'movedTo') !== 'string';
    if (winner !== undefined && !isRestored) remove(to, winner.to.documentId, winner.hash);
  }
}
