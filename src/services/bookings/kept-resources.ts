/**
 * The Raft group knows a slot by its node key. A fork renames the nodes that were made on its branches, and the
 * requests for them (SYNC55), but not the group's state. So a slot that was booked before the fork records its key
 * of that time in `bookedAs`. Otherwise its places would be given out again.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { keyOf } from '../../base/values.ts';
import type { Document } from '../../crdt/document/document.ts';
import { bookedAs, readShownSlots, resourceOf, type Decisions } from './booking-sheet.ts';

/** For each renamed slot that has bookings under a former key and does not say so yet: its key, and that one. */
export function unrecordedKeys(
  document: Document,
  documentId: DocumentId,
  group: Pick<Decisions, 'owners'>,
): (readonly [key: string, former: string])[] {
  const forebearsOf = (name: ReplicaId) => document.context.forebears?.(name) ?? [];
  if ([...document.version.keys()].every(name => forebearsOf(name).length === 0)) return [];
  const requests = document.map('wishes');
  return readShownSlots(document, documentId).flatMap(({ id, key, resource }) => {
    if (bookedAs(document).has(key) || group.owners(resource).size > 0) return [];
    // Both branches may have made a slot with the former key. The requests say which one was booked.
    const isBooked = (former: string): boolean =>
      [...group.owners(resourceOf(documentId, former)).values()].some(
        name => requests.has(name) && requests.map(name).get('for') === key,
      );
    const former = forebearsOf(id.replicaId)
      .map(replicaId => keyOf({ replicaId, counter: id.counter }))
      .find(isBooked);
    return former === undefined ? [] : [[key, former] as const];
  });
}
