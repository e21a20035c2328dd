/**
 * The notes around a page's text: who wrote it, under the title, and which pages and cards link to it, at the end. It
 * loads with writing-aids.ts.
 */
import type { DocumentId } from '../../base/ids.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { keysFirst } from '../../ui/keys-first.ts';
import { writtenBy } from './written-by.ts';
import { linkedFrom } from '../links/targets.ts';

/** Authors and backlinks change slowly, and nobody waits for them. */
const refreshEveryMs = 3000;

export interface PageNotesOptions {
  readonly session: SpaceSession;
  readonly documentId: DocumentId;
  readonly showWriters: (text: string) => void;
  readonly showLinks: (from: ReturnType<typeof linkedFrom>) => void;
}

/** Keeps them up to date while a page is open. */
export class PageNotes {
  readonly #options: PageNotesOptions;
  readonly #ends: readonly (() => void)[];
  /** Another document has changed since the last scan. */
  #areLinksStale = true;
  #timer: number | undefined;

  constructor(options: PageNotesOptions) {
    this.#options = options;
    const { session, documentId } = options;
    this.#ends = [
      session.subscribe(() => this.#refreshSoon()),
      session.subscribeDocuments(id => {
        this.#areLinksStale ||= id !== documentId;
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
    const { session, documentId, showWriters, showLinks } = this.#options;
    showWriters(writtenBy(session.pageOf(documentId)));
    if (this.#areLinksStale) showLinks(linkedFrom(session, documentId));
    this.#areLinksStale = false;
  }
}
