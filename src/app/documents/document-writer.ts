/**
 * Writes imported documents into the space in small pieces, so that typing is never blocked for longer than
 * one piece.
 */
import { assertNever } from '../../base/assert.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import {
  addCard,
  addColumn,
  beginBoard,
  boardTree,
  beginTable,
  fillCard,
  fillCells,
  readBoard,
} from '../../workspace/model/board.ts';
import { addComment } from '../../workspace/model/card-comments.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import type { ContentSession, DocumentsSession } from '../session/space-session.ts';
import type { ValuesSession } from '../session/document-session.ts';
import type { Content, IncomingCard } from './incoming.ts';
import { cardOf, wholeNoteOf } from './list-limits.ts';
import { Note, noteLengthMax } from '../../workspace/model/notes.ts';
import { addAll, pause, type Progress } from './in-pieces.ts';
import type { ListForm, ListItem } from './list.ts';
import { firstColumns, tableColumn } from './board/column-strings.ts';
import { recordAlias } from '../../workspace/model/card-moves.ts';
import { nodeOf } from '../../workspace/model/edits.ts';
import {
  adoptFields,
  changeField,
  markAsTable,
  readFields,
  titleFieldId,
  type FieldDefinition,
} from '../../workspace/model/board-fields.ts';

const answerableWriter = () => import('./answerable-writer.ts');

/** How much is written to a page at once, in UTF-16 units: a few milliseconds of work. */
const pieceUnits = 64 * 1024;

export async function writePage(
  session: DocumentsSession,
  documentId: DocumentId,
  text: string,
): Promise<void> {
  const page = session.pageOf(documentId);
  for (let at = 0; at < text.length;) {
    let end = Math.min(text.length, at + pieceUnits);
    // Never split a surrogate pair.
    if (/[\ud800-\udbff]/.test(text[end - 1] ?? '')) end++;
    page.edit([{ from: at, to: at, insert: text.slice(at, end) }]);
    at = end;
    await pause();
  }
}

function addIncomingCard(
  document: Document,
  column: OpId,
  card: IncomingCard,
  fieldIds: ReadonlyMap<string, string>,
  note = wholeNoteOf(card),
): OpId | undefined {
  const id = addCard(document, column, card.title);
  const people = card.people.map(name => ({ name, colour: 1 }));
  if (id === undefined) return undefined;
  fillCard(document, id, { ...card, note, people });
  fillCells(document, id, card.cells, fieldIds);
  for (const { name, wallMs, text } of card.comments ?? [])
    addComment(id, { by: { name, colour: 1 }, wallMs, text })(document);
  return id;
}

function addFields(values: ValuesSession, fields: readonly FieldDefinition[] = []): Map<string, string> {
  let ids = new Map<string, string>();
  values.transact(document => (ids = adoptFields(document, fields)));
  return ids;
}

interface CardOptions {
  /** The key of the board's column for items that name none; without it, the first. */
  readonly column?: string | undefined;
  readonly form?: ListForm | undefined;
  readonly progress?: Progress | undefined;
}

export async function addCards(
  values: ValuesSession,
  items: readonly ListItem[],
  { column, form, progress }: CardOptions = {},
): Promise<void> {
  const { columns } = readBoard(values.document);
  const fieldIds = addFields(values, form?.fields);
  const isUnnamed =
    readFields(values.document)[0]?.name === '' && columns.every(({ cards }) => cards.length === 0);
  if (form !== undefined && isUnnamed) values.transact(changeField(titleFieldId, { name: form.titleName }));
  const known = new Map(columns.map(({ title, id }) => [title.toLowerCase(), id]));
  let usual = columns.find(({ key }) => key === column)?.id ?? columns[0]?.id;
  values.transact(document => {
    for (const { group } of items)
      if (group !== '' && !known.has(group.toLowerCase()))
        known.set(group.toLowerCase(), addColumn(document, group));
    if (usual === undefined && items.some(({ group }) => group === ''))
      usual = addColumn(document, firstColumns[0]);
  });
  await addAll(
    values,
    items,
    (document, item) => {
      const id = item.group === '' ? usual : known.get(item.group.toLowerCase());
      if (id !== undefined) addIncomingCard(document, id, cardOf(item), fieldIds);
    },
    progress,
  );
}

/** Fills a new document. Returns its kind. */
export async function writeContent(
  session: ContentSession,
  documentId: DocumentId,
  content: Exclude<Content, { readonly kind: 'page' | 'table' }>,
  progress?: Progress,
): Promise<DocumentKind> {
  const values = session.valuesOf(documentId);
  switch (content.kind) {
    case 'list': {
      // Records with fields are a table. A board that names its own columns needs no others.
      const { items, form } = content;
      if (form !== undefined && items.every(({ group }) => group === ''))
        values.transact(document => beginTable(document, [tableColumn]));
      else if (items.some(({ group }) => group === ''))
        values.transact(document => beginBoard(document, firstColumns));
      await addCards(values, items, { form, progress });
      return 'board';
    }
    case 'board': {
      if (content.isTable === true) values.transact(markAsTable);
      const fieldIds = addFields(values, content.fields);
      for (const { title, cards } of content.columns) {
        let column: OpId | undefined;
        values.transact(document => (column = addColumn(document, title)));
        const long: [Note, string][] = [];
        const aliases: [alias: OpId, card: OpId][] = [];
        await addAll(values, cards, (document, card) => {
          if (column === undefined) return;
          const text = wholeNoteOf(card);
          const isLong = text.length > noteLengthMax;
          const id = addIncomingCard(document, column, card, fieldIds, isLong ? '' : text);
          const alias = nodeOf(card.key);
          if (alias !== undefined && id !== undefined) aliases.push([alias, id]);
          if (isLong && id !== undefined) long.push([new Note(session, documentId, boardTree, id), text]);
        });
        await addAll(session.catalogue, aliases, (catalogue, [alias, id]) =>
          recordAlias(catalogue, documentId, alias, id),
        );
        for (const [note, text] of long) {
          await writePage(session, note.id, text);
          note.settle();
        }
      }
      return 'board';
    }
    case 'poll':
      await (await answerableWriter()).writePoll(session, documentId, content);
      return 'poll';
    case 'bookings':
      await (await answerableWriter()).writeSheet(session, documentId, content);
      return 'bookings';
    default:
      return assertNever(content);
  }
}
