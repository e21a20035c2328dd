/**
 * Guests in a booking sheet: from their answers to booking requests, which the Raft group decides like any
 * other, and from the sheet to a view, the copy that is published for them. A view has a **receipt** for each
 * guest: their requests and the outcomes.
 */
import { isGuestId, type DocumentId } from '../../base/ids.ts';
import {
  confirmedOf,
  ownersOf,
  readBookings,
  turnAfter,
  type SheetSlot,
  type BookingSheet,
  type Decisions,
  type BookingRequest,
} from '../../services/bookings/booking-sheet.ts';
import { addRequest } from '../../services/bookings/sheet-edits.ts';
import { clashingRequests } from '../../services/bookings/clashes.ts';
import { conflictsIn } from '../../services/bookings/conflicts.ts';
import { rivalsAhead, undecided } from '../../services/bookings/forecast.ts';
import { limitOf } from '../../services/bookings/sheet-rules.ts';
import {
  closingOf,
  earlierQuestionOf,
  questionOf,
  sameTagsOf,
  sharesReplies,
} from '../../services/bookings/sign-up.ts';
import {
  joinWaitingList,
  readWaiters,
  singleAttemptOf,
  singleEntryOf,
} from '../../services/bookings/waiting-list.ts';
import type { Document } from '../../crdt/document/document.ts';
import { formerTitle, recordAgreed } from '../../workspace/model/agreed.ts';
import { descriptionOf } from '../../workspace/model/description.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { isOpen, isPast, readSheet, waitersIn } from '../../workspace/model/sheet.ts';
import { nodeHashOf, requestKeyOf, type GuestRequest } from '../../services/guest-links/answer.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import type {
  Receipt,
  ReceivedRequest,
  RequestState,
  SheetContent,
  Slot,
} from '../../services/guest-links/view.ts';
import type { SignedAnswer } from '../../services/guest-links/encrypted-answer.ts';
import {
  isRequestWithdrawn,
  isStored,
  readIsKept,
  replyReader,
  storedRequestsOf,
  withdrawRequest,
} from './guest-requests.ts';
import { formerTitleIn, itemIdsOf, itemOf, slotsByNode, type ViewLookup } from './items.ts';
import {
  requestIdOf,
  copyName,
  plainName,
  profileOf,
  readGuest,
  type Guest,
} from '../../services/guest-links/records.ts';
import { expiryFinder, extents, windowOf, type Extent } from './sheet-window.ts';
import type { Shown } from './views.ts';
import {
  pickSlotValues,
  slotValues,
  type Declaring,
  type GuestSlotValueKey,
} from '../../services/bookings/slot-values.ts';

const limitPerGuest = (document: Document): number =>
  Math.min(limitOf(document) || Infinity, guestLimits.requestsPerGuest);

/** How many more requests guests can make, under each limit on all of them (GUEST13). */
function roomIn(
  document: Document,
  documentId: DocumentId,
  { slots, requests }: BookingSheet,
  decisions: Decisions,
  nowMs: number,
): Record<NonNullable<SheetContent['exhausted']>, number> {
  const coming = new Set(slots.flatMap(slot => (isPast(slot, nowMs) ? [] : slot.resource)));
  const all = requests.filter(({ deviceId }) => isGuestId(deviceId));
  const open = all.filter(request => coming.has(request.resource) && isOpen(request, decisions));
  // A waiting list entry that was promoted counts as its request.
  const entries = readWaiters(document, documentId).filter(({ name }) => {
    const requestId = singleAttemptOf(name);
    return requestId !== undefined && !document.map('wishes').has(requestId);
  });
  const waiting = entries.filter(({ resource, hasLeft }) => coming.has(resource) && !hasLeft);
  return {
    requests: guestLimits.requests - all.length - entries.length,
    requestsOpen: guestLimits.requestsOpen - open.length - waiting.length,
  };
}

/** Returns the edit that notes the titles under which a guest saw slots that have been renamed since (GUEST16). */
export function sheetTitleRecorder(
  document: Document,
  documentId: DocumentId,
  viewAt: ViewLookup,
): (signed: SignedAnswer) => void {
  const { slots: sheetSlots, deleted } = readBookings(document, documentId);
  const slots = new Map([...sheetSlots, ...deleted].map(slot => [itemOf(slot).id, slot]));
  return signed => {
    for (const request of signed.answer.requests) {
      const view = viewAt(request.view ?? signed.answer.view);
      if (view === undefined) continue;
      const slot = slots.get(request.item);
      // A deleted slot gets its request only when it is restored, perhaps under another title.
      const former = slot && (formerTitleIn(view, slot) ?? deleted.find(one => one === slot)?.title);
      const name = requestIdOf(signed, request);
      if (former !== undefined && !isStored(document, name)) recordAgreed(document, slot?.id, name, former);
    }
  };
}

/**
 * Returns a function that lists the requests which a new answer lacks although its guest has not cancelled
 * them (GUEST17). A page builds each answer from its `receipt`, so it cannot cancel what that left out.
 */
export function storedRequestFinder(
  document: Document,
  documentId: DocumentId,
  decisions: Decisions,
): (signed: SignedAnswer, receipt: Receipt | undefined) => string[] {
  const byNode = slotsByNode(document, readBookings(document, documentId).slots);
  return ({ id, answer }, receipt) => {
    const stored = readGuest(document, id);
    const listed = new Set(receipt?.requests?.map(requestKeyOf));
    // `receipt` may be from a later view than the guest saw. But no page offers to cancel a booking that is over.
    const wasOver = (request: GuestRequest): boolean => {
      const slot = byNode.get(nodeHashOf(request.item));
      const isConfirmed = decisions.decisionOf(requestIdOf({ id }, request))?.type === 'confirmed';
      return slot !== undefined && isConfirmed && isPast(slot, Math.min(stored?.atMs ?? 0, answer.atMs ?? 0));
    };
    const seen = (stored?.requests ?? []).filter(
      request =>
        (request.since > (receipt?.revision ?? 0) || listed.has(requestKeyOf(request))) && !wasOver(request),
    );
    const known = new Set([...seen, ...answer.requests].map(request => requestIdOf({ id }, request)));
    return storedRequestsOf(document, id).filter(
      name => !known.has(name) && !isRequestWithdrawn(document, name),
    );
  };
}

export interface NewRequest {
  readonly wallMs: number;
  /** Call them in the order of `wallMs`. */
  readonly add: () => void;
}

/** Returns the edit that withdraws the requests which a guest's answer lacks, and lists those that are to be added. */
export function requestReconciler(
  document: Document,
  documentId: DocumentId,
  decisions: Decisions,
  nowMs: number,
): (guest: Guest) => NewRequest[] {
  const sheet = readBookings(document, documentId);
  const { slots: sheetSlots, requests } = sheet;
  const slots = new Map(sheetSlots.flatMap(slot => itemIdsOf(document, slot).map(id => [id, slot] as const)));
  const byNode = slotsByNode(document, sheetSlots);
  const byResource = new Map(sheetSlots.map(slot => [slot.resource, slot]));
  let room = Math.min(...Object.values(roomIn(document, documentId, sheet, decisions, nowMs)));
  let nextTurn = turnAfter(requests, decisions, 0) ?? 0;
  const entries = readWaiters(document, documentId).flatMap(
    ({ name: entry, deviceId, resource, hasLeft }) => {
      const name = singleAttemptOf(entry);
      return name === undefined || document.map('wishes').has(name)
        ? []
        : { name, deviceId, resource, isWithdrawn: hasLeft };
    },
  );
  const stored = [...requests, ...entries];
  return guest => {
    const own = stored.filter(({ deviceId }) => deviceId === guest.id);
    const asked = new Map(guest.requests.map(request => [requestIdOf(guest, request), request]));
    copyName(
      document,
      guest,
      own.map(({ name }) => name),
      own.map(({ name }) => singleEntryOf(name)),
    );
    for (const { name, isWithdrawn, resource } of own)
      if (!isWithdrawn && !asked.has(name) && !readIsKept(guest, name, byResource.get(resource)))
        withdrawRequest(document, name);
    // A clock that is behind must not count a regular's past bookings. An organiser's limit trusts no guest's clock.
    const countedFromMs = limitOf(document) > 0 ? nowMs : Math.max(nowMs, guest.atMs ?? 0);
    const isComing = ({ item }: GuestRequest): boolean => {
      const slot = byNode.get(nodeHashOf(item));
      return slot !== undefined && !isPast(slot, countedFromMs);
    };
    const absent = [...asked].filter(([name]) => !isStored(document, name));
    const counted = [...asked].filter(([name, request]) => isStored(document, name) && isComing(request));
    let allowed = limitPerGuest(document) - counted.length;
    const added: NewRequest[] = [];
    for (const [name, request] of absent) {
      const slot = slots.get(request.item);
      if (slot === undefined || request.place > slot.places || room <= 0) continue;
      if (isComing(request) && allowed <= 0) continue;
      // A page makes one request in a revision. A program that floods the sheet gets no more than that.
      if (own.length + added.length >= guestLimits.revisions) continue;
      const place = { slot: 1, tickets: 0, seats: request.place }[slot.kind];
      const wallMs = guest.askedMs?.[guest.requests.indexOf(request)] ?? guest.receivedMs;
      const add = (): void => {
        const turn = Math.max(wallMs, nextTurn);
        nextTurn = turn + 1;
        const author = { ...profileOf(guest), deviceId: guest.id };
        if (request.waits) joinWaitingList(document, slot, { ...author, wallMs: turn }, name, decisions);
        else
          addRequest(document, {
            ...author,
            slot,
            place,
            wallMs,
            turn: turn === wallMs ? undefined : turn,
            waitsForTickets: true,
            random: name,
          });
        recordAgreed(document, slot.id, name, formerTitle(document, slot.id, name) ?? slot.title);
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
  const requests = new Map(sheet.requests.map(request => [request.name, request]));
  const waiters = waitersIn(document, documentId, decisions, directory);
  const conflicts = conflictsIn(document, documentId, [], resource => decisions.owners(resource));
  const byNode = slotsByNode(document, sheet.slots);
  const byResource = new Map(sheet.slots.map(slot => [slot.resource, slot]));
  // A stored request has followed its slot through a fork, also where the slot's earlier id is ambiguous.
  for (const guest of guests)
    for (const request of guest.requests) {
      const node = nodeHashOf(request.item);
      if (byNode.has(node)) continue;
      const slot = byResource.get(requests.get(requestIdOf(guest, request))?.resource ?? '');
      if (slot !== undefined) byNode.set(node, slot);
    }
  const deleted = new Map(sheet.deleted.map(slot => [nodeHashOf(itemOf(slot).id), slot]));
  const positions = new Map<string, number>();
  const waitingCounts = new Map<string, number>();
  for (const { name, resource } of waiters) {
    const position = (waitingCounts.get(resource) ?? 0) + 1;
    waitingCounts.set(resource, position);
    positions.set(name, position);
  }
  const isSharing = sharesReplies(document);
  const replyTo = replyReader(document);
  /** A reply is published only if its author was told that it would be, and has not withdrawn (GUEST20). */
  const sharedReplyOf = ({ name, isWithdrawn }: BookingRequest): string => {
    const reply = replyTo(name);
    const { text, isShared } = reply;
    if (earlierQuestionOf(document, reply) !== undefined) return '';
    return isShared && !isWithdrawn ? text : '';
  };
  const guestValues = slotValues.filter(({ isForGuests }) => isForGuests);
  const slotItemOf = (
    slot: SheetSlot,
    hasNames: boolean,
    hasReplies: boolean,
  ): Declaring<Slot, GuestSlotValueKey> => {
    const owners = ownersOf(decisions, slot);
    const confirmed =
      hasNames || hasReplies ? confirmedOf(decisions, slot, name => requests.get(name)).values() : [];
    const booked = [...confirmed].flatMap(name => requests.get(name) ?? []);
    const replies = hasReplies ? booked.map(sharedReplyOf) : [];
    const waiting = waitingCounts.get(slot.resource);
    return {
      ...itemOf(slot),
      ...pickSlotValues(slot, guestValues),
      places: slot.places,
      // Free places go to the waiting list first.
      free: Math.max(0, slot.places - owners.size - (waiting ?? 0)),
      ...(slot.kind === 'seats' && { takenSeats: [...owners.keys()].sort((a, b) => a - b) }),
      names: hasNames ? booked.map(({ deviceId, who }) => plainName(deviceId, who)) : [],
      ...(replies.some(Boolean) && { replies: hasNames ? replies : replies.filter(Boolean) }),
      waiting,
    };
  };
  const clashing = clashingRequests(sheet.slots, decisions, name => requests.get(name));
  /** Only the Raft group's decision makes a request `confirmed` or `taken` (GUEST7). */
  const stateOf = (name: string): RequestState => {
    const decided = decisions.decisionOf(name)?.type;
    if (!requests.has(name) && !document.map('waiting').has(singleEntryOf(name))) return 'refused';
    if (isRequestWithdrawn(document, name) || decided === 'cancelled') return 'cancelled';
    if (clashing.has(name)) return 'conflict';
    if (conflicts.some(({ wish: requestId, owner }) => requestId === name || owner === name))
      return 'conflict';
    return decided === 'confirmed' || decided === 'taken' || decided === 'refused' ? decided : 'received';
  };
  const slotOf = ({ item }: GuestRequest) => byNode.get(nodeHashOf(item));
  const reasonOf = (guest: Guest, request: GuestRequest): ReceivedRequest['reason'] => {
    const decided = decisions.decisionOf(requestIdOf(guest, request));
    if (decided?.type === 'refused') return decided.reason;
    // It was never put to the Raft group.
    const slot = slotOf(request);
    if (slot === undefined || !itemIdsOf(document, slot).includes(request.item)) return undefined;
    if (request.place > slot.places) return 'places';
    const stored = guest.requests.filter(one => {
      const other = slotOf(one);
      return other !== undefined && !isPast(other, nowMs) && isStored(document, requestIdOf(guest, one));
    });
    return stored.length >= limitPerGuest(document) ? 'limit' : undefined;
  };
  const line = undecided(sheet.requests, decisions);
  const receivedOf = (guest: Guest, request: GuestRequest): ReceivedRequest => {
    const slot = slotOf(request);
    const shownAs = slot ? itemOf(slot).id : request.item;
    const name = requestIdOf(guest, request);
    const waiting = line.find(request => request.name === name);
    const gone = deleted.get(nodeHashOf(request.item));
    const state = stateOf(name);
    // The Raft group has reached a limit of its own, and will never decide it.
    const isStuck =
      state === 'received' && slot && decisions.hasRoom?.((slot.pool ?? slot).resource) === false;
    return {
      item: request.item,
      place: request.place,
      since: request.since,
      state: isStuck ? 'refused' : state,
      reason: state === 'refused' ? reasonOf(guest, request) : undefined,
      waits: request.waits,
      ahead: waiting && rivalsAhead(line, waiting),
      position: positions.get(singleEntryOf(name)),
      was: slot
        ? formerTitle(document, slot.id, name, slot.title)
        : gone && (formerTitle(document, gone.id, name) ?? gone.title),
      ...(shownAs !== request.item && { shownAs }),
    };
  };
  const room = roomIn(document, documentId, sheet, decisions, nowMs);
  const shownAt = (extent: Extent): Shown => {
    const { offered, reach } = windowOf(sheet.slots, extent, nowMs);
    const expiredOf = expiryFinder(guests, extent, nowMs);
    const listedFor = (guest: Guest): GuestRequest[] => {
      const expired = new Set<SheetSlot | undefined>(
        expiredOf(
          guest,
          guest.requests.flatMap(request => slotOf(request) ?? []),
        ),
      );
      // Nobody is promoted from the waiting list in a slot that is over.
      const isUndecided = (name: string): boolean => requests.has(name) && stateOf(name) === 'received';
      return guest.requests.filter(
        request => !expired.has(slotOf(request)) || isUndecided(requestIdOf(guest, request)),
      );
    };
    const listed = new Map(guests.map(guest => [guest, listedFor(guest)]));
    // A page finds the slot of each request in its receipt.
    const asked = new Set([...listed.values()].flat().map(slotOf));
    const published = sheet.slots.filter(slot => offered.has(slot) || asked.has(slot));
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
          ...slotItemOf(slot, showsNames && extent.hasNames, extent.hasReplies === true),
          ...(!offered.has(slot) && { isOutside: true }),
        })),
        description: descriptionOf(document) || undefined,
        question: questionOf(document) || undefined,
        sameTags: sameTagsOf(document),
        sharesReplies: isSharing || undefined,
        lacksReplies: (isSharing && !extent.hasReplies) || undefined,
        isClosed: closingOf(document) && true,
        reach,
        lacksNames: (showsNames && !extent.hasNames) || undefined,
        exhausted: (['requests', 'requestsOpen'] as const).find(limit => room[limit] <= 0),
      },
      receiptOf: (guest, title) => ({
        titleWas: guest.requests
          .map(one => formerTitle(document, undefined, requestIdOf(guest, one), title))
          .find(Boolean),
        requests: listed.get(guest)?.map(request => receivedOf(guest, request)) ?? [],
      }),
    };
  };
  for (const extent of extents(isSharing)) yield shownAt(extent);
}
