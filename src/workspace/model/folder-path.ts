/** Where one document is among the folders, without listing them all (folders.ts). */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { DocumentId } from '../../base/ids.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { parseOpId } from '../../crdt/parse-op-id.ts';

export const foldersTree = 'folders' satisfies StoredKey<'catalogue'>;

export interface Folder {
  readonly id: OpId;
  readonly key: string;
  readonly title: string;
}

/** The outermost first. Empty if the document is at the top, or its folder is gone. */
export function foldersAbove(catalogue: Document, documentId: DocumentId): Folder[] {
  const tree = catalogue.tree(foldersTree);
  const folders: Folder[] = [];
  let id = parseOpId(catalogue.map('documents').map(documentId).get('folder'));
  while (id !== undefined) {
    folders.unshift({ id, key: keyOf(id), title: cleanTitle(tree.get(id, 'title')) });
    const parent = tree.spotOf(id)?.parent;
    if (parent === 'root') return folders;
    id = typeof parent === 'object' ? parent : undefined;
  }
  return [];
}
