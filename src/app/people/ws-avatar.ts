/**
 * A person's avatar, as a colour and initials: grey when they have fallen silent, an outline when they are
 * unreachable. The name is shown beside it, so screen readers skip it.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { hueClass } from '../../base/hue-class.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { initialsOf } from '../../ui/names.ts';
import { styles } from './ws-avatar.styles.ts';

@customElement('ws-avatar')
export class WsAvatar extends LitElement {
  static override styles = [base, hues, styles];

  @property() name = '';
  /** Where two people beside each other would have the same: those that tell them apart. */
  @property() initials: string | undefined;
  @property({ type: Number }) colour = 1;
  @property({ type: Boolean }) away = false;
  @property({ type: Boolean }) doubted = false;

  override render(): TemplateResult {
    const initials = this.initials ?? initialsOf(this.name);
    const state = this.away ? 'away' : this.doubted ? 'doubted' : '';
    return html`<span
      class="avatar ${hueClass(this.colour)} ${state} ${initials.length > 2 ? 'long' : ''}"
      data-initials=${initials}
      aria-hidden="true"
    ></span>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-avatar': WsAvatar;
  }
}
