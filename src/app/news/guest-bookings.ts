/** News about guests on a sheet. An entry names requests, never people, so removing a guest leaves no name here. */
import type { DocumentId } from '../../base/ids.ts';
import { readBookings, readSlots, type SheetSlot } from '../../services/bookings/booking-sheet.ts';
import { nodeHashOf } from '../../services/guest-links/answer.ts';
import { singleAttemptOf, readWaiters } from '../../services/bookings/waiting-list.ts';
import { guestOf, isRequestWithdrawn, isStored, readIsKept } from '../../guests/members/guest-requests.ts';
import { slotsByNode } from '../../guests/members/items.ts';
import { requestIdOf, profileOf, readGuests } from '../../services/guest-links/records.ts';
import { isPast, isDenied } from '../../workspace/model/sheet.ts';
import { shownTitle } from '../documents/dates/local-dates.ts';
import type { DocumentsSession, ContentSession } from '../session/space-session.ts';
import type { NewsEntry } from './findings.ts';
import { strings } from './strings.ts';

/** What guests have done in answers that `known` lacks. It adds those answers to `known`. */
export function guestBookingsIn(
  session: Pick<ContentSession, 'group' | 'valuesOf'>,
  documentId: DocumentId,
  known: Set<string>,
  sinceMs: number,
): NewsEntry[] {
  const { document } = session.valuesOf(documentId);
  const guests = readGuests(document).filter(
    ({ id, revision, receivedMs, enteredBy }) =>
      !known.has(`${id} ${String(revision)}`) && receivedMs >= sinceMs && enteredBy === undefined,
  );
  if (guests.length === 0) return [];
  const { slots: sheetSlots, deleted, requests } = readBookings(document, documentId);
  const slots = [...sheetSlots, ...deleted];
  const byNode = slotsByNode(document, slots);
  const waiting = readWaiters(document, documentId).flatMap(waiter => {
    const name = singleAttemptOf(waiter.name);
    return name === undefined || document.map('wishes').has(name)
      ? []
      : { ...waiter, name, release: undefined };
  });
  return guests.flatMap(guest => {
    known.add(`${guest.id} ${String(guest.revision)}`);
    const entry = (
      did: 'asked' | 'cancelled',
      requestId: string,
      slot: SheetSlot | undefined,
    ): NewsEntry | [] =>
      slot === undefined || (did === 'cancelled' && readIsKept(guest, requestId, slot))
        ? []
        : {
            id: `${requestId} ${did}`,
            type: 'guests',
            documentId,
            key: slot.key,
            text: shownTitle(slot),
            wallMs: guest.receivedMs,
            request: { wish: requestId, did },
          };
    const asked = new Map(guest.requests.map(request => [requestIdOf(guest, request), request]));
    const cancelled = [...requests, ...waiting].filter(
      ({ name, deviceId, release }) =>
        deviceId === guest.id &&
        !asked.has(name) &&
        release === undefined &&
        !isDenied(session.group.decisionOf(name)),
    );
    return [
      ...cancelled.flatMap(({ name, resource }) =>
        entry(
          'cancelled',
          name,
          slots.find(slot => slot.resource === resource),
        ),
      ),
      ...[...asked].flatMap(([name, { item }]) => entry('asked', name, byNode.get(nodeHashOf(item)))),
    ];
  });
}

/**
 * Guests who got a place from a waiting list, also those whom a member entered. Nothing reaches a guest, so
 * an organiser has to tell them. It adds to `known` those that are no news.
 */
export function movedUpIn(
  session: Pick<ContentSession, 'group' | 'valuesOf'>,
  documentId: DocumentId,
  known: Set<string>,
  sinceMs: number,
): NewsEntry[] {
  const { document } = session.valuesOf(documentId);
  const idOf = (requestId: string): string => `${requestId} moved-up`;
  const names = document
    .map('waiting')
    .keys()
    .flatMap(entry => singleAttemptOf(entry) ?? []);
  // A promoted request has the time at which its guest began to wait, which may be before this device came.
  for (const name of names) if (!document.map('wishes').has(name)) known.add(`${name} waits`);
  const moved = names.filter(
    name => !known.has(idOf(name)) && session.group.decisionOf(name)?.type === 'confirmed',
  );
  if (moved.length === 0) return [];
  const { slots, requests } = readBookings(document, documentId);
  return requests
    .filter(({ name }) => moved.includes(name))
    .flatMap(({ name, resource, wallMs = 0 }): NewsEntry[] => {
      const slot = slots.find(one => one.resource === resource);
      const isEarlier = wallMs < sinceMs && !known.has(`${name} waits`);
      if (slot === undefined || isPast(slot) || isEarlier || !hasPlace(session, documentId, name)) {
        known.add(idOf(name));
        return [];
      }
      const request = { wish: name, did: 'asked', isMovedUp: true } as const;
      const text = shownTitle(slot);
      return [
        { id: idOf(name), type: 'guests', documentId, key: slot.key, text, wallMs: Date.now(), request },
      ];
    });
}

/** A decision that this tab has not loaded yet takes no place away. */
const hasPlace = (
  session: Pick<ContentSession, 'group' | 'valuesOf'>,
  documentId: DocumentId,
  requestId: string,
): boolean =>
  (session.group.decisionOf(requestId)?.type ?? 'confirmed') === 'confirmed' &&
  !isRequestWithdrawn(session.valuesOf(documentId).document, requestId);

/** What to send to a guest who moved up, with the slot as it is now. Undefined for any other entry. */
export function messageFor(session: DocumentsSession, entry: NewsEntry, sheet: string): string | undefined {
  if (entry.request?.isMovedUp !== true) return undefined;
  const { document } = session.valuesOf(entry.documentId);
  const guest = guestOf(document, entry.request.wish);
  const slot = readSlots(document, entry.documentId).slots.find(({ key }) => key === entry.key);
  return guest && slot && strings.movedUpMessage(guest.name, shownTitle(slot), sheet);
}

/** One answer that cancels one slot and asks for one other is a change. */
export function withChanges(fresh: readonly NewsEntry[]): NewsEntry[] {
  const answerOf = ({ request, wallMs }: NewsEntry) => request && [request.wish.split('.')[0], wallMs].join();
  return fresh.flatMap(entry => {
    const [from, to, more] = entry.request ? fresh.filter(other => answerOf(other) === answerOf(entry)) : [];
    if (from?.request?.did !== 'cancelled' || to?.request?.did !== 'asked' || more) return entry;
    return entry === to
      ? { ...to, text: `${from.text} → ${to.text}`, request: { ...to.request, did: 'changed' } }
      : [];
  });
}

/** With the request's present outcome. Undefined once its guest is removed, or has lost the place that they moved up to. */
export function guestSentence(
  session: Pick<ContentSession, 'group' | 'valuesOf'>,
  { documentId, request }: NewsEntry,
): string | undefined {
  const { document } = session.valuesOf(documentId);
  const guest = request && guestOf(document, request.wish);
  if (request === undefined || guest === undefined || guest.isRemoved) return undefined;
  const { who } = profileOf(guest);
  if (request.isMovedUp)
    return hasPlace(session, documentId, request.wish) ? strings.guest.movedUp(who) : undefined;
  const state = session.group.decisionOf(request.wish);
  if (isDenied(state) || !isStored(document, request.wish)) return strings.guest.noPlace(who);
  if (!document.map('wishes').has(request.wish))
    return strings.guest[request.did === 'cancelled' ? 'left' : 'waits'](who);
  return strings.guest[request.did === 'asked' && state !== undefined ? 'booked' : request.did](who);
}
