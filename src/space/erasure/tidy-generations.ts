/** Removes what `set` and `delete` have replaced in programs' maps, which they only point away from (ERASE2). */
import type { DocumentId } from '../../base/ids.ts';
import type { Container } from '../../crdt/document/container.ts';
import { FixedBinding } from '../../crdt/document/handles/handle.ts';
import { DocumentMap } from '../../crdt/document/handles/map.ts';
import { mapCode, registerKind } from '../../crdt/document/kinds.ts';
import { isErasedName } from '../../replica/documents/erased-names.ts';
import { cellOf, writeCell } from '../values/cells.ts';
import { erasedKeysKey, hashOfKey, keyOf, kindsUnder, slotOf } from '../values/slots.ts';
import type { Editor } from './tidy.ts';

export function emptyMap(editor: Editor, id: DocumentId, map: DocumentMap): void {
  for (const key of map.keys()) {
    if (map.kinds(key).includes('map')) emptyMap(editor, id, map.map(key));
    editor.transact(id, () => void map.delete(key));
  }
}

export function tidyGenerations(editor: Editor, id: DocumentId, container: Container): void {
  const document = editor.documents.document(id);
  const map = new DocumentMap(new FixedBinding(document, container));
  for (const storedKey of map.keys()) {
    const key = keyOf(storedKey);
    // An absent device has written into what an earlier erasure had removed.
    if (isErasedName(storedKey)) editor.transact(id, () => void map.delete(storedKey));
    if (key === undefined) continue;
    const slot = slotOf({ container, fields: undefined }, key);
    const inner = container.child(storedKey, mapCode);
    if (slot.storedKey === storedKey) {
      if (inner !== undefined) tidyGenerations(editor, id, inner);
      continue;
    }
    const register = container.child(storedKey, registerKind.code);
    const cell = cellOf(register);
    const isDeleted = cell !== undefined && slot.kind === undefined;
    // Kinds beside an untagged value are not replaced: handles of those kinds may be all that uses them.
    if (cell?.type === 'shared' || (!isDeleted && kindsUnder(container, storedKey).length === 0)) continue;
    if (inner !== undefined) emptyMap(editor, id, map.map(storedKey));
    editor.transact(id, () => {
      map.delete(storedKey);
      // The key itself is deleted content. Its generation must stay, or an absent device's edits would bring
      // a part of the old value back, and what it has written anew would be lost.
      const erased = container.ensureChild(erasedKeysKey, mapCode);
      const target = isDeleted ? erased.ensureChild(hashOfKey(key), registerKind.code) : register;
      if (cell !== undefined && target !== undefined) writeCell(document, target, cell);
    });
  }
}
