/** Who has which place and who is still waiting, as shown by a reader's sheet and by the search. */
import {
  confirmedOf,
  earlier,
  shownState,
  type SheetSlot,
  type BookingSheet,
  type Decisions,
  type BookingRequest,
} from '../../../services/bookings/booking-sheet.ts';
import { strings } from './strings.ts';

export interface Requests {
  readonly slot: SheetSlot;
  /** Confirmed, by place. */
  readonly owners: readonly { readonly place: number; readonly who: string }[];
  /** The open requests without a final outcome, earliest first. */
  readonly requests: readonly BookingRequest[];
}

export function requestsOf(
  { slots, requests }: BookingSheet,
  group: Decisions | undefined,
): readonly Requests[] {
  const named = new Map(requests.map(request => [request.name, request]));
  const open = new Map(slots.map(({ resource }): [string, BookingRequest[]] => [resource, []]));
  for (const request of requests.toSorted(earlier)) {
    const { type = 'reserved' } = shownState(group, request) ?? {};
    if (!request.isWithdrawn && !request.isPutAway && type === 'reserved')
      open.get(request.resource)?.push(request);
  }
  return slots.map(slot => ({
    slot,
    owners: [...confirmedOf(group, slot, name => named.get(name))].map(([place, name]) => ({
      place,
      who: named.get(name)?.who ?? 'Someone',
    })),
    requests: open.get(slot.resource) ?? [],
  }));
}

/** Undefined: no particular place was asked for. */
export const seatOf = ({ kind }: SheetSlot, { place }: Pick<BookingRequest, 'place'>): number | undefined =>
  kind === 'seats' && place > 0 ? place : undefined;

/** Exports do not depend on the language. */
export const exportedWording = {
  seat: (place: number) => `Seat ${String(place)}`,
  booked: (who: string) => `${who}, confirmed`,
  asked: (who: string) => `${who} asked`,
  nobody: 'No requests',
};

export function askedText(
  { slot, owners, requests }: Requests,
  wording: typeof exportedWording = { ...strings.reader, seat: strings.seat },
): string {
  const seated = (one: Pick<BookingRequest, 'place'>, text: string): string => {
    const seat = seatOf(slot, one);
    return seat === undefined ? text : `${wording.seat(seat)}: ${text}`;
  };
  const parts = [
    ...owners.map(owner => seated(owner, wording.booked(owner.who))),
    ...requests.map(request => seated(request, wording.asked(request.who))),
  ];
  return parts.join(' · ') || wording.nobody;
}
