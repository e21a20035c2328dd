/**
 * The comment that somebody is about to write beside a page, and the thread that is open there.
 * An unsent comment or reply is shown again when its page is opened.
 */
import { load } from '../chunks.ts';
import type { Commenting } from '../editor/comment-marks.ts';
import type { PanelsController } from './panels-controller.ts';
import type { WsSpace } from './ws-space.ts';
import type { DocumentId } from '../../base/ids.ts';
import {
  hasCommentDrafts,
  storedDraft,
  storeDraftPosition,
  type Draft,
  forgetDeletedQuote,
} from '../comments/comment-drafts.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

declare global {
  interface HTMLElementEventMap {
    /** From the text: somebody began a comment, or opened one. */
    'comment-opened': CustomEvent<Commenting>;
    /** From the list beside it: another thread is open; null means none. */
    'thread-chosen': CustomEvent<string | null>;
    /** The comment was sent or abandoned. */
    'draft-ended': CustomEvent<null>;
  }
}

export class CommentingController {
  draft: Draft | undefined;
  thread: string | undefined;
  readonly #space: WsSpace;
  readonly #panels: PanelsController;

  constructor(space: WsSpace, panels: PanelsController) {
    this.#space = space;
    this.#panels = panels;
    space.addEventListener('comment-opened', ({ detail }) => void this.#open(detail));
    space.addEventListener('thread-chosen', ({ detail }) => this.#read(detail ?? undefined, true));
    space.addEventListener('draft-ended', () => {
      this.draft = undefined;
      space.requestUpdate();
      // The focus returns to where the person was writing.
      if (!panels.isPhone) space.focus();
    });
  }

  async #open(commenting: Commenting): Promise<void> {
    if (commenting.type === 'begin') await this.#begin(commenting.from, commenting.to);
    else this.#read(commenting.thread, false);
    const shown = this.#showPanel();
    const willType = commenting.type === 'begin' || commenting.keyed;
    await (willType ? holdTyping(shown.then(() => this.#space.panel.focusComments())) : shown);
  }
  async #showPanel(): Promise<void> {
    if (!this.#panels.people) await this.#panels.showPeople(true);
    await load.beside();
    this.#space.panel.show('comments');
  }
  /** A page has one unsent comment, which moves to other words only if its author agrees. */
  async #begin(from: number, to: number): Promise<void> {
    const page = this.#space.page?.page;
    if (page === undefined) return;
    const draft = { anchor: page.anchorOf(from, to), quote: page.text().slice(from, to) };
    const unsent = storedDraft(this.#space.shown);
    const position = unsent && page.positionOf(unsent.anchor);
    const isElsewhere =
      position !== undefined && position.from < position.to && (position.from !== from || position.to !== to);
    const mayMove = !isElsewhere || (await (await holdTyping(load.comments())).askToMoveDraft());
    this.draft = mayMove ? draft : (unsent ?? draft);
    storeDraftPosition(this.#space.shown, this.draft);
    this.#space.requestUpdate();
  }
  /** `reveal`: scrolls to its position on the page. */
  #read(thread: string | undefined, reveal: boolean): void {
    this.thread = thread;
    this.#space.page?.readThread(thread, reveal);
    this.#space.requestUpdate();
  }

  /** Another document is shown. */
  enter(documentId: DocumentId | undefined): void {
    const { session } = this.#space;
    if (documentId !== undefined && session?.replica.gate?.generation)
      forgetDeletedQuote(documentId, () => session.pageOf(documentId).text());
    this.draft = storedDraft(documentId);
    this.thread = undefined;
    if (!hasCommentDrafts(documentId)) return;
    this.#space.updateComplete.then(() => this.#showPanel()).catch((error: unknown) => console.error(error));
  }
}
