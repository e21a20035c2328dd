/**
 * Booking several places together, all or none: try-confirm-cancel (Pardon and Pautasso 2014) on holds, which
 * are reservations that expire. Each place has a request of its own, a **part**. The sheet is the
 * coordinator's log, so any tab can go on after a crash.
 *
 * 1. *Try.* The author's device holds the parts one after the other, in an order that is the same for
 *    everybody. Two rivals then collide at their first common place, and one of them gets all.
 * 2. *Confirm.* When all are held, one transaction marks all as wanted. From then on any device can confirm
 *    them.
 * 3. *Cancel.* If a part is taken, runs out or is withdrawn, the others are withdrawn, even those that are
 *    confirmed already.
 */
import type { WishState } from '../../replica/raft-group/client.ts';
import type { BookingRequest } from './booking-sheet.ts';

/** Each part costs a round trip, and all must be held before the first hold runs out. */
export const partsMax = 20;

type StateOf = (requestId: string) => WishState | undefined;

/** The joint bookings among `requests`, each with its parts in the order in which they are held. */
export function jointBookings(requests: readonly BookingRequest[]): (readonly BookingRequest[])[] {
  const byFirst = new Map<string, BookingRequest[]>();
  for (const request of requests) {
    const [first] = request.parts;
    if (first !== undefined) byFirst.set(first, [...(byFirst.get(first) ?? []), request]);
  }
  const byPlace = (a: BookingRequest, b: BookingRequest): number =>
    a.resource === b.resource ? a.place - b.place : a.resource < b.resource ? -1 : 1;
  return [...byFirst.values()].map(parts => parts.sort(byPlace));
}

export type JointStep =
  /** `next` may be held now; the parts after it wait. */
  | { readonly type: 'hold'; readonly next: BookingRequest }
  /** Mark these parts in the sheet. */
  | { readonly type: 'want' | 'withdraw'; readonly parts: readonly BookingRequest[] }
  | { readonly type: 'confirming' | 'ended' };

/** `canBeBooked`: the place still exists, and the Raft group has room for it. */
export function nextStep(
  parts: readonly BookingRequest[],
  stateOf: StateOf,
  canBeBooked: (request: BookingRequest) => boolean,
): JointStep {
  const typeOf = ({ name }: BookingRequest) => stateOf(name)?.type;
  const hasFailed = (part: BookingRequest): boolean => {
    const type = typeOf(part);
    // A wanted part has been held, so a device that knows nothing of it is only behind.
    return type === undefined
      ? !part.isWanted && !canBeBooked(part)
      : type !== 'reserved' && type !== 'confirmed';
  };
  const isGivenUp = ({ isWithdrawn, isPutAway, isWanted }: BookingRequest): boolean =>
    isWithdrawn || (isPutAway && !isWanted);
  if (parts.some(part => hasFailed(part) || isGivenUp(part))) {
    // The part that failed stays on the sheet, to tell its author why.
    const standing = parts.filter(part => !part.isWithdrawn && !hasFailed(part));
    return standing.length > 0 ? { type: 'withdraw', parts: standing } : { type: 'ended' };
  }
  if (parts.every(part => typeOf(part) === 'confirmed')) return { type: 'ended' };
  if (parts.every(({ isWanted }) => isWanted)) return { type: 'confirming' };
  const next = parts.find(part => typeOf(part) === undefined);
  return next === undefined ? { type: 'want', parts } : { type: 'hold', next };
}
