/** A booking sheet as people see it. src/bookings has its stored form and its rules. */
import type { DocumentId } from '../../base/ids.ts';
import {
  readBookings,
  sheetTree,
  type BookingSheet,
  type Wish,
  type Bookable,
  type Decisions,
} from '../../bookings/booking-sheet.ts';
import type { Party } from './agreed.ts';
import { resourcesIn } from '../../bookings/dated-slots.ts';
import type { Catalogue } from './catalogue.ts';
import type { Values } from './session.ts';
import { deleterOf } from './edits.ts';
import type { Directory } from './people.ts';
import type { Document } from '../../crdt/document/document.ts';

/** With people's present names. */
export function readSheet(document: Document, documentId: DocumentId, directory: Directory): BookingSheet {
  const { bookables, deleted, wishes } = readBookings(document, documentId);
  return {
    bookables,
    deleted: deleted.map(one => ({
      ...one,
      by: deleterOf(document.tree(sheetTree), one.id, directory) || one.by,
    })),
    wishes: wishes.map(wish => {
      const { name, colour } = directory.resolve({
        deviceId: wish.deviceId,
        name: wish.who,
        colour: wish.colour,
      });
      return { ...wish, who: name, colour };
    }),
  };
}

/** Those whose wish is confirmed, held or still undecided. */
export const partiesOf = (wishes: readonly Wish[], group: Decisions): Party[] =>
  wishes.flatMap(({ name, deviceId, who, isWithdrawn, isPutAway }) => {
    const state = group.wish(name)?.type;
    const stands = state === undefined ? !isPutAway : state === 'confirmed' || state === 'reserved';
    return stands && !isWithdrawn ? [{ id: name, deviceId, name: who }] : [];
  });

export const isPast = ({ when }: Bookable, nowMs = Date.now()): boolean =>
  when !== undefined && when.endMs <= nowMs;

/** It may yet be had, or is. */
export function isOpen({ name, isWithdrawn, isPutAway }: Wish, group: Decisions | undefined): boolean {
  const type = group?.wish(name)?.type;
  return !isWithdrawn && !isPutAway && (type === undefined || type === 'reserved' || type === 'confirmed');
}

/** Deleted sheets count too: the group forgets nothing. */
export function resourcesUsed(
  { documents, removed }: Catalogue,
  session: { valuesOf(documentId: DocumentId): Values },
): number {
  return [...documents, ...removed]
    .filter(({ kind }) => kind === 'bookings')
    .reduce((sum, { documentId }) => sum + resourcesIn(session.valuesOf(documentId).document), 0);
}
