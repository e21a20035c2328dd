/**
 * Forecasts the outcome of a guest's request while no decider is online (GUEST18). It never says "Confirmed".
 */
import { nodeHashOf, requestKeyOf } from '../services/guest-links/answer.ts';
import { isOnWaitingList, type GuestPerson, type ShownRequest } from './person.ts';
import type { QueueEntry } from '../services/guest-links/queue.ts';
import { guestLimits } from '../services/guest-links/limits.ts';
import type { Part } from '../services/mailbox/messages.ts';
import { marksOf, membersReceiptKey, receiptKeyOf, type View } from '../services/guest-links/view.ts';

export type Forecast = 'first' | 'contested';

/**
 * Everybody's undecided requests for a slot: those in the view, and those that are only in the queue. The slot's free
 * places already allow for its waiting list.
 */
export function undecidedFor({ receipts }: View, queue: readonly QueueEntry[], item: string): QueueEntry[] {
  const received = Object.entries(receipts).flatMap(([guest, { requests = [] }]) =>
    requests.flatMap(one =>
      one.state === 'received' && one.position === undefined
        ? { ...one, guest, item: one.shownAs ?? one.item }
        : [],
    ),
  );
  const sent = queue.filter(({ guest, since }) => (receipts[guest]?.revision ?? 0) < since);
  return [...received, ...sent].filter(one => nodeHashOf(one.item) === nodeHashOf(item));
}

/**
 * Lowers the person's counts of rivals. `view` must have been fetched after `queue`, since a request moves from one to
 * the other. The first count includes later entries, whose answers may have reached the inbox first.
 */
export function recount(person: GuestPerson, view: View, queue: readonly QueueEntry[]): void {
  const own = receiptKeyOf(person.id);
  const { rivals } = person;
  const counts = person.requests.flatMap(request => {
    const { item, place, since, state } = request;
    if (state !== 'sent' || !(membersReceiptKey in view.receipts)) return [];
    const line = undecidedFor(view, queue, item);
    if (!line.some(one => one.guest === own && requestKeyOf(one) === requestKeyOf(request))) return [];
    const { length } = line.filter(
      one =>
        (one.guest !== own || one.since < since) && (one.place === place || one.place === 0 || place === 0),
    );
    return [[since, Math.min(length, rivals.get(since) ?? length)] as const];
  });
  person.rivals = new Map(counts);
}

/**
 * Whether a new guest may find the document full (GUEST28). `ahead`: the answers before theirs in the inbox. Only
 * members can tell a new guest's answer from a changed one, so each that they have not read counts as a guest.
 */
export function mayLackRoom({ receipts, read }: View, ahead: readonly Part[]): boolean {
  const guests = Object.entries(receipts).filter(([key]) => key !== membersReceiptKey);
  const present = guests.filter(([, { isRemoved }]) => isRemoved !== true);
  const unread = marksOf(ahead).filter(mark => !read.includes(mark)).length;
  return present.length + unread >= guestLimits.guests || guests.length + unread >= guestLimits.guestsEver;
}

export function forecastOf(view: View, person: GuestPerson, request: ShownRequest): Forecast | undefined {
  const { content, receipts, isFull } = view;
  const { item, shownAs = item, place, since, state } = request;
  if (isOnWaitingList(request)) return undefined;
  if (content.kind !== 'sheet' || !(membersReceiptKey in receipts)) return undefined;
  const slot = content.items.find(({ id }) => id === shownAs);
  const mayBeRefused =
    (isFull && person.receipt === undefined) || person.answer.requests.length > content.limit;
  const counted = state === 'sent' && !mayBeRefused ? person.rivals.get(since) : undefined;
  const rivals = state === 'received' ? request.ahead : counted;
  if (slot === undefined || rivals === undefined) return undefined;
  const free = place === 0 ? slot.free : Math.min(slot.free, slot.takenSeats?.includes(place) ? 0 : 1);
  return rivals < free ? 'first' : 'contested';
}
