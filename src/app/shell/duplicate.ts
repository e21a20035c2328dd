import { newDocumentId } from '../../base/ids.ts';
import { addDocument, placeDocument } from '../../workspace/model/catalogue.ts';
import { moveInto, rowsOf } from '../../workspace/model/folders.ts';
import { kinds } from '../documents/by-kind.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { documentHref } from '../session/route.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { strings } from './strings.ts';
import { titleOfPage } from '../../workspace/model/titles.ts';

/** Puts a copy after the document, in the same folder, and goes there. One with dates asks for its first day. */
export async function duplicate(
  session: SpaceSession,
  original: ListedDocument,
  documents: readonly ListedDocument[],
): Promise<void> {
  const { documentId, kind, shown } = original;
  if (kind === 'unknown') return;
  const copy = newDocumentId(crypto.getRandomValues(new Uint8Array(16)));
  const content = await kinds[kind].content();
  const [firstDay] = content.daysOf?.(session, documentId).toSorted() ?? [];
  if (firstDay === undefined) content.copy(session, documentId, copy);
  else {
    const { askForShift } = await import('../documents/day-shift.ts');
    const shift = await askForShift(firstDay);
    if (shift === undefined) return;
    content.copy(session, documentId, copy, shift);
  }
  const next = documents[documents.findIndex(one => one.documentId === documentId) + 1];
  // A page without a title is named by its first line, which may already say that it is a copy.
  const isNamed =
    kind === 'page' &&
    original.title === '' &&
    (session.pageOf(copy).text() === '' || titleOfPage(session.pageOf(copy)) !== shown);
  session.catalogue.transact(catalogue => {
    addDocument(catalogue, copy, kind, isNamed ? '' : strings.copyOf(shown));
    placeDocument(catalogue, session.firstPage, copy, next?.documentId);
    moveInto(catalogue, copy, rowsOf(catalogue, [original]).find(row => row.document)?.parent?.id);
  });
  location.hash = documentHref(session.spaceId, copy);
}
