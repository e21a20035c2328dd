/** News about guests on a sheet. An entry names requests, never people, so removing a guest leaves no name here. */
import type { DocumentId } from '../../base/ids.ts';
import { readBookings, type SheetSlot } from '../../services/bookings/booking-sheet.ts';
import { nodeHashOf } from '../../services/guest-links/answer.ts';
import { guestOf, isStored, requestIdOf } from '../../guests/members/guest-requests.ts';
import { itemIdsOf } from '../../guests/members/items.ts';
import { profileOf, readGuests } from '../../services/guest-links/records.ts';
import { isPast } from '../../workspace/model/sheet.ts';
import { shownTitle } from '../documents/dates/local-dates.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { NewsEntry } from './findings.ts';
import { strings } from './strings.ts';

/** What guests have done in answers that `known` lacks. It adds those answers to `known`. */
export function guestBookingsIn(
  session: SpaceSession,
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
  const byNode = new Map(slots.flatMap(slot => itemIdsOf(slot).map(id => [nodeHashOf(id), slot] as const)));
  return guests.flatMap(guest => {
    known.add(`${guest.id} ${String(guest.revision)}`);
    const entry = (
      did: 'asked' | 'cancelled',
      requestId: string,
      slot: SheetSlot | undefined,
    ): NewsEntry | [] =>
      slot === undefined || (did === 'cancelled' && guest.kept === undefined && isPast(slot))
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
    const cancelled = requests.filter(
      ({ name, deviceId, release }) =>
        deviceId === guest.id &&
        !asked.has(name) &&
        guest.kept?.includes(name) !== true &&
        release === undefined &&
        session.group.decisionOf(name)?.type !== 'taken',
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

/** With the request's present outcome. Undefined once its guest is removed. */
export function guestSentence(session: SpaceSession, { documentId, request }: NewsEntry): string | undefined {
  const { document } = session.valuesOf(documentId);
  const guest = request && guestOf(document, request.wish);
  if (request === undefined || guest === undefined || guest.isRemoved) return undefined;
  const { who } = profileOf(guest);
  const state = session.group.decisionOf(request.wish)?.type;
  if (state === 'taken' || !isStored(document, request.wish)) return strings.guest.noPlace(who);
  if (!document.map('wishes').has(request.wish)) return strings.guest.waits(who);
  return strings.guest[request.did === 'asked' && state !== undefined ? 'booked' : request.did](who);
}
