/**
 * Changes how many places a slot has. The Raft group only ever raises that number, and a pooled slot is just
 * one seat of a resource that it shares with others. So in those cases a new slot replaces one that nobody
 * has asked for. A booked slot keeps its node, and `fewer-places.ts` enforces the lower number.
 */
import {
  deviceOf,
  ownersOf,
  placesMax,
  sheetTree,
  type SheetSlot,
} from '../../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../../services/bookings/sheet-edits.ts';
import { isOpen } from '../../../workspace/model/sheet.ts';
import type { EditRequest } from '../dates/edit-dates.ts';
import type { Editing } from '../editing.ts';
import type { SheetRequests } from './slot-state.ts';
import { strings } from './strings.ts';
import { fullTitle } from '../dates/local-dates.ts';

export function placesOf(
  editing: Editing,
  { places: now }: SheetSlot,
  requests: SheetRequests,
): NonNullable<EditRequest<SheetSlot>['places']> {
  const { session, documentId } = editing;
  const isAsked = ({ key }: SheetSlot): boolean =>
    editing.items.agreed?.parties(session, documentId, key).length !== 0;
  return {
    now,
    max: placesMax,
    refusal: (slot, places) => {
      if (!isAsked(slot)) return undefined;
      if (slot.pool && places > 1) return strings.placesFixed(fullTitle(slot));
      const owners = ownersOf(session.group, slot);
      const open = requests.for(slot).filter(request => isOpen(request, session.group));
      const kept = [...owners.values()].filter(
        name => requests.whoOf(name) === undefined && deviceOf(name) !== session.deviceId,
      ).length;
      const needed = Math.min(
        slot.places,
        slot.kind === 'seats'
          ? Math.max(...owners.keys(), ...open.map(({ place }) => place))
          : open.length + kept,
      );
      return places < needed ? strings.placesNeeded(fullTitle(slot), needed, kept) : undefined;
    },
    set: (slot, places) => {
      if (places === slot.places) return;
      const kind = slot.kind === 'seats' ? 'seats' : 'tickets';
      const nodes = [slot.id, ...(slot.duplicates ?? [])];
      if ((places < slot.places || slot.pool) && !isAsked(slot)) {
        editing.remove(nodes);
        editing.add(document =>
          addSlotNode(document, {
            ...slot,
            kind: kind === 'tickets' && places === 1 ? 'slot' : kind,
            places,
          }),
        );
      } else
        editing.values.transact(document => {
          const tree = document.tree(sheetTree);
          for (const node of nodes.filter(one => tree.get(one, 'pool') === undefined)) {
            tree.set(node, 'kind', kind);
            tree.set(node, 'places', places);
          }
        });
    },
  };
}
