/** Guests' requests as an organiser reads them: their replies, which came late, and what each has done. */
import { isGuestId, type DeviceId } from '../../base/ids.ts';
import { deviceOf } from '../../bookings/booking-sheet.ts';
import { memberReplyOf, type SignUpClosing } from '../../bookings/sign-up.ts';
import { isPromoted } from '../../bookings/waiting-list.ts';
import type { Document } from '../../crdt/document/document.ts';
import { requestKeyOf, type GuestAnswer, type GuestRequest } from '../answer.ts';
import { hashOf } from '../keys.ts';
import { decodeReplies } from '../question-replies.ts';
import { readGuest, type Guest } from './records.ts';

/** Every writer derives the same name, and the group decides a name once (GUEST5). */
export const wishNameOf = ({ id }: Pick<Guest, 'id'>, request: GuestRequest): string =>
  `${id}.${hashOf(requestKeyOf(request), 16)}`;

export function guestOf(document: Document, wish: string): Guest | undefined {
  const id = deviceOf(wish);
  return id && isGuestId(id) ? readGuest(document, id) : undefined;
}

/** By wish. */
function repliesIn(id: DeviceId, answer: GuestAnswer): [string, string][] {
  const replies = decodeReplies(answer);
  return answer.requests.flatMap((request): [string, string][] => {
    const text = replies.get(request.since);
    return text === undefined ? [] : [[wishNameOf({ id }, request), text]];
  });
}
const repliesOf = (guest: Guest): Map<string, string> =>
  new Map([...(guest.carriedReplies ?? []), ...repliesIn(guest.id, guest)]);

/** The stored replies to requests that still stand, which `next` lacks: no view has them, so its page may not either. */
export function repliesToCarry(
  document: Document,
  id: DeviceId,
  next: GuestAnswer,
  kept: readonly string[],
): [string, string][] {
  const stored = readGuest(document, id);
  const standing = [...kept, ...next.requests.map(request => wishNameOf({ id }, request))];
  const repeated = new Map(repliesIn(id, next));
  return stored
    ? [...repliesOf(stored)].filter(([wish]) => standing.includes(wish) && !repeated.has(wish))
    : [];
}

/** A guest's or a member's reply to the sheet's question. Empty if there is none. */
export function replyOf(document: Document, wish: string): string {
  const guest = guestOf(document, wish);
  return guest ? (repliesOf(guest).get(wish) ?? '') : memberReplyOf(document, wish);
}

/** BOOK6. */
export function isLate(document: Document, closing: SignUpClosing | undefined, wish: string): boolean {
  if (closing === undefined || closing.hadSeen(wish) || isPromoted(document, wish)) return false;
  const guest = guestOf(document, wish);
  const request = guest?.requests.find(one => wishNameOf(guest, one) === wish);
  // Only pages that respect a closing name a request's view, whose number is the time of its publication.
  return guest?.enteredBy === undefined && (request?.view ?? Infinity) > closing.wallMs;
}
