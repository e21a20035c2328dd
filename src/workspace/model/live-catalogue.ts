/**
 * The catalogue (the list of documents) of an open space, for code that reads it again and again. A newcomer
 * receives thousands of documents one by one. Reading all of them each time would take longer than everything
 * else, so what has not changed is not read again.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { Document } from '../../crdt/document/document.ts';
import { readCatalogue, type Catalogue, type ReadEntry } from './catalogue.ts';
import type { Values } from './session.ts';

export class LiveCatalogue {
  readonly #values: Pick<Values, 'document'>;
  readonly #firstPage: DocumentId;
  /** Entries that have not changed since they were read. */
  readonly #entries = new Map<DocumentId, ReadEntry>();
  #document: Document | undefined;
  #catalogue: Catalogue | undefined;
  #unsubscribe: (() => void) | undefined;

  constructor(values: Pick<Values, 'document'>, firstPage: DocumentId) {
    this.#values = values;
    this.#firstPage = firstPage;
  }

  /**
   * The current catalogue. If nothing has changed, it is the same object, and unchanged entries in
   * it stay the same objects.
   */
  read(): Catalogue {
    const { document } = this.#values;
    // A fork of the log replaces the document.
    if (document !== this.#document) this.#follow(document);
    return (this.#catalogue ??= readCatalogue(document, this.#firstPage, this.#entries));
  }

  #follow(document: Document): void {
    this.close();
    this.#document = document;
    this.#unsubscribe = document.subscribe(({ changes }) => {
      this.#catalogue = undefined;
      for (const { path } of changes) this.#entries.delete(path[1] as DocumentId);
    });
  }

  close(): void {
    this.#unsubscribe?.();
    this.#document = undefined;
    this.#catalogue = undefined;
    this.#entries.clear();
  }
}
