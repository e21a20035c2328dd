/**
 * The status pill: the most important fact about sync, as an icon, a word and a colour. The details and the
 * network switch open below it.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { icons } from '../../ui/icons.ts';
import { base, tones } from '../../ui/base.styles.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { evidenceTitle, offlineTitle, pillStrings } from '../../ui/pill-strings.ts';
import { styles } from './ws-pill.styles.ts';

@customElement('ws-pill')
export class WsPill extends LitElement {
  static override styles = [base, tones, styles];

  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ type: Boolean }) joining = false;
  /** The popover is open (ws-evidence.ts, which loads with shell/beside.ts). */
  @state() private open = false;
  @query('button') private button!: HTMLButtonElement;
  @query('[popover]') private panel!: HTMLElement;

  override focus(): void {
    this.button.focus();
  }

  /** Places the popover under the pill, with their right edges aligned; on a phone the styles place it. */
  #place(event: ToggleEvent): void {
    this.open = event.newState === 'open';
    if (!this.open) return;
    const { bottom, right } = this.button.getBoundingClientRect();
    const width = document.documentElement.clientWidth;
    this.panel.style.setProperty('--top', `${String(Math.round(bottom + 8))}px`);
    this.panel.style.setProperty('--right', `${String(Math.round(Math.max(16, width - right)))}px`);
  }

  override render(): TemplateResult | typeof nothing {
    const { view } = this;
    if (view === undefined) return nothing;
    const labels = pillStrings(view.calm, this.joining, view);
    const { icon, tone, word, detail } = view.mailbox?.pill(labels, view.calm) ?? labels;
    return html`<button type="button" class="pill ${tone}" popovertarget="why">
        ${icons[icon]}
        <span class="words"
          ><span class="word">${word}</span>${
            detail === ''
              ? nothing
              : html`<span class="detail"
                  ><span aria-hidden="true"> · </span><span class="sr-only">, </span>${detail}</span
                >`
          }</span
        >
      </button>
      <div
        id="why"
        popover
        role="dialog"
        aria-label=${evidenceTitle}
        @beforetoggle=${(event: ToggleEvent) => this.#place(event)}
      >
        <h2>${view.calm.pill.type === 'offline' ? offlineTitle : evidenceTitle}</h2>
        <ws-evidence
          .session=${this.session}
          .view=${this.open ? view : undefined}
          @evidence-left=${() => this.panel.hidePopover()}
        ></ws-evidence>
      </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-pill': WsPill;
  }
}
