/**
 * The notice under the top bar about changes that this device has recovered from peers, or has shown before
 * and is waiting for.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { icons } from '../../ui/all-icons.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { lostSentences, missingSentences, takenBackSentence, strings } from './notice-strings.ts';
import { styles } from './ws-arrears.styles.ts';

@customElement('ws-arrears')
export class WsArrears extends LitElement {
  static override styles = [base, styles];

  /** How many changes this tab has shown before and does not have now. */
  @property({ type: Number }) missing = 0;
  /** How many of its own changes this device had lost and got back from others. */
  @property({ type: Number }) takenBack = 0;
  /** Everything that the browser had stored of the space was gone. */
  @property({ type: Boolean }) lost = false;
  @property({ type: Boolean }) connected = false;

  override render(): TemplateResult {
    const waits = this.missing > 0;
    const { title, body } = waits
      ? missingSentences(this.missing, this.connected)
      : this.lost
        ? lostSentences
        : takenBackSentence(this.takenBack);
    return html`<div class="line">
      ${waits || this.lost ? icons.warning : icons.check}
      <p role="status"><b>${title}</b> ${body}</p>
      <button type="button" class="button" @click=${() => tell(this, 'arrears-dismissed')}>
        ${waits ? strings.goOn : strings.close}
      </button>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-arrears': WsArrears;
  }
}
