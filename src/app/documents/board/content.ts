import type { DocumentId } from '../../../base/ids.ts';
import type { Part } from '../search-parts.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import type { ValuesSession } from '../../session/document-session.ts';
import type { Table } from '../../../workspace/export/tables.ts';
import {
  addCard,
  addColumn,
  beginBoard,
  fillCard,
  readBoard,
  defaultColumns,
  type Board,
  type Card,
} from '../../../workspace/model/board.ts';
import { directoryOf } from '../../people/directory.ts';
import { readComments } from '../../../workspace/model/card-comments.ts';
import { contextOf } from './items.ts';
import { boardAsMarkdown, boardTables } from '../../../workspace/export/board-export.ts';

export { items } from './items.ts';

const boardOf = (session: SpaceSession, documentId: DocumentId): Board =>
  readBoard(session.valuesOf(documentId).document, undefined, contextOf(session, documentId));

function commentReader(session: SpaceSession, documentId: DocumentId) {
  const directory = directoryOf(session);
  return ({ id, commentCount }: Card) =>
    commentCount === undefined ? [] : readComments(session.valuesOf(documentId).document, id, directory);
}

export function begin(values: ValuesSession): void {
  values.transact(document => beginBoard(document, defaultColumns));
}

/** A column at a time: all of it might be more than fits into one edit. */
export function copy(session: SpaceSession, from: DocumentId, to: DocumentId): void {
  for (const { title, cards } of boardOf(session, from).columns)
    session.valuesOf(to).transact(document => {
      const column = addColumn(document, title);
      for (const card of cards) {
        const id = addCard(document, column, card.title);
        if (id !== undefined) fillCard(document, id, card);
      }
    });
}

export function asMarkdown(session: SpaceSession, documentId: DocumentId, title: string): string {
  return boardAsMarkdown(title, boardOf(session, documentId));
}

export const asTables = (session: SpaceSession, documentId: DocumentId): readonly Table[] =>
  boardTables(boardOf(session, documentId));

export function asJson(session: SpaceSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const commentsOf = commentReader(session, documentId);
  const columns = boardOf(session, documentId).columns.map(column => ({
    title: column.title,
    cards: column.cards.map(card => ({
      title: card.title,
      note: card.note,
      tags: card.tags,
      people: card.people.map(({ name }) => name),
      ...(card.due !== undefined && { due: card.due }),
      ...(card.isArchived === true && { archived: true }),
      ...(card.commentCount !== undefined && {
        comments: commentsOf(card).map(({ by, wallMs, text }) => ({
          name: by.name,
          at: new Date(wallMs).toISOString(),
          text,
        })),
      }),
    })),
  }));
  return { columns };
}

export function partsOf(session: SpaceSession, documentId: DocumentId): Part[] {
  const commentsOf = commentReader(session, documentId);
  return boardOf(session, documentId).columns.flatMap(({ key, title, cards }) => [
    { key, from: 0, text: title },
    ...cards.map(card => ({
      key: card.key,
      from: 0,
      text: [
        card.title,
        ...card.tags,
        ...card.people.map(({ name }) => name),
        card.note,
        ...commentsOf(card).map(({ text }) => text),
      ]
        .filter(part => part !== '')
        .join(' · '),
    })),
  ]);
}
