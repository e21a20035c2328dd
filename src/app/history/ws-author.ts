/**
 * Who wrote this: when the pointer rests on the page for a moment, a note beside it names the
 * author of that character and the time. It is read out of the history, so it costs nothing until
 * someone asks.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { hueClass } from '../../base/hue-class.ts';
import type { PastMoment } from '../session/document-session.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { onDevices } from '../../ui/pill-strings.ts';
import { whenOf } from '../../ui/format.ts';
import { strings } from './strings.ts';
import { styles } from './ws-author.styles.ts';

@customElement('ws-author')
export class WsAuthor extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) moment: PastMoment | undefined;
  /** The pointer's position in the window. */
  @property({ type: Number }) x = 0;
  @property({ type: Number }) y = 0;

  protected override updated(): void {
    this.style.setProperty('--x', `${String(Math.round(this.x))}px`);
    this.style.setProperty('--y', `${String(Math.round(this.y))}px`);
  }

  override render(): TemplateResult | typeof nothing {
    const { moment } = this;
    if (moment === undefined) return nothing;
    if (moment.origin === 'erased')
      return html`<p role="tooltip" aria-label=${strings.unknownAuthor}>${strings.unknownAuthor}</p>`;
    const who = strings.authorOf(moment);
    const when = whenOf(moment.wallMs, Date.now());
    const where = moment.copies === undefined ? '' : `, ${onDevices(moment.copies)}`;
    return html`<p role="tooltip" aria-label=${`${who}, ${when}${where}`}>
      <span class="dot ${hueClass(moment.profile.colour)}"></span><b>${who}</b>, ${when}${where}
    </p>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-author': WsAuthor;
  }
}
