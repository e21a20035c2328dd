/** Takes an import back. */
import { keyOf } from '../../base/values.ts';
import { readCatalogue, removeDocument, restoreDocument } from '../../workspace/model/catalogue.ts';
import { foldersTree, rowsOf } from '../../workspace/model/folders.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { Outcome } from './delivery.ts';

/** Deletes what was imported, and its folders that are then empty. The documents can be restored. */
export function revertImport(
  session: Pick<SpaceSession, 'catalogue' | 'firstPage' | 'profile'>,
  { documents: became, folders }: Outcome,
): void {
  const remover = { name: session.profile().name, wallMs: Date.now() };
  session.catalogue.transact(catalogue => {
    for (const { documentId, added } of became)
      if (added === undefined) removeDocument(catalogue, documentId, remover);
    const isEmpty = readCatalogue(catalogue, session.firstPage).documents.length === 0;
    if (isEmpty && became.every(({ documentId }) => documentId !== session.firstPage))
      restoreDocument(catalogue, session.firstPage);
    const rows = rowsOf(catalogue, readCatalogue(catalogue, session.firstPage).documents);
    const imported = new Set(folders.map(keyOf));
    const inUse = new Set<string | undefined>();
    // Backwards, so that a folder comes after all that is in it.
    for (const { folder, parent } of rows.toReversed())
      if (folder !== undefined && imported.has(folder.key) && !inUse.has(folder.key))
        catalogue.tree(foldersTree).delete(folder.id);
      else inUse.add(parent?.key);
  });
}
