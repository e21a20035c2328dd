/** Finds the pages and notes that link to a document. */
import { hasCards } from '../../base/document-kinds.ts';
import type { DocumentId } from '../../base/ids.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { boardTree } from './board.ts';
import { readCatalogue, type CatalogueEntry } from './catalogue.ts';
import { Note } from './notes.ts';
import type { NoteSession, NoteText } from './session.ts';

export interface LinkingSession extends NoteSession<NoteText> {
  readonly firstPage: DocumentId;
}

export interface LinkingText {
  readonly textId: DocumentId;
  /** The page, or the board of the card whose note it is. */
  readonly entry: CatalogueEntry;
  readonly card?: { readonly key: string; readonly title: string };
  readonly note?: Note;
}

export function cardsIn(session: LinkingSession, documentId: DocumentId) {
  const { document } = session.valuesOf(documentId);
  const tree = document.tree(boardTree);
  return tree.children(undefined).flatMap(column =>
    tree.children(column).map(id => ({
      key: keyOf(id),
      title: cleanTitle(tree.get(id, 'title')),
      // Most cards have none, and opening a note's text takes time.
      note: () =>
        document.map('notes').has(keyOf(id)) || tree.get(id, 'note')
          ? new Note(session, documentId, boardTree, id)
          : undefined,
    })),
  );
}

/** The pages, and the notes of cards, that mention a document. It scans all of them. */
export function linkingTexts(session: LinkingSession, target: DocumentId): LinkingText[] {
  const address = `peerloom:${target}`;
  const { documents } = readCatalogue(session.catalogue.document, session.firstPage);
  return documents.flatMap((entry): LinkingText[] => {
    const { documentId, kind } = entry;
    if (kind === 'page')
      return session.pageOf(documentId).text().includes(address) ? [{ textId: documentId, entry }] : [];
    if (!hasCards(kind)) return [];
    return cardsIn(session, documentId).flatMap(card => {
      const note = card.note();
      return note?.read().includes(address) === true ? [{ textId: note.id, entry, card, note }] : [];
    });
  });
}
