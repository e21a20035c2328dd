/** Deleting a page or a card leaves its attached files in the list, since it can be restored (ERASE22). */
import { nobleCrypto } from '../../base/crypto.ts';
import { catalogueIdOf, type DocumentId, type SpaceId } from '../../base/ids.ts';
import type { ErasurePort } from '../../replica/erasure-port.ts';
import { fileListIdOf } from '../files/list-id.ts';
import { contentsOf, idsIn, noteIdOf, treesOf } from './contents.ts';

/** The listed files that something in the trash links to, and nothing else does. */
export function filesOfTrash(documents: ErasurePort['documents'], spaceId: SpaceId): string[] {
  const listId = fileListIdOf(spaceId);
  const files = documents.document(listId).map('files').keys();
  if (files.length === 0) return [];
  const entries = documents.document(catalogueIdOf(nobleCrypto, spaceId)).map('documents');
  // A note's id begins as that of its document.
  const removed = new Set(
    entries.keys().flatMap(id => (entries.map(id).get('removed') === true ? id.slice(0, 16) : [])),
  );
  const ids = idsIn(documents).filter(id => id !== listId);
  const notes = new Set(
    ids.flatMap(id =>
      treesOf(documents.document(id)).flatMap(([, tree]) =>
        [...tree.walk('trash')].map(node => noteIdOf(id, node.id)),
      ),
    ),
  );
  const isInTrash = (id: DocumentId): boolean => removed.has(id.slice(0, 16)) || notes.has(id);
  const linkedBy = (some: readonly DocumentId[]): Set<string> =>
    new Set(some.flatMap(id => contentsOf(documents, id).match(/[0-9a-f]{64}/g) ?? []));
  const [deleted, kept] = [linkedBy(ids.filter(isInTrash)), linkedBy(ids.filter(id => !isInTrash(id)))];
  return files.filter(file => deleted.has(file) && !kept.has(file));
}
