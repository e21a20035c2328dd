/** For a device that has lost write access: shows and exports its text that never reached the others. */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { shorten } from '../../base/shorten.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { startDownload } from '../../ui/download.ts';
import type { SpaceSession, UnsharedText } from '../session/space-session.ts';
import { eyeIcon } from './icons.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-locks.styles.ts';
import { setUrgency } from '../status/urgency.ts';

const texts = all.unshared;
const excerptLength = 80;

@customElement('ws-unshared')
export class WsUnshared extends LitElement {
  static override styles = [
    base,
    dialogStyles,
    styles,
    css`
      dialog {
        width: 560px;
        overflow-wrap: anywhere;
      }
      h3 {
        margin: 16px 0 4px;
        font-size: 15px;
      }
      blockquote {
        margin: 4px 0;
        padding-inline-start: 12px;
        border-inline-start: 2px solid var(--line);
        white-space: pre-wrap;
      }
    `,
  ];

  @property({ attribute: false }) session: Pick<SpaceSession, 'unsharedText'> | undefined;
  @state() private documents: readonly UnsharedText[] = [];
  @query('dialog') private dialog!: HTMLDialogElement;

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('session'))
      this.session?.unsharedText().then(documents => (this.documents = documents), console.error);
    setUrgency(this, this.documents.length > 0 ? 'urgent' : undefined);
  }

  #export(): void {
    const parts = this.documents.flatMap(({ title, passages, page }) => [
      `# ${title}`,
      ...passages,
      ...(page === '' ? [] : [`## ${texts.wholePage}`, page]),
    ]);
    startDownload(texts.fileName, new Blob([`${parts.join('\n\n')}\n`], { type: 'text/markdown' }));
  }

  override render(): TemplateResult | typeof nothing {
    const excerpt = shorten(this.documents[0]?.passages[0] ?? '', excerptLength);
    if (excerpt === '') return nothing;
    return html`<section aria-label=${texts.title}>
        ${eyeIcon}
        <p class="says">
          <b>${texts.notice}</b> <q><bdi>${excerpt}</bdi></q>
        </p>
        <button type="button" class="button" @click=${() => showModal(this.dialog)}>${texts.show}</button>
      </section>
      <dialog aria-labelledby="title">
        <h2 id="title">${texts.title}</h2>
        <p>${texts.about}</p>
        ${this.documents.map(
          ({ title, passages }) =>
            html`<h3>${title}</h3>
              ${passages.map(passage => html`<blockquote dir="auto" .textContent=${passage}></blockquote>`)}`,
        )}
        <div class="choices">
          <button type="button" class="button" @click=${() => this.dialog.close()}>${all.close}</button>
          <button type="button" class="button primary" @click=${() => this.#export()}>${texts.export}</button>
        </div>
      </dialog>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-unshared': WsUnshared;
  }
}
