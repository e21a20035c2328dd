/** Tracks which past version of the page is shown over it. It closes together with the history slider. */
import type { LitElement } from 'lit';
import { html, nothing, type TemplateResult } from 'lit';
import type { Past } from './named-versions.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { SpaceSession } from '../session/space-session.ts';

declare global {
  interface HTMLElementEventMap {
    /** Chosen in the history; null: the page as it is now. */
    'moment-chosen': CustomEvent<Past | null>;
    /** Someone left the past: they went back to now, or restored what is shown. */
    'past-left': CustomEvent<null>;
    /** Where in the page's text. */
    'passage-put-back': CustomEvent<number>;
  }
}

interface Host extends LitElement {
  readonly session: SpaceSession | undefined;
  /** The document on screen. */
  readonly shown: DocumentId | undefined;
  readonly page: { keepInSight(at: number): void } | null;
}

export class PastController {
  past: Past | undefined;
  readonly #space: Host;

  constructor(space: Host) {
    this.#space = space;
    space.addEventListener('moment-chosen', ({ detail }) => this.#show(detail ?? undefined));
    space.addEventListener('tab-changed', ({ detail }) => {
      if (detail !== 'history') this.leave();
    });
    space.addEventListener('passage-put-back', ({ detail }) => space.page?.keepInSight(detail));
    space.addEventListener('people-hidden', () => this.leave());
    space.addEventListener('past-left', () => {
      this.leave();
      // The buttons disappear, and the focus with them.
      void space.updateComplete.then(() => space.focus());
    });
  }

  leave(): void {
    this.#show(undefined);
  }
  #show(past: Past | undefined): void {
    if (past === this.past) return;
    this.past = past;
    this.#space.requestUpdate();
  }

  render(): TemplateResult | typeof nothing {
    const { session, shown } = this.#space;
    if (this.past === undefined || session === undefined || shown === undefined) return nothing;
    return html`<ws-past .page=${session.pageOf(shown)} .past=${this.past} .session=${session}></ws-past>`;
  }
}
