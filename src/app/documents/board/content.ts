/** The content operations of a board (../kind.ts): creating, copying, exporting and searching it. */
import type { DocumentId } from '../../../base/ids.ts';
import { shownText } from '../../../workspace/text/shown-text.ts';
import type { Part } from '../search-parts.ts';
import type { ContentSession } from '../../session/space-session.ts';
import type { ValuesSession } from '../../session/document-session.ts';
import type { Table } from '../../../workspace/export/tables.ts';
import {
  addCard,
  addColumn,
  beginBoard,
  fillCard,
  readBoard,
  type Board,
  type Card,
  withComments,
  isSamePerson,
} from '../../../workspace/model/board.ts';
import { directoryOf, selfOf } from '../../people/directory.ts';
import { contextOf } from './items.ts';
import { boardAsMarkdown, boardTables } from '../../../workspace/export/board-export.ts';
import { cardFields, searchable } from '../../../workspace/model/fields.ts';
import { cardValueEntries } from '../../../workspace/model/card-values.ts';
import { dueOf } from './card-face.ts';
import type { DayShift, Upcoming } from '../kind.ts';
import { unticked } from '../../../workspace/text/unticked.ts';
import { firstColumns } from './column-strings.ts';
import { shownFields } from '../shown-fields.ts';
import { strings } from './strings.ts';
import { nameOf } from '../../../ui/names.ts';
import { addComment } from '../../../workspace/model/card-comments.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { withLinksAsLabels } from '../../../workspace/text/address.ts';

export { items } from './items.ts';

function boardOf(session: ContentSession, documentId: DocumentId): Board {
  const [{ document }, context] = [session.valuesOf(documentId), contextOf(session, documentId)];
  return withComments(document, readBoard(document, context), context.directory);
}

export function begin(values: ValuesSession): void {
  values.transact(document => beginBoard(document, firstColumns));
}

/** A column at a time: all of it might be more than fits into one edit. */
export const daysOf = (session: ContentSession, documentId: DocumentId): readonly string[] =>
  boardOf(session, documentId).columns.flatMap(({ cards }) => cards.flatMap(({ due }) => due ?? []));

export function copy(session: ContentSession, from: DocumentId, to: DocumentId, shift?: DayShift): void {
  const comments: Edit[] = [];
  for (const { title, cards } of boardOf(session, from).columns)
    session.valuesOf(to).transact(document => {
      const column = addColumn(document, title);
      for (const card of cards) {
        const id = addCard(document, column, card.title);
        const due = card.due && (shift?.day(card.due) ?? card.due);
        if (id === undefined) continue;
        fillCard(document, id, { ...card, due, isDone: false, note: unticked(card.note) });
        for (const comment of card.comments ?? []) comments.push(addComment(id, comment));
      }
    });
  for (const add of comments) session.valuesOf(to).transact(document => void add(document));
}

export function asMarkdown(session: ContentSession, documentId: DocumentId, title: string): string {
  return boardAsMarkdown(title, boardOf(session, documentId));
}

const factsOf = (card: Card): string[] => [
  ...card.people.map(({ name }) => nameOf(name)),
  ...cardValueEntries(card).map(([key, value]) => strings.paper[key](String(value))),
];

export const asPaper = (session: ContentSession, documentId: DocumentId, title: string): string =>
  boardAsMarkdown(title, boardOf(session, documentId), {
    untitled: strings.untitled,
    untitledColumn: strings.untitledColumn,
    factsOf,
  });

export const asTables = (session: ContentSession, documentId: DocumentId): readonly Table[] =>
  boardTables(boardOf(session, documentId));

export function asJson(session: ContentSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const columns = boardOf(session, documentId).columns.map(column => ({
    title: column.title,
    cards: column.cards.map(card => ({
      key: card.key,
      title: card.title,
      note: card.note,
      tags: card.tags,
      people: card.people.map(({ name }) => name),
      ...Object.fromEntries(cardValueEntries(card)),
      ...(card.commentCount !== undefined && {
        comments: card.comments?.map(({ by, wallMs, text }) => ({
          name: by.name,
          at: new Date(wallMs).toISOString(),
          text,
        })),
      }),
    })),
  }));
  return { columns };
}

export function partsOf(session: ContentSession, documentId: DocumentId): Part[] {
  return boardOf(session, documentId).columns.flatMap(({ key, title, cards }) => [
    { key, from: 0, text: title },
    ...cards.map(card => ({
      key: card.key,
      from: 0,
      text: [
        card.title,
        ...searchable<Card>(shownFields(cardFields), { ...card, note: shownText(card.note).text }),
      ]
        .map(withLinksAsLabels)
        .join(' · '),
    })),
  ]);
}

/** Cards with a due date that are this person's, or nobody's. */
export function upcoming(session: ContentSession, documentId: DocumentId): Upcoming[] {
  const [{ document }, self, directory] = [
    session.valuesOf(documentId),
    selfOf(session),
    directoryOf(session),
  ];
  return readBoard(document)
    .columns.flatMap(({ cards }) => cards)
    .flatMap(card => {
      const { key, title, people, due = '', isArchived = false } = card;
      const state = dueOf(document, card);
      const isMine = people.length === 0 || people.some(one => isSamePerson(one, self, directory));
      return state && state.tone !== 'met' && isMine && !isArchived
        ? { key, title, state: state.label, atMs: Date.parse(`${due}T00:00`) }
        : [];
    });
}
