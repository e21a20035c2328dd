/** The deleted documents that the space still holds (WHO9). */
import { readCatalogue, type CatalogueEntry } from '../../workspace/model/catalogue.ts';
import { isPurged } from '../../workspace/model/folders.ts';
import { titleOfPage } from '../../workspace/model/titles.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import { untitledOf, kinds } from './by-kind.ts';

/** For a deleted document. Erasing history leaves its entry, and nothing in it. */
export function isErased(session: DocumentsSession, { documentId, title }: CatalogueEntry): boolean {
  if (title !== '' || !isPurged(session.catalogue.document, documentId)) return false;
  const { root } = session.valuesOf(documentId).document;
  return (
    session.pageOf(documentId).start(1) === '' && !root.keys().some(key => root.kinds(key).includes('tree'))
  );
}

export const restorableDocuments = (session: DocumentsSession): CatalogueEntry[] =>
  readCatalogue(session.catalogue.document, session.firstPage).removed.filter(
    entry => !isErased(session, entry),
  );

export function shownTitleOf(session: DocumentsSession, { documentId, kind, title }: CatalogueEntry): string {
  if (title !== '' || kind !== 'page') return title || untitledOf(kind);
  const line = titleOfPage(session.pageOf(documentId));
  return line === kinds.page.storedUntitled ? kinds.page.untitled : line;
}
