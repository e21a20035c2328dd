/** The link of what is shown, copied, and as a QR code for a room with a projector. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { icons } from '../../ui/all-icons.ts';
import '../../ui/ws-qr.ts';

/** A picture behind the dialog, which can be saved as it is. */
export interface ShownPicture {
  readonly name: string;
  readonly part: HTMLElement;
}

@customElement('lab-share')
export class LabShare extends LitElement {
  static override styles = [
    base,
    dialogStyles,
    css`
      h2 {
        font: 600 20px/26px var(--read);
      }
      input {
        width: 100%;
        height: 36px;
        margin: 12px 0;
        padding: 0 10px;
        border: 1px solid var(--line-control);
        border-radius: var(--radius);
        background: var(--sheet);
        font: 400 13px/1 var(--mono);
        text-overflow: ellipsis;
      }
      ws-qr {
        margin: 4px auto 0;
      }
      .pictures {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        align-items: center;
        margin-top: 16px;
        padding-top: 14px;
        border-top: 1px solid var(--line-soft);
      }
    `,
  ];

  @property() link = '';
  @state() private isCopied = false;
  @state() private pictures: readonly ShownPicture[] = [];
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('input') private input!: HTMLInputElement;

  /** Copies the link, and shows it in case the browser refuses to copy. */
  async show(link: string, pictures: readonly ShownPicture[] = []): Promise<void> {
    this.link = link;
    this.pictures = pictures;
    this.isCopied = await navigator.clipboard.writeText(link).then(
      () => true,
      () => false,
    );
    await this.updateComplete;
    if (!this.dialog.open) this.dialog.showModal();
    this.input.select();
  }

  async #save({ name, part }: ShownPicture): Promise<void> {
    const { savePicture } = await import('./saved-picture.ts');
    savePicture(part, name);
  }

  override render(): TemplateResult {
    return html`<dialog aria-label="The link">
      <div class="head">
        <h2>${this.isCopied ? 'The link is copied' : 'Copy this link'}</h2>
        <button type="button" class="close" aria-label="Close" @click=${() => this.dialog.close()}>
          ${icons.close}
        </button>
      </div>
      <p>It opens this moment, with all the steps, and anyone can continue from there.</p>
      <input readonly aria-label="Link" .value=${this.link} />
      <ws-qr .text=${this.link} label="The link as a QR code"></ws-qr>
      ${
        this.pictures.length === 0
          ? nothing
          : html`<div class="pictures" role="group" aria-label="Save as SVG">
              <span>For slides, as SVG:</span>
              ${this.pictures.map(
                picture =>
                  html`<button type="button" class="button" @click=${() => void this.#save(picture)}>
                    ${picture.name}
                  </button>`,
              )}
            </div>`
      }
    </dialog>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-share': LabShare;
  }
}
