/**
 * Submits the open requests of one sheet. It owns the timers and the calls to the Raft group;
 * request-planner.ts chooses. A **hold** is a timed reservation. A **ticket** is a place that a device has
 * booked ahead for offline sign-up.
 */
import { isGuestId, type DeviceId, type DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Fence, RaftGroupClient, RefusalReason, WishState } from '../../replica/raft-group/client.ts';
import { releaseKeyOf } from '../../replica/raft-group/person-keys.ts';
import {
  deviceOf,
  earlier,
  ownersOf,
  poolResolver,
  readShownSlots,
  readSlots,
  type SheetSlot,
  type BookingRequest,
} from './booking-sheet.ts';
import { confirmRequest, markWithdrawn } from './sheet-edits.ts';
import { DateClaims } from './date-claims.ts';
import type { DeciderDuty, Duty } from './decider-duty.ts';
import { judge, limitOf, type SheetFacts, type SlotFacts, type Verdict } from './sheet-rules.ts';
import { isOnline, type Asker, type SheetValues, type Timers } from './submitter-ports.ts';
import { bookWithinPlaces } from './fewer-places.ts';
import { hasOfflineSignUp, mayHoldTickets } from './held-tickets.ts';
import { SeenConfirmations } from './seen-confirmations.ts';
import { jointBookings, nextStep } from './together.ts';
import { RequestIndex } from './request-index.ts';
import { planSubmissions, type OpenRequest, type Supply } from './request-planner.ts';
import { isPromoted, isWaiting, moveUp, readWaiters, type Waiter } from './waiting-list.ts';

/** After a submission that was refused or got no answer. */
const retryMs = 2000;
/** An author has this long to submit a request. Then any device does. */
const leftToAuthorMs = 5000;
/** An online device has this long to return a ticket. It may never do so: a copied store forgets its tickets. */
const returnWithinMs = 10_000;

type Edit = (document: Document) => void;

export class SheetSubmitter {
  readonly values: SheetValues;
  readonly index: RequestIndex;
  readonly claims: DateClaims;
  readonly seen: SeenConfirmations;
  readonly close: () => void;
  readonly #documentId: DocumentId;
  readonly #asker: Asker;
  readonly #timers: Timers;
  readonly #wake: (afterMs: number) => void;
  #slots = new Map<string, SheetSlot>();
  /** The slots that people see. */
  #shown: readonly SheetSlot[] = [];
  /** The slot that people see for a request, which may be a seat of one of `#slots`. Undefined if it is deleted. */
  #shownSlotOf: (request: BookingRequest) => SheetSlot | undefined = () => undefined;
  /** Every request that may need work. One leaves when it needs none, and returns when it or a slot changes. */
  readonly #open = new Map<string, BookingRequest>();
  /** The joint bookings that have not ended. */
  #joint: readonly (readonly BookingRequest[])[] = [];
  readonly #attempts = new Map<string, 'in-flight' | 'backing-off'>();
  readonly #deadlinesMs = new Map<string, number>();

  /** `wake` asks for another call of `submit`. */
  constructor(documentId: DocumentId, values: SheetValues, asker: Asker, timers: Timers, wake: () => void) {
    this.values = values;
    this.#documentId = documentId;
    this.#asker = asker;
    this.#timers = timers;
    this.#wake = afterMs => timers.after(afterMs, wake);
    this.index = new RequestIndex(values.document, documentId);
    this.claims = new DateClaims(values.document, documentId, this.#wake);
    this.seen = new SeenConfirmations(asker.deviceId);
    this.close = values.subscribe(wake);
  }

  /** Reads the changes of the sheet. Returns whether its slots may have changed. */
  update(): boolean {
    const { type, requests } = this.index.update();
    if (type === 'reset') {
      const slots = readShownSlots(this.values.document, this.#documentId);
      this.#slots = new Map(slots.map(one => [one.resource, one]));
      const shown = readSlots(this.values.document, this.#documentId, []).slots;
      this.#shown = shown;
      const byResource = new Map(shown.map(one => [one.resource, one]));
      const resolve = poolResolver(shown);
      this.#shownSlotOf = request => byResource.get(resolve(request).resource);
      this.#joint = jointBookings(requests.toSorted(earlier));
      this.#open.clear();
      this.claims.readDates();
    }
    for (const request of requests) this.#open.set(request.name, request);
    this.claims.readRequests(requests);
    this.seen.read(requests);
    return type === 'reset';
  }

  /** Gives free places to those who wait, and takes removed members off the lists (BOOK8, BOOK10). */
  moveUp(client: RaftGroupClient, duty: Duty): void {
    const devicesOf = this.#devicesOf();
    if (devicesOf === undefined || duty === 'leave' || duty === 'starting') return;
    const removed = this.#asker.removed?.() ?? [];
    const steps = moveUp(this.values.document, this.#documentId, client, this.#asker.wallMs?.() ?? 0, {
      isRemoved: device => devicesOf(device).every(one => removed.includes(one)),
      // A booking of an earlier epoch gets its place back first.
      isInFlight: name =>
        this.#attempts.get(name) === 'in-flight' || this.#asker.placeBefore?.(name) !== undefined,
    });
    for (const step of steps) this.values.transact(step);
  }
  #devicesOf(): ((device: DeviceId) => readonly DeviceId[]) | undefined {
    return this.#asker.persons ? this.#asker.persons() : device => [device];
  }

  /**
   * Nothing is submitted without a leader: requests would queue in the order of their arrival. Without `decider`,
   * as in the Lab, every member submits at once.
   */
  submit(client: RaftGroupClient, hasLeader: boolean, duty: Duty, decider: DeciderDuty | undefined): void {
    const { postponed, edits } = this.#advanceJointBookings(client);
    const open = [...this.#open.values()].sort(earlier);
    if (hasLeader) {
      const inherited = open.filter(
        request => this.#inheritedPlace(client, request) !== undefined && this.#canBeBooked(client, request),
      );
      const resources = new Set(inherited.map(({ resource }) => resource));
      this.claims.settle(client, this.#timers.nowMs(), this.#asker.wallMs?.() ?? 0, resources, open);
    }
    const requests: OpenRequest[] = [];
    for (const bookingRequest of open)
      if (this.#needsWork(client, bookingRequest)) {
        const request = postponed.has(bookingRequest.name)
          ? undefined
          : this.#requestOf(client, bookingRequest, duty);
        if (request !== undefined) requests.push(request);
      } else if (hasLeader) this.#open.delete(bookingRequest.name);
    if (hasLeader) {
      // Read before the verdicts, which hold only under a claim that was answered by then.
      const fence = decider?.fence(client);
      const decide = (send: () => void): void => (decider && !fence ? decider.claim(client) : send());
      const verdicts = this.#judge(client, requests, duty);
      const allowed = requests.filter(({ request }) => !verdicts.has(request.name));
      for (const request of planSubmissions(allowed, resource => this.#supplyOf(client, resource)))
        if (isUndecided(request)) decide(() => this.#send(client, request, fence));
        else this.#send(client, request);
      for (const { request, progress } of requests) {
        const verdict = verdicts.get(request.name) ?? 'wait';
        if (verdict !== 'wait' && progress === 'ready')
          decide(() => this.#refuse(client, request, verdict, fence));
      }
      edits.push(...this.claims.corrections(client, open));
    }
    if (edits.length > 0) this.values.transact(document => edits.forEach(edit => edit(document)));
  }

  #judge(client: RaftGroupClient, requests: readonly OpenRequest[], duty: Duty): Map<string, Verdict> {
    const { document } = this.values;
    const undecided = requests.filter(isUndecided);
    if (undecided.length === 0) return new Map();
    const waiters = readWaiters(document, this.#documentId).filter(one => isWaiting(document, one, client));
    const limit = limitOf(document);
    const devicesOf = this.#devicesOf();
    const lacksFacts = (limit > 0 || waiters.length > 0) && devicesOf === undefined;
    if (duty === 'leave' || duty === 'starting' || lacksFacts)
      return new Map(undecided.map(({ request }) => [request.name, 'wait']));
    const slots = new Map<SheetSlot | undefined, SlotFacts>();
    const facts: SheetFacts = {
      limit,
      slotOf: request => {
        const slot = this.#shownSlotOf(request);
        const known = slots.get(slot) ?? this.#factsOf(client, slot, waiters);
        slots.set(slot, known);
        return known;
      },
      isPromoted: ({ name }) => isPromoted(document, name),
      personOf: device => devicesOf?.(device)[0] ?? device,
      standing: () =>
        [...this.index.requests.values()].filter(
          request =>
            !request.isWithdrawn &&
            ('place' in (client.decisionOf(request.name) ?? {}) ||
              this.#inheritedPlace(client, request) !== undefined),
        ),
      unseen: () => this.#unseenOwners(client),
    };
    return judge(requests, facts);
  }
  /** Such a booking cannot be told from a held ticket, so slots that may have those are left out. */
  #unseenOwners(client: RaftGroupClient): DeviceId[] {
    const mayHold = mayHoldTickets(this.values.document);
    return this.#shown
      .filter(slot => this.#isComing(slot) && !(mayHold && slot.kind === 'tickets'))
      .flatMap(slot => [...ownersOf(client, slot).values()])
      .flatMap(name => (this.index.requests.has(name) ? [] : (deviceOf(name) ?? [])));
  }
  #isComing({ when }: SheetSlot): boolean {
    return (when?.endMs ?? Infinity) > (this.#asker.wallMs?.() ?? 0);
  }
  #factsOf(client: RaftGroupClient, slot: SheetSlot | undefined, waiters: readonly Waiter[]): SlotFacts {
    const { resource = '', places = 0, kind, pool } = slot ?? {};
    const owners = [...(slot ? ownersOf(client, slot).values() : [])];
    const isComing = slot !== undefined && this.#isComing(slot);
    return {
      key: resource,
      // A request for a pooled slot names the pool's seat.
      places: slot === undefined || pool ? Infinity : places,
      free: Math.max(0, places - owners.length),
      held: kind === 'tickets' ? owners.filter(name => !this.index.requests.has(name)).length : 0,
      isReduced: slot !== undefined && client.offered(resource) > places,
      isComing,
      firstWaiter: isComing ? waiters.find(one => one.resource === resource) : undefined,
    };
  }
  #refuse(
    client: RaftGroupClient,
    { name, resource }: BookingRequest,
    reason: RefusalReason,
    fence: Fence | undefined,
  ): void {
    this.#attempts.set(name, 'in-flight');
    client.refuse(name, resource, reason, fence, answer =>
      answer.ok && answer.value.type !== 'refused' ? void this.#attempts.delete(name) : this.#backOff(name),
    );
  }

  /** Whether only a change of the sheet or of the Raft group can get this open request any further. */
  isBlocked(client: RaftGroupClient, stored: BookingRequest): boolean {
    if (!this.#needsWork(client, stored)) return true;
    if (client.decisionOf(stored.name) !== undefined) return false;
    if (isHold(stored) && !isOnline(this.#asker, stored.deviceId)) return true;
    const request = this.claims.route(stored) ?? stored;
    if (!this.#canBeDecided(client, request)) return true;
    if (request.place !== 0 || !request.waitsForTickets) return false;
    // It waits while the only places left are tickets that devices hold (BOOK4).
    const { free, held, isReturning } = this.#supplyOf(client, request.resource);
    return free === 0 && held > 0 && !isReturning;
  }

  #needsWork(client: RaftGroupClient, request: BookingRequest): boolean {
    return (
      needsDecision(request, client.decisionOf(request.name)) ||
      unrecordedRelease(client, request) !== undefined
    );
  }

  /** Undefined if it cannot be submitted as the sheet is now. */
  #requestOf(client: RaftGroupClient, stored: BookingRequest, duty: Duty): OpenRequest | undefined {
    const isDecider = duty === 'decide' || duty === 'starting';
    // A hold is of use only while its author is there to confirm it.
    const isAuthorThere = isDecider
      ? isOnline(this.#asker, stored.deviceId)
      : stored.deviceId === this.#asker.deviceId;
    if (isHold(stored) && !isAuthorThere) return undefined;
    const state = client.decisionOf(stored.name);
    const place = this.#inheritedPlace(client, stored);
    const isInherited = place !== undefined;
    const request = state === undefined && !isInherited ? this.claims.route(stored) : stored;
    if (request === undefined) return undefined;
    if (state === undefined && (request.isWithdrawn || !this.#canBeDecided(client, request)))
      return undefined;
    if (isInherited && !this.#canBeBooked(client, request)) return undefined;
    const progress =
      this.#attempts.get(request.name) ??
      (!isInherited && !isDecider && this.#isLeftToAuthor(request) ? 'left-to-author' : 'ready');
    return { request: isInherited ? { ...request, place } : request, state, isInherited, progress };
  }
  #inheritedPlace(client: RaftGroupClient, { name, isWithdrawn }: BookingRequest): number | undefined {
    return isWithdrawn || client.decisionOf(name) !== undefined ? undefined : this.#asker.placeBefore?.(name);
  }
  #canBeBooked(client: RaftGroupClient, { place, resource }: BookingRequest): boolean {
    return place <= (this.#slots.get(resource)?.places ?? -1) && client.hasRoom(resource);
  }
  /** Also one for a seat that its slot no longer has, which is refused. */
  #canBeDecided(client: RaftGroupClient, request: BookingRequest): boolean {
    const hasSeats = this.#shownSlotOf(request)?.kind === 'seats';
    return this.#canBeBooked(client, hasSeats ? { ...request, place: 0 } : request);
  }
  #isLeftToAuthor({ name, deviceId, enteredBy, isWanted, isWithdrawn }: BookingRequest): boolean {
    if ([deviceId, enteredBy].includes(this.#asker.deviceId) || isGuestId(deviceId)) return false;
    return this.#isWithin([name, isWanted, isWithdrawn].join(), leftToAuthorMs);
  }
  /** True until `ms` after the first call with this key. */
  #isWithin(key: string, ms: number): boolean {
    const nowMs = this.#timers.nowMs();
    const deadlineMs = this.#deadlinesMs.get(key);
    if (deadlineMs !== undefined) return nowMs < deadlineMs;
    this.#deadlinesMs.set(key, nowMs + ms);
    this.#wake(ms);
    return true;
  }

  #supplyOf(client: RaftGroupClient, resource: string): Supply {
    const { places = 0, kind } = this.#slots.get(resource) ?? {};
    const owners = client.owners(resource);
    const free = Math.max(0, places - owners.size);
    const devices = client.devices();
    const held =
      kind === 'tickets' ? [...owners.values()].filter(name => !this.index.requests.has(name)) : [];
    // Devices return their tickets when fewer places are free than there are devices (AGREE21).
    const due = free < devices && hasOfflineSignUp(this.values.document) ? held : [];
    const returning = due.filter(
      name => isOnline(this.#asker, deviceOf(name)) && this.#isWithin(name, returnWithinMs),
    );
    const isOffered = client.offered(resource) === places;
    return { free, isOffered, held: held.length, isReturning: returning.length > 0, devices };
  }

  /**
   * A joint booking is several requests, its parts, that succeed or fail together. Returns the parts that
   * must not be submitted now, and the edits of the sheet (together.ts).
   */
  #advanceJointBookings(client: RaftGroupClient): { postponed: Set<string>; edits: Edit[] } {
    const postponed = new Set<string>();
    const edits: Edit[] = [];
    this.#joint = this.#joint.filter(parts => {
      const step = nextStep(
        parts,
        name => client.decisionOf(name),
        request => this.#canBeBooked(client, request),
      );
      if (step.type === 'hold')
        for (const { name } of parts) if (name !== step.next.name) postponed.add(name);
      if (!('parts' in step)) return step.type !== 'ended';
      const isOwn = parts.every(({ deviceId }) => deviceId === this.#asker.deviceId);
      // Only its author commits to it. Anybody frees the places of one that has failed.
      const mayEdit =
        isOwn || (step.type === 'withdraw' && !this.#isLeftToAuthor(step.parts[0] as BookingRequest));
      for (const { name } of step.parts) {
        postponed.add(name);
        if (mayEdit)
          edits.push(document => (step.type === 'want' ? confirmRequest : markWithdrawn)(document, name));
      }
      return true;
    });
    return { postponed, edits };
  }

  #send(client: RaftGroupClient, { request, state }: OpenRequest, fence?: Fence): void {
    const { name, resource, place } = request;
    const answered = ({ ok }: { readonly ok: boolean }): void =>
      ok ? void this.#attempts.delete(name) : this.#backOff(name);
    this.#attempts.set(name, 'in-flight');
    // This goes first, so that no booking is cancelled without a record of who released it.
    const release = unrecordedRelease(client, request);
    if (release !== undefined) client.put(releaseKeyOf(name), release, answered);
    if (request.isWithdrawn) client.cancel(name, answered);
    else if (state !== undefined) client.confirm(name, answered);
    else {
      const places = Math.max(place, this.#slots.get(resource)?.places ?? 0);
      const ttlMs = request.isHeld && !request.isWanted ? this.#asker.holdMs : undefined;
      const supply = place === 0 && request.waitsForTickets ? this.#supplyOf(client, resource) : undefined;
      const ifFull =
        supply !== undefined && supply.held > 0 && supply.free < supply.devices ? 'wait' : 'refuse';
      bookWithinPlaces(client, ifFull, name, { resource, places, place, ttlMs, fence }, answer =>
        answered({ ok: answer.ok && answer.value.type !== 'refused' }),
      );
    }
  }
  #backOff(name: string): void {
    this.#attempts.set(name, 'backing-off');
    this.#timers.after(retryMs, () => {
      this.#attempts.delete(name);
      this.#wake(0);
    });
  }
}

/** Neither this epoch nor an earlier one has decided it. */
const isUndecided = ({ state, isInherited }: OpenRequest): boolean => state === undefined && !isInherited;

const isHold = ({ isHeld, isWanted, isWithdrawn }: BookingRequest): boolean =>
  isHeld && !isWanted && !isWithdrawn;

/** The signed statement of who released it for its author, if the Raft group lacks that. */
function unrecordedRelease(
  client: RaftGroupClient,
  { name, release }: BookingRequest,
): Uint8Array | undefined {
  if (release === undefined || client.decisionOf(name) === undefined) return undefined;
  return client.peek(releaseKeyOf(name)) === undefined ? release : undefined;
}

export function needsDecision(
  { isWithdrawn, isHeld, isWanted }: BookingRequest,
  state: WishState | undefined,
): boolean {
  // Even a withdrawn request may have been submitted, and must then be cancelled.
  if (state === undefined) return true;
  if (isWithdrawn) return state.type === 'confirmed' || state.type === 'reserved';
  // An expired hold stays expired: its place may have another owner by now.
  return state.type === 'reserved' && (isWanted || !isHeld);
}
