/**
 * The badge in the top bar of a device that joined by a reading link. Pressing it explains how to get write
 * access.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { eyeIcon } from './icons.ts';
import { strings } from './strings.ts';
import { styles } from './ws-reader.styles.ts';

@customElement('ws-reader')
export class WsReader extends LitElement {
  static override styles = [base, styles];

  override render(): TemplateResult {
    const { mark, about } = strings.reader;
    return html`<button type="button" title=${about} @click=${() => tell(this, 'remark-made', about)}>
      <span>${eyeIcon}${mark}</span>
    </button>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-reader': WsReader;
  }
}
