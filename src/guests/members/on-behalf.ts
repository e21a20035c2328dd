/** A member books or answers for somebody else, who becomes a guest without a key (GUEST21). It needs no link. */
import { nobleCrypto } from '../../base/crypto.ts';
import { isAnswerableKind } from '../../base/document-kinds.ts';
import { singleEntryOf, takeOffWaitingList } from '../../services/bookings/waiting-list.ts';
import { toHex } from '../../base/bytes.ts';
import { catalogueIdOf, guestIdPrefix, type DeviceId, type DocumentId } from '../../base/ids.ts';
import type { SheetReply } from '../../base/sheet-reply.ts';
import type { Decisions, SheetSlot } from '../../services/bookings/booking-sheet.ts';
import {
  isSameName,
  parseAnswer,
  type GuestAnswer,
  type GuestRequest,
} from '../../services/guest-links/answer.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { isStored, withdrawRequest } from './guest-requests.ts';
import { reconcile, type Answerable } from './intake.ts';
import { itemOf } from './items.ts';
import {
  requestIdOf,
  hasRoom,
  readGuests,
  storeAnswer,
  type Guest,
} from '../../services/guest-links/records.ts';

export interface Entry {
  readonly name: string;
  /** The member's device. */
  readonly by: DeviceId;
  /** 20 bytes. */
  readonly random: Uint8Array;
}

/** Undefined if a limit of guests is reached. */
function enter(
  target: Answerable,
  { name, by, random }: Entry,
  content: Pick<GuestAnswer, 'replies' | 'requests' | 'questionReplies'>,
  earlier?: Guest,
): DeviceId | undefined {
  const { document, nowMs, transact } = target;
  const id = earlier?.id ?? ((guestIdPrefix + toHex(random.subarray(0, 12))) as DeviceId);
  const answer = parseAnswer(JSON.stringify({ ...content, name, revision: (earlier?.revision ?? 0) + 1 }));
  if (answer === undefined || !hasRoom(document, id)) return undefined;
  const hash = toHex(random.subarray(12));
  transact(() => storeAnswer(document, { id, answer, hash }, { receivedMs: nowMs, enteredBy: by }));
  reconcile(target);
  return id;
}

/**
 * Returns the booking request's id. Each booking is a guest of its own: an answer replaces the one before, so
 * two members who added to one guest concurrently would cancel each other's bookings.
 */
export function bookFor(
  target: Answerable,
  entry: Entry,
  slot: SheetSlot,
  place: number | 'waiting-list',
  reply: SheetReply,
): string | undefined {
  const item = itemOf(slot).id;
  const request: GuestRequest =
    place === 'waiting-list' ? { item, place: 0, since: 1, waits: true } : { item, place, since: 1 };
  const id = enter(target, entry, { requests: [request], replies: {}, questionReplies: { 1: reply } });
  const requestId = id && requestIdOf({ id }, request);
  return requestId !== undefined && isStored(target.document, requestId) ? requestId : undefined;
}

/**
 * Writers also withdraw guests' requests by themselves. This mark shows in the log that a
 * person did.
 */
export function cancelFor(document: Answerable['document'], requestId: string): void {
  const requests = document.map('wishes');
  if (requests.has(requestId)) {
    withdrawRequest(document, requestId);
    requests.map(requestId).set('cancelledFor', true);
  } else takeOffWaitingList(document, singleEntryOf(requestId));
}

/** Changes the reply of someone whom a member has entered. Their request stays as it is. */
export function changeReplyFor(target: Answerable, entry: Entry, guest: Guest, reply: SheetReply): void {
  const questionReplies = Object.fromEntries(guest.requests.map(({ since }) => [since, reply]));
  enter(target, entry, { requests: guest.requests, replies: {}, questionReplies }, guest);
}

/** A guest with a key is never found by name (GUEST14). */
export const enteredAs = (document: Answerable['document'], name: string): Guest | undefined =>
  readGuests(document).find(guest => guest.enteredBy !== undefined && isSameName(guest.name, name));

/** As a new guest, whatever their name. */
export const answerAs = (target: Answerable, entry: Entry, replies: GuestAnswer['replies']): boolean =>
  enter(target, entry, { replies, requests: [] }) !== undefined;

/** Replaces what a member has entered under this name before. */
export const answerFor = (target: Answerable, entry: Entry, replies: GuestAnswer['replies']): boolean =>
  enter(target, entry, { replies, requests: [] }, enteredAs(target.document, entry.name)) !== undefined;

/** For `applyUndo`, which has changed what was entered in this poll or sheet. */
export function reconcileEntered(
  { documents, platform, spaceId }: SpaceRuntime,
  decisions: Decisions,
  documentId: DocumentId,
): void {
  const { document: catalogue } = documents.valuesOf(catalogueIdOf(nobleCrypto, spaceId));
  const kind = catalogue.map('documents').map(documentId).get('kind');
  const values = documents.valuesOf(documentId);
  const transact: Answerable['transact'] = edit => values.transact(() => void edit());
  if (isAnswerableKind(kind))
    reconcile({
      kind,
      documentId,
      document: values.document,
      transact,
      decisions,
      nowMs: platform.clock.wallMs(),
    });
}
