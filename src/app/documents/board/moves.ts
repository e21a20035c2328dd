/**
 * Moves a card to another board. Boards are separate documents, so a move is a copy and a deletion,
 * and on their own those double a card: two people move it at once, or one drags it to another
 * column and so takes it out of the trash again.
 *
 * Each move is therefore recorded in the catalogue, and every device applies the same repair (ADR 58).
 * Of the copies of one card the one with the smallest id stays. That choice needs no agreement:
 * whichever records a device knows, it never deletes the smallest of all. A card that was edited
 * before the repair deleted it goes to Review.
 */
import { toHex, utf8 } from '../../../base/bytes.ts';
import { isId, type DocumentId } from '../../../base/ids.ts';
import type { OpId } from '../../../crdt/context.ts';
import type { Value } from '../../../crdt/value.ts';
import { nobleCrypto } from '../../../sync/crypto.ts';
import { keyOf } from '../../../base/values.ts';
import { Directory } from '../../../workspace/model/people.ts';
import { selfOf } from '../../people/directory.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { isLive, nodeOf, trashNode } from '../../../workspace/model/edits.ts';
import { Note, noteLengthMax } from '../../../workspace/model/notes.ts';
import { addToReview, targetKey } from '../../../workspace/model/review.ts';
import { addCard, addColumn, boardTree, cardReader, fillCard } from '../../../workspace/model/board.ts';
import { cardValueEntries } from '../../../workspace/model/card-values.ts';
import { addComment, readComments } from '../../../workspace/model/card-comments.ts';

export interface CardRef {
  readonly documentId: DocumentId;
  readonly id: OpId;
}
interface Move {
  readonly from: CardRef;
  /** How often `from` had been moved and restored before. Moves of different rounds are no rivals. */
  readonly round: number;
  readonly to: CardRef;
  /** Of the content that was moved. */
  readonly hash: string;
}

const nameOf = ({ documentId, id }: CardRef): string => `${documentId}/${keyOf(id)}`;
const treeOf = (session: SpaceSession, { documentId }: Pick<CardRef, 'documentId'>) =>
  session.valuesOf(documentId).document.tree(boardTree);
const recordsOf = (session: SpaceSession) => session.catalogue.document.root.gSet('card-moves');

/** With the stored names, so that every device reads the same. */
function contentOf(session: SpaceSession, { documentId, id }: CardRef) {
  const { document } = session.valuesOf(documentId);
  const card = cardReader(document)(id);
  const note = new Note(session, documentId, boardTree, id).read();
  const comments = readComments(document, id, new Directory());
  const { title, tags, people, due, isArchived } = card;
  const said = [
    title,
    note,
    tags.toSorted(),
    people.map(({ name }) => name).sort(),
    due,
    isArchived,
    comments.map(({ text }) => text),
    // Later fields count only if set, so that the hashes of earlier moves still match.
    ...cardValueEntries(card)
      .filter(([key]) => key !== 'due' && key !== 'archived')
      .map(([key, value]) => (value === true ? key : [key, value])),
  ];
  return {
    ...card,
    note,
    comments,
    hash: toHex(nobleCrypto.sha256(utf8(JSON.stringify(said))).subarray(0, 8)),
  };
}

/** Into the column of the same name, or else the first. Undefined if the card is gone. */
export function moveToBoard(
  session: SpaceSession,
  from: CardRef,
  documentId: DocumentId,
): CardRef | undefined {
  const [source, target] = [treeOf(session, from), treeOf(session, { documentId })];
  const parent = source.spotOf(from.id)?.parent;
  if (typeof parent !== 'object' || !isLive(source, from.id)) return undefined;
  const content = contentOf(session, from);
  const columnTitle = source.get(parent, 'title');
  const values = session.valuesOf(documentId);
  let id: OpId | undefined;
  values.transact(document => {
    const columns = target.children();
    const column =
      columns.find(one => target.get(one, 'title') === columnTitle) ??
      columns[0] ??
      addColumn(document, typeof columnTitle === 'string' ? columnTitle : '');
    id = addCard(document, column, content.title);
    if (id !== undefined) fillCard(document, id, content);
  });
  const copy = id;
  if (copy === undefined) return undefined;
  for (const comment of content.comments)
    values.transact(document => void addComment(copy, comment)(document));
  if (content.note.length > noteLengthMax) {
    const note = new Note(session, documentId, boardTree, copy);
    note.settle();
    note.page.insertUntracked(note.page.text().length, content.note.slice(noteLengthMax));
  }
  const round = readMoves(session).reduce(
    (next, move) => (nameOf(move.from) === nameOf(from) ? Math.max(next, move.round + 1) : next),
    0,
  );
  const record = [from.documentId, keyOf(from.id), round, documentId, keyOf(copy), content.hash];
  session.catalogue.transact(() => void recordsOf(session).add(record));
  supersede(session, from, documentId);
  return { documentId, id: copy };
}

function supersede(session: SpaceSession, card: CardRef, board: DocumentId): void {
  session.valuesOf(card.documentId).transact(document => {
    const tree = document.tree(boardTree);
    tree.set(card.id, 'movedTo', board);
    tree.set(card.id, 'wasMoved', true);
    trashNode(tree, card.id, selfOf(session));
  });
}

function readMoves(session: SpaceSession): Move[] {
  const refOf = (documentId: Value | undefined, key: Value | undefined): CardRef | undefined => {
    const id = nodeOf(key);
    return id && typeof documentId === 'string' && isId(documentId)
      ? { documentId: documentId as DocumentId, id }
      : undefined;
  };
  return recordsOf(session)
    .values()
    .flatMap(value => {
      const [a, b, round, c, d, hash] = Array.isArray(value) ? (value as readonly Value[]) : [];
      const [from, to] = [refOf(a, b), refOf(c, d)];
      return from && to && typeof round === 'number' && typeof hash === 'string'
        ? [{ from, round, to, hash }]
        : [];
    });
}

/** The card itself or, after any number of moves, its copy. Undefined if neither is on a board. */
export function followMoves(session: SpaceSession, card: CardRef): CardRef | undefined {
  const reached = new Map([[nameOf(card), card]]);
  // The loop also visits what it adds.
  for (const [name, one] of reached) {
    if (isLive(treeOf(session, one), one.id)) return one;
    for (const { from, to } of readMoves(session)) if (nameOf(from) === name) reached.set(nameOf(to), to);
  }
  return undefined;
}

/** Deletes the doubles that concurrent moves have left. A card that a person has restored stays. */
export function repairMoves(session: SpaceSession): void {
  const moves = readMoves(session).sort((a, b) => (nameOf(a.to) < nameOf(b.to) ? -1 : 1));
  const remove = (card: CardRef, board: DocumentId, kept: string): void => {
    if (!isLive(treeOf(session, card), card.id)) return;
    const { hash } = contentOf(session, card);
    supersede(session, card, board);
    if (hash === kept) return;
    const target = { documentId: card.documentId, node: { tree: boardTree, id: card.id } };
    const entry = { key: `${targetKey(target)} ${hash}`, type: 'deletion', target, text: '' } as const;
    session.catalogue.transact(catalogue => addToReview(catalogue, entry));
  };
  const valueOf = (card: CardRef, key: string) =>
    treeOf(session, card).spotOf(card.id) && treeOf(session, card).get(card.id, key);
  const winners = new Map<string, Move>();
  /** By the name of a copy: the move that beat it, or the copy that it came from. */
  const beaten = new Map<string, Move>();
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
