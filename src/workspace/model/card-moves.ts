/**
 * Moves a card to another board. Boards are separate documents, so a move is a copy, a deletion, and a record
 * in the catalogue (the space's list of documents) that links the two (ADR 58).
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { isId, type DocumentId } from '../../base/ids.ts';
import { keyOf } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { addCard, addColumn, boardTree, cardReader, fillCard, fillCells } from './board.ts';
import { addComment, readComments } from './card-comments.ts';
import { cardValueEntries } from './card-values.ts';
import { isLive, nodeOf, trashNode } from './edits.ts';
import { Note, noteLengthMax } from './notes.ts';
import { Directory, type PersonRef } from './people.ts';
import type { NoteSession, NoteText } from './session.ts';
import { adoptFields, comparableName, readFields } from './board-fields.ts';

type Session = NoteSession<NoteText>;

export interface CardRef {
  readonly documentId: DocumentId;
  readonly id: OpId;
}
export interface CardMove {
  readonly from: CardRef;
  /** How often `from` had been moved and restored before. Only moves of the same round conflict. */
  readonly round: number;
  readonly to: CardRef;
  /** The hash of the content that was moved. */
  readonly hash: string;
}

export const nameOf = ({ documentId, id }: CardRef): string => `${documentId}/${keyOf(id)}`;
export const treeOf = (session: Session, { documentId }: Pick<CardRef, 'documentId'>) =>
  session.valuesOf(documentId).document.tree(boardTree);
const recordsOf = (catalogue: Document) => catalogue.root.gSet('card-moves');

/** With the stored names, so that every device reads the same. */
export function contentOf(session: Session, { documentId, id }: CardRef) {
  const { document } = session.valuesOf(documentId);
  const card = cardReader(document)(id);
  const note = new Note(session, documentId, boardTree, id).read();
  const comments = readComments(document, id, new Directory());
  const { title, tags, people, due, isArchived } = card;
  const fields = readFields(document).filter(({ id: field }) => card.cells?.[field] !== undefined);
  // By name, since the copy's fields may have other ids and another order.
  const cells = fields.map(({ name, key }) =>
    JSON.stringify([comparableName(name), document.tree(boardTree).get(id, key)]),
  );
  const content = [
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
    ...cells.sort(),
  ];
  return {
    ...card,
    note,
    comments,
    fields,
    hash: toHex(nobleCrypto.sha256(utf8(JSON.stringify(content))).subarray(0, 8)),
  };
}

/** Into the column of the same name, or else the first. It brings the fields that the board lacks. Undefined if the card is gone. */
export function moveCardToBoard(
  session: Session,
  from: CardRef,
  documentId: DocumentId,
  by: PersonRef,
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
    if (id === undefined) return;
    fillCard(document, id, content);
    fillCells(document, id, content.cells, adoptFields(document, content.fields));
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
  const round = readMoves(session.catalogue.document).reduce(
    (next, move) => (nameOf(move.from) === nameOf(from) ? Math.max(next, move.round + 1) : next),
    0,
  );
  const record = [from.documentId, keyOf(from.id), round, documentId, keyOf(copy), content.hash];
  session.catalogue.transact(catalogue => void recordsOf(catalogue).add(record));
  supersede(session, from, documentId, by);
  return { documentId, id: copy };
}

/** Links that name `alias`, which is no node of the board, lead to `card` as if it had moved from there. */
export function recordAlias(catalogue: Document, board: DocumentId, alias: OpId, card: OpId): void {
  recordsOf(catalogue).add([board, keyOf(alias), 0, board, keyOf(card), '']);
}

/** The cards that this one has been, on other boards or as an alias. */
export function formerCardsOf(catalogue: Document, card: CardRef): CardRef[] {
  const sources = Map.groupBy(readMoves(catalogue), ({ to }) => nameOf(to));
  const reached = new Map([[nameOf(card), card]]);
  // The loop also visits what it adds.
  for (const name of reached.keys())
    for (const { from } of sources.get(name) ?? []) reached.set(nameOf(from), from);
  return [...reached.values()].slice(1);
}

export function supersede(session: Session, card: CardRef, board: DocumentId, by: PersonRef): void {
  session.valuesOf(card.documentId).transact(document => {
    const tree = document.tree(boardTree);
    tree.set(card.id, 'movedTo', board);
    tree.set(card.id, 'wasMoved', true);
    trashNode(tree, card.id, by);
  });
}

export function readMoves(catalogue: Document): CardMove[] {
  const refOf = (documentId: Value | undefined, key: Value | undefined): CardRef | undefined => {
    const id = nodeOf(key);
    return id && typeof documentId === 'string' && isId(documentId)
      ? { documentId: documentId as DocumentId, id }
      : undefined;
  };
  return recordsOf(catalogue)
    .values()
    .flatMap(value => {
      const [a, b, round, c, d, hash] = Array.isArray(value) ? (value as readonly Value[]) : [];
      const [from, to] = [refOf(a, b), refOf(c, d)];
      return from && to && typeof round === 'number' && typeof hash === 'string'
        ? [{ from, round, to, hash }]
        : [];
    });
}
