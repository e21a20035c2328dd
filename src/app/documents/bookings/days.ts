/** Groups a sheet's dated slots by the viewer's days, and by name. */
import { type TimeSpan } from '../../../base/time-span.ts';
import type { SheetSlot } from '../../../services/bookings/booking-sheet.ts';
import { showSpan, type ShownSpan } from '../dates/local-dates.ts';
import { viewerZone } from '../../../ui/today.ts';

/** Formatting is slow, and the sheet is read anew after each change. */
const shownSpans = new Map<string, ShownSpan>();
export function shownOf(when: TimeSpan): ShownSpan {
  const key = [when.startMs, when.endMs, when.zone, when.isAllDay, viewerZone()].join();
  const shown = shownSpans.get(key) ?? showSpan(when, viewerZone());
  shownSpans.set(key, shown);
  return shown;
}

export interface Day {
  readonly date: string;
  readonly name: string;
  readonly slots: SheetSlot[];
}

export function daysOf(slots: readonly SheetSlot[]): Map<string, Day> {
  const days = new Map<string, Day>();
  for (const slot of slots) {
    if (slot.when === undefined) continue;
    const { date, day: name } = shownOf(slot.when);
    const day = days.get(date) ?? { date, name, slots: [] };
    days.set(date, day);
    day.slots.push(slot);
  }
  // A whole day keeps its date in every zone, so the order of instants is not always that of days.
  return new Map([...days].sort(([a], [b]) => (a < b ? -1 : 1)));
}

export interface NamedSlots {
  readonly label: string;
  readonly slots: readonly SheetSlot[];
}

const collator = new Intl.Collator(undefined, { numeric: true });

/** In the order of the names. */
export function byName(slots: readonly SheetSlot[]): NamedSlots[] {
  const groups = new Map<string, SheetSlot[]>();
  for (const slot of slots) {
    const label = slot.when?.label ?? '';
    const group = groups.get(label) ?? [];
    groups.set(label, group);
    group.push(slot);
  }
  return [...groups]
    .sort(([a], [b]) => collator.compare(a, b))
    .map(([label, group]) => ({ label, slots: group }));
}
