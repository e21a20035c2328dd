/** Where an undecided request stands in line (BOOK5). No decision reads this. */
import { earlier, ownersOf, type SheetSlot, type Decisions, type BookingRequest } from './booking-sheet.ts';

/** The earliest first. */
export const undecided = (requests: readonly BookingRequest[], decisions: Decisions): BookingRequest[] =>
  requests
    .filter(request => !request.isWithdrawn && decisions.decisionOf(request.name) === undefined)
    .sort(earlier);

/** How many requests before `request` in `line` may get its place. */
export const rivalsAhead = (line: readonly BookingRequest[], request: BookingRequest): number =>
  line
    .slice(0, line.indexOf(request))
    .filter(
      ({ resource, place }) =>
        resource === request.resource && (place === request.place || place === 0 || request.place === 0),
    ).length;

/**
 * `waiters`, the people on the waiting list, get free places first. Holds (timed reservations) and joint
 * bookings of several places have no forecast.
 */
export function forecastOf(
  line: readonly BookingRequest[],
  request: BookingRequest,
  slot: SheetSlot,
  decisions: Decisions,
  waiters: number,
): 'first' | 'contested' | undefined {
  if (request.isHeld || !line.includes(request)) return undefined;
  const owners = ownersOf(decisions, slot);
  const free = slot.places - owners.size - waiters;
  const fitting = request.place === 0 ? free : Math.min(free, owners.has(request.place) ? 0 : 1);
  return rivalsAhead(line, request) < fitting ? 'first' : 'contested';
}
