/**
 * Replaces the page while nothing of the space has arrived and no peer is reachable: what the joiner is
 * waiting for, and what helps.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { preload } from '../chunks.ts';
import type { SessionView } from '../session/session-controller.ts';
import { waitingStrings, strings } from './joining-strings.ts';
import { nearbyLabel } from '../status/nearby-strings.ts';
import { openNearby } from '../status/open-nearby.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { styles } from './ws-waiting.styles.ts';

@customElement('ws-waiting')
export class WsWaiting extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) session: SpaceSession | undefined;
  /** A newcomer has no vault, and is not shown the word. */
  @state() private isReturning = false;
  @query('h2') private heading!: HTMLElement | null;

  override focus(): void {
    this.heading?.focus();
  }

  override render(): TemplateResult | typeof nothing {
    const { view } = this;
    if (view === undefined) return nothing;
    if (view.lock?.leftOut !== undefined)
      return html`<ws-old-link .leftOut=${view.lock.leftOut}></ws-old-link>`;
    const isBlocked = view.mailbox?.failure === 'blocked';
    const { title, help, way } = waitingStrings(view.status, view.networkSwitch, isBlocked);
    return html`<section aria-labelledby="title" aria-live="polite">
      <h2 id="title" tabindex="-1">${title}</h2>
      <p>${help}</p>
      ${
        way === 'network'
          ? html`<button
              type="button"
              class="button primary"
              @click=${() => tell(this, 'network-switched', true)}
            >
              ${strings.turnOn}
            </button>`
          : way === 'nearby'
            ? html`<button type="button" class="button" @click=${() => openNearby(this.session)}>
                ${nearbyLabel}
              </button>`
            : nothing
      }
      ${way === undefined && view.status.online ? this.#vault() : nothing}
    </section>`;
  }

  #vault(): TemplateResult {
    if (this.isReturning) preload('vault');
    return html`<button
        type="button"
        class="button quiet returning"
        aria-expanded=${this.isReturning}
        @click=${() => (this.isReturning = !this.isReturning)}
      >
        ${strings.returning}
      </button>
      ${this.isReturning ? html`<ws-vault-fetch .session=${this.session}></ws-vault-fetch>` : nothing}`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-waiting': WsWaiting;
  }
}
