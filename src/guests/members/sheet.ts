/** Guests in a booking sheet: from their answers to wishes, which the group decides like any other, and to a view. */
import { isGuestId, type DocumentId } from '../../base/ids.ts';
import {
  addWish,
  confirmedOf,
  ownersOf,
  readBookings,
  withdrawWish,
  type Decisions,
} from '../../bookings/booking-sheet.ts';
import { conflictsIn } from '../../bookings/conflicts.ts';
import type { Document } from '../../crdt/document/document.ts';
import { formerTitle, recordAgreed } from '../../workspace/model/agreed.ts';
import { limitOf } from '../../workspace/model/allowance.ts';
import type { Directory } from '../../workspace/model/people.ts';
import { isPast, readSheet, waitersIn } from '../../workspace/model/sheet.ts';
import { nodeHashOf, requestKeyOf, type GuestRequest } from '../answer.ts';
import { guestLimits } from '../limits.ts';
import type { RequestState, Slot } from '../view.ts';
import { hashOf } from '../keys.ts';
import type { SignedAnswer } from '../sealed-answer.ts';
import { formerTitleIn, itemIdsOf, itemOf, type ViewLookup } from './items.ts';
import { copyName, plainName, profileOf, type Guest } from './records.ts';
import type { Shown, Unfit } from './views.ts';

/** Every writer derives the same name, and the group decides a name once (GUEST5). */
const wishNameOf = ({ id }: Pick<Guest, 'id'>, request: GuestRequest): string =>
  `${id}.${hashOf(requestKeyOf(request), 16)}`;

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

export interface NewWish {
  readonly wallMs: number;
  readonly add: () => void;
}

/** Returns the edit that withdraws the wishes which a guest's answer lacks, and lists those that are to be added. */
export function wishReconciler(
  document: Document,
  documentId: DocumentId,
  nowMs: number,
): (guest: Guest) => NewWish[] {
  const { bookables, wishes } = readBookings(document, documentId);
  const coming = bookables.filter(slot => !isPast(slot, nowMs));
  const slots = new Map(coming.flatMap(slot => itemIdsOf(slot).map(id => [id, slot] as const)));
  const nodes = new Set([...slots.keys()].map(nodeHashOf));
  const over = new Set(bookables.flatMap(slot => (isPast(slot, nowMs) ? slot.resource : [])));
  let room = guestLimits.requests - wishes.filter(({ deviceId }) => isGuestId(deviceId)).length;
  return guest => {
    const own = wishes.filter(({ deviceId }) => deviceId === guest.id);
    const asked = new Map(guest.requests.map(request => [wishNameOf(guest, request), request]));
    copyName(
      document,
      guest,
      own.map(({ name }) => name),
    );
    // Receipts leave out slots that are over, so later answers do too. Those bookings stay.
    for (const { name, isWithdrawn, resource } of own)
      if (!isWithdrawn && !asked.has(name) && (guest.isRemoved || !over.has(resource)))
        withdrawWish(document, name);
    const counting = [...asked].filter(([, { item }]) => nodes.has(nodeHashOf(item)));
    const absent = counting.filter(([name]) => !document.map('wishes').has(name));
    let allowed = limitPerGuest(document) - (counting.length - absent.length);
    const added: NewWish[] = [];
    for (const [name, request] of absent) {
      const bookable = slots.get(request.item);
      if (bookable === undefined || request.place > bookable.places || allowed <= 0 || room <= 0) continue;
      const place = { slot: 1, tickets: 0, seats: request.place }[bookable.kind];
      const wallMs = guest.askedMs?.[guest.requests.indexOf(request)] ?? guest.receivedMs;
      const add = (): void => {
        addWish(document, {
          ...profileOf(guest),
          deviceId: guest.id,
          bookable,
          place,
          wallMs,
          random: name,
        });
        recordAgreed(document, bookable.id, name, formerTitle(document, bookable.id, name) ?? bookable.title);
      };
      added.push({ wallMs, add });
      allowed--;
      room--;
    }
    return added;
  };
}

export function showSheet(
  document: Document,
  { documentId, showsNames }: { readonly documentId: DocumentId; readonly showsNames: boolean },
  directory: Directory,
  decisions: Decisions,
  nowMs: number,
): Shown | Unfit {
  const sheet = readSheet(document, documentId, directory, decisions);
  const coming = sheet.bookables.filter(slot => !isPast(slot, nowMs));
  if (coming.length > guestLimits.slots) return 'too-large';
  const wishes = new Map(sheet.wishes.map(wish => [wish.name, wish]));
  const waiters = waitersIn(document, documentId, decisions, directory);
  const conflicts = conflictsIn(document, documentId, [], resource => decisions.owners(resource));
  const byNode = new Map(
    sheet.bookables.flatMap(slot => itemIdsOf(slot).map(id => [nodeHashOf(id), slot] as const)),
  );
  const deleted = new Map(sheet.deleted.map(slot => [nodeHashOf(itemOf(slot).id), slot]));
  const items = coming.map((slot): Slot => {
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
  /** GUEST7. */
  const stateOf = (name: string): RequestState => {
    const decided = decisions.wish(name)?.type;
    if (!wishes.has(name)) return 'refused';
    if (wishes.get(name)?.isWithdrawn === true || decided === 'cancelled') return 'cancelled';
    if (conflicts.some(({ wish, owner }) => wish === name || owner === name)) return 'conflict';
    return decided === 'confirmed' || decided === 'taken' ? decided : 'received';
  };
  return {
    content: { kind: 'sheet', limit: limitPerGuest(document), items },
    receiptOf: (guest, title) => ({
      titleWas: guest.requests
        .map(one => formerTitle(document, undefined, wishNameOf(guest, one), title))
        .find(Boolean),
      requests: guest.requests.flatMap(request => {
        const slot = byNode.get(nodeHashOf(request.item));
        if (slot !== undefined && isPast(slot, nowMs)) return [];
        const shownAs = slot ? itemOf(slot).id : request.item;
        const name = wishNameOf(guest, request);
        const gone = deleted.get(nodeHashOf(request.item));
        return {
          item: request.item,
          place: request.place,
          since: request.since,
          state: stateOf(name),
          was: slot
            ? formerTitle(document, slot.id, name, slot.title)
            : gone && (formerTitle(document, gone.id, name) ?? gone.title),
          ...(shownAs !== request.item && { shownAs }),
        };
      }),
    }),
  };
}
