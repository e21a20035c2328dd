/** The notice under the top bar while the server's limits hold up a relayed link. */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { icons } from '../../ui/all-icons.ts';
import { base } from '../../ui/base.styles.ts';
import { slowedSentences } from './notice-strings.ts';
import { styles } from './ws-arrears.styles.ts';

@customElement('ws-slowed')
export class WsSlowed extends LitElement {
  static override styles = [base, styles];

  override render(): TemplateResult {
    const { title, body } = slowedSentences;
    return html`<div class="line">
      ${icons.warning}
      <p role="status"><b>${title}</b> ${body}</p>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-slowed': WsSlowed;
  }
}
