/**
 * Places that were confirmed to two people, by two epochs: lives of the Raft group, of which a takeover
 * begins a new one. The evidence is in a member of the losing epoch or in the decision record (the document
 * with a copy of the group's decisions), and does not last. Whoever has it writes the conflict into the
 * sheet.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { RaftGroupView } from '../../replica/raft-group/view.ts';
import { readRequests } from './booking-sheet.ts';

type Conflicts = RaftGroupView['conflicts'];

/** By the id of the request that lost: its place, and the request that has it now. */
const noted = (document: Document) => document.map('conflicts');

/** Those with two owners that belong into this sheet, and are not there yet. */
export function unnoted(document: Document, conflicts: Conflicts): Conflicts {
  return conflicts.filter(
    ({ wish: requestId, owner }) =>
      owner !== undefined && document.map('wishes').has(requestId) && !noted(document).has(requestId),
  );
}

export function noteConflicts(document: Document, conflicts: Conflicts): void {
  for (const { wish: requestId, place, owner = '' } of conflicts)
    noted(document).set(requestId, [place, owner]);
}

/** `known`, and those in the sheet, until one of the two owners gives the place up. */
export function conflictsIn(
  document: Document,
  documentId: DocumentId,
  known: Conflicts,
  ownersOf: (resource: string) => ReadonlyMap<number, string> | undefined,
): Conflicts {
  if (noted(document).keys().length === 0) return known;
  const requests = readRequests(document, documentId);
  const recorded = requests.flatMap(({ name: requestId, resource, isWithdrawn }) => {
    const value = noted(document).get(requestId);
    const [place, winner] = Array.isArray(value) ? (value as readonly unknown[]) : [];
    if (typeof place !== 'number' || isWithdrawn || known.some(one => one.wish === requestId)) return [];
    const owner = ownersOf(resource)?.get(place) ?? requestId;
    // A third epoch may have displaced the winner too.
    const isOpen =
      owner !== requestId &&
      (owner === winner || requests.some(one => one.name === winner && !one.isWithdrawn));
    return isOpen ? [{ wish: requestId, resource, place, owner }] : [];
  });
  return [...known, ...recorded];
}
