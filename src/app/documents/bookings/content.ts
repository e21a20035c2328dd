import type { DocumentId } from '../../../base/ids.ts';
import type { Part } from '../search-parts.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { words } from './words.ts';
import { literal } from '../literal.ts';
import type { Table } from '../tables.ts';
import {
  addBookable,
  confirmedOf,
  ownersOf,
  shownState,
  type Bookable,
  type BookingSheet,
} from '../../../bookings/booking-sheet.ts';
import { slotEdits } from '../../../bookings/dated-slots.ts';
import { spanAsJson } from '../dates/json.ts';
import { askedWords, requestsOf, seatOf } from './requests.ts';
import { sheetOf } from './items.ts';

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
/** `confirmed`: who has which place for good, in order. */
export function bookingsAsMarkdown(
  name: string,
  { bookables, wishes }: Pick<BookingSheet, 'bookables' | 'wishes'>,
  confirmed: (bookable: Bookable) => ReadonlyMap<number, string>,
): string {
  const who = new Map(wishes.map(wish => [wish.name, literal(wish.who)]));
  const lines = bookables.map(bookable => {
    const { title, kind, places } = bookable;
    const owners = [...confirmed(bookable)];
    const said = owners.map(([place, wish]) => {
      const owner = who.get(wish) ?? words.someone;
      return kind === 'slot' ? owner : `${String(place)} ${owner}`;
    });
    const of = kind === 'slot' ? '' : ` (${String(owners.length)} of ${String(places)})`;
    return `- ${literal(title) || words.untitled}${of}${said.length === 0 ? '' : `: ${said.join(', ')}`}`;
  });
  return `${[`# ${literal(name)}`, '', ...lines].join('\n')}\n`;
}

interface Taking {
  readonly title: string;
  /** Undefined: there is only one. */
  readonly place: number | undefined;
  readonly name: string;
  readonly state: 'confirmed' | 'held';
  /** When it was asked for, in milliseconds since 1970. */
  readonly wallMs: number | undefined;
}

/** What is confirmed, and what is only held for a while. */
function takingsOf(session: SpaceSession, { wishes }: BookingSheet, bookable: Bookable): Taking[] {
  const { title, kind } = bookable;
  const byName = new Map(wishes.map(wish => [wish.name, wish]));
  const confirmed = confirmedOf(session.group, bookable, name => byName.get(name));
  const owners = [...ownersOf(session.group, bookable)].sort(([a], [b]) => a - b);
  return owners.flatMap(([place, name]): Taking[] => {
    const wish = byName.get(name);
    const isConfirmed = confirmed.has(place);
    // A ticket that a device has in hand is nobody's yet.
    if (!isConfirmed && (wish === undefined || shownState(session.group, wish)?.type !== 'reserved'))
      return [];
    return [
      {
        title,
        place: kind === 'slot' ? undefined : place,
        name: wish?.who ?? words.someone,
        state: isConfirmed ? 'confirmed' : 'held',
        wallMs: wish?.wallMs,
      },
    ];
  });
}

/** How much is free, and who has what. */
export function asTables(session: SpaceSession, documentId: DocumentId): readonly Table[] {
  const sheet = sheetOf(session, documentId);
  const requests = requestsOf(sheet, session.group).flatMap(({ bookable, wishes }) =>
    wishes.map(wish => {
      const asked = wish.wallMs === undefined ? undefined : new Date(wish.wallMs);
      return [bookable.title, seatOf(bookable, wish), wish.who, asked];
    }),
  );
  const all = sheet.bookables.map(bookable => ({ bookable, takings: takingsOf(session, sheet, bookable) }));
  const { free, bookings, states } = words.tables;
  return [
    {
      ...free,
      rows: all.map(({ bookable: { title, places }, takings }) => {
        const confirmed = takings.filter(({ state }) => state === 'confirmed').length;
        const held = takings.length - confirmed;
        return [title, places, confirmed, held, places - takings.length];
      }),
    },
    ...(session.isReader ? [{ ...words.reader.table, rows: requests }] : []),
    {
      ...bookings,
      rows: all.flatMap(({ takings }) =>
        takings.map(({ title, place, name, state, wallMs }) => [
          title,
          place,
          name,
          states[state],
          wallMs === undefined ? undefined : new Date(wallMs),
        ]),
      ),
    },
  ];
}

export function asJson(session: SpaceSession, documentId: DocumentId): Readonly<Record<string, unknown>> {
  const sheet = sheetOf(session, documentId);
  const bookings = requestsOf(sheet, session.group).map(({ bookable, wishes }) => {
    const { title, kind, places } = bookable;
    const takings = takingsOf(session, sheet, bookable);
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
