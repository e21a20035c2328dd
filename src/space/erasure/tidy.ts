/**
 * Deletes old content that the app's documents still hold: the trash, quotes, earlier titles (ERASE2). These are
 * ordinary deletions, so every device agrees on them. What is only hidden, such as a write that has lost, is blanked
 * instead (blank.ts): a further write would take part in merges.
 */
import type { DocumentId } from '../../base/ids.ts';
import { keys } from '../../base/stored-keys.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { FixedBinding } from '../../crdt/document/handles/handle.ts';
import { DocumentMap } from '../../crdt/document/handles/map.ts';
import { mapCode } from '../../crdt/document/kinds.ts';
import { erasedNameOf, isErasedName } from '../../replica/documents/erased-names.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import { guestErasures } from '../../services/guest-links/erasing.ts';
import { collectionKeys, isCollection, liveIds, partsOf } from '../values/collection-layout.ts';
import { idsIn, mentionsIn } from './contents.ts';
import { ofDeletedNodes, type Described } from './described.ts';
import { filesOfTrash } from './files-of-trash.ts';
import { tidySubdocuments } from './yjs-subdocuments.ts';
import { mergeRivals } from '../values/converted-text.ts';
import { unmergedCellOf } from './kept-values.ts';

/** In place of the time of a file's deletion. */
export const erasedFile = 0;

export interface Editor {
  readonly space: Described;
  /** Each is small, since a transaction's size has a limit. */
  transact(id: DocumentId, edit: (document: Document) => void): void;
  clearText(id: DocumentId): void;
}

export function tidy(editor: Editor): void {
  const { space } = editor;
  const { documents, catalogueId } = space;
  tidyFiles(editor);
  for (const id of space.listed) {
    if (space.isRemoved(id)) emptyDocument(editor, id);
    else tidyNodes(editor, id);
  }
  for (const id of [catalogueId, ...space.listed]) {
    for (const { container } of space.outdatedCopies(id)) remove(editor, id, container);
    for (const edit of guestErasures(documents.document(id), space.kindOf(id))) editor.transact(id, edit);
  }
  // A recovery code's pointer (its encrypted link to the space) has the name that the space had then. It is
  // written anew under the access list.
  const pointers = documents.document(catalogueId).map(keys.recoveryPointers);
  for (const code of pointers.keys()) editor.transact(catalogueId, () => void pointers.set(code, []));
  for (const id of [...documents.documentIds()]) tidyCollections(editor, id);
  tidySubdocuments(editor);
  const ids = idsIn(documents);
  const used = new Set(ids.flatMap(id => mentionsIn(documents, id)));
  for (const id of ids)
    if (!used.has(id) && space.isPicture(id)) editor.transact(id, ({ root }) => void root.delete(keys.bytes));
}

/** A map is removed from the inside out, one transaction for each value. */
export function remove(editor: Omit<Editor, 'clearText'>, id: DocumentId, container: Container): void {
  const { parent, present } = container;
  if (!present) return;
  if (container.id.kind === mapCode)
    for (const child of [...container.sortedChildren()]) remove(editor, id, child);
  if (parent !== undefined)
    editor.transact(
      id,
      document => void new DocumentMap(new FixedBinding(document, parent)).delete(container.id.key),
    );
}

function emptyDocument(editor: Editor, id: DocumentId): void {
  const { documents, catalogueId, entries } = editor.space;
  for (const text of [...documents.textIds()]) if (text.startsWith(id.slice(0, 16))) editor.clearText(text);
  remove(editor, id, documents.document(id).containers);
  editor.transact(catalogueId, () => {
    entries.map(id).delete(keys.title);
    entries.map(id).set(keys.purged, JSON.stringify(entries.map(id).get(keys.remover) ?? null));
  });
}

/** What belongs to deleted nodes, and outdated copies of notes. */
function tidyNodes(editor: Editor, id: DocumentId): void {
  const { space } = editor;
  for (const { tree, node } of space.nodesOf(id)) {
    if (!tree.isDeleted(node)) {
      if (space.hasOutdatedNote(id, tree, node))
        editor.transact(id, () => void tree.set(node, keys.note, ''));
      continue;
    }
    const { length } = space.documents.contentsOf(noteIdOf(id, node)) ?? '';
    if (length > 0) editor.transact(id, () => void tree.set(node, keys.erasedNote, length));
    editor.clearText(noteIdOf(id, node));
  }
  // Each in one transaction, by which revive.ts tells it from a person's edit.
  for (const { parent, id: place } of ofDeletedNodes(space.documents.document(id), space.kindOf(id)))
    if (parent !== undefined)
      editor.transact(
        id,
        document => void new DocumentMap(new FixedBinding(document, parent)).delete(place.key),
      );
}

function tidyFiles(editor: Editor): void {
  const { space } = editor;
  const list = space.documents.document(space.listId);
  const [files, deleted] = [list.map(keys.files), list.map(keys.deleted)];
  for (const file of [...filesOfTrash(space.documents, space.spaceId), ...deleted.keys()])
    if (files.has(file))
      editor.transact(space.listId, () => {
        files.delete(file);
        deleted.set(file, erasedFile);
      });
}

/** The deleted records of programs' collections, which only a flag hides. */
function tidyCollections(editor: Editor, id: DocumentId): void {
  const document = editor.space.documents.document(id);
  for (const name of document.keys().filter(key => isCollection(document.containers.child(key, mapCode)))) {
    const { order, records, deleted } = partsOf(document.map(name));
    const live = new Set<unknown>(liveIds(order.toArray(), deleted.values()));
    // First out of the order, so that no state in between shows a part of a record.
    for (let index = order.length - 1; index >= 0; index--)
      if (!live.has(order.get(index))) editor.transact(id, () => void order.delete(index));
    // Also what an absent device has written into a record that an earlier erasure removed.
    for (const key of records.keys()) if (!live.has(key)) editor.transact(id, () => void records.delete(key));
    // What a plain string has deleted from a text is blanked, so it must never show again.
    for (const record of document.containers
      .child(name, mapCode)
      ?.child(collectionKeys.records, mapCode)
      ?.sortedChildren() ?? [])
      for (const text of live.has(record.id.key) ? [...record.sortedChildren()] : []) {
        const cell = unmergedCellOf(text);
        if (cell) editor.transact(id, now => mergeRivals(now, text, cell, false));
      }
    // A hash stays, so that `ensure` never adds the record again.
    for (const flag of deleted.values().filter(one => !isErasedName(one)))
      editor.transact(id, () => {
        deleted.add(erasedNameOf(flag));
        deleted.remove(flag);
      });
  }
}
