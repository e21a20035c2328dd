/** In Settings: erases the history of the open space, after saying what that does (docs/erasing.md). */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { errorMessage } from '../../base/errors.ts';
import { askFor } from '../../ui/ask.ts';
import { base } from '../../ui/base.styles.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { styles } from '../settings/ws-storage.styles.ts';
import { words as all } from './words.ts';
import { guestLinksWarning } from '../documents/guest-links.ts';

const words = all.erase;

@customElement('ws-erase')
export class WsErase extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @state() private said = '';

  /** Resolves to the status message. After an erasure the page reloads. */
  async #erase(session: SpaceSession): Promise<string> {
    const [locks] = await Promise.all([session.locks(), session.loadMailbox?.()]);
    const { isFounder, admins = [] } = locks.state;
    if (!isFounder && !admins.includes(session.deviceId)) return words.refused['not-admin'];
    const facts = words.facts.map(([strong, rest]) => html`<p class="whole"><b>${strong}</b> ${rest}</p>`);
    const endsGuestLinks = guestLinksWarning(session);
    if (endsGuestLinks !== '') facts.push(html`<p class="whole">${endsGuestLinks}</p>`);
    if ((await askFor(words.question, html`${facts}`)) === undefined) return '';
    this.said = words.busy;
    const outcome = await locks.eraseHistory(session.profile().name);
    return outcome.ok ? words.busy : words.refused[outcome.reason];
  }

  override render(): TemplateResult {
    const isBusy = this.said === words.busy;
    const erase = async (): Promise<void> => {
      if (this.session !== undefined && !isBusy)
        this.said = await this.#erase(this.session).catch((error: unknown) =>
          all.failed(errorMessage(error)),
        );
    };
    return html`<p>${words.about}</p>
      <div class="actions">
        <button type="button" class="button" aria-disabled=${isBusy} @click=${erase}>${words.open}</button>
      </div>
      <p class="said" role="status">${this.said}</p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-erase': WsErase;
  }
}
