/**
 * The sheet's rules, which the Raft group does not know: the number of places, the order of a waiting list, and the
 * limit per person (BOOK8, BOOK9). The decider checks each undecided request against them before it is submitted. It is pure.
 */
import type { DeviceId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { RefusalReason } from '../../replica/raft-group/client.ts';
import type { BookingRequest } from './booking-sheet.ts';
import type { OpenRequest } from './request-planner.ts';
import type { Waiter } from './waiting-list.ts';

/** Bookings per person on this sheet; 0: no limit. */
export function limitOf(document: Document): number {
  const limit = document.root.get('limit');
  return typeof limit === 'number' && Number.isInteger(limit) && limit > 0 ? limit : 0;
}

/** A request without a verdict may be submitted. `wait`: it depends on a decision that is under way. */
export type Verdict = 'wait' | RefusalReason;

export interface SlotFacts {
  /** The same for all requests for one slot. */
  readonly key: string;
  readonly places: number;
  readonly free: number;
  /** Tickets that devices have booked ahead. They are not free, but may come back. */
  readonly held: number;
  /** The Raft group has more places than the sheet, and would give them away. */
  readonly isReduced: boolean;
  readonly isComing: boolean;
  /** The first on its waiting list. */
  readonly firstWaiter: Pick<Waiter, 'after'> | undefined;
}

export interface SheetFacts {
  readonly limit: number;
  readonly slotOf: (request: BookingRequest) => SlotFacts;
  readonly isPromoted: (request: BookingRequest) => boolean;
  readonly personOf: (device: DeviceId) => DeviceId;
  /** The requests that have a place, or had one in an earlier epoch, and are not withdrawn. */
  readonly standing: () => Iterable<BookingRequest>;
  /** The author of each booking of a coming slot whose request the sheet lacks: an earlier decider had it. */
  readonly unseen: () => Iterable<DeviceId>;
}

/** `open`: the earliest first. Returns the verdicts by request id. */
export function judge(open: readonly OpenRequest[], facts: SheetFacts): Map<string, Verdict> {
  const verdicts = new Map<string, Verdict>();
  const keysOf = (some: readonly OpenRequest[]) =>
    new Set(some.map(({ request }) => facts.slotOf(request).key));
  // What was once confirmed is not judged again.
  const undecided = open.filter(
    ({ state, isInherited, request }) =>
      state === undefined && !isInherited && request.seenPlace === undefined,
  );
  const inFlight = undecided.filter(({ progress }) => progress === 'in-flight');
  const others = undecided.filter(({ progress }) => progress !== 'in-flight');
  const beingFreed = keysOf(open.filter(({ request }) => request.isWithdrawn));
  const promoting = keysOf(undecided.filter(({ request }) => facts.isPromoted(request)));
  const busy = keysOf(inFlight);

  const byPlaces = (request: BookingRequest): Verdict | undefined => {
    const { key, places, free, held, isReduced, firstWaiter } = facts.slotOf(request);
    if (request.place > places) return 'places';
    const isBehindList =
      !facts.isPromoted(request) &&
      (firstWaiter ? !firstWaiter.after.includes(request.name) : promoting.has(key));
    if (!isBehindList && !isReduced) return undefined;
    // Submitted, it could get a place that is freed meanwhile, or that the sheet no longer has.
    if (free === 0) return beingFreed.has(key) || (held > 0 && request.waitsForTickets) ? 'wait' : 'taken';
    return isBehindList || busy.has(key) ? 'wait' : undefined;
  };

  const counts = new Map<DeviceId, { booked: number; asked: number }>();
  const countFor = (device: DeviceId) => {
    const person = facts.personOf(device);
    const count = counts.get(person) ?? { booked: 0, asked: 0 };
    counts.set(person, count);
    return count;
  };
  const countOf = (request: BookingRequest) =>
    facts.limit > 0 && facts.slotOf(request).isComing ? countFor(request.deviceId) : undefined;
  if (facts.limit > 0 && others.length > 0) {
    for (const request of facts.standing()) {
      const count = countOf(request);
      if (count) count.booked++;
    }
    // They may have been withdrawn, so they make a request wait, and refuse none.
    for (const device of facts.unseen()) countFor(device).asked++;
  }
  const submit = (request: BookingRequest): void => {
    const count = countOf(request);
    if (count) count.asked++;
    busy.add(facts.slotOf(request).key);
  };
  const byLimit = (request: BookingRequest): Verdict | undefined => {
    const count = countOf(request);
    if (request.enteredBy !== undefined) return undefined;
    if (count === undefined || count.booked + count.asked < facts.limit) return undefined;
    // One of their earlier requests may yet be taken, and leave room for this one.
    return count.booked >= facts.limit ? 'limit' : 'wait';
  };

  for (const { request } of inFlight) submit(request);
  for (const { request } of others) {
    const verdict = byPlaces(request) ?? byLimit(request);
    if (verdict === undefined) submit(request);
    else verdicts.set(request.name, verdict);
  }
  return verdicts;
}
