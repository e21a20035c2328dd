/**
 * How a collection is stored: a map with three reserved keys, each of a released kind (docs/protocols/document.md).
 *
 * Deleting a record's map would not do, since a concurrent edit brings back that one field (DOC5). So a record
 * is never emptied while history lasts. It exists while its id is in the order and not flagged as deleted, and
 * neither an edit nor a move writes that flag.
 */
import type { Container } from '../../crdt/document/container.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import { listKind } from '../../crdt/document/kinds.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';

/** These names are stored. Never change them. */
export const collectionKeys = {
  /** A list of ids, with those of deleted records, so that they come back in their place. */
  order: 'peerloom:order',
  /** A map of each id to the map of that record's fields. */
  records: 'peerloom:records',
  /** An OR-Set of ids, or of their hashes. A deletion therefore wins over an undo that has not seen it. */
  deleted: 'peerloom:deleted',
} as const;

export const isCollectionKey = (key: string | undefined): boolean =>
  (Object.values(collectionKeys) as unknown[]).includes(key);

/** @internal */
export const isCollection = (map: Container | undefined): boolean =>
  map?.child(collectionKeys.order, listKind.code)?.present === true;

/** As `add` makes them. Such an id says nothing of its record. */
export const isRandomId = (id: string): boolean => /^[0-9a-f]{16}$/.test(id);

export const partsOf = (map: DocumentMap) => ({
  order: map.list(collectionKeys.order),
  records: map.map(collectionKeys.records),
  deleted: map.orSet(collectionKeys.deleted),
});

/** The ids of the records that exist, in order. Any writer can store anything, so both lists may hold junk. */
export function liveIds(order: readonly unknown[], deleted: readonly unknown[]): string[] {
  const skipped = new Set(deleted);
  return [...new Set(order)].filter(
    (id): id is string => typeof id === 'string' && !skipped.has(id) && !skipped.has(erasedNameOf(id)),
  );
}
