/**
 * Asks for a vault's link (its "keep link"), and fetches the space from that vault: in Settings, and for a
 * waiting joiner.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { styles } from './vault.styles.ts';
import { fetchedSentence, strings } from './strings.ts';

@customElement('ws-vault-fetch')
export class WsVaultFetch extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: Pick<SpaceSession, 'vault'> | undefined;
  @state() private message = '';
  @state() private isBusy = false;
  @query('input') private input!: HTMLInputElement;

  async #fetch(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    const space = document.querySelector('ws-space');
    const vault = await this.session?.vault();
    this.message = vault === undefined ? '' : fetchedSentence(await vault.fetch(this.input.value));
    this.isBusy = false;
    // The first content that arrives removes the waiting screen.
    if (!this.isConnected && space !== null) tell(space, 'remark-made', this.message);
  }

  override render(): TemplateResult {
    return html`<details>
      <summary>${strings.fetchFrom}</summary>
      <form
        class="actions"
        @submit=${(event: Event) => {
          event.preventDefault();
          void this.#fetch();
        }}
      >
        <input
          aria-label=${strings.keepLink}
          placeholder=${strings.keepLink}
          autocomplete="off"
          spellcheck="false"
          required
        />
        <button class="button" aria-disabled=${this.isBusy}>${strings.fetchNow}</button>
      </form>
      <p role="status">${this.isBusy ? strings.working : this.message}</p>
    </details>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-vault-fetch': WsVaultFetch;
  }
}
