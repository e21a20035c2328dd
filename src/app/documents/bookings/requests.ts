/** All that a reader knows of bookings: who asked for what. */
import { earlier, type Bookable, type BookingSheet, type Wish } from '../../../bookings/booking-sheet.ts';
import { words } from './words.ts';

export interface Requests {
  readonly bookable: Bookable;
  /** Those that still stand, the earliest first. */
  readonly wishes: readonly Wish[];
}

export function requestsOf({ bookables, wishes }: BookingSheet): readonly Requests[] {
  const open = new Map(bookables.map(({ resource }): [string, Wish[]] => [resource, []]));
  for (const wish of wishes.toSorted(earlier))
    if (!wish.isWithdrawn && !wish.isPutAway) open.get(wish.resource)?.push(wish);
  return bookables.map(bookable => ({ bookable, wishes: open.get(bookable.resource) ?? [] }));
}

/** Undefined: no particular place was asked for. */
export const seatOf = ({ kind }: Bookable, { place }: Wish): number | undefined =>
  kind === 'seats' && place > 0 ? place : undefined;

export function askedWords({ bookable, wishes }: Requests): string {
  const asked = wishes.map(wish => {
    const seat = seatOf(bookable, wish);
    return (seat === undefined ? '' : `${words.seat(seat)}: `) + words.reader.asked(wish.who);
  });
  return asked.join(' · ') || words.reader.nobody;
}
