/**
 * One set of places for each date of a sheet. Two people can concurrently add the same date, or move a slot
 * onto it, and the Raft group knows each node as a resource of its own. Picking one of the duplicates from
 * the sheet is not enough, because a device can reach the group before it has the other node.
 *
 * So a date is **claimed** for one node by compare-and-set in the group's store, and every request for the
 * date is submitted for that node, its **holder** (ADR 73).
 */
import { textUpTo, utf8 } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { crc32 } from '../../base/crc32.ts';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { counterMax, storeKeyBytesMax } from '../../base/limits.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { RaftGroupClient } from '../../replica/raft-group/client.ts';
import { groupDuplicates, identityOf } from '../../base/time-span.ts';
import {
  largest,
  ownersOf,
  poolResolver,
  readSlots,
  sheetTree,
  type SheetSlot,
  type Decisions,
  type BookingRequest,
} from './booking-sheet.ts';
import { pointRequest } from './sheet-edits.ts';

/** How long an unused claim is respected while the edit that it names has not arrived. Its author may be lost. */
const patienceMs = 60_000;
const retryMs = 2000;
/** Claims that no request waits for leave room in the Raft group's queue. */
const inFlightMax = 8;

interface Claim {
  /**
   * The holder's resource and, if it shares that with other slots (`dated-slots.ts`), its seat; otherwise 0.
   */
  readonly resource: string;
  readonly seat: number;
  /** The operation that put the holder at this date. A sheet that lacks it cannot tell if the claim is outdated. */
  readonly since: OpId;
}

const version = 1;
const encodeClaim = ({ resource, seat, since }: Claim): Uint8Array =>
  new Writer()
    .byte(version)
    .varString(resource)
    .varUint(seat)
    .varString(since.replicaId)
    .varUint(since.counter)
    .finish();

function decodeClaim(bytes: Uint8Array): Claim | undefined {
  const decoded = decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of a claim');
    const [resource, seat] = [reader.varString(storeKeyBytesMax), reader.varUint(counterMax)];
    const replicaId = reader.varString(storeKeyBytesMax) as ReplicaId;
    return { resource, seat, since: { replicaId, counter: reader.varUint(counterMax) } };
  });
  return decoded.ok ? decoded.value : undefined;
}

const addressOf = ({ resource, pool }: SheetSlot) => ({
  resource: pool?.resource ?? resource,
  seat: pool?.place ?? 0,
});
const placeIn = ({ kind, places }: SheetSlot, { place }: BookingRequest): number =>
  kind === 'slot' ? 1 : kind === 'seats' && place <= places ? place : 0;

interface SheetDate {
  /** The key of its claim. */
  readonly key: string;
  readonly endMs: number;
  readonly slots: readonly SheetSlot[];
  /** By request id. */
  readonly requests: Map<string, BookingRequest>;
  /** Undefined while the claim is not settled. */
  holder?: SheetSlot | undefined;
}

type Edit = (document: Document) => void;

/** The claims of one sheet. */
export class DateClaims {
  readonly #documentId: DocumentId;
  readonly #document: Document;
  readonly #wake: (afterMs: number) => void;
  /** By the resource of each slot. */
  readonly #allDates = new Map<string, SheetDate>();
  /** Those that need a claim: they have requests, or tickets that devices may hold. */
  readonly #dates = new Set<SheetDate>();
  #resolvePool = (request: BookingRequest): BookingRequest => request;
  readonly #requests = new Map<string, { request: BookingRequest; date: SheetDate }>();
  #dated: readonly SheetSlot[] = [];
  readonly #inFlight = new Set<string>();
  /** By key. Two devices whose sheets differ would otherwise take a claim from each other without pause. */
  readonly #retryAtMs = new Map<string, number>();
  /** By key and revision: when a claim was first found to be ahead of the sheet. */
  readonly #aheadSinceMs = new Map<string, number>();
  /** The store is full, so the sheet alone picks the holders of these keys. */
  readonly #refused = new Set<string>();

  /** `wake` asks for another call of `settle`. */
  constructor(document: Document, documentId: DocumentId, wake: (afterMs: number) => void) {
    this.#document = document;
    this.#documentId = documentId;
    this.#wake = wake;
  }

  /** Call it when the slots have changed. It forgets all requests. */
  readDates(): void {
    const { slots: sheetSlots, deleted } = readSlots(this.#document, this.#documentId, []);
    this.#resolvePool = poolResolver([...sheetSlots, ...deleted]);
    this.#dated = [...sheetSlots, ...deleted].filter(({ when }) => when);
    this.#allDates.clear();
    this.#dates.clear();
    this.#requests.clear();
    for (const slots of groupDuplicates(sheetSlots)) {
      const [{ when }] = slots;
      if (!when) continue;
      const identity = identityOf(when);
      const key = `peerloom/date/${this.#documentId}/${textUpTo(identity, 96)}/${String(crc32(utf8(identity)))}`;
      const date = { key, endMs: when.endMs, slots, requests: new Map<string, BookingRequest>() };
      for (const { resource } of slots) this.#allDates.set(resource, date);
      if (slots.some(({ kind }) => kind === 'tickets')) this.#dates.add(date);
    }
  }

  /** Ingests new and changed requests. A known one must still be for the same slot. */
  readRequests(requests: readonly BookingRequest[]): void {
    for (const request of requests.map(this.#resolvePool)) {
      const date = this.#allDates.get(request.resource);
      if (date === undefined) continue;
      date.requests.set(request.name, request);
      this.#dates.add(date);
      this.#requests.set(request.name, { request, date });
    }
  }

  /**
   * Finds the holder of each date, and claims those that have none. A booked date is claimed even if no
   * request waits: it may have been moved, or booked by an older version or in an earlier epoch.
   * `inherited`: resources whose bookings of an earlier epoch are still being taken over.
   */
  settle(
    client: RaftGroupClient,
    nowMs: number,
    wallMs: number,
    inherited: ReadonlySet<string>,
    open: readonly BookingRequest[],
  ): void {
    const undecided = open.filter(({ name, isWithdrawn }) => !isWithdrawn && !client.decisionOf(name));
    const awaited = new Set(undecided.map(({ name }) => this.#requests.get(name)?.date));
    for (const date of this.#dates) {
      const { key, slots, requests } = date;
      date.holder = undefined;
      const isAwaited = awaited.has(date);
      if (!isAwaited && date.endMs < wallMs) continue;
      if (slots.some(slot => inherited.has(addressOf(slot).resource))) continue;
      const stored = client.peek(key);
      const revision = stored?.value ? stored.revision : 0;
      const claim = stored?.value && decodeClaim(stored.value);
      const claimed = slots.find(slot => {
        const { resource, seat } = addressOf(slot);
        return resource === claim?.resource && seat === claim.seat;
      });
      if (claim && !claimed && this.#awaitsSheet(client, claim, `${key} ${String(revision)}`, nowMs))
        continue;
      // An older version books without a claim.
      const booked = slots.length > 1 ? this.#booked(slots, client) : [];
      const holder =
        booked.find(slot => slot === claimed) ??
        booked[0] ??
        claimed ??
        slots.find(({ resource }) => [...requests.values()].some(request => request.resource === resource)) ??
        largest(slots);
      if (holder === claimed || this.#refused.has(key)) date.holder = holder;
      else if (isAwaited || this.#inFlight.size < inFlightMax)
        this.#claim(client, key, revision, holder, nowMs);
    }
  }

  /** Whether this sheet is behind the claim. Otherwise the holder has been moved or deleted since. */
  #awaitsSheet(group: Decisions, { resource, seat, since }: Claim, id: string, nowMs: number): boolean {
    if ((this.#document.version.get(since.replicaId) ?? 0) > since.counter) return false;
    const sinceMs = this.#aheadSinceMs.get(id) ?? nowMs;
    if (!this.#aheadSinceMs.has(id)) this.#wake(patienceMs);
    this.#aheadSinceMs.set(id, sinceMs);
    const owners = group.owners(resource);
    return nowMs - sinceMs < patienceMs || (seat === 0 ? owners.size > 0 : owners.has(seat));
  }

  #claim(client: RaftGroupClient, key: string, revision: number, holder: SheetSlot, nowMs: number): void {
    if (this.#inFlight.has(key) || nowMs < (this.#retryAtMs.get(key) ?? 0)) return;
    this.#retryAtMs.set(key, nowMs + retryMs);
    this.#inFlight.add(key);
    // The title has both the name and the time.
    const since = this.#document.tree(sheetTree).writeOf(holder.id, 'title') ?? holder.id;
    const value = encodeClaim({ ...addressOf(holder), since });
    client.ask(
      {
        type: 'transaction',
        comparisons: [{ type: 'revision', key, revision }],
        operations: [{ type: 'put', key, value }],
        otherwise: [],
      },
      answer => {
        this.#inFlight.delete(key);
        if (answer.ok && answer.value.type === 'refused') this.#refused.add(key);
        for (const ms of [0, retryMs]) this.#wake(ms);
      },
    );
  }

  /** Tickets that a device only holds for offline sign-up are not bookings. */
  #booked(slots: readonly SheetSlot[], group: Decisions): SheetSlot[] {
    return slots.filter(slot => [...ownersOf(group, slot).values()].some(name => this.#requests.has(name)));
  }

  /** What to submit for an undecided request. Undefined: its date has no holder yet. */
  route(stored: BookingRequest): BookingRequest | undefined {
    const request = this.#requests.get(stored.name);
    if (request === undefined) return stored;
    const { holder } = request.date;
    if (holder === undefined) return undefined;
    if (holder.resource === request.request.resource) return stored;
    const { resource, seat } = addressOf(holder);
    return { ...stored, resource, place: seat || placeIn(holder, request.request) };
  }

  /** The resource of each slot whose date is settled, with that of its holder. */
  holders(): [string, string][] {
    return [...this.#dates].flatMap(({ slots, holder }) =>
      holder ? slots.map(({ resource }): [string, string] => [resource, holder.resource]) : [],
    );
  }

  /** Edits that point each decided request at the node that it got, or lost. */
  corrections(group: Decisions, open: readonly BookingRequest[]): Edit[] {
    const edits: Edit[] = [];
    const names = new Set(open.map(({ name }) => name));
    for (const { slots, requests, holder } of this.#dates) {
      if (slots.length === 1) continue;
      // Among duplicates the holder can change, which affects requests that are no longer open.
      for (const name of requests.keys()) names.add(name);
      // Until someone asks for it, a date has the most places that anyone gave it.
      const { places } = largest(slots);
      if (requests.size === 0 && holder?.kind === 'tickets' && holder.places < places)
        edits.push(document => void document.tree(sheetTree).set(holder.id, 'places', places));
    }
    for (const { request, date } of [...names].flatMap(name => this.#requests.get(name) ?? [])) {
      const state = group.decisionOf(request.name);
      if (state === undefined) continue;
      const has = (slot: SheetSlot): boolean =>
        'place' in state && ownersOf(group, slot).get(slot.pool ? 1 : state.place) === request.name;
      // The node that it got may have been moved or deleted meanwhile.
      const target = 'place' in state ? (date.slots.find(has) ?? this.#dated.find(has)) : date.holder;
      if (target !== undefined && target.resource !== request.resource)
        edits.push(document => pointRequest(document, request.name, target, placeIn(target, request)));
    }
    return edits;
  }
}
