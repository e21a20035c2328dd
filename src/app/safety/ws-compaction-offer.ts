/** The notice that offers to compact a space, until it is answered. */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { icons } from '../../ui/all-icons.ts';
import { base } from '../../ui/base.styles.ts';
import { styles } from '../access/ws-locks.styles.ts';
import type { StorageSession } from '../session/storage-session.ts';
import { storageStrings } from '../settings/strings.ts';
import { setUrgency } from '../status/urgency.ts';
import { noticeText } from '../status/notice-text.ts';
import { errorText } from '../status/error-strings.ts';

@customElement('ws-compaction-offer')
class WsCompactionOffer extends LitElement {
  static override styles = [base, styles];

  storage: StorageSession | undefined;
  isFull = false;
  answered = (): void => undefined;
  @state() private failure: TemplateResult | string = '';

  protected override willUpdate(): void {
    setUrgency(this, 'tip');
  }

  async #answer(isYes: boolean): Promise<void> {
    try {
      if (isYes) await this.storage?.compaction?.()?.compact();
      this.answered();
      this.remove();
    } catch (error) {
      this.failure = errorText(error);
    }
  }

  override render(): TemplateResult {
    return html`<section aria-label=${storageStrings.compact}>
      ${icons.disk}
      <div class="says">
        ${noticeText([this.isFull ? storageStrings.serverFull : storageStrings.longHistory, storageStrings.compactCaution, storageStrings.compactOffer(this.storage?.compaction?.()?.signatureBytes ?? 0)])}
        <p role="alert">${this.failure}</p>
      </div>
      <div class="buttons">
        <button type="button" class="button" @click=${() => this.#answer(false)}>
          ${storageStrings.keepAsItIs}
        </button>
        <button type="button" class="button primary" @click=${() => this.#answer(true)}>
          ${storageStrings.compactNow}
        </button>
      </div>
    </section>`;
  }
}

export function offerCompaction(
  beside: Element,
  storage: StorageSession,
  answered: () => void,
  isFull = false,
): void {
  (beside.getRootNode() as ParentNode)
    .querySelector('.notices')
    ?.append(Object.assign(new WsCompactionOffer(), { storage, answered, isFull }));
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-compaction-offer': WsCompactionOffer;
  }
}
