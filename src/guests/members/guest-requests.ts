/** Guests' requests as an organiser reads them: their replies, which came late, and what each has done. */
import { isGuestId, type DeviceId } from '../../base/ids.ts';
import { noReply, type SheetReply } from '../../base/sheet-reply.ts';
import { memberOf, deviceOf, type SheetSlot } from '../../services/bookings/booking-sheet.ts';
import { markWithdrawn } from '../../services/bookings/sheet-edits.ts';
import { memberReplyOf, type SignUpClosing } from '../../services/bookings/sign-up.ts';
import {
  isPromoted,
  leaveWaitingList,
  singleAttemptOf,
  singleEntryOf,
} from '../../services/bookings/waiting-list.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { GuestAnswer } from '../../services/guest-links/answer.ts';
import { readGuest, requestIdOf, type Guest } from '../../services/guest-links/records.ts';
import { isPast } from '../../workspace/model/sheet.ts';

/** Whether the sheet has the request with this id, as a booking request or on a waiting list (GUEST23). */
export const isStored = (document: Document, name: string): boolean =>
  document.map('wishes').has(name) || document.map('waiting').has(singleEntryOf(name));

/** The ids of a guest's requests that the sheet has, with those that were withdrawn. */
export function storedRequestsOf(document: Document, id: DeviceId): string[] {
  const waiting = document
    .map('waiting')
    .keys()
    .flatMap(entry => singleAttemptOf(entry) ?? []);
  return [...new Set([...document.map('wishes').keys(), ...waiting].filter(name => name.startsWith(id)))];
}

export const isRequestWithdrawn = (document: Document, name: string): boolean =>
  document.map('wishes').map(name).get('withdrawn') === true ||
  document.map('waiting').map(singleEntryOf(name)).get('left') === true;

/** If it is promoted from the waiting list meanwhile, the Raft leader withdraws that request too. */
export function withdrawRequest(document: Document, name: string): void {
  if (document.map('wishes').has(name)) markWithdrawn(document, name);
  else leaveWaitingList(document, singleEntryOf(name));
}

export function guestOf(document: Document, requestId: string): Guest | undefined {
  const id = deviceOf(requestId);
  return id && isGuestId(id) ? readGuest(document, id) : undefined;
}

/**
 * Whether a request stands although the guest's answer lacks it (GUEST17). Versions before 1.3 stored no list of those:
 * their receipts left out the slots that were over.
 */
export const readIsKept = (
  { kept, receivedMs }: Guest,
  requestId: string,
  slot: SheetSlot | undefined,
): boolean => kept?.includes(requestId) ?? (slot !== undefined && isPast(slot, receivedMs));

/** By request id. */
function repliesIn(id: DeviceId, answer: GuestAnswer): [string, SheetReply][] {
  return answer.requests.flatMap((request): [string, SheetReply][] => {
    const reply = answer.questionReplies?.[request.since];
    return reply === undefined ? [] : [[requestIdOf({ id }, request), reply]];
  });
}
const repliesOf = (guest: Guest): Map<string, SheetReply> =>
  new Map([...(guest.carriedReplies ?? []), ...repliesIn(guest.id, guest)]);

/**
 * The stored replies to requests that still stand, which `next` lacks: no published receipt has them, so the
 * guest's page may not either.
 */
export function repliesToCarry(
  document: Document,
  id: DeviceId,
  next: GuestAnswer,
  kept: readonly string[],
): [string, SheetReply][] {
  const stored = readGuest(document, id);
  const standing = [...kept, ...next.requests.map(request => requestIdOf({ id }, request))];
  const repeated = new Map(repliesIn(id, next));
  return stored
    ? [...repliesOf(stored)].filter(([requestId]) => standing.includes(requestId) && !repeated.has(requestId))
    : [];
}

/**
 * Returns a reader of guests' and members' replies to the sheet's question, by request id. It decodes each
 * answer once.
 */
export function replyReader(document: Document): (requestId: string) => SheetReply {
  const decoded = new Map<DeviceId, ReadonlyMap<string, SheetReply>>();
  return requestId => {
    const id = deviceOf(requestId);
    if (id === undefined || !isGuestId(id)) return memberReplyOf(document, requestId);
    if (!decoded.has(id)) {
      const guest = readGuest(document, id);
      decoded.set(id, guest ? repliesOf(guest) : new Map());
    }
    return decoded.get(id)?.get(requestId) ?? noReply;
  };
}

/** Empty if there is none. */
export const replyOf = (document: Document, requestId: string): string =>
  replyReader(document)(requestId).text;

/**
 * Whether a request came after sign-up had closed: the closer had not seen it, and no guest's page had found
 * sign-up open (BOOK6).
 */
export function isLate(document: Document, closing: SignUpClosing | undefined, requestId: string): boolean {
  if (closing === undefined || closing.hadSeen(requestId) || isPromoted(document, requestId)) return false;
  if (memberOf(document, requestId) !== undefined) return false;
  const guest = guestOf(document, requestId);
  const request = guest?.requests.find(one => requestIdOf(guest, one) === requestId);
  // Only pages that respect a closing name a request's view, whose number is the time of its publication.
  return guest?.enteredBy === undefined && (request?.view ?? Infinity) > closing.wallMs;
}
