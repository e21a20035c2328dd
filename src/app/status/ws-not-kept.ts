/** The banner for failing disk writes: what is at stake, and what helps at once. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { icons } from '../../ui/all-icons.ts';
import { base } from '../../ui/base.styles.ts';
import { timeOf } from '../../ui/format.ts';
import { notKeptSentences, strings } from './notice-strings.ts';
import type { NotKeptReason } from '../../ui/pill-strings.ts';
import { styles } from './ws-not-kept.styles.ts';
import { detailsStyles, noticeText } from './notice-text.ts';

const copiedMs = 2500;

@customElement('ws-not-kept')
export class WsNotKept extends LitElement {
  static override styles = [base, detailsStyles, styles];

  @property() reason: Exclude<NotKeptReason, 'cleared'> = 'full';
  /** In milliseconds since 1970. */
  @property({ type: Number }) since = 0;
  /** Returns the page's whole text. */
  @property({ attribute: false }) text: () => string = () => '';
  @state() private copied: 'not-yet' | 'copied' | 'refused' = 'not-yet';

  async #copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(this.text());
      this.copied = 'copied';
    } catch {
      this.copied = 'refused';
    }
    window.setTimeout(() => (this.copied = 'not-yet'), copiedMs);
  }

  override render(): TemplateResult {
    const text = notKeptSentences(this.reason, timeOf(this.since, Date.now()));
    return html`<div class="banner">
      ${icons.warning}
      <div role="alert">
        ${noticeText(text)} ${this.copied === 'refused' ? html`<b>${strings.copyRefused}</b>` : nothing}
      </div>
      <button type="button" class="button" @click=${() => void this.#copy()}>
        ${this.copied === 'copied' ? html`${icons.check}${strings.copied}` : html`${icons.copy}${strings.copyText}`}
      </button>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-not-kept': WsNotKept;
  }
}
