/** What the models need from an open space. The app and the library both provide it. */
import type { DocumentId } from '../../base/ids.ts';
import type { TextSession, ValuesSession } from '../../space/documents.ts';
import type { IdRange } from '../../crdt/text/messages.ts';

export type Values = Pick<ValuesSession, 'document' | 'transact'>;
export type NoteText = Pick<
  TextSession,
  'text' | 'crdt' | 'replace' | 'insertUntracked' | 'takeBack' | 'anchorOf' | 'placeOf'
> & {
  shownPlaces(ids: readonly IdRange[]): readonly { readonly from: number; readonly to: number }[];
};

export interface NoteSession<Text extends NoteText> {
  readonly catalogue: Values;
  pageOf(documentId: DocumentId): Text;
  valuesOf(documentId: DocumentId): Values;
  subscribeDocuments(notify: (documentId: DocumentId) => void): () => void;
}
