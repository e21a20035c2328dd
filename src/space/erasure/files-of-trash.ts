/** Deleting a page, a card or a field leaves its attached files in the list, since it can be restored (ERASE22, READER3). */
import { keys } from '../../base/stored-keys.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { catalogueIdOf, type DocumentId, type SpaceId } from '../../base/ids.ts';
import type { ErasurePort } from '../../replica/erasure-port.ts';
import { fileListIdOf } from '../files/list-id.ts';
import { noteIdOf } from '../../replica/documents/note-id.ts';
import { idsIn, mentionedIn, mentionsIn, treesOf } from './contents.ts';
import { deletedCellsOf } from './deleted-fields.ts';

/** The listed files that something in the trash links to, and nothing else does. `mentionsOf` may cache. */
export function filesOfTrash(
  documents: ErasurePort['documents'],
  spaceId: SpaceId,
  mentionsOf = (id: DocumentId): readonly string[] => mentionsIn(documents, id),
): string[] {
  const listId = fileListIdOf(spaceId);
  const files = documents.document(listId).map(keys.files).keys();
  if (files.length === 0) return [];
  const entries = documents.document(catalogueIdOf(nobleCrypto, spaceId)).map(keys.documents);
  // A note's id begins as that of its document.
  const removed = new Set(
    entries.keys().flatMap(id => (entries.map(id).get(keys.removed) === true ? id.slice(0, 16) : [])),
  );
  const ids = idsIn(documents).filter(id => id !== listId);
  const nodes = ids.flatMap(id =>
    treesOf(documents.document(id)).flatMap(([, tree]) =>
      [...tree.walk('trash')].map(node => ({
        noteId: noteIdOf(id, node.id),
        note: tree.get(node.id, keys.note),
      })),
    ),
  );
  const notes = new Set(nodes.map(({ noteId }) => noteId));
  const isInTrash = (id: DocumentId): boolean => removed.has(id.slice(0, 16)) || notes.has(id);
  // A note is a value of its node until somebody edits it.
  const storedNotes = nodes.flatMap(({ note }) => (typeof note === 'string' ? mentionedIn(note) : []));
  const cells = ids.flatMap(id => mentionedIn(JSON.stringify(deletedCellsOf(documents.document(id)))));
  const deleted = new Set([...ids.filter(isInTrash).flatMap(id => mentionsOf(id)), ...storedNotes, ...cells]);
  const kept = new Set(ids.flatMap(id => (isInTrash(id) ? [] : mentionsOf(id))));
  const isIn = (mentions: Set<string>, file: string): boolean =>
    mentions.has(file.slice(0, 32)) && mentions.has(file.slice(32));
  return files.filter(file => isIn(deleted, file) && !isIn(kept, file));
}
