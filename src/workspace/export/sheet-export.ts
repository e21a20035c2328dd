/** A booking sheet as Markdown and as tables. */
import { literal } from './literal.ts';
import type { Table } from './tables.ts';
import {
  confirmedOf,
  ownersOf,
  shownState,
  type SheetSlot,
  type BookingSheet,
  type Decisions,
} from '../../services/bookings/booking-sheet.ts';
import { columnsOf, describe, slotFields, slotValueFields, type SlotFacts } from '../model/fields.ts';

const { Places: _places, 'Booked by': _booked, ...openFields } = slotFields;

/** `confirmed`: who has which place for good, in order. */
export function bookingsAsMarkdown(
  name: string,
  { slots, requests }: Pick<BookingSheet, 'slots' | 'requests'>,
  confirmed: (slot: SheetSlot) => ReadonlyMap<number, string>,
  factsOf?: (slot: SheetSlot) => SlotFacts,
): string {
  const who = new Map(requests.map(request => [request.name, literal(request.who)]));
  const lines = slots.map(slot => {
    const { title, kind, places } = slot;
    const owners = [...confirmed(slot)];
    const texts = owners.map(([place, requestId]) => {
      const owner = who.get(requestId) ?? 'Someone';
      return kind === 'slot' ? owner : `${String(place)} ${owner}`;
    });
    const facts = factsOf ? describe(openFields, factsOf(slot)) : describe<SheetSlot>(slotValueFields, slot);
    const open = facts.map(text => `\n  - ${literal(text)}`);
    const of = kind === 'slot' ? '' : ` (${String(owners.length)} of ${String(places)})`;
    return `- ${literal(title) || 'Untitled'}${of}${texts.length === 0 ? '' : `: ${texts.join(', ')}`}${open.join('')}`;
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
export function takingsOf(group: Decisions, { requests }: BookingSheet, slot: SheetSlot): Taking[] {
  const { title, kind } = slot;
  const byName = new Map(requests.map(request => [request.name, request]));
  const confirmed = confirmedOf(group, slot, name => byName.get(name));
  const owners = [...ownersOf(group, slot)].sort(([a], [b]) => a - b);
  return owners.flatMap(([place, name]): Taking[] => {
    const request = byName.get(name);
    const isConfirmed = confirmed.has(place);
    // A ticket that a device holds for offline sign-up is nobody's yet.
    if (!isConfirmed && (request === undefined || shownState(group, request)?.type !== 'reserved')) return [];
    return [
      {
        title,
        place: kind === 'slot' ? undefined : place,
        name: request?.who ?? 'Someone',
        state: isConfirmed ? 'confirmed' : 'held',
        wallMs: request?.wallMs,
      },
    ];
  });
}

/** How much is free, and who has what. */
export function sheetTables(
  sheet: BookingSheet,
  group: Decisions,
  factsOf?: (slot: SheetSlot) => SlotFacts,
): readonly [free: Table, bookings: Table] {
  const all = sheet.slots.map(slot => ({ slot, takings: takingsOf(group, sheet, slot) }));
  const { head, cells } = columnsOf(slotValueFields, sheet.slots);
  const states = { confirmed: 'Confirmed', held: 'Held, not confirmed' };
  return [
    {
      name: 'Free',
      head: ['What', 'Places', 'Confirmed', 'Held', 'Free', ...head],
      rows: all.map(({ slot, takings }) => {
        const { title, places } = slot;
        const confirmed = takings.filter(({ state }) => state === 'confirmed').length;
        const held = takings.length - confirmed;
        return [title, places, confirmed, held, places - takings.length, ...cells(slot)];
      }),
    },
    {
      name: 'Bookings',
      head: ['What', 'Place', 'Name', 'Status', 'Requested', ...head],
      rows: all.flatMap(({ slot, takings }) => [
        ...takings.map(({ title, place, name, state, wallMs }) => [
          title,
          place,
          name,
          states[state],
          wallMs === undefined ? undefined : new Date(wallMs),
          ...cells(slot),
        ]),
        ...(factsOf?.(slot).requested ?? [])
          .filter(name => !takings.some(one => one.name === name && one.state === 'held'))
          .map(name => [slot.title, undefined, name, 'Requested', undefined, ...cells(slot)]),
        ...(factsOf?.(slot).waiting ?? []).map(name => [
          slot.title,
          undefined,
          name,
          'Waiting list',
          undefined,
          ...cells(slot),
        ]),
      ]),
    },
  ];
}
