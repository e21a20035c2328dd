/** Guests in a booking sheet: from their answers to wishes, which the group decides like any other, and to a view. */
import { isGuestId, type DocumentId } from '../../base/ids.ts';
import {
  addWish,
  confirmedOf,
  ownersOf,
  readBookings,
  turnAfter,
  withdrawWish,
  type Bookable,
  type Decisions,
} from '../../bookings/booking-sheet.ts';
import { clashingWishes } from '../../bookings/clashes.ts';
import { conflictsIn } from '../../bookings/conflicts.ts';
import { rivalsAhead, undecided } from '../../bookings/forecast.ts';
import { closingOf, questionOf } from '../../bookings/sign-up.ts';
import type { Document } from '../../crdt/document/document.ts';
import { byTime } from '../../base/time-span.ts';
import { formerTitle, recordAgreed } from '../../workspace/model/agreed.ts';
import { limitOf } from '../../workspace/model/allowance.ts';
import { descriptionOf } from '../../workspace/model/description.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { isPast, readSheet, waitersIn } from '../../workspace/model/sheet.ts';
import { nodeHashOf, requestKeyOf, type GuestRequest } from '../answer.ts';
import { guestLimits } from '../limits.ts';
import type { Receipt, ReceivedRequest, RequestState, Slot } from '../view.ts';
import type { SignedAnswer } from '../sealed-answer.ts';
import { wishNameOf } from './guest-requests.ts';
import { formerTitleIn, itemIdsOf, itemOf, type ViewLookup } from './items.ts';
import { copyName, plainName, profileOf, readGuest, type Guest } from './records.ts';
import type { PastSlots, Shown, Unfit } from './views.ts';

const limitPerGuest = (document: Document): number =>
  Math.min(limitOf(document) || Infinity, guestLimits.requestsPerGuest);

/** Returns the edit that notes the titles under which a guest saw slots that have been renamed since (GUEST16). */
export function sheetTitleRecorder(
  document: Document,
  documentId: DocumentId,
  viewAt: ViewLookup,
): (signed: SignedAnswer) => void {
  const { bookables, deleted } = readBookings(document, documentId);
  const slots = new Map([...bookables, ...deleted].map(slot => [itemOf(slot).id, slot]));
  return signed => {
    for (const request of signed.answer.requests) {
      const view = viewAt(request.view ?? signed.answer.view);
      if (view === undefined) continue;
      const slot = slots.get(request.item);
      // A deleted slot gets its wish only when it is restored, perhaps under another title.
      const former = slot && (formerTitleIn(view, slot) ?? deleted.find(one => one === slot)?.title);
      const name = wishNameOf(signed, request);
      if (former !== undefined && !document.map('wishes').has(name))
        recordAgreed(document, slot?.id, name, former);
    }
  };
}

/**
 * The wishes that a new answer lacks although its guest has not cancelled them (GUEST17). A page builds
 * each answer from its `receipt`, so it cannot cancel what that left out.
 */
export function keptWishes(
  document: Document,
  { id, answer }: SignedAnswer,
  receipt: Receipt | undefined,
): string[] {
  const listed = new Set(receipt?.requests?.map(requestKeyOf));
  const seen = (readGuest(document, id)?.requests ?? []).filter(
    request => request.since > (receipt?.revision ?? 0) || listed.has(requestKeyOf(request)),
  );
  const known = new Set([...seen, ...answer.requests].map(request => wishNameOf({ id }, request)));
  const wishes = document.map('wishes');
  return wishes
    .keys()
    .filter(name => name.startsWith(id) && !known.has(name) && wishes.map(name).get('withdrawn') !== true);
}

export interface NewWish {
  readonly wallMs: number;
  /** Call them in the order of `wallMs`. */
  readonly add: () => void;
}

/** Returns the edit that withdraws the wishes which a guest's answer lacks, and lists those that are to be added. */
export function wishReconciler(
  document: Document,
  documentId: DocumentId,
  decisions: Decisions,
  nowMs: number,
): (guest: Guest) => NewWish[] {
  const { bookables, wishes } = readBookings(document, documentId);
  const slots = new Map(bookables.flatMap(slot => itemIdsOf(slot).map(id => [id, slot] as const)));
  const byNode = new Map([...slots].map(([id, slot]) => [nodeHashOf(id), slot]));
  let room = guestLimits.requests - wishes.filter(({ deviceId }) => isGuestId(deviceId)).length;
  let nextTurn = turnAfter(wishes, decisions, 0) ?? 0;
  return guest => {
    const own = wishes.filter(({ deviceId }) => deviceId === guest.id);
    const asked = new Map(guest.requests.map(request => [wishNameOf(guest, request), request]));
    copyName(
      document,
      guest,
      own.map(({ name }) => name),
    );
    // Earlier versions store no list. Their receipts left out the slots that were over.
    const isKept = (name: string, resource: string): boolean =>
      guest.kept?.includes(name) ??
      bookables.some(slot => slot.resource === resource && isPast(slot, guest.receivedMs));
    for (const { name, isWithdrawn, resource } of own)
      if (!isWithdrawn && !asked.has(name) && !isKept(name, resource)) withdrawWish(document, name);
    const isComing = ({ item }: GuestRequest): boolean => {
      const slot = byNode.get(nodeHashOf(item));
      return slot !== undefined && !isPast(slot, nowMs);
    };
    const absent = [...asked].filter(([name]) => !document.map('wishes').has(name));
    const counted = [...asked].filter(
      ([name, request]) => document.map('wishes').has(name) && isComing(request),
    );
    let allowed = limitPerGuest(document) - counted.length;
    const added: NewWish[] = [];
    for (const [name, request] of absent) {
      const bookable = slots.get(request.item);
      if (bookable === undefined || request.place > bookable.places || room <= 0) continue;
      if (isComing(request) && allowed <= 0) continue;
      const place = { slot: 1, tickets: 0, seats: request.place }[bookable.kind];
      const wallMs = guest.askedMs?.[guest.requests.indexOf(request)] ?? guest.receivedMs;
      const add = (): void => {
        const turn = Math.max(wallMs, nextTurn);
        nextTurn = turn + 1;
        addWish(document, {
          ...profileOf(guest),
          deviceId: guest.id,
          bookable,
          place,
          wallMs,
          turn: turn === wallMs ? undefined : turn,
          waitsForTickets: true,
          random: name,
        });
        recordAgreed(document, bookable.id, name, formerTitle(document, bookable.id, name) ?? bookable.title);
      };
      added.push({ wallMs, add });
      if (isComing(request)) allowed--;
      room--;
    }
    return added;
  };
}

/**
 * Leaves out past slots, the earliest first, until at most `max` slots remain. This clock may be wrong, so it hides
 * nothing that fits: each guest's page hides what is over by its own clock (GUEST17). `slots` are in the order of time.
 */
function withoutOldest(slots: readonly Bookable[], max: number, nowMs: number): Bookable[] {
  const dropped = new Set(
    slots.filter(slot => isPast(slot, nowMs)).slice(0, Math.max(0, slots.length - max)),
  );
  return slots.filter(slot => !dropped.has(slot));
}

export function showSheet(
  document: Document,
  { documentId, showsNames }: { readonly documentId: DocumentId; readonly showsNames: boolean },
  directory: Directory,
  decisions: Decisions,
  nowMs: number,
  past: PastSlots,
): Shown | Unfit {
  const sheet = readSheet(document, documentId, directory, decisions);
  const published = withoutOldest(sheet.bookables, past === 'with-past' ? guestLimits.slots : 0, nowMs);
  if (published.length > guestLimits.slots) return 'too-large';
  const wishes = new Map(sheet.wishes.map(wish => [wish.name, wish]));
  const waiters = waitersIn(document, documentId, decisions, directory);
  const conflicts = conflictsIn(document, documentId, [], resource => decisions.owners(resource));
  const byNode = new Map(
    sheet.bookables.flatMap(slot => itemIdsOf(slot).map(id => [nodeHashOf(id), slot] as const)),
  );
  const deleted = new Map(sheet.deleted.map(slot => [nodeHashOf(itemOf(slot).id), slot]));
  const items = published.map((slot): Slot => {
    const owners = ownersOf(decisions, slot);
    const booked = showsNames ? [...confirmedOf(decisions, slot, name => wishes.get(name)).values()] : [];
    return {
      ...itemOf(slot),
      places: slot.places,
      // Free places go to the waiting list first.
      free: Math.max(
        0,
        slot.places - owners.size - waiters.filter(({ resource }) => resource === slot.resource).length,
      ),
      ...(slot.kind === 'seats' && { takenSeats: [...owners.keys()].sort((a, b) => a - b) }),
      names: booked
        .flatMap(name => wishes.get(name) ?? [])
        .map(({ deviceId, who }) => plainName(deviceId, who)),
    };
  });
  const clashing = clashingWishes(sheet.bookables, decisions, name => wishes.get(name));
  /** GUEST7. */
  const stateOf = (name: string): RequestState => {
    const decided = decisions.wish(name)?.type;
    if (!wishes.has(name)) return 'refused';
    if (wishes.get(name)?.isWithdrawn === true || decided === 'cancelled') return 'cancelled';
    if (clashing.has(name)) return 'conflict';
    if (conflicts.some(({ wish, owner }) => wish === name || owner === name)) return 'conflict';
    return decided === 'confirmed' || decided === 'taken' ? decided : 'received';
  };
  /** A guest's next answer repeats these, and needs room for new requests. */
  const listedFor = (guest: Guest): GuestRequest[] => {
    const slotOf = ({ item }: GuestRequest) => byNode.get(nodeHashOf(item));
    const own = guest.requests.flatMap(request => slotOf(request) ?? []).sort(byTime);
    const recent = withoutOldest(own, guestLimits.requestsPerGuest / 2, nowMs);
    return guest.requests.filter(request => {
      const slot = slotOf(request);
      if (slot === undefined) return true;
      return (
        published.includes(slot) &&
        (recent.includes(slot) || stateOf(wishNameOf(guest, request)) === 'received')
      );
    });
  };
  const line = undecided(sheet.wishes, decisions);
  const members = line.flatMap(({ deviceId, resource, place }): ReceivedRequest | [] => {
    const slot = isGuestId(deviceId) ? undefined : published.find(one => one.resource === resource);
    if (slot === undefined) return [];
    return { item: itemOf(slot).id, place: slot.kind === 'seats' ? place : 0, since: 0, state: 'received' };
  });
  return {
    members: { revision: 0, requests: members },
    content: {
      kind: 'sheet',
      limit: limitPerGuest(document),
      items,
      description: descriptionOf(document) || undefined,
      question: questionOf(document) || undefined,
      isClosed: closingOf(document) && true,
    },
    receiptOf: (guest, title) => ({
      titleWas: guest.requests
        .map(one => formerTitle(document, undefined, wishNameOf(guest, one), title))
        .find(Boolean),
      requests: listedFor(guest).map(request => {
        const slot = byNode.get(nodeHashOf(request.item));
        const shownAs = slot ? itemOf(slot).id : request.item;
        const name = wishNameOf(guest, request);
        const waiting = line.find(wish => wish.name === name);
        const gone = deleted.get(nodeHashOf(request.item));
        return {
          item: request.item,
          place: request.place,
          since: request.since,
          state: stateOf(name),
          ahead: waiting && rivalsAhead(line, waiting),
          was: slot
            ? formerTitle(document, slot.id, name, slot.title)
            : gone && (formerTitle(document, gone.id, name) ?? gone.title),
          ...(shownAs !== request.item && { shownAs }),
        };
      }),
    }),
  };
}
