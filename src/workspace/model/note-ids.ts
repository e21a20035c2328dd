/** The id of a note's text begins like its document's, so that a caret or an edit leads there. */
import type { DocumentId } from '../../base/ids.ts';

export const noteIdPrefix = (documentId: DocumentId): string => documentId.slice(0, 16);

export const isNoteOf = (textId: DocumentId, documentId: DocumentId): boolean =>
  textId !== documentId && textId.startsWith(noteIdPrefix(documentId));
