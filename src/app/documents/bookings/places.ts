/**
 * Changes how many places a slot has. The group only ever raises that number, and a pooled slot is one
 * seat. So in those cases a new slot replaces the old one, provided that nobody has asked for it.
 */
import { addBookable, placesMax, sheetTree, type Bookable } from '../../../bookings/booking-sheet.ts';
import type { EditRequest } from '../dates/edit-dates.ts';
import type { Editing } from '../editing.ts';
import { words } from './words.ts';

const isReplaced = ({ pool, places }: Bookable, wanted: number): boolean =>
  wanted < places || (pool !== undefined && wanted > 1);

export function placesOf(
  editing: Editing,
  { places: now }: Bookable,
): NonNullable<EditRequest<Bookable>['places']> {
  const isAsked = ({ key }: Bookable): boolean =>
    editing.items.agreed?.parties(editing.session, editing.documentId, key).length !== 0;
  return {
    now,
    max: placesMax,
    refusal: (slot, places) =>
      isReplaced(slot, places) && isAsked(slot) ? words.placesFixed(slot.title, slot.places) : undefined,
    set: (slot, places) => {
      const kind = slot.kind === 'seats' ? 'seats' : places > 1 ? 'tickets' : 'slot';
      const nodes = [slot.id, ...(slot.twins ?? [])];
      if (isReplaced(slot, places)) {
        editing.remove(nodes);
        editing.add(document => addBookable(document, { ...slot, kind, places }));
      } else if (places > slot.places)
        editing.values.transact(document => {
          document.tree(sheetTree).set(slot.id, 'kind', kind);
          document.tree(sheetTree).set(slot.id, 'places', places);
        });
    },
  };
}
