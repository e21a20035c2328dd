/** The line that offers a recovery code, until it is answered. */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { lockIcon } from '../locks/icons.ts';
import { styles } from '../locks/ws-locks.styles.ts';
import { settingsHref } from '../session/route.ts';
import { words } from './words.ts';

@customElement('ws-code-offer')
class WsCodeOffer extends LitElement {
  static override styles = [base, styles];

  answered = (): void => undefined;

  override render(): TemplateResult {
    const { title, about, no, yes } = words.offer;
    const answer = (isYes: boolean) => (): void => {
      this.answered();
      this.remove();
      if (isYes) location.hash = settingsHref;
    };
    return html`<section aria-label=${title}>
      ${lockIcon}
      <div class="says">
        <p><b>${title}</b> ${about}</p>
      </div>
      <div class="buttons">
        <button type="button" class="button" @click=${answer(false)}>${no}</button>
        <button type="button" class="button primary" @click=${answer(true)}>${yes}</button>
      </div>
    </section>`;
  }
}

export function offerCode(beside: Element, answered: () => void): void {
  (beside.getRootNode() as ParentNode)
    .querySelector('.notices')
    ?.append(Object.assign(new WsCodeOffer(), { answered }));
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-code-offer': WsCodeOffer;
  }
}
