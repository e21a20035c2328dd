/** Which listed document an id in the log belongs to. */
import { catalogueIdOf, firstPageIdOf, type DocumentId, type SpaceId } from '../../base/ids.ts';
import type { Replica } from '../../replica/replica.ts';
import { fileListIdOf } from '../../space/files/list-id.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { readCatalogue } from '../model/catalogue.ts';
import { noteIdPrefix } from '../model/note-ids.ts';

/** A document, the list of documents with its folders and the space's name, or the list of files. */
export type Subject = DocumentId | 'catalogue' | 'files';

export class SpaceLayout {
  readonly catalogueId: DocumentId;
  readonly fileListId: DocumentId;
  readonly #listed: ReadonlyMap<string, DocumentId>;

  constructor(replica: Replica, spaceId: SpaceId) {
    this.catalogueId = catalogueIdOf(nobleCrypto, spaceId);
    this.fileListId = fileListIdOf(spaceId);
    const { documents, removed } = readCatalogue(
      replica.document(this.catalogueId),
      firstPageIdOf(nobleCrypto, spaceId),
    );
    this.#listed = new Map(
      [...documents, ...removed].map(({ documentId }) => [noteIdPrefix(documentId), documentId]),
    );
  }

  /** `path`: of a value in that document. Undefined for pictures and for programs' own documents. */
  subjectOf(id: DocumentId, [top, key = '']: readonly string[] = []): Subject | undefined {
    if (id === this.fileListId) return 'files';
    if (id !== this.catalogueId) return this.#listed.get(noteIdPrefix(id));
    return top === 'documents' ? this.#listed.get(noteIdPrefix(key as DocumentId)) : 'catalogue';
  }
}
