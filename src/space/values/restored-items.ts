/**
 * A deleted item of a list never comes back (LIST5), so an undo inserts a copy. Two devices that undo one deletion
 * insert two. So each copy is recorded beside its list, and whoever has both deletes one (REVERT2).
 */
import { mapDepthMax } from '../../base/limits.ts';
import { isEqual } from '../../base/sharing.ts';
import { compareOpIds, opKey, type OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { FixedBinding } from '../../crdt/document/handles/handle.ts';
import { DocumentList } from '../../crdt/document/handles/list.ts';
import { DocumentMap } from '../../crdt/document/handles/map.ts';
import { gSetKind, listKind, mapCode, textKind } from '../../crdt/document/kinds.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';
import type { GSet } from '../../crdt/sets/g-set.ts';
import type { IdRange } from '../../crdt/text/messages.ts';
import type { Text } from '../../crdt/text/text.ts';
import { isCollectionKey } from './collection-layout.ts';
import { deleteShown } from './converted-text.ts';
import { keyOf, slotOf, storedKeyOf } from './slots.ts';

/** No cell names this generation, so nothing in it shows, and an erasure removes it. */
const copiesKeyOf = (key: string): string => storedKeyOf(keyOf(key) ?? '', 'copies');

/** @internal */
export const isCopiesKey = (storedKey: string): boolean => storedKey === copiesKeyOf(storedKey);

/**
 * What undos have recorded about a list or a tree.
 * @internal
 */
export const copiesBeside = ({ parent, id }: Container): Container | undefined =>
  parent?.child(copiesKeyOf(id.key), mapCode);

/**
 * The same, for editing. Undefined at the deepest level.
 * @internal
 */
export const editCopies = (document: Document, { parent, id }: Container): DocumentMap | undefined =>
  parent && pathOf(id).length < mapDepthMax
    ? new DocumentMap(new FixedBinding(document, parent)).map(copiesKeyOf(id.key))
    : undefined;

/**
 * Where the item `id` and its copies are, in the order of their ids.
 * @internal
 */
export function indexesOf(document: Document, container: Container, id: OpId | undefined): number[] {
  const copies = copiesBeside(container);
  const list = new DocumentList(new FixedBinding(document, container));
  const names = new Set(id && [opKey(id)]);
  // The loop also visits what it adds.
  for (const name of names)
    for (const copy of (copies?.child(name, gSetKind.code)?.loadedLeaf as GSet | undefined)?.values() ?? [])
      if (typeof copy === 'string') names.add(copy);
  const ids = [...names].flatMap(name => parseOpId(name) ?? []);
  return ids.sort(compareOpIds).flatMap(one => list.indexOf(one) ?? []);
}

const duplicatesIn = (text: Container): IdRange[] | undefined =>
  text.id.kind === textKind.code
    ? (text.loadedLeaf as Text | undefined)?.extras?.restores.duplicates
    : undefined;

/**
 * The records of copies, and the texts that have characters twice: on these stored paths, or else in all that
 * has been decoded outside collections.
 * @internal
 */
export function withCopies(map: Container, paths: readonly (readonly string[])[] | undefined): Container[] {
  const below = paths && Map.groupBy(paths, path => path[0]);
  return [...(below ?? map.children).keys()].flatMap(key =>
    (key === undefined || (!below && isCollectionKey(key)) ? [] : map.under(key)).flatMap(child => {
      if (isCopiesKey(child.id.key)) return child;
      if (child.isAsStored) return [];
      if (duplicatesIn(child)?.length) return child;
      return child.id.kind === mapCode
        ? withCopies(
            child,
            below?.get(key)?.map(path => path.slice(1)),
          )
        : [];
    }),
  );
}

/**
 * For one of `withCopies`. A list's copy that was edited since stays.
 * @internal
 */
export function deleteSurplusCopies(document: Document, found: Container): void {
  const { parent, id, children } = found;
  for (const range of duplicatesIn(found)?.splice(0) ?? []) deleteShown(document, found, range);
  const { storedKey } = slotOf({ container: parent, fields: undefined }, keyOf(id.key) ?? '');
  const container = parent?.child(storedKey, listKind.code);
  if (container === undefined) return;
  const list = new DocumentList(new FixedBinding(document, container));
  for (const name of children.keys()) {
    const [kept = 0, ...others] = indexesOf(document, container, parseOpId(name));
    const surplus = others.filter(index => isEqual(list.get(index), list.get(kept)));
    for (const index of surplus.sort((a, b) => b - a)) list.delete(index);
  }
}
