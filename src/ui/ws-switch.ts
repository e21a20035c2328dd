/**
 * A switch. It flips at once and reports that with `change`, like a native control. If the change
 * does not take effect, its owner sets `checked` back.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from './base.styles.ts';
import { styles } from './ws-switch.styles.ts';

@customElement('ws-switch')
export class WsSwitch extends LitElement {
  static override styles = [base, styles];
  static override shadowRootOptions: ShadowRootInit = {
    ...LitElement.shadowRootOptions,
    delegatesFocus: true,
  };

  /** Its accessible name. */
  @property() label = '';
  /** Whether the label is also shown beside the switch. */
  @property({ type: Boolean }) labelled = false;
  @property({ type: Boolean }) checked = false;

  #flip(): void {
    this.checked = !this.checked;
    this.dispatchEvent(new Event('change', { bubbles: true, composed: true }));
  }

  override render(): TemplateResult {
    return html`<button
      type="button"
      role="switch"
      aria-checked=${this.checked ? 'true' : 'false'}
      @click=${() => this.#flip()}
    >
      <span class=${this.labelled ? 'label' : 'sr-only'}>${this.label}</span><span class="track"></span>
    </button>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-switch': WsSwitch;
  }
}
