/** Who has which place and who still waits, as a reader's sheet and the search say it. */
import {
  confirmedOf,
  earlier,
  shownState,
  type Bookable,
  type BookingSheet,
  type Decisions,
  type Wish,
} from '../../../services/bookings/booking-sheet.ts';
import { words } from './strings.ts';

export interface Requests {
  readonly bookable: Bookable;
  /** Confirmed, by place. */
  readonly owners: readonly { readonly place: number; readonly who: string }[];
  /** Those that stand and have no final outcome, the earliest first. */
  readonly wishes: readonly Wish[];
}

export function requestsOf(
  { bookables, wishes }: BookingSheet,
  group: Decisions | undefined,
): readonly Requests[] {
  const named = new Map(wishes.map(wish => [wish.name, wish]));
  const open = new Map(bookables.map(({ resource }): [string, Wish[]] => [resource, []]));
  for (const wish of wishes.toSorted(earlier)) {
    const { type = 'reserved' } = shownState(group, wish) ?? {};
    if (!wish.isWithdrawn && !wish.isPutAway && type === 'reserved') open.get(wish.resource)?.push(wish);
  }
  return bookables.map(bookable => ({
    bookable,
    owners: [...confirmedOf(group, bookable, name => named.get(name))].map(([place, name]) => ({
      place,
      who: named.get(name)?.who ?? 'Someone',
    })),
    wishes: open.get(bookable.resource) ?? [],
  }));
}

/** Undefined: no particular place was asked for. */
export const seatOf = ({ kind }: Bookable, { place }: Pick<Wish, 'place'>): number | undefined =>
  kind === 'seats' && place > 0 ? place : undefined;

/** Exports do not depend on the language. */
export const exportedWording = {
  seat: (place: number) => `Seat ${String(place)}`,
  booked: (who: string) => `${who}, confirmed`,
  asked: (who: string) => `${who} asked`,
  nobody: 'No requests',
};

export function askedWords(
  { bookable, owners, wishes }: Requests,
  wording: typeof exportedWording = { ...words.reader, seat: words.seat },
): string {
  const seated = (one: Pick<Wish, 'place'>, said: string): string => {
    const seat = seatOf(bookable, one);
    return seat === undefined ? said : `${wording.seat(seat)}: ${said}`;
  };
  const said = [
    ...owners.map(owner => seated(owner, wording.booked(owner.who))),
    ...wishes.map(wish => seated(wish, wording.asked(wish.who))),
  ];
  return said.join(' · ') || wording.nobody;
}
