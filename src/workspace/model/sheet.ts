/** A booking sheet as people see it. src/services/bookings has its stored form and its rules. */
import type { DocumentId } from '../../base/ids.ts';
import {
  readBookings,
  sheetTree,
  type BookingSheet,
  type BookingRequest,
  type SheetSlot,
  type Decisions,
  confirmedOf,
  shownState,
} from '../../services/bookings/booking-sheet.ts';
import type { Party } from './agreed.ts';
import { resourcesIn } from '../../services/bookings/dated-slots.ts';
import type { Catalogue } from './catalogue.ts';
import type { Values } from './session.ts';
import { deleterOf } from './edits.ts';
import type { Directory } from './people.ts';
import type { Document } from '../../crdt/document/document.ts';
import { isWaiting, readWaiters, type Waiter } from '../../services/bookings/waiting-list.ts';
import type { SlotFacts } from './fields.ts';
import { pickSlotValues } from '../../services/bookings/slot-values.ts';

/** With people's present names. */
export function readSheet(
  document: Document,
  documentId: DocumentId,
  directory: Directory,
  group: Decisions,
): BookingSheet {
  const { deleted, requests, ...sheet } = readBookings(document, documentId, group);
  return {
    ...sheet,
    deleted: deleted.map(one => ({
      ...one,
      by: deleterOf(document.tree(sheetTree), one.id, directory) || one.by,
    })),
    requests: requests.map(request => withPresentName(request, directory)),
  };
}

export function withPresentName(request: BookingRequest, directory: Directory): BookingRequest {
  const { deviceId, who } = request;
  const { name, colour } = directory.resolve({ deviceId, name: who, colour: request.colour });
  return { ...request, who: name, colour };
}

/** Those whose request is confirmed, held or still undecided. */
export const partiesOf = (requests: readonly BookingRequest[], group: Decisions): Party[] =>
  requests.flatMap(({ name, deviceId, who, isWithdrawn, isPutAway }) => {
    const state = group.decisionOf(name)?.type;
    const stands = state === undefined ? !isPutAway : state === 'confirmed' || state === 'reserved';
    return stands && !isWithdrawn ? [{ id: name, deviceId, name: who }] : [];
  });

export const isPast = ({ when }: SheetSlot, nowMs = Date.now()): boolean =>
  when !== undefined && when.endMs <= nowMs;

/** It never had a place, and gets none. */
export const isDenied = (state: ReturnType<Decisions['decisionOf']>): boolean =>
  state?.type === 'taken' || state?.type === 'refused';

/** Whether it has its place, or may yet get it. */
export function isOpen(
  { name, isWithdrawn, isPutAway }: BookingRequest,
  group: Decisions | undefined,
): boolean {
  const type = group?.decisionOf(name)?.type;
  return !isWithdrawn && !isPutAway && (type === undefined || type === 'reserved' || type === 'confirmed');
}

/** Deleted sheets count too: the Raft group forgets nothing. */
export function resourcesUsed(
  { documents, removed }: Catalogue,
  session: { valuesOf(documentId: DocumentId): Values },
  countIn = resourcesIn,
): number {
  return [...documents, ...removed]
    .filter(({ kind }) => kind === 'bookings')
    .reduce((sum, { documentId }) => sum + countIn(session.valuesOf(documentId).document), 0);
}

/** Those who are still in line, with their present names. */
export const waitersIn = (
  document: Document,
  documentId: DocumentId,
  group: Decisions,
  directory: Directory,
): Waiter[] =>
  readWaiters(document, documentId)
    .filter(waiter => isWaiting(document, waiter, group))
    .map(waiter => ({ ...waiter, who: directory.resolve({ ...waiter, name: waiter.who }).name }));

/** Returns a reader of who has, asks for and waits for a slot. */
export function slotFacts(
  { requests }: BookingSheet,
  waiters: readonly Waiter[],
  group: Decisions,
): (slot: SheetSlot) => SlotFacts {
  const named = new Map(requests.map(request => [request.name, request]));
  const open = requests.filter(
    request => isOpen(request, group) && shownState(group, request)?.type !== 'confirmed',
  );
  return slot => {
    const namesOf = (all: readonly (BookingRequest | Waiter)[]) =>
      all.filter(({ resource }) => resource === slot.resource).map(({ who }) => who);
    const booked = [...confirmedOf(group, slot, name => named.get(name))].map(
      ([place, name]) =>
        `${slot.kind === 'seats' ? `${String(place)} ` : ''}${named.get(name)?.who ?? 'Someone'}`,
    );
    return {
      ...pickSlotValues(slot),
      places: slot.places,
      booked,
      requested: namesOf(open),
      waiting: namesOf(waiters),
    };
  };
}
