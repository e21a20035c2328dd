/**
 * Puts dates into a sheet as slots, and warns beforehand if the space is running out of resources: the Raft
 * group tracks only a limited number of bookable things.
 */
import { resourcesMax } from '../../../base/limits.ts';
import { placesMax, readBookings } from '../../../services/bookings/booking-sheet.ts';
import { fitOf, slotEdits } from '../../../services/bookings/dated-slots.ts';
import { type Dated, identityOf } from '../../../base/time-span.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { readCatalogue } from '../../../workspace/model/catalogue.ts';
import { resourcesUsed } from '../../../workspace/model/sheet.ts';
import { chooseDates } from '../dates/dates.ts';
import type { Editing } from '../editing.ts';
import { strings } from './strings.ts';
import type { DatesInput } from '../dates/ws-dates.ts';

const usedIn = (session: SpaceSession): number =>
  resourcesUsed(readCatalogue(session.catalogue.document, session.firstPage), session);

const noRoomFor = (used: number): string => strings.room.over(resourcesMax, Math.max(0, resourcesMax - used));

/**
 * Why the space cannot accept another slot, which would compete with earlier ones for the Raft group's
 * capacity.
 */
export function slotRefusal(session: SpaceSession): string | undefined {
  const used = usedIn(session);
  return fitOf(used, 1, 1) === 'over' ? noRoomFor(used) : undefined;
}

/** One undo step. Dates that the sheet has already are left out. */
export function addSlots(editing: Editing, dates: readonly Dated[], places: number): Promise<void> {
  const { session, values, documentId } = editing;
  const { slots } = readBookings(values.document, documentId);
  const known = new Set(slots.flatMap(({ when }) => (when ? [identityOf(when)] : [])));
  const fresh = dates.filter(when => !known.has(identityOf(when)));
  const isPooled = fitOf(usedIn(session), fresh.length, places) === 'pooled';
  return editing.addAll(() => slotEdits(fresh, places, isPooled).forEach(edit => values.transact(edit)));
}

/** Opens the dialog for dates, and adds what is chosen there. */
export async function askSlots(
  host: HTMLElement,
  editing: Editing,
  usual: number,
  input: DatesInput = {},
): Promise<'added' | 'text' | undefined> {
  const used = usedIn(editing.session);
  const answer = await chooseDates(host, {
    ...input,
    existing: readBookings(editing.values.document, editing.documentId).slots,
    places: { usual, max: placesMax },
    refusal: (count, places) =>
      count > 0 && fitOf(used, count, places) === 'over' ? noRoomFor(used) : undefined,
    warning: (count, places) =>
      fitOf(used, count, places) === 'pooled' ? strings.room.pooled(resourcesMax) : undefined,
  });
  if (typeof answer !== 'object') return answer;
  await addSlots(editing, answer.dates, answer.places);
  return 'added';
}
