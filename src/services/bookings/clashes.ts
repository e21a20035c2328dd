/**
 * Finds duplicates (slots that were added concurrently for the same thing and time) that are each booked. The
 * Raft group knows them as different resources, so it has confirmed all.
 */
import { confirmedOf, type SheetSlot, type Decisions, type BookingRequest } from './booking-sheet.ts';

/** The ids of the confirmed requests for such slots. `slots`: as `readBookings` returns them. */
export function clashingRequests(
  slots: readonly SheetSlot[],
  group: Decisions,
  requestOf: (name: string) => Pick<BookingRequest, 'parts'> | undefined,
): Set<string> {
  const duplicates = slots.filter(({ rivals = [] }) => rivals.length > 0);
  const confirmed = new Map(
    duplicates.map(slot => [slot.resource, [...confirmedOf(group, slot, requestOf).values()]]),
  );
  const bookingsOf = (resource: string): string[] => confirmed.get(resource) ?? [];
  return new Set(
    duplicates.flatMap(({ resource, rivals = [] }) =>
      rivals.some(rival => bookingsOf(rival).length > 0) ? bookingsOf(resource) : [],
    ),
  );
}
