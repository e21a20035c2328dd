/** Exports one document, or all of them, as files that other programs read. */
import type { nothing } from 'lit';
import { LitElement, html, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { load } from '../chunks.ts';
import { kinds } from '../documents/by-kind.ts';
import type { DocumentsView } from '../documents/documents-controller.ts';
import type { Format } from './exports.ts';
import { icons } from '../../ui/all-icons.ts';
import { saveFile } from './save-file.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { strings } from './strings.ts';
import { styles } from './ws-export.styles.ts';
import { showModal } from '../../ui/back.ts';
import { saveStrings } from './save-strings.ts';

const formats = Object.entries(strings.formats) as [Format, readonly [string, string]][];
const isForRows = (format: Format): boolean => format === 'xlsx' || format === 'csv';

@customElement('ws-export')
export class WsExport extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: DocumentsView | undefined;
  @state() private whole = false;
  @state() private format: Format = 'markdown';
  /** Set while a file is being made. */
  @state() private saving: AbortController | undefined;
  @state() private message = '';
  @query('dialog') private dialog!: HTMLDialogElement;

  show(): void {
    this.message = '';
    this.whole = this.#document === undefined;
    showModal(this.dialog);
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('input:checked')?.focus());
  }

  get #document() {
    const { view } = this;
    const hasDocument =
      view !== undefined && !view.atHome && !view.atSettings && view.current.kind !== 'unknown';
    return hasDocument ? view.current : undefined;
  }

  /** Whether there is anything for a spreadsheet. */
  get #hasRows(): boolean {
    const chosen = this.whole ? (this.view?.documents ?? []) : [this.#document];
    return chosen.some(one => one !== undefined && one.kind !== 'unknown' && kinds[one.kind].hasRows);
  }
  /** What is chosen, as far as there is something for it. */
  get #format(): Format {
    return isForRows(this.format) && !this.#hasRows ? 'markdown' : this.format;
  }

  get #lacks(): string {
    const format = this.#format;
    if (isForRows(format)) return strings.lacks.rows;
    return format === 'json' || (format === 'markdown' && this.whole)
      ? strings.lacks.data
      : strings.lacks.text;
  }

  async #save(): Promise<void> {
    const { session, view } = this;
    const format = this.#format;
    const document = this.#document;
    if (session === undefined || view === undefined || this.saving !== undefined) return;
    const { signal } = (this.saving = new AbortController());
    this.message = strings.saving;
    try {
      const { attachedTo, exportDocument, exportSpace, withAttachments } = await load.exportFiles();
      const name = view.name || (view.documents[0]?.shown ?? 'space');
      const file =
        this.whole || document === undefined
          ? await exportSpace(session, name, view.documents, format)
          : await exportDocument(session, document, format);
      const attached = await attachedTo(session, this.whole ? undefined : document, format);
      const progress = (done: number): void => void (this.message = strings.adding(done, attached.length));
      const whole = file && withAttachments(session, file, attached, signal, progress);
      const isCancelled = whole !== undefined && (await saveFile(whole.name, whole.content)) === undefined;
      if (isCancelled) this.message = saveStrings.cancelled;
      else if (whole !== undefined && whole.missing.length > 0) this.message = strings.missing(whole.missing);
      else this.dialog.close();
    } catch (error) {
      if (!signal.aborted) console.error(error);
      this.message = signal.aborted ? '' : strings.failed;
    }
    this.saving = undefined;
  }

  override render(): TemplateResult | typeof nothing {
    const document = this.#document;
    const what = (whole: boolean, label: string, about: string, disabled = false): TemplateResult =>
      html`<label class=${disabled ? 'disabled' : ''}>
        <input
          type="radio"
          name="what"
          ?disabled=${disabled}
          .checked=${this.whole === whole}
          @change=${() => (this.whole = whole)}
        />
        <span>${label}<small>${about}</small></span>
      </label>`;
    return html`<dialog closedby="any" aria-labelledby="title" @close=${() => this.saving?.abort()}>
      <div class="head">
        <h2 id="title">${strings.title}</h2>
        <button type="button" class="close" @click=${() => this.dialog.close()}>
          ${icons.close}<span class="sr-only">${strings.close}</span>
        </button>
      </div>
      <fieldset>
        <legend>${strings.what}</legend>
        ${what(false, strings.document, document?.shown ?? strings.noDocument, document === undefined)}
        ${what(true, strings.space, strings.documents(this.view?.documents.length ?? 0))}
      </fieldset>
      <fieldset>
        <legend>${strings.as}</legend>
        ${formats.map(([format, [label, about]]) => {
          const isIdle = isForRows(format) && !this.#hasRows;
          return html`<label class=${isIdle ? 'disabled' : ''}>
            <input
              type="radio"
              name="format"
              ?disabled=${isIdle}
              .checked=${this.#format === format}
              @change=${() => (this.format = format)}
            />
            <span>${label}<small>${isIdle ? strings.noRows : about}</small></span>
          </label>`;
        })}
      </fieldset>
      <p class="quiet" aria-live="polite">${this.#lacks}</p>
      <p class="quiet">${strings.about}</p>
      <div class="choices">
        <p role="status">${this.message}</p>
        <button type="button" class="button primary" @click=${() => void this.#save()}>
          ${icons.download}${strings.save}
        </button>
      </div>
    </dialog>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-export': WsExport;
  }
}
