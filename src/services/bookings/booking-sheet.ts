/**
 * A booking sheet's stored form: its slots, and the booking requests for them. The sheet is a document like
 * any other and can always be written. Who gets what is decided once, by the Raft group
 * (`src/consensus/machine/bookings.ts`), and is not stored here.
 *
 * A request is stored in the sheet so that it outlives its tab and any time offline: everybody sees it, and
 * any device that reaches the leader submits it. Its id ensures that it is decided once.
 *
 * A **slot** is one thing to book, with one or more **places**. A **hold** is a reservation that expires
 * unless it is confirmed. It is unrelated to a **held ticket**, a place that a device has booked ahead for
 * offline sign-up.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { isId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import { perDocument } from '../../crdt/views/per-document.ts';
import { TreeView, type ViewNode } from '../../crdt/views/tree-view.ts';
import type { WishState } from '../../replica/raft-group/client.ts';
import { shared } from '../../base/sharing.ts';
import { byTime, decodeSpan, type Dated, groupDuplicates } from '../../base/time-span.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { readSlotValues, type SlotValues } from './slot-values.ts';

/**
 * The places of one slot, such as a hall's seats. Each may be drawn as a button, which bounds their number.
 */
export const placesMax = 400;

/** `slot`: one place, as an hour of a room. `seats`: numbered. `tickets`: the next number. */
export const slotKinds = ['slot', 'seats', 'tickets'] as const;
export type SlotKind = (typeof slotKinds)[number];

export interface SheetSlot extends SlotValues {
  readonly id: OpId;
  readonly key: string;
  readonly title: string;
  readonly kind: SlotKind;
  /** 1 for the kind `slot`. */
  readonly places: number;
  /** Its resource name in the Raft group, unless it is pooled. */
  readonly resource: string;
  /** Undefined: it is only text. */
  readonly when?: Dated | undefined;
  /** Hidden nodes for the same thing at the same time (`date-claims.ts`). */
  readonly duplicates?: readonly OpId[] | undefined;
  /** The resources of its duplicates that show too, since they are booked. */
  readonly rivals?: readonly string[];
  /**
   * For a slot that the Raft group knows as one seat of a pool, a resource that many dated slots share
   * (`dated-slots.ts`).
   */
  readonly pool?: { readonly key: string; readonly resource: string; readonly place: number } | undefined;
}

export interface BookingRequest {
  /**
   * The request's id, by which the Raft group knows it: the device's id, a full stop, and sixteen hex digits.
   */
  readonly name: string;
  /** A device of the person whom it is for. */
  readonly deviceId: DeviceId;
  /** Its author, if that device has made it for another member (BOOK11). */
  readonly enteredBy?: DeviceId | undefined;
  readonly resource: string;
  /** 0: any. */
  readonly place: number;
  readonly who: string;
  readonly colour: number;
  /** When, by its author's clock; undefined where it does not say. */
  readonly wallMs: number | undefined;
  /** Replaces `wallMs` in the order of requests, if its author knew an undecided one with a later time (BOOK1). */
  readonly turn: number | undefined;
  /** If only held tickets are left, it waits instead of being refused (BOOK4). */
  readonly waitsForTickets: boolean;
  /** It asks for a temporary hold, until `isWanted`. */
  readonly isHeld: boolean;
  /** Its author has asked to turn the hold into a booking. */
  readonly isWanted: boolean;
  /** Withdrawn; a confirmed place is given up. */
  readonly isWithdrawn: boolean;
  /**
   * If another device than its author's withdrew it: that device's signed statement, for the Raft group to
   * store.
   */
  readonly release: Uint8Array | undefined;
  /** Dismissed: somebody else got the place, and its author has seen that. */
  readonly isPutAway: boolean;
  /** The place that its author's device has seen confirmed (BOOK7). */
  readonly seenPlace?: number | undefined;
  /**
   * The ids of all requests of its joint booking (several places, all or none), its own included; otherwise
   * empty (`together.ts`).
   */
  readonly parts: readonly string[];
}

export interface DeletedSlot extends SheetSlot {
  /** Who deleted it, as they called themselves. */
  readonly by: string;
}

export interface BookingSheet {
  readonly slots: readonly SheetSlot[];
  /** The latest first. What someone has booked of them stays booked. */
  readonly deleted: readonly DeletedSlot[];
  readonly requests: readonly BookingRequest[];
  /** Several duplicates of a date were asked for, so the Raft group's decisions change what shows. */
  readonly isContested?: boolean;
}

export const sheetTree = 'bookables' satisfies StoredKey<'bookings'>;
const nodes = (document: Document) => document.tree(sheetTree);
export const resourceOf = (documentId: DocumentId, key: string): string => `${documentId}/${key}`;

/** By node key: the key under which the Raft group knows that slot, if a fork has renamed it (kept-resources.ts). */
export const bookedAs = (document: Document) => document.map('bookedAs');
export function resourceIn(document: Document, documentId: DocumentId, key: string): string {
  const former = bookedAs(document).get(key);
  return resourceOf(documentId, typeof former === 'string' ? former : key);
}

export function placesOf(value: Value | undefined): number {
  return typeof value === 'number' && value >= 1 ? Math.min(placesMax, Math.floor(value)) : 1;
}

/**
 * The sheet as people see it: in the order of time, with each pooled slot as a slot of its own, and with
 * duplicates as one. Without `group`, each duplicate that someone has asked for shows.
 */
export function readBookings(document: Document, documentId: DocumentId, group?: Decisions): BookingSheet {
  const sheet = mergeDuplicates(readSlots(document, documentId), group);
  return { ...sheet, slots: sheet.slots.toSorted(byTime) };
}

type SlotNode = ViewNode<{ readonly slot: SheetSlot; readonly isPool: boolean }>;
const slotOf = ({ item }: SlotNode): SheetSlot => item?.slot as SheetSlot;

/** What was read of a sheet, so that only the slots and requests that have changed are read again. */
class SheetView {
  readonly #document: Document;
  readonly #documentId: DocumentId;
  #slots = new TreeView<NonNullable<SlotNode['item']>>();
  readonly #nodes: Record<'root' | 'trash', readonly SlotNode[]> = { root: [], trash: [] };
  readonly #cursor = new JournalCursor<string>();
  readonly #bookedAsCursor = new JournalCursor<string>();
  readonly #requests = new Map<string, StoredRequest | undefined>();

  constructor(document: Document, documentId: DocumentId) {
    this.#document = document;
    this.#documentId = documentId;
  }

  #forgetRenamed(): void {
    if (!this.#bookedAsCursor.hasChanged(bookedAs(this.#document).crdt)) return;
    this.#slots = new TreeView();
    this.#requests.clear();
  }

  nodesIn(top: 'root' | 'trash'): readonly SlotNode[] {
    this.#forgetRenamed();
    const tree = nodes(this.#document).crdt;
    const read = ({ id, item }: SlotNode) =>
      shared(item, {
        slot: readSlot(this.#document, this.#documentId, id),
        isPool: tree.get(id, 'isPool') === true,
      });
    this.#nodes[top] = this.#slots.update(tree, read, top) ?? this.#nodes[top];
    return this.#nodes[top];
  }

  requests(names: readonly string[]): StoredRequest[] {
    this.#forgetRenamed();
    const known = this.#requests;
    for (const name of this.#cursor.take(this.#document.map('wishes').crdt) ?? known.keys())
      known.delete(name);
    return names.flatMap(name => {
      if (!known.has(name)) known.set(name, readRequest(this.#document, this.#documentId, name));
      return known.get(name) ?? [];
    });
  }
}
const viewOf = perDocument((document, documentId: DocumentId) => new SheetView(document, documentId));

/** With all duplicates, in the stored order. */
export function readSlots(
  document: Document,
  documentId: DocumentId,
  requests = readRequests(document, documentId),
): BookingSheet {
  const tree = nodes(document).crdt;
  const slots = viewOf(document, documentId)
    .nodesIn('root')
    .flatMap(node => (node.item?.isPool === true ? node.children : node))
    .map(slotOf);
  const deleted = viewOf(document, documentId)
    .nodesIn('trash')
    .map((node): DeletedSlot => ({ ...slotOf(node), by: cleanTitle(tree.get(node.id, 'by')) || 'Someone' }))
    .reverse();
  return { slots, deleted, requests: requests.map(poolResolver([...slots, ...deleted])) };
}

/** Returns a function that turns a request for a seat of a pool into one for that seat's slot. */
export function poolResolver(slots: readonly SheetSlot[]): (request: BookingRequest) => BookingRequest {
  const seatOf = ({ resource, place }: Pick<BookingRequest, 'resource' | 'place'>) =>
    `${resource} ${String(place)}`;
  const pooled = new Map(slots.flatMap(({ pool, resource }) => (pool ? [[seatOf(pool), resource]] : [])));
  return request => {
    const resource = pooled.get(seatOf(request));
    return resource === undefined ? request : { ...request, resource, place: 1 };
  };
}

export const largest = (slots: readonly SheetSlot[]): SheetSlot =>
  slots.reduce((a, b) => (b.places > a.places ? b : a));

/** One of the duplicates shows, with the requests for all. Several show if each is booked: that is a clash. */
function mergeDuplicates(
  { slots, deleted, requests }: BookingSheet,
  group: Decisions | undefined,
): BookingSheet {
  const names = new Set(requests.map(({ name }) => name));
  const requested = new Set(requests.map(({ resource }) => resource));
  const standing = new Set(requests.flatMap(({ resource, isWithdrawn }) => (isWithdrawn ? [] : resource)));
  const shownFor = new Map<string, string>();
  let isContested = false;
  const merged = groupDuplicates(slots).flatMap(all => {
    if (all.length === 1) return all;
    const asked = all.filter(({ resource }) => standing.has(resource));
    isContested ||= asked.length > 1;
    const booked = asked.filter(
      one => !group || [...ownersOf(group, one).values()].some(name => names.has(name)),
    );
    const first =
      booked[0] ?? asked[0] ?? all.find(({ resource }) => requested.has(resource)) ?? largest(all);
    const shown = [first, ...booked.slice(1)];
    const hidden = all.filter(one => !shown.includes(one));
    for (const { resource } of hidden) shownFor.set(resource, first.resource);
    return shown.map(one => ({
      ...one,
      duplicates: hidden.map(({ id }) => id),
      rivals: shown.flatMap(other => (other === one ? [] : other.resource)),
    }));
  });
  const pointed = requests.map(request => {
    const resource = shownFor.get(request.resource);
    return resource === undefined ? request : { ...request, resource };
  });
  return { slots: merged, deleted, requests: pointed, isContested };
}

/** The resources of the sheet, as the Raft group knows them. */
export function readShownSlots(document: Document, documentId: DocumentId): readonly SheetSlot[] {
  return viewOf(document, documentId).nodesIn('root').map(slotOf);
}
export function readSlot(document: Document, documentId: DocumentId, id: OpId): SheetSlot {
  const tree = nodes(document);
  const key = keyOf(id);
  const kind = slotKinds.find(one => one === tree.get(id, 'kind')) ?? 'slot';
  const title = cleanTitle(tree.get(id, 'title'));
  const when = decodeSpan(tree.get(id, 'when'), title);
  const [pool, place] = [tree.get(id, 'pool'), tree.get(id, 'seat')];
  return {
    ...readSlotValues(name => tree.get(id, name)),
    ...(when && { when }),
    ...(typeof pool === 'string' && {
      pool: { key: pool, resource: resourceIn(document, documentId, pool), place: placesOf(place) },
    }),
    id,
    key,
    title,
    kind,
    places: kind === 'slot' ? 1 : placesOf(tree.get(id, 'places')),
    resource: resourceIn(document, documentId, key),
  };
}

/**
 * Reads the booking requests, whose map has the stored name `wishes`. It includes those for deleted slots.
 * `parts` has only requests that are among `names`.
 */
export function readRequests(
  document: Document,
  documentId: DocumentId,
  names: readonly string[] = document.map('wishes').keys(),
): readonly BookingRequest[] {
  const joint = new Map<string, string[]>();
  return viewOf(document, documentId)
    .requests(names)
    .map(({ request, together }) => {
      if (together === undefined) return request;
      const parts = joint.get(together) ?? [];
      joint.set(together, parts);
      parts.push(request.name);
      return { ...request, parts };
    });
}

interface StoredRequest {
  /** Without `parts`. */
  readonly request: BookingRequest;
  /** The id under which it is a part of a joint booking. */
  readonly together: string | undefined;
}

function readRequest(document: Document, documentId: DocumentId, name: string): StoredRequest | undefined {
  const deviceId = deviceOf(name);
  const entry = document.map('wishes').map(name);
  const key = entry.get('for');
  const place = entry.get('place');
  if (deviceId === undefined || typeof key !== 'string' || key.length > 100) return undefined;
  if (typeof place !== 'number' || !Number.isInteger(place) || place < 0 || place > placesMax)
    return undefined;
  const [who, colour] = profileOf(entry.get('who'));
  const seen = entry.get('seen');
  const together = entry.get('together');
  const member = memberOf(document, name);
  const request = {
    name,
    deviceId: member ?? deviceId,
    ...(member !== undefined && { enteredBy: deviceId }),
    resource: resourceIn(document, documentId, key),
    place,
    who,
    colour,
    wallMs: wallMsOf(entry.get('at')),
    turn: wallMsOf(entry.get('turn')),
    waitsForTickets: entry.get('waits') === true,
    isHeld: entry.get('held') === true,
    isWanted: entry.get('wanted') === true,
    isWithdrawn: entry.get('withdrawn') === true,
    release: releaseIn(entry.get('release')),
    isPutAway: entry.get('away') === true,
    ...(typeof seen === 'number' && { seenPlace: placesOf(seen) }),
    parts: [],
  };
  // Only a device's own requests, or anybody could cancel a booking by joining it.
  const isJoint = typeof together === 'string' && deviceOf(together) === deviceId;
  return { request, together: isJoint ? together : undefined };
}

/** The member for whom another has made this request (BOOK11). */
export function memberOf(document: Document, name: string): DeviceId | undefined {
  const member = document.map('wishes').map(name).get('member');
  return typeof member === 'string' && isId(member) ? (member as DeviceId) : undefined;
}

/** Those for one slot or, without one, all. */
export function requestsFor(
  document: Document,
  documentId: DocumentId,
  node: OpId | undefined,
): readonly BookingRequest[] {
  const requests = readRequests(document, documentId);
  if (node === undefined) return requests;
  const { pool, resource } = readSlot(document, documentId, node);
  return requests.filter(request =>
    pool ? request.resource === pool.resource && request.place === pool.place : request.resource === resource,
  );
}

export const turnOf = ({ turn, wallMs }: BookingRequest): number => turn ?? wallMs ?? 0;

/** BOOK1. A request without a time comes first. */
export const earlier = (a: BookingRequest, b: BookingRequest): number =>
  turnOf(a) - turnOf(b) || (a.name < b.name ? -1 : 1);

/** The `turn` that puts a new request after all undecided `requests`. Undefined if its time does that. */
export function turnAfter(
  requests: Iterable<BookingRequest>,
  group: Pick<Decisions, 'decisionOf'>,
  wallMs: number,
): number | undefined {
  const last = [...requests]
    .filter(request => turnOf(request) >= wallMs && !request.isWithdrawn)
    .sort(earlier)
    .findLast(({ name }) => group.decisionOf(name) === undefined);
  return last && turnOf(last) + 1;
}

/** Two signatures and two names are shorter. */
const releaseBytesMax = 1024;
const releaseIn = (value: Value | undefined): Uint8Array | undefined =>
  value instanceof Uint8Array && value.length <= releaseBytesMax ? value : undefined;

const wallMsMax = 8.64e15;
export function wallMsOf(value: Value | undefined): number | undefined {
  return typeof value === 'number' && value > 0 && value <= wallMsMax ? value : undefined;
}

/** Undefined if it is not a request id. */
export function deviceOf(name: string): DeviceId | undefined {
  const [device = '', rest = ''] = name.split('.');
  return isId(device) && /^[0-9a-f]{16}$/.test(rest) ? (device as DeviceId) : undefined;
}

export function profileOf(value: Value | undefined): readonly [who: string, colour: number] {
  const [name, colour] = Array.isArray(value) ? (value as readonly Value[]) : [];
  const hue = typeof colour === 'number' && colour >= 1 && colour <= 12 ? Math.floor(colour) : 1;
  return [cleanTitle(name) || 'Someone', hue];
}

/** Which request has which place, confirmed or held. */
export function ownersOf(
  group: Pick<Decisions, 'owners'> | undefined,
  { resource, pool }: Pick<SheetSlot, 'resource' | 'pool'>,
): ReadonlyMap<number, string> {
  if (pool === undefined) return group?.owners(resource) ?? new Map();
  const owner = group?.owners(pool.resource).get(pool.place);
  return new Map(owner === undefined ? [] : [[1, owner]]);
}

/**
 * Which request has which place for good. A hold is nobody's booking, and nor is a ticket that a device holds
 * for offline sign-up and nobody has requested. `requestOf`: the sheet's request with that id.
 */
export function confirmedOf(
  group: Decisions | undefined,
  slot: Pick<SheetSlot, 'resource' | 'kind' | 'pool'>,
  requestOf: (name: string) => Pick<BookingRequest, 'parts'> | undefined,
): ReadonlyMap<number, string> {
  const owners = [...ownersOf(group, slot)].sort(([a], [b]) => a - b);
  return new Map(
    owners.filter(([, name]) => {
      const request = requestOf(name);
      const state = shownState(group, { name, parts: request?.parts ?? [] });
      return state?.type === 'confirmed' && (slot.kind !== 'tickets' || request !== undefined);
    }),
  );
}

/** The state to show. A part of a joint booking counts as held until all parts are confirmed. */
export function shownState(
  group: Decisions | undefined,
  { name, parts }: Pick<BookingRequest, 'name' | 'parts'>,
): WishState | undefined {
  const state = group?.decisionOf(name);
  const isPartial =
    state?.type === 'confirmed' && parts.some(part => group?.decisionOf(part)?.type !== 'confirmed');
  return isPartial ? { type: 'reserved', place: state.place } : state;
}

/** What the Raft group has decided, as far as this tab knows. */
export interface Decisions {
  /** Undefined if this request is undecided. */
  decisionOf(requestId: string): WishState | undefined;
  /** Which request has which place. */
  owners(resource: string): ReadonlyMap<number, string>;
  /**
   * False if the Raft group is known to be full, so that no further request for this resource can be decided.
   */
  hasRoom?(resource: string): boolean;
}
