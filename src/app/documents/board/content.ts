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
  beginTable,
  fillCells,
  ownCellsOf,
  type WholeBoard,
  type Card,
  readWholeBoard,
  isSamePerson,
} from '../../../workspace/model/board.ts';
import { directoryOf, selfOf } from '../../people/directory.ts';
import { contextOf } from './items.ts';
import { boardAsMarkdown, boardTables } from '../../../workspace/export/board-export.ts';
import { cardFields, searchable } from '../../../workspace/model/fields.ts';
import { cardValueEntries } from '../../../workspace/model/card-values.ts';
import { dueOf } from './card-face.ts';
import type { DayShift, Upcoming, Variant } from '../kind.ts';
import { unticked } from '../../../workspace/text/unticked.ts';
import { firstColumns, tableColumn } from './column-strings.ts';
import { shownFields } from '../shown-fields.ts';
import type { OpId } from '../../../crdt/context.ts';
import { adoptFields, markAsTable, type Field } from '../../../workspace/model/board-fields.ts';
import { textOfCell } from '../../../workspace/model/cells.ts';
import { groupsOf } from '../in-pieces.ts';
import { cellText, nameOfField } from '../cell-text.ts';
import { cellsAsJson, fieldAsJson } from './fields-json.ts';
import { strings } from './strings.ts';
import { nameOf } from '../../../ui/names.ts';
import { addComment } from '../../../workspace/model/card-comments.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { withLinksAsLabels } from '../../../workspace/text/address.ts';

export { items } from './items.ts';

const boardOf = (session: ContentSession, documentId: DocumentId): WholeBoard =>
  readWholeBoard(session.valuesOf(documentId).document, contextOf(session, documentId));

export function begin(values: ValuesSession, variant?: Variant): void {
  values.transact(document =>
    variant === 'table' ? beginTable(document, [tableColumn]) : beginBoard(document, firstColumns),
  );
}

/** A field that is built in has a node only if somebody has named, ordered or asked for it. */
const listedFields = ({ fields }: WholeBoard): Field[] => fields.filter(({ nodes }) => nodes.length > 0);

export const daysOf = (session: ContentSession, documentId: DocumentId): readonly string[] =>
  boardOf(session, documentId).columns.flatMap(({ cards }) => cards.flatMap(({ due }) => due ?? []));

/** In several transactions: all of it might be more than fits into one. */
export function copy(session: ContentSession, from: DocumentId, to: DocumentId, shift?: DayShift): void {
  const [board, values] = [boardOf(session, from), session.valuesOf(to)];
  const comments: Edit[] = [];
  let ids = new Map<string, string>();
  values.transact(document => (ids = adoptFields(document, listedFields(board))));
  if (board.isTable) values.transact(markAsTable);
  for (const { title, cards } of board.columns) {
    let column: OpId | undefined;
    values.transact(document => (column = addColumn(document, title)));
    for (const group of groupsOf(cards))
      values.transact(document => {
        for (const card of group) {
          const id = column && addCard(document, column, card.title);
          const due = card.due && (shift?.day(card.due) ?? card.due);
          if (id === undefined) continue;
          // The copy of a board starts afresh, and that of a table has all its values.
          const fresh = board.isTable ? {} : { isDone: false, note: unticked(card.note) };
          fillCard(document, id, { ...card, due, ...fresh });
          fillCells(document, id, card.cells, ids);
          for (const comment of card.comments ?? []) comments.push(addComment(id, comment));
        }
      });
  }
  for (const add of comments) values.transact(document => void add(document));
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
    nameOf: nameOfField,
    textOf: ({ type }, cell) => cellText(type, cell, 'whole'),
  });

export const asTables = (session: ContentSession, documentId: DocumentId): readonly Table[] =>
  boardTables(boardOf(session, documentId));

export function asJson(session: ContentSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const board = boardOf(session, documentId);
  const fields = listedFields(board);
  const columns = board.columns.map(column => ({
    title: column.title,
    cards: column.cards.map(card => ({
      key: card.key,
      title: card.title,
      note: card.note,
      tags: card.tags,
      people: card.people.map(({ name }) => name),
      ...Object.fromEntries(cardValueEntries(card)),
      ...(card.cells && { values: cellsAsJson(card.cells, fields) }),
      ...(card.commentCount !== undefined && {
        comments: card.comments?.map(({ by, wallMs, text }) => ({
          name: by.name,
          at: new Date(wallMs).toISOString(),
          text,
        })),
      }),
    })),
  }));
  return {
    ...(board.isTable && { table: true }),
    ...(fields.length > 0 && { fields: fields.map(fieldAsJson) }),
    columns,
  };
}

export function partsOf(session: ContentSession, documentId: DocumentId): Part[] {
  const { columns, fields, isTable } = boardOf(session, documentId);
  // Without the fields' names, which every card would match. A tick is its field's name.
  const cellsOf = (card: Card): string[] =>
    ownCellsOf(card, fields).map(([field, { value }]) =>
      value === true ? nameOfField(field) : textOfCell(value),
    );
  return columns.flatMap(({ key, title, cards }) => [
    ...(isTable && columns.length === 1 ? [] : [{ key, from: 0, text: title }]),
    ...cards.map(card => ({
      key: card.key,
      from: 0,
      text: [
        card.title,
        ...cellsOf(card),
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
