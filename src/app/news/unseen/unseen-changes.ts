/**
 * What has changed in each document since its person last saw it: the one model behind a page's marks, What's new
 * and *Back together*. `News` knows which batches are unseen. This reads them, one document at a time while the
 * page is idle, and marks a document as seen if they amount to nothing.
 */
import type { DocumentId } from '../../../base/ids.ts';
import { Listeners } from '../../../base/listeners.ts';
import { isEqual } from '../../../base/sharing.ts';
import type { PageChange } from '../../../workspace/changes/pages/page-changes.ts';
import { Places } from '../../../workspace/changes/pages/put-back.ts';
import { UnreadableLog } from '../../../space/reading/log-reader.ts';
import { whenIdle } from '../../../space/tab/when-idle.ts';
import { SpaceLayout } from '../../../workspace/changes/space-layout.ts';
import { readCatalogue } from '../../../workspace/model/catalogue.ts';
import { newsOf, type News } from '../news.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import {
  readAdditions,
  readFacts,
  readPageChanges,
  withFormerValues,
  type Authored,
  type Fact,
} from '../../../workspace/changes/read-changes.ts';
import type { Span } from '../../../workspace/changes/unseen-spans.ts';

export interface DocumentChanges {
  /** What was read. */
  readonly spans: readonly Span[];
  /** Of a page that is not new, in the order of its text. */
  readonly inText: readonly PageChange<Authored>[];
  /** Everything else. */
  readonly facts: readonly Fact[];
}

/** While somebody types, a document is read again this long after the last reading. */
const readAgainMs = 400;

const all = new WeakMap<SpaceSession, UnseenChanges>();
export function unseenOf(session: SpaceSession): UnseenChanges {
  const unseen = all.get(session) ?? new UnseenChanges(session);
  all.set(session, unseen);
  return unseen;
}

export class UnseenChanges {
  readonly #session: SpaceSession;
  readonly #news: News;
  readonly #subscribers = new Listeners();
  readonly #read = new Map<DocumentId, DocumentChanges>();
  /** Pages whose text has changed since they were read, so that a passage may have been put back. */
  readonly #edited = new Set<DocumentId>();
  #state: 'idle' | 'due' | 'reading' = 'idle';
  #stop: (() => void) | undefined;

  constructor(session: SpaceSession) {
    this.#session = session;
    this.#news = newsOf(session);
  }

  /** Undefined until it has been read, and if nothing is unseen. */
  of(documentId: DocumentId): DocumentChanges | undefined {
    return this.#news.isChanged(documentId) ? this.#read.get(documentId) : undefined;
  }

  /** Documents are read while anybody subscribes. */
  subscribe(notify: () => void): () => void {
    const unsubscribe = this.#subscribers.subscribe(notify);
    this.#stop ??= this.#follow();
    return () => {
      unsubscribe();
      if (this.#subscribers.size > 0) return;
      this.#stop?.();
      this.#stop = undefined;
    };
  }
  #follow(): () => void {
    const ends = [
      this.#news.subscribe(() => {
        for (const id of this.#read.keys()) if (!this.#news.isChanged(id)) this.#read.delete(id);
        this.#subscribers.notify();
        this.#readSoon(0);
      }),
      this.#session.subscribeDocuments(id => {
        if (this.of(id)?.inText.length) this.#edited.add(id);
        if (this.#edited.has(id)) this.#readSoon(readAgainMs);
      }),
    ];
    this.#readSoon(0);
    return () => ends.forEach(end => end());
  }

  #readSoon(afterMs: number): void {
    if (this.#state !== 'idle') return;
    this.#state = 'due';
    setTimeout(() => void this.#readAll().catch(reportError), afterMs);
  }

  /** The shown document comes first. */
  #stale(): DocumentId[] {
    const { catalogue, firstPage } = this.#session;
    const { documents, removed } = readCatalogue(catalogue.document, firstPage);
    const isShown = (id: DocumentId): number => Number(id === this.#news.shown);
    return [...documents, ...removed]
      .map(({ documentId }) => documentId)
      .filter(id => this.#news.isChanged(id))
      .filter(id => this.#edited.has(id) || !isEqual(this.#read.get(id)?.spans, this.#news.unseenIn(id)))
      .sort((a, b) => isShown(b) - isShown(a));
  }

  async #readAll(): Promise<void> {
    this.#state = 'reading';
    try {
      for (const documentId of this.#stop === undefined ? [] : this.#stale()) {
        if (documentId !== this.#news.shown) await new Promise<void>(resolve => whenIdle(resolve));
        await this.#readOne(documentId);
      }
    } finally {
      this.#state = 'idle';
    }
    if (this.#stop !== undefined && this.#stale().length > 0) this.#readSoon(readAgainMs);
  }

  async #readOne(documentId: DocumentId): Promise<void> {
    const spans = this.#news.unseenIn(documentId);
    this.#edited.delete(documentId);
    const changes = await this.#changesIn(documentId, spans).catch((error: unknown) => {
      if (error instanceof UnreadableLog) return undefined;
      throw error;
    });
    // Without details it is still listed as changed.
    this.#read.set(documentId, changes ?? { spans, inText: [], facts: [] });
    if (spans.length > 0 && changes?.inText.length === 0 && changes.facts.length === 0)
      this.#news.see(documentId, spans);
    this.#subscribers.notify();
  }

  async #changesIn(documentId: DocumentId, spans: readonly Span[]): Promise<DocumentChanges> {
    const session = this.#session;
    const reader = await session.readLog();
    const layout = new SpaceLayout(reader.replica, session.spaceId);
    const read = await readFacts(reader, layout, documentId, spans);
    // A reader is shown nothing that was deleted.
    const facts = session.isReader ? read : await withFormerValues(reader, layout, documentId, spans, read);
    const others = facts.filter(({ detail }) => detail?.type !== 'text');
    if (others.length === facts.length) return { spans, inText: [], facts };
    if (session.isReader) {
      const inText = await readAdditions(reader, documentId, spans);
      // A page that only lost words is still listed.
      return { spans, inText, facts: inText.length === 0 ? facts : others };
    }
    const inText = await readPageChanges(reader, documentId, spans);
    const places = new Places(session.pageOf(documentId).crdt());
    const isPutBack = (change: PageChange): boolean =>
      change.passages.length > 0 &&
      change.passages.every(({ added }) => added.length === 0) &&
      !places.canPutBack(change);
    return { spans, inText: inText.filter(passage => !isPutBack(passage)), facts: others };
  }
}
