/** The screen for a space that cannot be shown: what happened, why, and what to do next. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { icons, mark, wordmark } from '../../ui/icons.ts';
import { base, brand } from '../../ui/base.styles.ts';
import { failureStrings, type Failure, type Remedy } from './failure-strings.ts';
import { notice } from './notice.styles.ts';
import { errorDetails } from './error-details.ts';

@customElement('ws-failed')
export class WsFailed extends LitElement {
  static override styles = [base, brand, notice];

  @property({ attribute: false }) failure: Failure | undefined;
  @state() private copied: 'not-yet' | 'copied' | 'refused' = 'not-yet';
  @query('input') private input!: HTMLInputElement | null;

  /** What was last to be copied. */
  #link = '';

  async #copy(link: string): Promise<void> {
    this.#link = link;
    try {
      await navigator.clipboard.writeText(link);
      this.copied = 'copied';
    } catch {
      // In-app browsers often refuse.
      this.copied = 'refused';
      await this.updateComplete;
      this.input?.select();
    }
  }

  override render(): TemplateResult | typeof nothing {
    const { failure, copied } = this;
    if (failure === undefined) return nothing;
    const { title, reason, details, ways = [] } = failure;
    return html`<header>${mark}${wordmark}</header>
      <main>
        <h1>${title}</h1>
        <p class="lead">${reason}</p>
        <div class="actions">${ways.map((way, at) => this.#button(way, at === 0))}</div>
        <p class="said" role="status">
          ${copied === 'copied' ? failureStrings.copied : copied === 'refused' ? failureStrings.refused : nothing}
        </p>
        ${copied === 'refused' ? html`<input readonly aria-label=${failureStrings.link} .value=${this.#link} />` : nothing}
        ${errorDetails(details)}
      </main>`;
  }

  #button(way: Remedy, isFirst: boolean): TemplateResult {
    const run = 'copy' in way ? () => void this.#copy(way.copy) : way.run;
    return html`<button type="button" class="button ${isFirst ? 'primary' : ''}" @click=${() => run()}>
      ${'copy' in way ? html`${icons.copy}${failureStrings.copy}` : way.label}
    </button>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-failed': WsFailed;
  }
}
