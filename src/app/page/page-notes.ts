/**
 * The notes around a page's text: who wrote it, under the title, and which pages link to it, at the end. It
 * loads with writing-aids.ts.
 */
import type { DocumentId } from '../../base/ids.ts';
import { addressOf } from '../images/image-store.ts';
import type { PageSession } from '../session/document-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { keysFirst } from '../../ui/keys-first.ts';
import { documentHref } from '../session/route.ts';
import { writtenBy } from './written-by.ts';

export type Session = Pick<
  SpaceSession,
  'spaceId' | 'catalogue' | 'pageOf' | 'valuesOf' | 'subscribeDocuments' | 'subscribe' | 'isReader'
>;

export const hrefIn =
  ({ spaceId }: Pick<SpaceSession, 'spaceId'>) =>
  (documentId: DocumentId): string =>
    documentHref(spaceId, documentId);

/** The pages that have a link to this one. It scans all of them. */
export function linkedFrom(
  session: Pick<SpaceSession, 'pageOf'>,
  page: PageSession,
  documents: readonly ListedDocument[],
): readonly ListedDocument[] {
  const own = documents.find(
    ({ kind, documentId }) => kind === 'page' && session.pageOf(documentId) === page,
  );
  if (own === undefined) return [];
  const address = `](${addressOf(own.documentId)}`;
  return documents.filter(
    ({ kind, documentId }) =>
      kind === 'page' && documentId !== own.documentId && session.pageOf(documentId).text().includes(address),
  );
}

/** Authors and backlinks change slowly, and nobody waits for them. */
const refreshEveryMs = 3000;

export interface PageNotesOptions {
  readonly session: Session;
  readonly page: PageSession;
  readonly documents: () => readonly ListedDocument[];
  readonly showWriters: (text: string) => void;
  readonly showLinks: (from: readonly ListedDocument[]) => void;
}

/** Keeps them up to date while a page is open. */
export class PageNotes {
  readonly #options: PageNotesOptions;
  readonly #ends: readonly (() => void)[];
  /** Another page has changed since the last scan. */
  #areLinksStale = true;
  #timer: number | undefined;

  constructor(options: PageNotesOptions) {
    this.#options = options;
    const { session, page, documents } = options;
    const isOther = (id: DocumentId): boolean =>
      documents().some(
        ({ documentId, kind }) => documentId === id && kind === 'page' && session.pageOf(id) !== page,
      );
    this.#ends = [
      session.subscribe(() => this.#refreshSoon()),
      session.subscribeDocuments(id => {
        this.#areLinksStale ||= isOther(id);
        this.#refreshSoon();
      }),
    ];
    this.#refresh();
  }
  close(): void {
    window.clearTimeout(this.#timer);
    for (const end of this.#ends) end();
  }

  #refreshSoon(): void {
    this.#timer ??= window.setTimeout(() => {
      this.#timer = undefined;
      keysFirst(() => this.#refresh());
    }, refreshEveryMs);
  }
  #refresh(): void {
    const { session, page, documents, showWriters, showLinks } = this.#options;
    showWriters(writtenBy(page));
    if (this.#areLinksStale) showLinks(linkedFrom(session, page, documents()));
    this.#areLinksStale = false;
  }
}
