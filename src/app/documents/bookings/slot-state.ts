/** One thing that can be booked: whose its places are, and what became of our wishes. */
import type { DeviceId } from '../../../base/ids.ts';
import { forecastOf, undecided } from '../../../services/bookings/forecast.ts';
import type { GroupView } from '../../../replica/raft-group/view.ts';
import type { GroupSession } from '../../session/raft-group-session.ts';
import { wishWords, type Awaited, type WishWords } from '../../../ui/booking-strings.ts';
import {
  confirmedOf,
  deviceOf,
  earlier,
  ownersOf,
  shownState,
  type Bookable,
  type BookingSheet,
  type Wish,
} from '../../../services/bookings/booking-sheet.ts';
import { whenOf, formatDate } from '../../../ui/format.ts';
import { labelOf } from './selection.ts';
import { isOpen } from '../../../workspace/model/sheet.ts';
import { overlapsAmong } from '../../../base/time-span.ts';
import { words } from './strings.ts';

/** Whose a place is. */
export interface Owner {
  /** Of the wish that has it. */
  readonly name: string;
  readonly place: number;
  /** Undefined: the sheet does not say. */
  readonly who: string | undefined;
  readonly colour: number;
  readonly isMine: boolean;
  readonly isHeld: boolean;
  /** This device may give it up, though it is another person's. */
  readonly isReleasable: boolean;
}
export interface OwnWish extends WishWords {
  readonly name: string;
  readonly place: number;
  /** The other places of its joint booking, as people call them. */
  readonly together: readonly string[];
  readonly forecast?: ReturnType<typeof forecastOf>;
}
export interface Line {
  readonly bookable: Bookable;
  /** The space keeps bookings of it, or can. */
  readonly hasRoom: boolean;
  readonly owners: readonly Owner[];
  /** Tickets that other devices have in hand. */
  readonly kept: number;
  /** The names of the tickets that any device has in hand. */
  readonly held: readonly string[];
  /** Places that this device has asked for. */
  readonly asked: readonly number[];
  readonly wishes: readonly OwnWish[];
  /** Who has released what, then what others wish and nobody has decided, the earliest first. */
  readonly others: readonly string[];
}

/** What is decided at once need not be shown as a wish before. */
const atOnceMs = 3000;
/** Of two hundred who want a ticket. */
const othersShown = 4;

const timeOf = (wallMs: number): string => formatDate(wallMs, { timeStyle: 'medium' });

/** The wishes of a sheet, found by their names and by what they are for. */
export class Wishes {
  /** This device, then others of the same person's. */
  readonly #ours: readonly DeviceId[];
  /** The earliest first. */
  readonly #named = new Map<string, Wish>();
  /** By what they are for, the earliest first. */
  readonly #of = new Map<string, Wish[]>();
  readonly #bookables: ReadonlyMap<string, Bookable>;
  /** By resource. */
  readonly #overlapping = new Map<string, Bookable[]>();

  constructor({ wishes, bookables, deleted }: BookingSheet, ours: readonly DeviceId[] = []) {
    this.#bookables = new Map([...bookables, ...deleted].map(one => [one.resource, one]));
    this.#ours = ours;
    for (const [a, b] of overlapsAmong(bookables, ({ when }) => when)) {
      this.#overlapping.set(a.resource, [...this.overlapping(a), b]);
      this.#overlapping.set(b.resource, [...this.overlapping(b), a]);
    }
    for (const wish of wishes.toSorted(earlier)) {
      this.#named.set(wish.name, wish);
      const alike = this.#of.get(wish.resource);
      if (alike === undefined) this.#of.set(wish.resource, [wish]);
      else alike.push(wish);
    }
  }

  for({ resource }: Bookable): readonly Wish[] {
    return this.#of.get(resource) ?? [];
  }
  isMine(name: string): boolean {
    return this.#isOurs(this.#named.get(name)?.deviceId);
  }
  #isOurs(device: DeviceId | undefined): boolean {
    return device !== undefined && this.#ours.includes(device);
  }
  /** Its author has seen what became of it. */
  isPutAway(name: string): boolean {
    return this.#named.get(name)?.isPutAway === true;
  }
  /** Who has wished this, as they called themselves. */
  whoOf(name: string): string | undefined {
    return this.#named.get(name)?.who;
  }

  /** Which of them have which place for good. */
  confirmedOf(bookable: Bookable, group: GroupSession | undefined): ReadonlyMap<number, string> {
    return confirmedOf(group, bookable, name => this.#named.get(name));
  }

  /** Who has booked a duplicate of it, if it is booked too. */
  clashesWith(bookable: Bookable, group: GroupSession): readonly string[] {
    if (bookable.rivals === undefined || this.confirmedOf(bookable, group).size === 0) return [];
    return bookable.rivals
      .flatMap(resource => this.#bookables.get(resource) ?? [])
      .flatMap(duplicate =>
        [...this.confirmedOf(duplicate, group).values()].flatMap(name => this.whoOf(name) ?? []),
      );
  }

  /** The slots of the same name whose time overlaps. The group decides each by itself, so all can be confirmed. */
  overlapping({ resource }: Bookable): readonly Bookable[] {
    return this.#overlapping.get(resource) ?? [];
  }

  /** Since when someone waits for an answer. */
  waitingSinceMs(group: GroupSession | undefined): number | undefined {
    for (const wish of this.#named.values())
      if (wish.wallMs !== undefined && !wish.isWithdrawn && group?.wish(wish.name) === undefined)
        return wish.wallMs;
    return undefined;
  }

  lineOf(
    bookable: Bookable,
    group: GroupSession | undefined,
    view: GroupView | undefined,
    awaited: Awaited,
    holdersOf: (tickets: readonly string[]) => string,
  ): Line {
    const held: string[] = [];
    const owners = [...ownersOf(group, bookable)].flatMap(([place, name]): Owner[] => {
      const wish = this.#named.get(name);
      if (wish === undefined && bookable.kind === 'tickets') {
        // The record also lists tickets in the hands of devices that may be lost.
        if (view?.state === 'member') held.push(name);
        return [];
      }
      const decided = shownState(group, wish ?? { name, parts: [] });
      const isMine = this.#isOurs(wish?.deviceId);
      // Ours when this disk has it, and no longer than a hold lasts, though nobody is there to end
      // it.
      if (isMine && (decided === undefined || isOver(name, group, view))) return [];
      const isHeld = decided?.type === 'reserved';
      const isReleasable = group?.canRelease(wish?.deviceId) === true;
      return [{ name, place, who: wish?.who, colour: wish?.colour ?? 1, isMine, isHeld, isReleasable }];
    });
    // An older version may have asked for any seat of a pool, and got this one.
    const strays = bookable.pool ? owners.flatMap(({ name }) => this.#named.get(name) ?? []) : [];
    const all = [...new Set([...this.for(bookable), ...strays])];
    const own = all.filter(({ deviceId }) => this.#isOurs(deviceId));
    const hasRoom = group?.hasRoom((bookable.pool ?? bookable).resource) ?? true;
    const kept = held.filter(name => deviceOf(name) !== this.#ours[0]).length;
    const holders =
      held.length > 0 && owners.length + held.length >= bookable.places ? holdersOf(held) : undefined;
    return {
      bookable,
      hasRoom,
      owners,
      kept,
      held,
      asked: own
        .filter(wish => isOpen(wish, group) && !isOver(wish.name, group, view))
        .map(({ place }) => place),
      // A refusal is out of date once the person has moved up.
      wishes: own
        .filter(
          ({ name, place }) =>
            group?.wish(name)?.type !== 'taken' ||
            !owners.some(
              one =>
                one.isMine &&
                (one.place === place ||
                  ((this.#named.get(one.name)?.wallMs ?? 0) > (this.#named.get(name)?.wallMs ?? 0) &&
                    place === 0)),
            ),
        )
        .flatMap(wish => this.#wordsOf(wish, group, view, awaited, holders)),
      others: [...(group?.tracesOf(all) ?? []), ...this.#othersOf(all, bookable, group, view)],
    };
  }

  /** BOOK5. */
  withForecasts(line: Line, group: GroupSession, waiters: number): Line {
    if (line.wishes.length === 0 || !line.hasRoom) return line;
    const queue = undecided(this.for(line.bookable), group);
    const wishes = line.wishes.map(own => {
      const wish = this.#named.get(own.name);
      return { ...own, forecast: wish && forecastOf(queue, wish, line.bookable, group, waiters) };
    });
    return { ...line, wishes };
  }

  #othersOf(
    all: readonly Wish[],
    { kind }: Bookable,
    group: GroupSession | undefined,
    view: GroupView | undefined,
  ): readonly string[] {
    const nowMs = Date.now();
    const firstOf = new Map<number, Wish>();
    const lines: string[] = [];
    for (const wish of all) {
      const { name, place, who, wallMs, deviceId } = wish;
      const isAsked = !wish.isHeld || wish.isWanted;
      if (!isAsked || wish.isWithdrawn || wish.isPutAway || group?.wish(name) !== undefined) continue;
      if (!firstOf.has(place)) firstOf.set(place, wish);
      const isJustNow = view?.decides === true && Math.abs(nowMs - (wallMs ?? 0)) < atOnceMs;
      if (this.#isOurs(deviceId) || isJustNow) continue;
      const seat = kind === 'seats' && place > 0 ? `${words.seat(place)}: ` : '';
      const when = wallMs === undefined ? undefined : whenOf(wallMs, nowMs);
      lines.push(seat + words.asked(who, firstOf.get(place) === wish, when));
    }
    const more = lines.length - othersShown;
    return more > 1 ? [...lines.slice(0, othersShown), words.moreAsked(more)] : lines;
  }

  /** Nothing of what is over. */
  #wordsOf(
    wish: Wish,
    group: GroupSession | undefined,
    view: GroupView | undefined,
    awaited: Awaited,
    holders: string | undefined,
  ): OwnWish[] {
    const { name, place, resource } = wish;
    const decided = shownState(group, wish);
    const has = decided?.type === 'confirmed' || decided?.type === 'reserved';
    if ((wish.isPutAway || wish.isWithdrawn) && !has) return [];
    const wished: Pick<Bookable, 'resource' | 'pool'> = this.#bookables.get(resource) ?? { resource };
    const owner = this.#named.get(ownersOf(group, wished).get(place) ?? '');
    const heldUntilMs = group?.heldUntilMs(name);
    const isGone = !wish.isWanted && isOver(name, group, view);
    const together = wish.parts.flatMap(part => {
      const other = part === name ? undefined : this.#named.get(part);
      const bookable = this.#bookables.get(other?.resource ?? '');
      return other && bookable ? [labelOf({ bookable, place: other.place })] : [];
    });
    // Nobody confirms the hold of a part by hand.
    const asked = wish.parts.length > 0 ? { ...wish, isWanted: true } : wish;
    const status = wishWords(asked, isGone ? { type: 'expired' } : decided, view, {
      awaited,
      holders,
      isNumbered: this.#bookables.get(resource)?.kind === 'seats',
      agreed: group?.agreed(name) ?? 0,
      owner: owner === undefined || owner.name === name ? undefined : owner.who,
      hasRoom: group?.hasRoom((wished.pool ?? wished).resource) ?? true,
      heldUntil: heldUntilMs === undefined ? '' : timeOf(heldUntilMs),
    });
    return [{ name, place, together, ...status }];
  }
}

/** Its time is over by the clock that everybody sees, and the one who ends it is away. */
function isOver(name: string, group: GroupSession | undefined, view: GroupView | undefined): boolean {
  return (
    view?.decides !== true &&
    group?.wish(name)?.type === 'reserved' &&
    (group.heldUntilMs(name) ?? Infinity) < Date.now()
  );
}
