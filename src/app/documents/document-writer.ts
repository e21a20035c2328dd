/**
 * Writes imported documents into the space in small pieces, so that typing is never blocked for longer than
 * one piece.
 */
import { assertNever } from '../../base/assert.ts';
import type { DocumentId } from '../../base/ids.ts';
import { truncate } from '../../base/shorten.ts';
import { setOfflineSignUp } from '../../services/bookings/held-tickets.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { whenIdle } from '../../space/tab/when-idle.ts';
import { addCard, addColumn, beginBoard, fillCard, readBoard } from '../../workspace/model/board.ts';
import { addComment } from '../../workspace/model/card-comments.ts';
import { addSlotNode } from '../../services/bookings/booking-sheet.ts';
import { addAnswer, beginPoll, setSeveral } from '../../workspace/model/poll.ts';
import { keyOf } from '../../base/values.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import type { ValuesSession } from '../session/document-session.ts';
import type { Content, IncomingCard } from './incoming.ts';
import { cardOf, wholeNoteOf } from './list-limits.ts';
import { descriptionLengthMax } from '../../workspace/model/description.ts';
import type { ListItem } from './list.ts';
import { firstColumns } from './board/column-strings.ts';

/** How much is written to a page at once, in UTF-16 units: a few milliseconds of work. */
const pieceUnits = 64 * 1024;
/** How much is written to a board at once: a transaction has to fit into a batch, and into a frame. */
const editUnits = 16 * 1024;
/** One item's overhead beyond its text. */
const thingUnits = 200;

/** Yields so that the page can render and handle keys. A hidden page never reports idle time. */
export const pause = (): Promise<void> =>
  new Promise(resolve => {
    if (document.hidden) resolve();
    else whenIdle(resolve);
  });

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

/** Called after each group of items is written. Throwing stops the import. */
export type Progress = (written: number) => void;

/** Adds items in groups that are small enough. */
export async function addAll<T>(
  values: ValuesSession,
  things: readonly T[],
  add: (document: Document, thing: T) => void,
  progress?: Progress,
): Promise<void> {
  let group: T[] = [];
  let units = 0;
  const write = async (): Promise<void> => {
    if (group.length === 0) return;
    const written = group;
    values.transact(document => {
      for (const thing of written) add(document, thing);
    });
    [group, units] = [[], 0];
    progress?.(written.length);
    await pause();
  };
  for (const thing of things) {
    group.push(thing);
    units += thingUnits + JSON.stringify(thing).length;
    if (units > editUnits) await write();
  }
  await write();
}

function addIncomingCard(document: Document, column: OpId, card: IncomingCard): void {
  const id = addCard(document, column, card.title);
  const people = card.people.map(name => ({ name, colour: 1 }));
  if (id === undefined) return;
  fillCard(document, id, { ...card, note: wholeNoteOf(card), people });
  for (const { name, wallMs, text } of card.comments ?? [])
    addComment(id, { by: { name, colour: 1 }, wallMs, text })(document);
}

/** `column`: the key of the board's column for items that name none; without it, the first. */
export async function addCards(
  values: ValuesSession,
  items: readonly ListItem[],
  column?: string,
  progress?: Progress,
): Promise<void> {
  const { columns } = readBoard(values.document);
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
      if (id !== undefined) addIncomingCard(document, id, cardOf(item));
    },
    progress,
  );
}

/** Fills a new document. Returns its kind. */
export async function writeContent(
  session: DocumentsSession,
  documentId: DocumentId,
  content: Exclude<Content, { readonly kind: 'page' | 'table' }>,
  progress?: Progress,
): Promise<DocumentKind> {
  const values = session.valuesOf(documentId);
  switch (content.kind) {
    case 'list': {
      // A board that names its own columns needs no others.
      const isGrouped = content.items.every(({ group }) => group !== '');
      if (!isGrouped) values.transact(document => beginBoard(document, firstColumns));
      await addCards(values, content.items, undefined, progress);
      return 'board';
    }
    case 'board':
      for (const { title, cards } of content.columns) {
        let column: OpId | undefined;
        values.transact(document => (column = addColumn(document, title)));
        await addAll(values, cards, (document, card) => {
          if (column !== undefined) addIncomingCard(document, column, card);
        });
      }
      return 'board';
    case 'poll':
      values.transact(document => {
        beginPoll(document, content.by, []);
        if (content.description)
          document.root.set('description', truncate(content.description, descriptionLengthMax));
        if (content.several) setSeveral(document, true);
      });
      await addAll(values, content.answers, (document, { title, count, when }) => {
        const answer = addAnswer(document, title, when);
        const counter = document.map('counts').counter(keyOf(answer));
        const room = count > 0 ? counter.room.increments : counter.room.decrements;
        const kept = Math.sign(count) * Math.min(Math.abs(count), room);
        if (content.by === 'tally' && kept !== 0) counter.add(kept);
      });
      return 'poll';
    case 'bookings':
      values.transact(document => setOfflineSignUp(document, false));
      await addAll(values, content.slots, (document, slot) => addSlotNode(document, slot));
      return 'bookings';
    default:
      return assertNever(content);
  }
}
