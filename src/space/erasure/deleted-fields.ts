/** Deleting a board's field leaves its cells on the cards, since it can be restored. They are deleted content too. */
import { cellKeyOf, isCellKey } from '../../base/cell-keys.ts';
import { keys } from '../../base/stored-keys.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';

/** The keys under which cards store the fields that are in the trash. */
export function keysOfDeletedFields(document: Document): ReadonlySet<string> {
  if (!document.root.kinds(keys.fields).includes('tree')) return new Set();
  const tree = document.tree(keys.fields);
  const keysIn = (parent: 'root' | 'trash'): Set<string> =>
    new Set(
      tree.children(parent).flatMap(node => {
        const id = tree.get(node, keys.fieldId);
        return typeof id === 'string' ? cellKeyOf(id) : [];
      }),
    );
  return keysIn('trash').difference(keysIn('root'));
}

/** The values in the cells of deleted fields and of deleted cards. */
export function deletedCellsOf(document: Document): Value[] {
  if (![keys.board, keys.fields].every(key => document.root.kinds(key).includes('tree'))) return [];
  const [cards, deleted] = [document.tree(keys.board), keysOfDeletedFields(document)];
  const valuesIn = (parent: 'root' | 'trash', counts: (key: string) => boolean): Value[] =>
    [...cards.walk(parent)].flatMap(({ id }) =>
      [...cards.values(id)].filter(([key]) => counts(key)).map(([, value]) => value),
    );
  return [
    ...valuesIn('trash', isCellKey),
    ...(deleted.size > 0 ? valuesIn('root', key => deleted.has(key)) : []),
  ];
}
