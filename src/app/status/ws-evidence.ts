/**
 * The status pill's popover: the facts behind its status, line by line, the network switch, and links to
 * more.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { strings, evidence, type Evidence } from './evidence-strings.ts';
import { icons } from '../../ui/all-icons.ts';
import { base, tones } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { connectionHref } from '../session/route.ts';
import type { SessionView } from '../session/session-controller.ts';
import { styles } from './ws-evidence.styles.ts';
import '../../ui/ws-switch.ts';
import type { WsSwitch } from '../../ui/ws-switch.ts';
import { closeOnBack } from '../../ui/back.ts';
import { detailsLabel, detailsStyles } from './notice-text.ts';
import { errorDetails } from './error-details.ts';

@customElement('ws-evidence')
export class WsEvidence extends LitElement {
  static override styles = [base, tones, detailsStyles, styles];

  /** Undefined while the popover is closed. It changes with each keystroke, and would repaint. */
  @property({ attribute: false }) view: SessionView | undefined;

  protected override updated(changed: PropertyValues<this>): void {
    if (this.view !== undefined && changed.get('view') === undefined)
      closeOnBack({ isOpen: () => this.isConnected && this.view !== undefined, close: () => this.#leave() });
  }

  /** The user follows a link out of the popover. */
  #leave(): void {
    tell(this, 'evidence-left');
  }

  #line(
    { key, tone, icon, label, sentence }: Evidence,
    { networkSwitch, mailbox }: SessionView,
  ): TemplateResult {
    return html`<div class="line">
      <dt><span class=${tone}>${icons[icon]}</span>${label}</dt>
      ${
        key === 'network'
          ? html`<dd class="lever">
              <ws-switch
                label=${strings.network}
                .checked=${live(networkSwitch)}
                @change=${(event: Event) =>
                  tell(this, 'network-switched', (event.currentTarget as WsSwitch).checked)}
              ></ws-switch>
            </dd>`
          : nothing
      }
      ${sentence === '' ? nothing : html`<dd>${sentence}${key === 'mailbox' ? errorDetails(mailbox?.localError) : nothing}</dd>`}
    </div>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { view } = this;
    if (view === undefined) return nothing;
    const lines = (isFolded: boolean) =>
      evidence(view)
        .filter(({ isDetail = false }) => isDetail === isFolded)
        .map(line => this.#line(line, view));
    return html`<dl>${lines(false)}</dl>
      <p class="more">
        <button
          type="button"
          @click=${() => {
            this.#leave();
            tell(this, 'network-view-pressed');
          }}
        >
          ${strings.networkView}
        </button>
        <a href=${connectionHref} @click=${() => this.#leave()}>${strings.check}</a>
      </p>
      <details>
        <summary>${detailsLabel}</summary>
        <dl>${lines(true)}</dl>
      </details>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-evidence': WsEvidence;
  }
  interface HTMLElementEventMap {
    'evidence-left': CustomEvent<null>;
  }
}
