/**
 * Twins: the same thing at the same time, added twice by people who were apart. To the group they are
 * two resources. So every request for either is submitted for the same one, and the sheet is
 * corrected once the group has answered (ADR 73).
 */
import type { DocumentId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import { groupTwins } from '../ui/time-span.ts';
import { ownersOf, pointWish, readSlots, type Bookable, type Decisions, type Wish } from './booking-sheet.ts';

const placeIn = ({ kind, places }: Bookable, { place }: Wish): number =>
  kind === 'slot' ? 1 : kind === 'seats' && place <= places ? place : 0;

/** The requests for twins in one state of a sheet. */
export class TwinRequests {
  readonly #requests = new Map<string, { wish: Wish; twins: readonly Bookable[] }>();
  /** The names of the requests for dated slots, whose twins may still be on their way here. */
  readonly dated = new Set<string>();
  readonly #wished: ReadonlySet<string>;

  constructor(document: Document, documentId: DocumentId) {
    const { bookables, wishes } = readSlots(document, documentId);
    const groups = groupTwins(bookables).filter(({ length }) => length > 1);
    const byResource = new Map(
      groups.flatMap(twins => twins.map(({ resource }) => [resource, twins] as const)),
    );
    this.#wished = new Set(wishes.map(({ resource }) => resource));
    const timed = new Set(bookables.map(({ when, resource }) => when && resource));
    for (const wish of wishes) {
      if (timed.has(wish.resource)) this.dated.add(wish.name);
      const twins = byResource.get(wish.resource);
      if (twins) this.#requests.set(wish.name, { wish, twins });
    }
  }

  /** Tickets that a device only has in hand are no bookings. */
  #booked(twins: readonly Bookable[], group: Decisions): Bookable[] {
    return twins.filter(twin => [...ownersOf(group, twin).values()].some(name => this.#requests.has(name)));
  }

  /** What to ask the group for: the twin that is booked already, or else the first that anybody asked for. */
  route(stored: Wish, group: Decisions): Wish {
    const { wish, twins = [] } = this.#requests.get(stored.name) ?? {};
    const target = this.#booked(twins, group)[0] ?? twins.find(({ resource }) => this.#wished.has(resource));
    if (wish === undefined || target === undefined || target.resource === wish.resource) return stored;
    return {
      ...stored,
      resource: (target.pool ?? target).resource,
      place: target.pool?.place ?? placeIn(target, wish),
    };
  }

  /** Transactions that point each decided request at the twin that it got, or lost. */
  corrections(group: Decisions): ((document: Document) => void)[] {
    return [...this.#requests.values()].flatMap(({ wish, twins }) => {
      if (group.wish(wish.name) === undefined) return [];
      const booked = this.#booked(twins, group);
      const target =
        booked.find(twin => [...ownersOf(group, twin).values()].includes(wish.name)) ??
        booked.find(({ resource }) => resource === wish.resource) ??
        booked[0];
      if (target === undefined || target.resource === wish.resource) return [];
      return [(document: Document) => pointWish(document, wish.name, target, placeIn(target, wish))];
    });
  }
}
