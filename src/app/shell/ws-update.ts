/** Offers a new version of the app. It waits until the user accepts it, since a reload interrupts typing. */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { styles } from './ws-update.styles.ts';
import { keepOffTypedLine } from '../../ui/typing.ts';
import { frameStrings } from '../session/frame-strings.ts';

@customElement('ws-update')
export class WsUpdate extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) apply: () => void = () => undefined;
  @property() message = frameStrings.newVersion;

  constructor() {
    super();
    keepOffTypedLine(this, () => this);
  }

  override render(): TemplateResult {
    return html`<div class="toast">
      <p role="status">${this.message}</p>
      <button type="button" class="button primary" @click=${() => this.apply()}>
        ${frameStrings.reload}
      </button>
      <button type="button" class="button quiet" @click=${() => this.remove()}>${frameStrings.later}</button>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-update': WsUpdate;
  }
}
