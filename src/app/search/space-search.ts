/**
 * The search of an open space. It sends the search Worker the documents that have changed since the last
 * query, and then queries it. It is created when somebody first searches, and costs nothing until then. While
 * nobody searches, it only notes which documents changed.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import type { CatalogueEntry } from '../../workspace/model/catalogue.ts';
import { noteIdPrefix } from '../../workspace/model/note-ids.ts';
import type { Content } from '../documents/kind.ts';
import { documentKinds, kinds } from '../documents/by-kind.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import type { SpaceSession } from '../session/space-session.ts';
import workerUrl from './search.worker.ts?worker&url';
import type { Findings } from './finder.ts';
import type { FoundMessage, SearchMessage } from './messages.ts';
import type { Part } from '../documents/search-parts.ts';
import { readThreads } from '../comments/comments.ts';
import { fold } from '../../base/text-match.ts';
import { nameOf } from '../../ui/names.ts';
import { withLinksAsLabels } from '../../workspace/text/address.ts';

export { results } from './results.ts';
export { styles as resultStyles } from './results.styles.ts';

export class SpaceSearch {
  readonly #session: SpaceSession;
  readonly #contents: ReadonlyMap<DocumentKind, Content>;
  readonly #worker: Worker;
  /** By document: the kind and name that the Worker knows. */
  readonly #sent = new Map<DocumentId, string>();
  /** By `noteIdPrefix`, so that a change of a card's note counts for its board. */
  readonly #changed = new Set<string>();
  readonly #asked = new Map<number, { resolve(findings: Findings): void; reject(error: Error): void }>();
  readonly #ends: readonly (() => void)[];
  #asks = 0;

  /** `onChange`: a new search may now find more. */
  static async open(session: SpaceSession, onChange: () => void): Promise<SpaceSearch> {
    const contents = documentKinds.map(async kind => [kind, await kinds[kind].content()] as const);
    return new SpaceSearch(session, new Map(await Promise.all(contents)), onChange);
  }
  private constructor(
    session: SpaceSession,
    contents: ReadonlyMap<DocumentKind, Content>,
    onChange: () => void,
  ) {
    this.#session = session;
    this.#contents = contents;
    this.#worker = new Worker(scriptUrl(workerUrl), { type: 'module' });
    this.#worker.addEventListener('message', ({ data: { ask, findings } }: MessageEvent<FoundMessage>) => {
      this.#asked.get(ask)?.resolve(findings);
      this.#asked.delete(ask);
    });
    this.#worker.addEventListener('error', ({ message }) => {
      this.close();
      for (const asked of this.#asked.values()) asked.reject(new Error(message || 'the search did not load'));
    });
    this.#ends = [
      session.subscribeDocuments(documentId => {
        this.#changed.add(noteIdPrefix(documentId));
        onChange();
      }),
      // Who has booked is not in a sheet's own document.
      session.group.subscribe(() => {
        for (const [documentId, name] of this.#sent)
          if (name.startsWith('bookings ')) this.#changed.add(noteIdPrefix(documentId));
      }),
    ];
  }

  /** Searches all of `documents`, as they are now. If it rejects, this search is closed. */
  find(
    query: string,
    documents: readonly (CatalogueEntry & { readonly shown: string })[],
    limit: number,
  ): Promise<Findings> {
    this.#sendChanged(documents);
    const wanted = fold(query.trim());
    const titled = documents.filter(({ shown }) => fold(shown) === wanted).map(one => one.documentId);
    const ask = this.#asks++;
    return new Promise((resolve, reject) => {
      this.#asked.set(ask, { resolve, reject });
      this.#post({ type: 'find', query, limit, titled, ask });
    });
  }

  close(): void {
    for (const end of this.#ends) end();
    this.#worker.terminate();
  }

  #post(message: SearchMessage): void {
    this.#worker.postMessage(message);
  }

  #sendChanged(documents: readonly CatalogueEntry[]): void {
    const gone = new Set(this.#sent.keys());
    for (const entry of documents) {
      const { documentId, kind, title } = entry;
      gone.delete(documentId);
      const name = `${kind} ${title}`;
      if (this.#sent.get(documentId) === name && !this.#changed.has(noteIdPrefix(documentId))) continue;
      this.#sent.set(documentId, name);
      this.#post({ type: 'put', document: { documentId, parts: this.#partsOf(entry) } });
    }
    for (const documentId of gone) {
      this.#sent.delete(documentId);
      this.#post({ type: 'drop', documentId });
    }
    this.#changed.clear();
  }

  #partsOf({ documentId, kind, title }: CatalogueEntry): Part[] {
    const named: Part[] = title === '' ? [] : [{ key: '', from: 0, text: title }];
    const content = kind === 'unknown' ? undefined : this.#contents.get(kind);
    if (content === undefined) return named;
    const threads = kind === 'page' ? readThreads(this.#session.valuesOf(documentId).document) : [];
    const comments = threads.flatMap(({ id, comments: all }) =>
      all.map(({ author, text }) => ({
        key: id,
        from: 0,
        text: `${nameOf(this.#session.writerOf(author).profile.name)}: ${withLinksAsLabels(text)}`,
      })),
    );
    return [...named, ...content.partsOf(this.#session, documentId), ...comments];
  }
}
