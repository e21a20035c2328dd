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
  type BookingSheet,
  type Decisions,
} from '../../bookings/booking-sheet.ts';
import { clashingWishes } from '../../bookings/clashes.ts';
import { conflictsIn } from '../../bookings/conflicts.ts';
import { rivalsAhead, undecided } from '../../bookings/forecast.ts';
import { closingOf, questionOf } from '../../bookings/sign-up.ts';
import type { Document } from '../../crdt/document/document.ts';
import { formerTitle, recordAgreed } from '../../workspace/model/agreed.ts';
import { limitOf } from '../../workspace/model/allowance.ts';
import { descriptionOf } from '../../workspace/model/description.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { isOpen, isPast, readSheet, waitersIn } from '../../workspace/model/sheet.ts';
import { nodeHashOf, requestKeyOf, type GuestRequest } from '../answer.ts';
import { guestLimits } from '../limits.ts';
import type { Receipt, ReceivedRequest, RequestState, SheetContent, Slot } from '../view.ts';
import type { SignedAnswer } from '../sealed-answer.ts';
import { wishNameOf } from './guest-requests.ts';
import { formerTitleIn, itemIdsOf, itemOf, type ViewLookup } from './items.ts';
import { copyName, plainName, profileOf, readGuest, type Guest } from './records.ts';
import { expiryFinder, extents, windowOf, type Extent } from './sheet-window.ts';
import type { Shown } from './views.ts';

const limitPerGuest = (document: Document): number =>
  Math.min(limitOf(document) || Infinity, guestLimits.requestsPerGuest);

/** How many more requests guests can make, under each limit on all of them (GUEST13). */
function roomIn(
  { bookables, wishes }: BookingSheet,
  decisions: Decisions,
  nowMs: number,
): Record<NonNullable<SheetContent['exhausted']>, number> {
  const coming = new Set(bookables.flatMap(slot => (isPast(slot, nowMs) ? [] : slot.resource)));
  const all = wishes.filter(({ deviceId }) => isGuestId(deviceId));
  const open = all.filter(wish => coming.has(wish.resource) && isOpen(wish, decisions));
  return {
    requests: guestLimits.requests - all.length,
    requestsOpen: guestLimits.requestsOpen - open.length,
  };
}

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
 * Returns a function that lists the wishes which a new answer lacks although its guest has not cancelled them (GUEST17).
 * A page builds each answer from its `receipt`, so it cannot cancel what that left out.
 */
export function keptWishFinder(
  document: Document,
  documentId: DocumentId,
  decisions: Decisions,
): (signed: SignedAnswer, receipt: Receipt | undefined) => string[] {
  const byNode = slotsByNode(readBookings(document, documentId).bookables);
  return ({ id, answer }, receipt) => {
    const stored = readGuest(document, id);
    const listed = new Set(receipt?.requests?.map(requestKeyOf));
    // `receipt` may be from a later view than the guest saw. But no page offers to cancel a booking that is over.
    const wasOver = (request: GuestRequest): boolean => {
      const slot = byNode.get(nodeHashOf(request.item));
      const isConfirmed = decisions.wish(wishNameOf({ id }, request))?.type === 'confirmed';
      return slot !== undefined && isConfirmed && isPast(slot, Math.min(stored?.atMs ?? 0, answer.atMs ?? 0));
    };
    const seen = (stored?.requests ?? []).filter(
      request =>
        (request.since > (receipt?.revision ?? 0) || listed.has(requestKeyOf(request))) && !wasOver(request),
    );
    const known = new Set([...seen, ...answer.requests].map(request => wishNameOf({ id }, request)));
    const wishes = document.map('wishes');
    return wishes
      .keys()
      .filter(name => name.startsWith(id) && !known.has(name) && wishes.map(name).get('withdrawn') !== true);
  };
}

const slotsByNode = (slots: readonly Bookable[]): Map<string, Bookable> =>
  new Map(slots.flatMap(slot => itemIdsOf(slot).map(id => [nodeHashOf(id), slot] as const)));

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
  const sheet = readBookings(document, documentId);
  const { bookables, wishes } = sheet;
  const slots = new Map(bookables.flatMap(slot => itemIdsOf(slot).map(id => [id, slot] as const)));
  const byNode = new Map([...slots].map(([id, slot]) => [nodeHashOf(id), slot]));
  let room = Math.min(...Object.values(roomIn(sheet, decisions, nowMs)));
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
    // A clock that is behind must not count a regular's past bookings. An organiser's limit trusts no guest's clock.
    const countedFromMs = limitOf(document) > 0 ? nowMs : Math.max(nowMs, guest.atMs ?? 0);
    const isComing = ({ item }: GuestRequest): boolean => {
      const slot = byNode.get(nodeHashOf(item));
      return slot !== undefined && !isPast(slot, countedFromMs);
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
      // A page makes one request in a revision. A program that floods the sheet gets no more than that.
      if (own.length + added.length >= guestLimits.revisions) continue;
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

/** Yields ever smaller views (GUEST22). */
export function* showSheet(
  document: Document,
  { documentId, showsNames }: { readonly documentId: DocumentId; readonly showsNames: boolean },
  guests: readonly Guest[],
  directory: Directory,
  decisions: Decisions,
  nowMs: number,
): Iterable<Shown> {
  const sheet = readSheet(document, documentId, directory, decisions);
  const wishes = new Map(sheet.wishes.map(wish => [wish.name, wish]));
  const waiters = waitersIn(document, documentId, decisions, directory);
  const conflicts = conflictsIn(document, documentId, [], resource => decisions.owners(resource));
  const byNode = slotsByNode(sheet.bookables);
  const deleted = new Map(sheet.deleted.map(slot => [nodeHashOf(itemOf(slot).id), slot]));
  const slotItemOf = (slot: Bookable, hasNames: boolean): Slot => {
    const owners = ownersOf(decisions, slot);
    const booked = hasNames ? [...confirmedOf(decisions, slot, name => wishes.get(name)).values()] : [];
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
  };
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
  const slotOf = ({ item }: GuestRequest) => byNode.get(nodeHashOf(item));
  const line = undecided(sheet.wishes, decisions);
  const receivedOf = (guest: Guest, request: GuestRequest): ReceivedRequest => {
    const slot = slotOf(request);
    const shownAs = slot ? itemOf(slot).id : request.item;
    const name = wishNameOf(guest, request);
    const waiting = line.find(wish => wish.name === name);
    const gone = deleted.get(nodeHashOf(request.item));
    const state = stateOf(name);
    // The group has reached a limit of its own, and will never decide it.
    const isStuck =
      state === 'received' && slot && decisions.hasRoom?.((slot.pool ?? slot).resource) === false;
    return {
      item: request.item,
      place: request.place,
      since: request.since,
      state: isStuck ? 'refused' : state,
      ahead: waiting && rivalsAhead(line, waiting),
      was: slot
        ? formerTitle(document, slot.id, name, slot.title)
        : gone && (formerTitle(document, gone.id, name) ?? gone.title),
      ...(shownAs !== request.item && { shownAs }),
    };
  };
  const room = roomIn(sheet, decisions, nowMs);
  const shownAt = (extent: Extent): Shown => {
    const { offered, reach } = windowOf(sheet.bookables, extent, nowMs);
    const expiredOf = expiryFinder(guests, extent, nowMs);
    const listedFor = (guest: Guest): GuestRequest[] => {
      const expired = new Set<Bookable | undefined>(
        expiredOf(
          guest,
          guest.requests.flatMap(request => slotOf(request) ?? []),
        ),
      );
      return guest.requests.filter(
        request => !expired.has(slotOf(request)) || stateOf(wishNameOf(guest, request)) === 'received',
      );
    };
    const listed = new Map(guests.map(guest => [guest, listedFor(guest)]));
    // Every page, also of an older version, finds the slot of each request in its receipt.
    const asked = new Set([...listed.values()].flat().map(slotOf));
    const published = sheet.bookables.filter(slot => offered.has(slot) || asked.has(slot));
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
        items: published.map(slot => ({
          ...slotItemOf(slot, showsNames && extent.hasNames),
          ...(!offered.has(slot) && { isOutside: true }),
        })),
        description: descriptionOf(document) || undefined,
        question: questionOf(document) || undefined,
        isClosed: closingOf(document) && true,
        reach,
        lacksNames: (showsNames && !extent.hasNames) || undefined,
        exhausted: (['requests', 'requestsOpen'] as const).find(limit => room[limit] <= 0),
      },
      receiptOf: (guest, title) => ({
        titleWas: guest.requests
          .map(one => formerTitle(document, undefined, wishNameOf(guest, one), title))
          .find(Boolean),
        requests: listed.get(guest)?.map(request => receivedOf(guest, request)) ?? [],
      }),
    };
  };
  for (const extent of extents()) yield shownAt(extent);
}
