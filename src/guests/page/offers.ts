/** What a sheet offers to the person whom the page shows. */
import type { GuestClient } from '../client.ts';
import { isOnWaitingList, stands, type ShownRequest } from '../person.ts';
import type { SheetContent, Slot } from '../../services/guest-links/view.ts';
import { isComing, isFor } from './slots.ts';
import { strings } from './strings.ts';

export interface Offer {
  readonly slot: Slot;
  /** This person's requests for it that stand. */
  readonly own: readonly ShownRequest[];
  /** Free places that nobody has asked for. */
  readonly left: number;
  /** Of other people's undecided requests; 0 means any. */
  readonly askedPlaces: readonly number[];
  /** What a tap asks for. Undefined if this person can ask for nothing here. */
  readonly action: 'book' | 'wait' | undefined;
}

export function isAtLimit({ items, limit }: SheetContent, { requests }: GuestClient): boolean {
  const coming = items.filter(isComing);
  return requests.filter(one => stands(one) && coming.some(slot => isFor(one, slot))).length >= limit;
}

export function offersOf(content: SheetContent, client: GuestClient, mayAsk: boolean): Offer[] {
  const standing = client.requests.filter(stands);
  return content.items
    .filter(slot => isComing(slot) && !slot.isOutside)
    .map(slot => {
      const own = standing.filter(one => isFor(one, slot));
      const undecided = own.filter(
        one => one.state !== 'confirmed' && one.state !== 'conflict' && !isOnWaitingList(one),
      );
      const askedPlaces = client.waitingFor(slot.id).map(({ place }) => place);
      const mayWait = slot.free === 0 && own.length === 0;
      const action = slot.free > undecided.length ? 'book' : mayWait ? 'wait' : undefined;
      const left = Math.max(0, slot.free - askedPlaces.length - undecided.length);
      return { slot, own, left, askedPlaces, action: mayAsk ? action : undefined };
    });
}

/** Such as `1 of 3 free`. */
export function placesOf({ slot: { free, places }, left }: Offer): string {
  if (free === 0) return places > 1 ? strings().slotFull : strings().booked;
  if (left === 0) return strings().asked;
  return places > 1 ? strings().free(left, places) : strings().slotFree;
}
