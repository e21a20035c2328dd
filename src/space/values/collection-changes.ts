/** Translates the changes of a collection's stored parts into those of its records. */
import type { DocumentChange } from '../../crdt/document/messages.ts';
import type { ListChange } from '../../crdt/list/messages.ts';
import type { MapChange } from '../../crdt/map/messages.ts';
import type { SetChange } from '../../crdt/sets/messages.ts';
import { collectionKeys, isCollectionKey } from './collection-layout.ts';
import { collection, type RecordsSnapshot } from './snapshot.ts';

/** A record has appeared or vanished, or the order has changed. */
export type CollectionChange =
  | { readonly type: 'added' | 'removed'; readonly id: string }
  | { readonly type: 'moved' };

/** What has changed in one value. */
export interface ValueChange extends Omit<DocumentChange, 'changes'> {
  /** Those of its kind, in order. */
  readonly changes: readonly (DocumentChange['changes'][number] | CollectionChange)[];
}

/**
 * Undefined if nothing of it shows.
 * @internal
 */
export function withoutLayout(
  change: DocumentChange,
  recordsOf: (name: string) => RecordsSnapshot,
): ValueChange | undefined {
  const [name = '', part, id, stored, ...below] = change.path;
  let { path, kind } = change;
  let changes: ValueChange['changes'] = change.changes;
  const keys = change.changes as readonly MapChange[];
  if (part === undefined) {
    if (kind === 'map') changes = keys.filter(({ key }) => !isCollectionKey(key));
  } else if (isCollectionKey(part)) {
    const records = recordsOf(name);
    const fieldOf = (key: string) => (records.lens ? records.lens.fieldOf(key) : key);
    if (id === undefined) {
      [path, kind] = [[name], collection];
      changes = (change.changes as readonly (ListChange | SetChange)[]).flatMap((one): CollectionChange[] => {
        if (one.type === 'move') return [{ type: 'moved' }];
        const values =
          one.type === 'insert'
            ? one.values
            : part === collectionKeys.deleted && 'value' in one
              ? [one.value]
              : [];
        return values.flatMap(value => {
          const id = records.idOf(value);
          const isRemoved = one.type === 'added';
          return typeof id === 'string' && isRemoved === records.isDeleted(id)
            ? { type: isRemoved ? 'removed' : 'added', id }
            : [];
        });
      });
    } else if (stored === undefined) {
      path = [name, id];
      changes = keys.flatMap(one => {
        const key = fieldOf(one.key);
        return key === undefined ? [] : { ...one, key };
      });
    } else {
      const field = fieldOf(stored);
      if (field === undefined) return undefined;
      path = [name, id, field, ...below];
    }
  }
  return changes.length > 0 ? { path, kind, changes } : undefined;
}
