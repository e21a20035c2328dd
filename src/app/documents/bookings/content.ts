import type { DocumentId } from '../../../base/ids.ts';
import type { Part } from '../search-parts.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { words } from './words.ts';
import { literal } from '../../../workspace/export/literal.ts';
import type { Table } from '../../../workspace/export/tables.ts';
import { addBookable, confirmedOf } from '../../../bookings/booking-sheet.ts';
import { slotEdits } from '../../../bookings/dated-slots.ts';
import { spanAsJson } from '../dates/json.ts';
import { askedWords, requestsOf, seatOf } from './requests.ts';
import { sheetOf } from './items.ts';
import {
  bookingsAsMarkdown,
  type Taking,
  takingsOf,
  sheetTables,
} from '../../../workspace/export/sheet-export.ts';

export { items } from './items.ts';

export function begin(): void {
  // What can be booked is for people to say.
}

export function copy(session: SpaceSession, from: DocumentId, to: DocumentId): void {
  const { bookables } = sheetOf(session, from);
  const values = session.valuesOf(to);
  const pooled = bookables.flatMap(({ pool, when }) => (pool && when) ?? []);
  for (const one of bookables)
    if (!one.pool || !one.when) values.transact(document => void addBookable(document, one));
  for (const edit of slotEdits(pooled, 1, true)) values.transact(edit);
}

export function asMarkdown(session: SpaceSession, documentId: DocumentId, title: string): string {
  const sheet = sheetOf(session, documentId);
  if (session.isReader) {
    const lines = requestsOf(sheet, session.group).map(
      one => `- ${literal(one.bookable.title) || words.untitled}: ${literal(askedWords(one))}`,
    );
    return `${[`# ${literal(title)}`, '', ...lines].join('\n')}\n`;
  }
  const wished = new Map(sheet.wishes.map(wish => [wish.name, wish]));
  return bookingsAsMarkdown(title, sheet, bookable =>
    confirmedOf(session.group, bookable, name => wished.get(name)),
  );
}
export function asTables(session: SpaceSession, documentId: DocumentId): readonly Table[] {
  const sheet = sheetOf(session, documentId);
  const requests = requestsOf(sheet, session.group).flatMap(({ bookable, wishes }) =>
    wishes.map(wish => {
      const asked = wish.wallMs === undefined ? undefined : new Date(wish.wallMs);
      return [bookable.title, seatOf(bookable, wish), wish.who, asked];
    }),
  );
  const [free, bookings] = sheetTables(sheet, session.group);
  return [free, ...(session.isReader ? [{ ...words.reader.table, rows: requests }] : []), bookings];
}

export function asJson(session: SpaceSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const sheet = sheetOf(session, documentId);
  const bookings = requestsOf(sheet, session.group).map(({ bookable, wishes }) => {
    const { title, kind, places } = bookable;
    const takings = takingsOf(session.group, sheet, bookable);
    const those = (wanted: Taking['state']) =>
      takings
        .filter(({ state }) => state === wanted)
        .map(({ place = 1, name, wallMs }) => ({
          place,
          name,
          ...(wallMs === undefined ? {} : { asked: new Date(wallMs).toISOString() }),
        }));
    const requests = wishes.map(wish => ({ place: seatOf(bookable, wish), name: wish.who }));
    // A reader does not learn what is held: those are among the requests.
    const open = session.isReader ? { requests } : { held: those('held') };
    return { title, kind, places, ...spanAsJson(bookable.when), confirmed: those('confirmed'), ...open };
  });
  return { bookings };
}

export function partsOf(session: SpaceSession, documentId: DocumentId): Part[] {
  return requestsOf(sheetOf(session, documentId), session.group).map(({ bookable, owners, wishes }) => {
    const names = new Set([...owners, ...wishes].map(({ who }) => who));
    return { key: bookable.key, from: 0, text: [bookable.title, ...names].join(' · ') };
  });
}
