/**
 * The id of a card's note begins like that of its document, so that the document can be found from a caret or
 * an edit in the note.
 */
import type { DocumentId } from '../../base/ids.ts';

export const noteIdPrefix = (documentId: DocumentId): string => documentId.slice(0, 16);

export const isNoteOf = (textId: DocumentId, documentId: DocumentId): boolean =>
  textId !== documentId && textId.startsWith(noteIdPrefix(documentId));
