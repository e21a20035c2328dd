/** Shows the Review panel over the document: after a disconnection, and while it has entries. */
import { html, nothing, type TemplateResult } from 'lit';
import { Following } from '../../ui/following.ts';
import { lineIsFree, load } from '../chunks.ts';
import type { DocumentsController } from '../documents/documents-controller.ts';
import type { Merge } from '../session/merge-session.ts';
import type { DocumentsSession, SpaceSession } from '../session/space-session.ts';
import type { WsSpace } from './ws-space.ts';

export class ReviewController {
  /** It covers the document. */
  isOpen = false;
  readonly #space: WsSpace;
  readonly #documents: DocumentsController;
  readonly #following: Following<DocumentsSession>;
  #hasEntries = false;
  #isLoaded = false;
  #isSetAside = false;
  readonly #open = (): void => this.#space.renderRoot.querySelector('ws-merged')?.show();

  constructor(space: WsSpace, documents: DocumentsController) {
    this.#space = space;
    this.#documents = documents;
    this.#following = new Following(space, ({ catalogue }) => {
      const read = (): void => {
        if (this.#hasEntries || catalogue.document.map('review').keys().length === 0) return;
        this.#hasEntries = true;
        space.requestUpdate();
      };
      read();
      return catalogue.subscribe(read);
    });
  }

  /**
   * Opens the Review panel. Defined while the sidebar offers that, because the notice at the foot is gone.
   */
  get fromRail(): (() => void) | undefined {
    return this.#isSetAside ? this.#open : undefined;
  }

  /** `waits`: another message is shown at the foot of the document. */
  render(session: SpaceSession, merge: Merge | undefined, waits: boolean): TemplateResult | typeof nothing {
    const space = this.#space;
    this.#following.follow(session);
    if (merge === undefined && !this.#hasEntries && !this.#isSetAside) return nothing;
    if (!this.#isLoaded) {
      // If it does not load, the next update tries again. The entries are stored.
      lineIsFree()
        .then(load.merge)
        .then(
          () => {
            this.#isLoaded = true;
            space.requestUpdate();
          },
          (error: unknown) => console.error(error),
        );
      return nothing;
    }
    return html`<ws-merged
      .session=${session}
      .merge=${merge}
      .shown=${space.shown}
      .editor=${() => space.page?.view}
      .documents=${this.#documents.view}
      ?waits=${waits}
      @review-set-aside=${({ detail }: CustomEvent<boolean>) => {
        if (detail !== this.#isSetAside) space.requestUpdate();
        this.#isSetAside = detail;
      }}
      @merge-shown=${({ detail }: CustomEvent<boolean>) => {
        this.isOpen = detail;
        space.requestUpdate();
        if (!detail) void space.updateComplete.then(() => space.focus());
      }}
    ></ws-merged>`;
  }
}
