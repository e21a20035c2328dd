/**
 * Places that two epochs confirmed to two people. Only members of the epoch that lost know of them
 * (`GroupView.conflicts`). They write it into the sheet, so that the other owner is told too.
 */
import type { DocumentId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import type { GroupView } from '../replica/group/view.ts';
import { readWishes } from './booking-sheet.ts';

type Conflicts = GroupView['conflicts'];

/** By the name of the wish that lost: its place, and the wish that has it now. */
const noted = (document: Document) => document.map('conflicts');

/** Those with two owners that belong into this sheet, and are not there yet. */
export function unnoted(document: Document, conflicts: Conflicts): Conflicts {
  return conflicts.filter(
    ({ wish, owner }) =>
      owner !== undefined && document.map('wishes').has(wish) && !noted(document).has(wish),
  );
}

export function noteConflicts(document: Document, conflicts: Conflicts): void {
  for (const { wish, place, owner = '' } of conflicts) noted(document).set(wish, [place, owner]);
}

/** `known`, and those in the sheet, until one of the two owners gives the place up. */
export function conflictsIn(
  document: Document,
  documentId: DocumentId,
  known: Conflicts,
  ownersOf: (resource: string) => ReadonlyMap<number, string> | undefined,
): Conflicts {
  if (noted(document).keys().length === 0) return known;
  const told = readWishes(document, documentId).flatMap(({ name: wish, resource, isWithdrawn }) => {
    const value = noted(document).get(wish);
    const [place, owner] = Array.isArray(value) ? (value as readonly unknown[]) : [];
    if (typeof place !== 'number' || typeof owner !== 'string' || owner === wish || isWithdrawn) return [];
    const isOpen = ownersOf(resource)?.get(place) === owner && !known.some(one => one.wish === wish);
    return isOpen ? [{ wish, resource, place, owner }] : [];
  });
  return [...known, ...told];
}
