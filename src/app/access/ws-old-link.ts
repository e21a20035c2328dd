/** Replaces the waiting screen for a joiner whose link was revoked: what happened, and whom to ask. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import type { LockSigner } from '../../space/access/api.ts';
import { nameOf } from '../../ui/names.ts';
import { styles } from '../sharing/ws-waiting.styles.ts';
import { base } from '../../ui/base.styles.ts';
import { strings } from './strings.ts';

@customElement('ws-old-link')
export class WsOldLink extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) leftOut: LockSigner | undefined;

  /** The page that had the caret is gone. */
  protected override firstUpdated(): void {
    this.renderRoot.querySelector('h2')?.focus();
  }

  override render(): TemplateResult | typeof nothing {
    if (this.leftOut === undefined) return nothing;
    const { title, about, ask } = strings.oldLink;
    const name = nameOf(this.leftOut.name);
    return html`<section aria-labelledby="title">
      <h2 id="title" tabindex="-1">${title}</h2>
      <p>${about(name, this.leftOut.wallMs)}</p>
      <p>${ask(name)}</p>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-old-link': WsOldLink;
  }
}
