/** A notice under the top bar about the person's devices or browser, until it is answered. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { lockIcon } from '../access/icons.ts';
import { styles } from '../access/ws-locks.styles.ts';
import { setUrgency, type Urgency } from '../status/urgency.ts';
import { noticeText } from '../status/notice-text.ts';

export interface Notice {
  readonly urgency: Urgency;
  readonly title: string;
  readonly about: string;
  readonly details?: string;
  readonly no?: string;
  readonly yes: string;
  answered(isYes: boolean): void;
}

@customElement('ws-notice')
class WsNotice extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) notice: Notice | undefined;

  protected override willUpdate(): void {
    setUrgency(this, this.notice?.urgency);
  }

  override render(): TemplateResult | undefined {
    const { notice } = this;
    if (notice === undefined) return undefined;
    const { title, about, details = '', no, yes } = notice;
    const answer = (isYes: boolean) => (): void => {
      this.notice = undefined;
      notice.answered(isYes);
    };
    return html`<section aria-label=${title}>
      ${notice.urgency === 'tip' ? nothing : lockIcon}
      <div class="says">${noticeText([title, about, details])}</div>
      <div class="buttons">
        ${no && html`<button type="button" class="button" @click=${answer(false)}>${no}</button>`}
        <button type="button" class="button primary" @click=${answer(true)}>${yes}</button>
      </div>
    </section>`;
  }
}

/** Returns a function that shows a notice, or none. `beside`: an element of the space's frame. */
export function noticeBeside(beside: Element): (notice: Notice | undefined) => void {
  const line = new WsNotice();
  (beside.getRootNode() as ParentNode).querySelector('.notices')?.append(line);
  return notice => void (line.notice = notice);
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-notice': WsNotice;
  }
}
