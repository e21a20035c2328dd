/** A booking sheet as Markdown and as tables. */
import { literal } from './literal.ts';
import type { Table } from './tables.ts';
import {
  confirmedOf,
  ownersOf,
  shownState,
  type Bookable,
  type BookingSheet,
  type Decisions,
} from '../../services/bookings/booking-sheet.ts';
import { columnsOf, describe, slotFields, slotValueFields, type SlotFacts } from '../model/fields.ts';

const { Places: _places, 'Booked by': _booked, ...openFields } = slotFields;

/** `confirmed`: who has which place for good, in order. */
export function bookingsAsMarkdown(
  name: string,
  { bookables, wishes }: Pick<BookingSheet, 'bookables' | 'wishes'>,
  confirmed: (bookable: Bookable) => ReadonlyMap<number, string>,
  factsOf?: (slot: Bookable) => SlotFacts,
): string {
  const who = new Map(wishes.map(wish => [wish.name, literal(wish.who)]));
  const lines = bookables.map(bookable => {
    const { title, kind, places } = bookable;
    const owners = [...confirmed(bookable)];
    const said = owners.map(([place, wish]) => {
      const owner = who.get(wish) ?? 'Someone';
      return kind === 'slot' ? owner : `${String(place)} ${owner}`;
    });
    const facts = factsOf
      ? describe(openFields, factsOf(bookable))
      : describe<Bookable>(slotValueFields, bookable);
    const open = facts.map(text => `\n  - ${literal(text)}`);
    const of = kind === 'slot' ? '' : ` (${String(owners.length)} of ${String(places)})`;
    return `- ${literal(title) || 'Untitled'}${of}${said.length === 0 ? '' : `: ${said.join(', ')}`}${open.join('')}`;
  });
  return `${[`# ${literal(name)}`, '', ...lines].join('\n')}\n`;
}

export interface Taking {
  readonly title: string;
  /** Undefined: there is only one. */
  readonly place: number | undefined;
  readonly name: string;
  readonly state: 'confirmed' | 'held';
  /** When it was asked for, in milliseconds since 1970. */
  readonly wallMs: number | undefined;
}

/** What is confirmed, and what is only held for a while. */
export function takingsOf(group: Decisions, { wishes }: BookingSheet, bookable: Bookable): Taking[] {
  const { title, kind } = bookable;
  const byName = new Map(wishes.map(wish => [wish.name, wish]));
  const confirmed = confirmedOf(group, bookable, name => byName.get(name));
  const owners = [...ownersOf(group, bookable)].sort(([a], [b]) => a - b);
  return owners.flatMap(([place, name]): Taking[] => {
    const wish = byName.get(name);
    const isConfirmed = confirmed.has(place);
    // A ticket that a device has in hand is nobody's yet.
    if (!isConfirmed && (wish === undefined || shownState(group, wish)?.type !== 'reserved')) return [];
    return [
      {
        title,
        place: kind === 'slot' ? undefined : place,
        name: wish?.who ?? 'Someone',
        state: isConfirmed ? 'confirmed' : 'held',
        wallMs: wish?.wallMs,
      },
    ];
  });
}

/** How much is free, and who has what. */
export function sheetTables(
  sheet: BookingSheet,
  group: Decisions,
  factsOf?: (slot: Bookable) => SlotFacts,
): readonly [free: Table, bookings: Table] {
  const all = sheet.bookables.map(bookable => ({ bookable, takings: takingsOf(group, sheet, bookable) }));
  const { head, cells } = columnsOf(slotValueFields, sheet.bookables);
  const states = { confirmed: 'Confirmed', held: 'Held, not confirmed' };
  return [
    {
      name: 'Free',
      head: ['What', 'Places', 'Confirmed', 'Held', 'Free', ...head],
      rows: all.map(({ bookable, takings }) => {
        const { title, places } = bookable;
        const confirmed = takings.filter(({ state }) => state === 'confirmed').length;
        const held = takings.length - confirmed;
        return [title, places, confirmed, held, places - takings.length, ...cells(bookable)];
      }),
    },
    {
      name: 'Bookings',
      head: ['What', 'Place', 'Name', 'Status', 'Requested', ...head],
      rows: all.flatMap(({ bookable, takings }) => [
        ...takings.map(({ title, place, name, state, wallMs }) => [
          title,
          place,
          name,
          states[state],
          wallMs === undefined ? undefined : new Date(wallMs),
          ...cells(bookable),
        ]),
        ...(factsOf?.(bookable).requested ?? [])
          .filter(name => !takings.some(one => one.name === name && one.state === 'held'))
          .map(name => [bookable.title, undefined, name, 'Requested', undefined, ...cells(bookable)]),
        ...(factsOf?.(bookable).waiting ?? []).map(name => [
          bookable.title,
          undefined,
          name,
          'Waiting list',
          undefined,
          ...cells(bookable),
        ]),
      ]),
    },
  ];
}
