/**
 * Which slots and requests of a sheet go into a view, the copy that guests see, which has 48 KiB for a whole
 * season (GUEST22). The **window** is the range of slots that it offers. A **receipt** is its list of one
 * guest's requests. It is pure.
 *
 * The publisher's clock places the window, and may be wrong. So it never decides alone that a booking is
 * over.
 */
import { byTime, wallTime } from '../../base/time-span.ts';
import type { SheetSlot } from '../../services/bookings/booking-sheet.ts';
import { isPast } from '../../workspace/model/sheet.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import type { Reach } from '../../services/guest-links/view.ts';
import type { Guest } from '../../services/guest-links/records.ts';

/** How much of a sheet a view shows. */
export interface Extent {
  /** How many coming slots are offered. */
  readonly slots: number;
  /** Past slots fill the window up, and receipts keep a guest's last bookings. */
  readonly hasPast: boolean;
  readonly hasNames: boolean;
  readonly hasReplies?: true;
}

/** From the most to the least. A view has the first that fits. */
export function extents(sharesReplies: boolean): Extent[] {
  const sizes = [1, 2, 4, 8].map(divisor => Math.ceil(guestLimits.slots / divisor));
  const whole = { slots: guestLimits.slots, hasPast: true, hasNames: true };
  return [
    ...(sharesReplies ? [{ ...whole, hasReplies: true } as const] : []),
    whole,
    ...sizes.map(slots => ({ slots, hasPast: false, hasNames: true })),
    ...[...sizes, 0].map(slots => ({ slots, hasPast: false, hasNames: false })),
  ];
}

export interface SlotWindow {
  readonly offered: ReadonlySet<SheetSlot>;
  /** Undefined if every coming slot is offered. */
  readonly reach: Reach | undefined;
}

const dayOf = (slot: SheetSlot | undefined): string | undefined =>
  slot?.when && wallTime(slot.when.startMs, slot.when.zone).date;

/** How many of `coming` are offered: at most `most`, and no part of a day, unless the first day alone has more. */
function wholeDaysOf(coming: readonly SheetSlot[], most: number): number {
  const cutDay = dayOf(coming[most]);
  if (cutDay === undefined) return most;
  const count = coming.slice(0, most).findLastIndex(slot => dayOf(slot) !== cutDay) + 1;
  return coming[count - 1]?.when === undefined ? most : count;
}

/** `slots` are in the order of time. Those without a time never pass, so they cannot take more than half from the others. */
export function windowOf(slots: readonly SheetSlot[], extent: Extent, nowMs: number): SlotWindow {
  const undated = slots.filter(({ when }) => when === undefined);
  const dated = slots.filter(slot => slot.when !== undefined && !isPast(slot, nowMs));
  const half = Math.floor(extent.slots / 2);
  const coming = [...undated.slice(0, half), ...dated, ...undated.slice(half)];
  // Each guest's page hides what is over by its own clock (GUEST17).
  const past = extent.hasPast ? slots.filter(slot => isPast(slot, nowMs)).reverse() : [];
  const count = wholeDaysOf(coming, extent.slots);
  const later = coming.slice(count);
  const untilMs = later[0]?.when && coming[count - 1]?.when?.startMs;
  return {
    offered: new Set(
      later.length === 0 ? [...coming, ...past].slice(0, extent.slots) : coming.slice(0, count),
    ),
    reach: later.length === 0 ? undefined : { more: later.length, untilMs },
  };
}

/**
 * Returns a function that picks, of the slots of a guest's requests, those that their receipt may leave out. The next
 * answer repeats a receipt, and needs room for new requests. A slot must be over by a guest's clock too.
 */
export function expiryFinder(
  guests: readonly Guest[],
  { hasPast }: Extent,
  nowMs: number,
): (guest: Guest, slots: readonly SheetSlot[]) => SheetSlot[] {
  const clocks = guests.flatMap(({ atMs }) => atMs ?? []);
  const latestMs = clocks.length === 0 ? undefined : Math.max(...clocks);
  return (guest, slots) => {
    const excess = hasPast ? Math.max(0, slots.length - guestLimits.requestsRecent) : slots.length;
    const witnessMs = (hasPast ? guest.atMs : latestMs) ?? nowMs;
    return slots
      .filter(slot => isPast(slot, Math.min(nowMs, witnessMs)))
      .sort(byTime)
      .slice(0, excess);
  };
}
