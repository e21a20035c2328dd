/** Where an undecided request stands in line (BOOK5). No decision reads this. */
import { earlier, ownersOf, type Bookable, type Decisions, type Wish } from './booking-sheet.ts';

/** The earliest first. */
export const undecided = (wishes: readonly Wish[], decisions: Decisions): Wish[] =>
  wishes.filter(wish => !wish.isWithdrawn && decisions.wish(wish.name) === undefined).sort(earlier);

/** How many requests before `wish` in `line` may get its place. */
export const rivalsAhead = (line: readonly Wish[], wish: Wish): number =>
  line
    .slice(0, line.indexOf(wish))
    .filter(
      ({ resource, place }) =>
        resource === wish.resource && (place === wish.place || place === 0 || wish.place === 0),
    ).length;

/** `waiters` get free places first. Holds and joint bookings have no forecast. */
export function forecastOf(
  line: readonly Wish[],
  wish: Wish,
  slot: Bookable,
  decisions: Decisions,
  waiters: number,
): 'first' | 'contested' | undefined {
  if (wish.isHeld || !line.includes(wish)) return undefined;
  const owners = ownersOf(decisions, slot);
  const free = slot.places - owners.size - waiters;
  const fitting = wish.place === 0 ? free : Math.min(free, owners.has(wish.place) ? 0 : 1);
  return rivalsAhead(line, wish) < fitting ? 'first' : 'contested';
}
