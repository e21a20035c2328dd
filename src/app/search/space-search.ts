/**
 * The search of an open space. It tells the Worker what the documents say, as far as that has
 * changed since the last time, and asks it. It is created when somebody first searches, and costs
 * nothing until then. While nobody searches, it only notes which documents changed.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { CatalogueEntry } from '../documents/catalogue.ts';
import type { Content } from '../documents/kind.ts';
import { documentKinds, kinds, type DocumentKind } from '../documents/by-kind.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import type { SpaceSession } from '../session/space-session.ts';
import workerUrl from './search.worker.ts?worker&url';
import type { Found } from './finder.ts';
import type { FoundMessage, SearchMessage } from './messages.ts';
import type { Part } from '../documents/search-parts.ts';

export { results } from './results.ts';
export { styles as resultStyles } from './results.styles.ts';

export class SpaceSearch {
  readonly #session: SpaceSession;
  readonly #contents: ReadonlyMap<DocumentKind, Content>;
  readonly #worker: Worker;
  /** By document: the kind and name that the Worker knows. */
  readonly #told = new Map<DocumentId, string>();
  readonly #changed = new Set<DocumentId>();
  readonly #asked = new Map<number, (found: readonly Found[]) => void>();
  readonly #unsubscribe: () => void;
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
    this.#worker.addEventListener('message', ({ data: { ask, found } }: MessageEvent<FoundMessage>) => {
      this.#asked.get(ask)?.(found);
      this.#asked.delete(ask);
    });
    this.#unsubscribe = session.subscribeDocuments(documentId => {
      this.#changed.add(documentId);
      onChange();
    });
  }

  /** Searches all of `documents`, as they are now. */
  find(query: string, documents: readonly CatalogueEntry[]): Promise<readonly Found[]> {
    this.#tell(documents);
    const ask = this.#asks++;
    return new Promise(resolve => {
      this.#asked.set(ask, resolve);
      this.#post({ type: 'find', query, ask });
    });
  }

  close(): void {
    this.#unsubscribe();
    this.#worker.terminate();
  }

  #post(message: SearchMessage): void {
    this.#worker.postMessage(message);
  }

  #tell(documents: readonly CatalogueEntry[]): void {
    const gone = new Set(this.#told.keys());
    for (const entry of documents) {
      const { documentId, kind, title } = entry;
      gone.delete(documentId);
      const name = `${kind} ${title}`;
      if (this.#told.get(documentId) === name && !this.#changed.has(documentId)) continue;
      this.#told.set(documentId, name);
      this.#post({ type: 'put', document: { documentId, parts: this.#partsOf(entry) } });
    }
    for (const documentId of gone) {
      this.#told.delete(documentId);
      this.#post({ type: 'drop', documentId });
    }
    this.#changed.clear();
  }

  #partsOf({ documentId, kind, title }: CatalogueEntry): Part[] {
    const named: Part[] = title === '' ? [] : [{ key: '', from: 0, text: title }];
    const content = kind === 'unknown' ? undefined : this.#contents.get(kind);
    return content === undefined ? named : [...named, ...content.partsOf(this.#session, documentId)];
  }
}
