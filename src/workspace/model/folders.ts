/**
 * Folders of the list of documents, and emptying its trash.
 *
 * Folders are nodes of a tree in the catalogue, so concurrent moves make no cycle. A document is not a node:
 * two devices would each create one for it. It names its folder in a register, so it is in exactly one
 * folder, and at the top if that folder is gone.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import type { CatalogueEntry } from './catalogue.ts';
import { foldersTree, type Folder } from './folder-path.ts';

export { foldersTree, type Folder };

/** A line of the list. `parent`: undefined at the top. */
export type Row<T> = { readonly depth: number; readonly parent: Folder | undefined } & (
  | { readonly folder: Folder; readonly document?: undefined }
  | { readonly folder?: undefined; readonly document: T }
);

const entryOf = (catalogue: Document, documentId: DocumentId) => catalogue.map('documents').map(documentId);

/** The key of the folder that a document names, if any. That folder may be gone. */
export const folderOf = (catalogue: Document, documentId: DocumentId): Value | undefined =>
  entryOf(catalogue, documentId).get('folder');

/** At each level the folders by name, then the documents in their order. */
export function rowsOf<T extends CatalogueEntry>(catalogue: Document, documents: readonly T[]): Row<T>[] {
  const tree = catalogue.tree(foldersTree);
  const top: T[] = [];
  const inFolder = new Map(Array.from(tree.walk(), ({ id }): [Value | undefined, T[]] => [keyOf(id), []]));
  for (const document of documents)
    ((inFolder.size === 0 ? undefined : inFolder.get(folderOf(catalogue, document.documentId))) ?? top).push(
      document,
    );
  const rows: Row<T>[] = [];
  const addRowsIn = (parent: Folder | undefined, depth: number): void => {
    const folders = tree
      .children(parent?.id)
      .map(id => ({ id, key: keyOf(id), title: cleanTitle(tree.get(id, 'title')) }));
    for (const folder of folders.sort((a, b) => a.title.localeCompare(b.title))) {
      rows.push({ folder, parent, depth });
      addRowsIn(folder, depth + 1);
    }
    for (const document of inFolder.get(parent?.key) ?? top) rows.push({ document, parent, depth });
  };
  addRowsIn(undefined, 0);
  return rows;
}

/** `closed`: lists show it closed until someone opens it on their device. */
export function addFolder(
  catalogue: Document,
  title: string,
  parent?: OpId,
  more?: { readonly closed: true },
): OpId {
  return catalogue
    .tree(foldersTree)
    .create({ parent: parent ?? 'root', index: 0 }, { title: cleanTitle(title), ...more });
}

/** `folder`: undefined is the top. A folder does not move into itself. */
export function moveInto(catalogue: Document, what: DocumentId | OpId, folder: OpId | undefined): void {
  const tree = catalogue.tree(foldersTree);
  if (typeof what === 'string') {
    const key = folder === undefined ? null : keyOf(folder);
    if ((entryOf(catalogue, what).get('folder') ?? null) !== key) entryOf(catalogue, what).set('folder', key);
  } else if (tree.canMove(what, folder ?? 'root')) tree.move(what, { parent: folder ?? 'root', index: 0 });
}

/** What is in it moves up one level. */
export function deleteFolder(
  catalogue: Document,
  folder: Folder,
  rows: readonly Row<CatalogueEntry>[],
): void {
  const above = rows.find(row => row.folder?.key === folder.key)?.parent?.id;
  for (const row of rows)
    if (row.parent?.key === folder.key)
      moveInto(catalogue, row.folder ? row.folder.id : row.document.documentId, above);
  catalogue.tree(foldersTree).delete(folder.id);
}

/** Names one deletion, so a document that is restored and deleted again is in the trash again. */
const deletionOf = (catalogue: Document, documentId: DocumentId): string =>
  JSON.stringify(entryOf(catalogue, documentId).get('remover') ?? null);

/** Takes a deleted document off the list for everyone. The log keeps it. */
export function purge(catalogue: Document, documentId: DocumentId): void {
  entryOf(catalogue, documentId).set('purged', deletionOf(catalogue, documentId));
}
export const isPurged = (catalogue: Document, documentId: DocumentId): boolean =>
  entryOf(catalogue, documentId).get('purged') === deletionOf(catalogue, documentId);
