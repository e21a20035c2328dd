/**
 * The view model of one slot of a booking sheet: who has its places, and the outcomes of this person's
 * booking requests. The Raft group (`group`) decides requests. Throughout, `name` is a request's id, and
 * `who` a person's name.
 *
 * "Held" has two meanings. A **hold** (`isHeld`, `heldUntilMs`) is a reservation that expires unless its
 * author asks to confirm it (`isWanted`). A **held ticket** (`held`, `kept`, `holders`) is a place that a
 * device has booked ahead, so that it can sign someone up while offline.
 */
import type { DeviceId } from '../../../base/ids.ts';
import { forecastOf, undecided } from '../../../services/bookings/forecast.ts';
import type { RaftGroupView } from '../../../replica/raft-group/view.ts';
import type { RaftGroupSession } from '../../session/raft-group-session.ts';
import { requestStrings, type Awaited, type RequestStrings } from '../../../ui/booking-strings.ts';
import {
  confirmedOf,
  deviceOf,
  earlier,
  ownersOf,
  shownState,
  type SheetSlot,
  type BookingSheet,
  type BookingRequest,
} from '../../../services/bookings/booking-sheet.ts';
import { whenOf, formatDate } from '../../../ui/format.ts';
import { labelOf } from './selection.ts';
import { isOpen } from '../../../workspace/model/sheet.ts';
import { overlapsAmong } from '../../../base/time-span.ts';
import { strings } from './strings.ts';

/** Who has a place. */
export interface Owner {
  /** The id of the request that has it. */
  readonly name: string;
  readonly place: number;
  /** Undefined: the sheet does not say. */
  readonly who: string | undefined;
  readonly colour: number;
  readonly isMine: boolean;
  readonly isHeld: boolean;
  /** This device may release it, although it is another person's. */
  readonly isReleasable: boolean;
}
export interface OwnRequest extends RequestStrings {
  readonly name: string;
  readonly place: number;
  /** The other places of its joint booking (several places, all or none), as people call them. */
  readonly together: readonly string[];
  readonly forecast?: ReturnType<typeof forecastOf>;
}
export interface SlotState {
  readonly slot: SheetSlot;
  /**
   * False if the Raft group has reached its limit of resources without this slot, so no request for it can be
   * decided.
   */
  readonly hasRoom: boolean;
  readonly owners: readonly Owner[];
  /** How many tickets other devices hold. */
  readonly kept: number;
  /** The request ids of the tickets that any device holds. */
  readonly held: readonly string[];
  /** Places that this device has asked for. */
  readonly asked: readonly number[];
  readonly requests: readonly OwnRequest[];
  /** Who has released what, then others' undecided requests, earliest first. */
  readonly others: readonly OtherLine[];
}
interface OtherLine {
  readonly text: string;
  /** The id of the request, if the line is about one that is undecided. */
  readonly name?: string;
}

/** A request that is decided this quickly need not be shown as pending first. */
const atOnceMs = 3000;
/** Two hundred people may want a ticket; only this many are named. */
const othersShown = 4;

const timeOf = (wallMs: number): string => formatDate(wallMs, { timeStyle: 'medium' });

/** A sheet's booking requests, indexed by id and by slot. */
export class SheetRequests {
  /** This device, then others of the same person's. */
  readonly #ours: readonly DeviceId[];
  /** The earliest first. */
  readonly #named = new Map<string, BookingRequest>();
  /** By slot, earliest first. */
  readonly #of = new Map<string, BookingRequest[]>();
  readonly #slots: ReadonlyMap<string, SheetSlot>;
  /** By resource. */
  readonly #overlapping = new Map<string, SheetSlot[]>();

  constructor({ requests, slots, deleted }: BookingSheet, ours: readonly DeviceId[] = []) {
    this.#slots = new Map([...slots, ...deleted].map(one => [one.resource, one]));
    this.#ours = ours;
    for (const [a, b] of overlapsAmong(slots, ({ when }) => when)) {
      this.#overlapping.set(a.resource, [...this.overlapping(a), b]);
      this.#overlapping.set(b.resource, [...this.overlapping(b), a]);
    }
    for (const request of requests.toSorted(earlier)) {
      this.#named.set(request.name, request);
      const alike = this.#of.get(request.resource);
      if (alike === undefined) this.#of.set(request.resource, [request]);
      else alike.push(request);
    }
  }

  for({ resource }: SheetSlot): readonly BookingRequest[] {
    return this.#of.get(resource) ?? [];
  }
  isMine(name: string): boolean {
    return this.#isOurs(this.#named.get(name)?.deviceId);
  }
  #isOurs(device: DeviceId | undefined): boolean {
    return device !== undefined && this.#ours.includes(device);
  }
  /** Its author has dismissed its outcome. */
  isPutAway(name: string): boolean {
    return this.#named.get(name)?.isPutAway === true;
  }
  /** Who made this request, by the name they gave. */
  whoOf(name: string): string | undefined {
    return this.#named.get(name)?.who;
  }

  /** The slot's confirmed requests and their places. */
  confirmedOf(slot: SheetSlot, group: RaftGroupSession | undefined): ReadonlyMap<number, string> {
    return confirmedOf(group, slot, name => this.#named.get(name));
  }

  /** Who has booked a duplicate of it (the same slot, added concurrently), if it is booked too. */
  clashesWith(slot: SheetSlot, group: RaftGroupSession): readonly string[] {
    if (slot.rivals === undefined || this.confirmedOf(slot, group).size === 0) return [];
    return slot.rivals
      .flatMap(resource => this.#slots.get(resource) ?? [])
      .flatMap(duplicate =>
        [...this.confirmedOf(duplicate, group).values()].flatMap(name => this.whoOf(name) ?? []),
      );
  }

  /**
   * The slots of the same name whose time overlaps. The Raft group decides each separately, so all can be
   * confirmed.
   */
  overlapping({ resource }: SheetSlot): readonly SheetSlot[] {
    return this.#overlapping.get(resource) ?? [];
  }

  stateOf(
    slot: SheetSlot,
    group: RaftGroupSession | undefined,
    view: RaftGroupView | undefined,
    awaited: Awaited,
    holdersOf: (tickets: readonly string[]) => string,
  ): SlotState {
    const held: string[] = [];
    const owners = [...ownersOf(group, slot)].flatMap(([place, name]): Owner[] => {
      const request = this.#named.get(name);
      if (request === undefined && slot.kind === 'tickets') {
        // No request has this id, so it is a held ticket. Only Raft members count those: the others rely on
        // the leader's record of decisions, which also lists tickets of devices that may be lost.
        if (view?.state === 'member') held.push(name);
        return [];
      }
      const decided = shownState(group, request ?? { name, parts: [] });
      const isMine = this.#isOurs(request?.deviceId);
      // It is ours once this device has stored it, and only until the hold expires, even if nobody is online
      // to end it.
      if (isMine && (decided === undefined || isOver(name, group, view))) return [];
      const isHeld = decided?.type === 'reserved';
      const isReleasable = group?.canRelease(request?.deviceId) === true;
      return [{ name, place, who: request?.who, colour: request?.colour ?? 1, isMine, isHeld, isReleasable }];
    });
    // A pool is one resource whose seats stand for many dated slots. An older version may have asked for any
    // of its seats, and got this slot's.
    const strays = slot.pool ? owners.flatMap(({ name }) => this.#named.get(name) ?? []) : [];
    const all = [...new Set([...this.for(slot), ...strays])];
    const own = all.filter(({ deviceId }) => this.#isOurs(deviceId));
    const hasRoom = group?.hasRoom((slot.pool ?? slot).resource) ?? true;
    const kept = held.filter(name => deviceOf(name) !== this.#ours[0]).length;
    const holders =
      held.length > 0 && owners.length + held.length >= slot.places ? holdersOf(held) : undefined;
    return {
      slot,
      hasRoom,
      owners,
      kept,
      held,
      asked: own
        .filter(request => isOpen(request, group) && !isOver(request.name, group, view))
        .map(({ place }) => place),
      // A refusal is out of date once the person has got the place after all, as from the waiting list.
      requests: own
        .filter(
          ({ name, place }) =>
            group?.decisionOf(name)?.type !== 'taken' ||
            !owners.some(
              one =>
                one.isMine &&
                (one.place === place ||
                  ((this.#named.get(one.name)?.wallMs ?? 0) > (this.#named.get(name)?.wallMs ?? 0) &&
                    place === 0)),
            ),
        )
        .flatMap(request => this.#describe(request, group, view, awaited, holders)),
      others: [
        ...(group?.tracesOf(all) ?? []).map(text => ({ text })),
        ...this.#othersOf(all, slot, group, view),
      ],
    };
  }

  /** Adds to each of this person's undecided requests whether it is first in line (BOOK5). */
  withForecasts(slotState: SlotState, group: RaftGroupSession, waiters: number): SlotState {
    if (slotState.requests.length === 0 || !slotState.hasRoom) return slotState;
    const queue = undecided(this.for(slotState.slot), group);
    const requests = slotState.requests.map(own => {
      const request = this.#named.get(own.name);
      return { ...own, forecast: request && forecastOf(queue, request, slotState.slot, group, waiters) };
    });
    return { ...slotState, requests };
  }

  #othersOf(
    all: readonly BookingRequest[],
    { kind }: SheetSlot,
    group: RaftGroupSession | undefined,
    view: RaftGroupView | undefined,
  ): readonly OtherLine[] {
    const nowMs = Date.now();
    const firstOf = new Map<number, BookingRequest>();
    const lines: OtherLine[] = [];
    for (const request of all) {
      const { name, place, who, wallMs, deviceId } = request;
      const isAsked = !request.isHeld || request.isWanted;
      if (!isAsked || request.isWithdrawn || request.isPutAway || group?.decisionOf(name) !== undefined)
        continue;
      if (!firstOf.has(place)) firstOf.set(place, request);
      const isJustNow = view?.decides === true && Math.abs(nowMs - (wallMs ?? 0)) < atOnceMs;
      if (this.#isOurs(deviceId) || isJustNow) continue;
      const seat = kind === 'seats' && place > 0 ? `${strings.seat(place)}: ` : '';
      const when = wallMs === undefined ? undefined : whenOf(wallMs, nowMs);
      lines.push({ name, text: seat + strings.asked(who, firstOf.get(place) === request, when) });
    }
    const more = lines.length - othersShown;
    return more > 1 ? [...lines.slice(0, othersShown), { text: strings.moreAsked(more) }] : lines;
  }

  /** Omits requests that are over. */
  #describe(
    request: BookingRequest,
    group: RaftGroupSession | undefined,
    view: RaftGroupView | undefined,
    awaited: Awaited,
    holders: string | undefined,
  ): OwnRequest[] {
    const { name, place, resource } = request;
    const decided = shownState(group, request);
    const has = decided?.type === 'confirmed' || decided?.type === 'reserved';
    if ((request.isPutAway || request.isWithdrawn) && !has) return [];
    const requested: Pick<SheetSlot, 'resource' | 'pool'> = this.#slots.get(resource) ?? { resource };
    const owner = this.#named.get(ownersOf(group, requested).get(place) ?? '');
    const heldUntilMs = group?.heldUntilMs(name);
    const isGone = !request.isWanted && isOver(name, group, view);
    const together = request.parts.flatMap(part => {
      const other = part === name ? undefined : this.#named.get(part);
      const slot = this.#slots.get(other?.resource ?? '');
      return other && slot ? [labelOf({ slot, place: other.place })] : [];
    });
    // The holds of a joint booking are confirmed automatically, so they show as ordinary requests.
    const asked = request.parts.length > 0 ? { ...request, isWanted: true } : request;
    const status = requestStrings(asked, isGone ? { type: 'expired' } : decided, view, {
      awaited,
      holders,
      isNumbered: this.#slots.get(resource)?.kind === 'seats',
      agreed: group?.agreed(name) ?? 0,
      owner: owner === undefined || owner.name === name ? undefined : owner.who,
      hasRoom: group?.hasRoom((requested.pool ?? requested).resource) ?? true,
      heldUntil: heldUntilMs === undefined ? '' : timeOf(heldUntilMs),
    });
    return [{ name, place, together, ...status }];
  }
}

/** The hold has expired by the wall clock, but the device that would end it is offline. */
function isOver(name: string, group: RaftGroupSession | undefined, view: RaftGroupView | undefined): boolean {
  return (
    view?.decides !== true &&
    group?.decisionOf(name)?.type === 'reserved' &&
    (group.heldUntilMs(name) ?? Infinity) < Date.now()
  );
}
