/** Removes the deleted records of programs' collections, which only a flag hides (ERASE2). */
import type { DocumentId } from '../../base/ids.ts';
import { isCollection, liveIds, partsOf } from '../values/collection-layout.ts';
import type { Editor } from './tidy.ts';

export function tidyCollections(editor: Editor, id: DocumentId): void {
  const document = editor.documents.document(id);
  for (const name of document.keys().filter(key => isCollection(document.map(key)))) {
    const { order, records, deleted } = partsOf(document.map(name));
    const live = new Set<unknown>(liveIds(order.toArray(), deleted.values()));
    // First out of the order, so that no state in between shows a part of a record.
    for (let index = order.length - 1; index >= 0; index--)
      if (!live.has(order.get(index))) editor.transact(id, () => void order.delete(index));
    // Also what an absent device has written into a record that an earlier erasure removed.
    for (const key of records.keys()) if (!live.has(key)) editor.transact(id, () => void records.delete(key));
    for (const flag of deleted.values()) editor.transact(id, () => void deleted.remove(flag));
  }
}
