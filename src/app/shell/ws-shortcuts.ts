/**
 * The dialog that lists the keyboard shortcuts: those of every command, and those that work in only one part
 * of the app.
 */
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, query } from 'lit/decorators.js';
import { icons } from '../../ui/all-icons.ts';
import { shortcutList } from './shortcut-list.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { guideLink } from '../session/guide-link.ts';
import { strings } from './strings.ts';
import { styles } from './ws-shortcuts.styles.ts';
import { showModal } from '../../ui/back.ts';

@customElement('ws-shortcuts')
export class WsShortcuts extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @query('dialog') private dialog!: HTMLDialogElement;

  show(): void {
    showModal(this.dialog);
    // The browser would choose the button that closes it, and draw a ring around that.
    this.dialog.focus();
  }

  override render(): TemplateResult {
    return html`<dialog closedby="any" aria-labelledby="title" tabindex="-1">
      <div class="head">
        <h2 id="title">${strings.shortcuts}</h2>
        <button type="button" class="close" @click=${() => this.dialog.close()}>
          ${icons.close}<span class="sr-only">${strings.close}</span>
        </button>
      </div>
      <p>${guideLink}</p>
      ${shortcutList()}
    </dialog>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-shortcuts': WsShortcuts;
  }
}
