/**
 * Who has booked and who waits for which slot of a booking sheet, and the limit per person as a device shows it. The
 * decider enforces it (sheet-rules.ts). If it was lowered later, the sheet names who is over it.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import type { BookingSheet, Decisions } from '../../services/bookings/booking-sheet.ts';
import { limitOf } from '../../services/bookings/sheet-rules.ts';
import type { Waiter } from '../../services/bookings/waiting-list.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Directory } from './people.ts';
import type { Edit } from './edits.ts';
import { isPast, isOpen, waitersIn } from './sheet.ts';

export const setLimit =
  (limit: number): Edit =>
  document => {
    const before = limitOf(document);
    if (before === limit) return undefined;
    document.root.set('limit', limit);
    return setLimit(before);
  };

export interface Allowance {
  readonly limit: number;
  /** How many more this person may ask for. */
  readonly left: number;
  readonly over: readonly { readonly who: string; readonly count: number }[];
  /** By resource, the first in line first. */
  readonly waiting: ReadonlyMap<string, readonly (Waiter & { readonly isMine: boolean })[]>;
}

/** Requests and waiting list entries count, and slots that are over do not. */
export function allowanceOf(
  document: Document,
  documentId: DocumentId,
  { slots, requests }: BookingSheet,
  group: Decisions,
  { deviceId: self, directory }: { readonly deviceId: DeviceId; readonly directory: Directory },
): Allowance {
  const waiters = waitersIn(document, documentId, group, directory).map(waiter => ({
    ...waiter,
    isMine: directory.isSame(waiter.deviceId, self),
  }));
  const waiting = new Map<string, typeof waiters>();
  for (const waiter of waiters)
    waiting.set(waiter.resource, [...(waiting.get(waiter.resource) ?? []), waiter]);
  const limit = limitOf(document);
  if (limit === 0) return { limit, left: Infinity, over: [], waiting };
  const coming = new Set(slots.filter(one => !isPast(one)).map(({ resource }) => resource));
  const counts = new Map<DeviceId, { who: string; count: number }>();
  for (const { deviceId, who, resource } of [
    ...requests.filter(request => isOpen(request, group)),
    ...waiters,
  ]) {
    const person = directory.personOf(deviceId);
    if (coming.has(resource)) counts.set(person, { who, count: (counts.get(person)?.count ?? 0) + 1 });
  }
  const left = Math.max(0, limit - (counts.get(directory.personOf(self))?.count ?? 0));
  return { limit, left, over: [...counts.values()].filter(({ count }) => count > limit), waiting };
}
