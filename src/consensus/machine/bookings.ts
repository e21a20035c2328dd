/**
 * Bookings: each place of a resource goes to one booking request, and each request is decided once, however
 * often and by whomever it is submitted. A slot is a resource with one place, seats are numbered places, and
 * a ticket is any free place. In public and stored names, `wish` is a request's id.
 *
 * A client session alone is not enough. While its author is offline, perhaps for weeks, a request is stored
 * in a document, and any of the author's replicas may submit it, under sessions that have expired since. So
 * requests are remembered by their own ids, for good. If there is no room for more, new ones are refused; old
 * ones are never forgotten.
 *
 * Reserve, confirm and cancel are try, confirm and cancel (Pardon & Pautasso 2014). Several resources are
 * reserved one by one, and confirmed once all of them are. A client that disappears in between blocks nothing
 * for longer than its reservation lasts.
 */
import type { Reader, Writer } from '../../base/codec.ts';
import {
  counterMax,
  placesMax,
  resourcesMax,
  storeKeyBytesMax,
  bookingRequestsMax,
} from '../../base/limits.ts';
import { done, refused, type Command, type Result, type WishState } from './commands.ts';

interface Resource {
  places: number;
  /** From place to request. */
  readonly owners: Map<number, string>;
  /** All places below are owned. */
  lowestFree: number;
}
/** A place that a request has for good. */
export interface Booked {
  readonly wish: string;
  readonly resource: string;
  readonly place: number;
}
/** The outcome of a request that is not merely reserved. */
export interface Decision {
  readonly wish: string;
  readonly resource: string;
  readonly state: WishState;
}
interface Wish {
  readonly resource: string;
  /** The place that was asked for; 0 is any. */
  readonly place: number;
  readonly state: WishState;
  /** Only a reservation has an end. */
  readonly endsMs: number;
}

const noOwners: ReadonlyMap<number, string> = new Map();

/** A state's number is its index in this list. */
const states = ['reserved', 'confirmed', 'taken', 'cancelled', 'expired', 'refused'] as const;
/** Likewise, after the number of `refused`. */
const reasons = ['limit', 'places'] as const;

export class Bookings {
  readonly #resources = new Map<string, Resource>();
  readonly #wishes = new Map<string, Wish>();
  /** Reserved requests. */
  readonly #reserved = new Set<string>();
  /**
   * The request of each change, in order. It only grows, by at most three entries a request. It is not
   * stored.
   */
  readonly changed: string[] = [];

  get mayExpire(): boolean {
    return this.#reserved.size > 0;
  }
  wish(wish: string): WishState | undefined {
    return this.#wishes.get(wish)?.state;
  }
  /** Booking requests that have a place for a while. */
  reserved(): Iterable<string> {
    return this.#reserved;
  }
  /**
   * When the request loses its place unless it is confirmed, by the machine's time. Undefined if it has no
   * place, or has one for good.
   */
  endsMs(wish: string): number | undefined {
    const known = this.#wishes.get(wish);
    return known?.state.type === 'reserved' ? known.endsMs : undefined;
  }
  owner(resource: string, place: number): string | undefined {
    return this.#resources.get(resource)?.owners.get(place);
  }
  /** How many places it has; 0 if nobody has offered it. */
  places(resource: string): number {
    return this.#resources.get(resource)?.places ?? 0;
  }
  /**
   * Whether a request for it can be decided. Nothing here is ever forgotten, so what is stored must have a
   * limit.
   */
  hasRoom(resource: string): boolean {
    const isKept = this.#resources.has(resource) || this.#resources.size < resourcesMax;
    return isKept && this.#wishes.size < bookingRequestsMax;
  }
  /** The places of a resource that are confirmed or reserved, and the request that has each. */
  owners(resource: string): ReadonlyMap<number, string> {
    return this.#resources.get(resource)?.owners ?? noOwners;
  }
  confirmed(): readonly Booked[] {
    return [...this.#wishes].flatMap(([wish, { resource, state }]) =>
      state.type === 'confirmed' ? [{ wish, resource, place: state.place }] : [],
    );
  }
  *decisions(): Iterable<Decision> {
    for (const [wish, { resource, state }] of this.#wishes)
      if (state.type !== 'reserved') yield { wish, resource, state };
  }
  decision(wish: string): Decision | undefined {
    const known = this.#wishes.get(wish);
    return known && known.state.type !== 'reserved'
      ? { wish, resource: known.resource, state: known.state }
      : undefined;
  }
  /** Takes over an outcome from another group. A place that is owned by now makes it `taken`. */
  inherit({ wish, resource, state }: Decision): void {
    if (this.#wishes.has(wish) || !this.hasRoom(resource)) return;
    this.offer(resource, 'place' in state ? state.place : 1);
    if ('place' in state) this.want(wish, resource, state.place);
    else this.#decide(wish, resource, 0, state);
  }

  offer(name: string, places: number): Result {
    const resource = this.#resources.get(name);
    if (resource !== undefined) resource.places = Math.max(resource.places, places);
    else if (this.#resources.size >= resourcesMax) return refused('full');
    else this.#resources.set(name, { places, owners: new Map(), lowestFree: 1 });
    return done;
  }
  /** Takes a place until `endsMs`; without it, for good. */
  want(wish: string, name: string, place: number, endsMs?: number): Result {
    const known = this.#wishes.get(wish);
    if (known !== undefined) {
      if (known.resource !== name || known.place !== place) return refused('other-wish');
      // Booking a reserved request confirms it; any other request was decided before.
      return known.state.type === 'reserved' && endsMs === undefined ? this.confirm(wish) : told(known.state);
    }
    const resource = this.#resources.get(name);
    if (resource === undefined) return refused('no-such-resource');
    if (place > resource.places) return refused('no-such-place');
    if (this.#wishes.size >= bookingRequestsMax) return refused('full');
    const got = place === 0 ? lowestFree(resource) : resource.owners.has(place) ? undefined : place;
    if (got === undefined) return this.#decide(wish, name, place, { type: 'taken' });
    resource.owners.set(got, wish);
    const type = endsMs === undefined ? 'confirmed' : 'reserved';
    return this.#decide(wish, name, place, { type, place: got }, endsMs);
  }
  confirm(wish: string): Result {
    const known = this.#wishes.get(wish);
    if (known === undefined) return refused('no-such-wish');
    const { resource, place, state } = known;
    if (state.type !== 'reserved') return told(state);
    return this.#decide(wish, resource, place, { type: 'confirmed', place: state.place });
  }
  refuse({ wish, resource, reason }: Extract<Command, { type: 'refuse' }>): Result {
    this.inherit({
      wish,
      resource,
      state: reason === 'taken' ? { type: reason } : { type: 'refused', reason },
    });
    const state = this.wish(wish);
    return state === undefined ? refused('full') : told(state);
  }
  cancel(wish: string): Result {
    return this.#giveUp(wish, 'cancelled');
  }
  expire(nowMs: number): void {
    for (const wish of this.#reserved)
      if ((this.#wishes.get(wish) as Wish).endsMs <= nowMs) this.#giveUp(wish, 'expired');
  }

  #giveUp(wish: string, type: 'cancelled' | 'expired'): Result {
    const known = this.#wishes.get(wish);
    if (known === undefined) return refused('no-such-wish');
    const { resource, place, state } = known;
    if (state.type !== 'reserved' && state.type !== 'confirmed') return told(state);
    const of = this.#resources.get(resource) as Resource;
    of.owners.delete(state.place);
    of.lowestFree = Math.min(of.lowestFree, state.place);
    return this.#decide(wish, resource, place, { type });
  }
  #decide(wish: string, resource: string, place: number, state: WishState, endsMs = 0): Result {
    this.#wishes.set(wish, { resource, place, state, endsMs });
    this.changed.push(wish);
    if (state.type === 'reserved') this.#reserved.add(wish);
    else this.#reserved.delete(wish);
    return told(state);
  }

  write(writer: Writer): void {
    writer.varUint(this.#resources.size);
    for (const [name, { places }] of sorted(this.#resources)) writer.varString(name).varUint(places);
    writer.varUint(this.#wishes.size);
    for (const [name, { resource, place, state, endsMs }] of sorted(this.#wishes)) {
      writer.varString(name).varString(resource).varUint(place);
      writeWishState(writer, state);
      if (state.type === 'reserved') writer.varUint(endsMs);
    }
  }
  static read(reader: Reader): Bookings {
    const bookings = new Bookings();
    let before: string | undefined;
    const readName = (): string => {
      const name = reader.varString(storeKeyBytesMax);
      if (before !== undefined && name <= before) reader.fail('names out of order');
      return (before = name);
    };
    for (let left = reader.varUint(resourcesMax); left > 0; left--)
      bookings.offer(readName(), reader.varUint(placesMax));
    before = undefined;
    for (let left = reader.varUint(bookingRequestsMax); left > 0; left--) {
      const wish = readName();
      const name = reader.varString(storeKeyBytesMax);
      const resource = bookings.#resources.get(name) ?? reader.fail('a wish for what there is not');
      const place = reader.varUint(resource.places);
      const state = readWishState(reader);
      if ('place' in state) {
        if (
          state.place > resource.places ||
          resource.owners.has(state.place) ||
          (place || state.place) !== state.place
        )
          reader.fail('a place that cannot be its');
        resource.owners.set(state.place, wish);
      }
      const endsMs = state.type === 'reserved' ? reader.varUint(counterMax) : 0;
      bookings.#decide(wish, name, place, state, endsMs);
    }
    return bookings;
  }
}

export function writeWishState(writer: Writer, state: WishState): void {
  writer.byte(states.indexOf(state.type));
  if ('place' in state) writer.varUint(state.place);
  if (state.type === 'refused') writer.byte(reasons.indexOf(state.reason));
}
export function readWishState(reader: Reader): WishState {
  const type = states[reader.byte()] ?? reader.fail('unknown state of a wish');
  if (type === 'refused')
    return { type, reason: reasons[reader.byte()] ?? reader.fail('unknown reason of a refusal') };
  if (type !== 'reserved' && type !== 'confirmed') return { type };
  return { type, place: reader.varUint(placesMax) || reader.fail('no place') };
}

const told = (state: WishState): Result => ({ type: 'wish', state });

function lowestFree(resource: Resource): number | undefined {
  while (resource.owners.has(resource.lowestFree)) resource.lowestFree++;
  return resource.lowestFree <= resource.places ? resource.lowestFree : undefined;
}
function sorted<T>(map: ReadonlyMap<string, T>): readonly [string, T][] {
  return [...map].sort(([a], [b]) => (a < b ? -1 : 1));
}
