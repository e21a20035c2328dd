/** What merge repair needs from an open space. The app, programs and the simulator all provide it. */
import { nobleCrypto } from '../../base/crypto.ts';
import { catalogueIdOf, firstPageIdOf, type DocumentId } from '../../base/ids.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Changed, TextSession } from '../../space/document-sessions.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { isNoteOf } from '../model/note-ids.ts';
import type { PersonRef } from '../model/people.ts';
import type { NoteSession, NoteText } from '../model/session.ts';

export type MergePage = NoteText & Pick<TextSession, 'transact'>;

export interface MergeSession extends NoteSession<MergePage> {
  /** A key rotation replaces it. */
  readonly replica: Replica;
  readonly catalogueId: DocumentId;
  readonly firstPage: DocumentId;
  readonly self: PersonRef;
  /** Whether it is a document of the catalogue, or one of its notes. A program's own texts need not be Markdown. */
  isInWorkspace(documentId: DocumentId): boolean;
  subscribeDocuments(notify: (documentId: DocumentId, changed?: Changed) => void): () => void;
}

export function mergeSessionOf(
  runtime: SpaceRuntime,
  pageOf: MergeSession['pageOf'] = documentId => runtime.documents.textOf(documentId),
): MergeSession {
  const { documents, spaceId } = runtime;
  const catalogueId = catalogueIdOf(nobleCrypto, spaceId);
  const catalogue = documents.valuesOf(catalogueId);
  const firstPage = firstPageIdOf(nobleCrypto, spaceId);
  return {
    get replica() {
      return runtime.replica;
    },
    get self() {
      return { deviceId: runtime.replica.deviceId, ...runtime.profile };
    },
    catalogueId,
    firstPage,
    catalogue,
    isInWorkspace: id => {
      const listed = catalogue.document.map('documents');
      return id === firstPage || listed.has(id) || listed.keys().some(one => isNoteOf(id, one as DocumentId));
    },
    pageOf,
    valuesOf: documentId => documents.valuesOf(documentId),
    subscribeDocuments: notify => documents.subscribe(notify),
  };
}
