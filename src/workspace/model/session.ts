/** What the models need from an open space. The app and the library both provide it. */
import type { DocumentId } from '../../base/ids.ts';
import type { Replica } from '../../replica/replica.ts';
import type { TextSession, ValuesSession } from '../../space/document-sessions.ts';
import type { IdRange } from '../../crdt/text/messages.ts';

export type Values = Pick<ValuesSession, 'document' | 'transact'>;
export type NoteText = Pick<
  TextSession,
  'text' | 'crdt' | 'replace' | 'insertUntracked' | 'revertEdit' | 'anchorOf' | 'positionOf'
> & {
  shownPositions(ids: readonly IdRange[]): readonly { readonly from: number; readonly to: number }[];
};

interface Logged {
  /** Absent in a session without a log. */
  readonly replica?: Pick<Replica, 'automatically'>;
}

/** Runs edits that no person asked for, so that they are neither attributed nor undone. */
export function automatically({ replica }: Logged, edits: () => void): void {
  if (replica === undefined) edits();
  else replica.automatically(edits);
}

export interface NoteSession<Text extends NoteText> extends Logged {
  readonly catalogue: Values;
  pageOf(documentId: DocumentId): Text;
  /** A text as a program's open transaction would leave it, if that has edited it. */
  draftOf?(documentId: DocumentId): string | undefined;
  valuesOf(documentId: DocumentId): Values;
  subscribeDocuments(notify: (documentId: DocumentId) => void): () => void;
}
