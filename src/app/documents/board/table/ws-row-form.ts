/**
 * The form for a new row. Nothing is shared before the row is added. Until then it is a draft on this device, since a
 * phone may reload the page while its camera is open.
 */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { keyOf } from '../../../../base/values.ts';
import { icons } from '../../../../ui/all-icons.ts';
import { showModal } from '../../../../ui/back.ts';
import { base } from '../../../../ui/base.styles.ts';
import { dialogStyles } from '../../../../ui/dialog.styles.ts';
import { draftOf, storeDraft } from '../../../../ui/drafts.ts';
import { isInputMethodKey } from '../../../../ui/input-method.ts';
import { tell } from '../../../../ui/tell.ts';
import { localMoment } from '../../../../ui/today.ts';
import { textOfCell, type CellValue } from '../../../../workspace/model/cells.ts';
import { selfOf } from '../../../people/directory.ts';
import { strings as boardStrings } from '../strings.ts';
import type { TableField } from '../table-field.ts';
import { addRow, type ShownTable } from './shown-table.ts';
import { strings as all } from './strings.ts';
import '../ws-field.ts';

const strings = all.form;

interface Draft {
  /** By the id of a field. Null: the person has emptied it. */
  readonly values: Readonly<Record<string, CellValue | null>>;
  /** The person has entered something. Otherwise it has only what the row before has left, and is not stored. */
  readonly isBegun: boolean;
  readonly isOpen: boolean;
}

const isNarrow = ({ type, hasTime }: TableField): boolean =>
  type !== 'text' && type !== 'choice' && !(type === 'date' && hasTime);

@customElement('ws-row-form')
export class WsRowForm extends LitElement {
  static override styles = [
    base,
    dialogStyles,
    css`
      .head {
        margin-bottom: 0;
      }
      h2 {
        flex: 1;
      }
      .fields {
        display: flex;
        flex-wrap: wrap;
        gap: 10px 12px;
      }
      ws-field {
        flex: 1 1 100%;
      }
      ws-field.narrow {
        flex-basis: 40%;
      }
      .choices p {
        flex-basis: 100%;
        color: var(--ink-2);
        font-size: 14px;
        overflow-wrap: anywhere;
      }
      .choices p:empty {
        margin-bottom: -8px;
      }
      @media (max-width: 699px) {
        dialog .choices .button {
          flex: 1 1 0;
          font-size: 16px;
        }
      }
    `,
  ];

  @property({ attribute: false }) table!: ShownTable;
  @state() private draft: Draft = { values: {}, isBegun: false, isOpen: false };
  @state() private message = '';
  @query('dialog') private dialog!: HTMLDialogElement;
  /** Counts the rows that were begun. Each gets new controls, which read the earlier values again. */
  #round = 0;
  #isAdding = false;

  get #draftId(): string {
    return `${this.table.editing.documentId}/row`;
  }
  get #fields(): readonly TableField[] {
    return this.table.fields.filter(({ id, write }) => write !== undefined && id !== 'archived');
  }

  protected override firstUpdated(): void {
    const stored = draftOf(this.#draftId);
    if (stored === '') return;
    const draft = JSON.parse(stored) as Draft;
    queueMicrotask(() => {
      this.draft = draft;
      if (draft.isOpen) this.show();
    });
  }

  /** All at once: a phone shows its keyboard only for a focus that comes with the tap. */
  show(): void {
    this.message = '';
    if (this.draft.isBegun) this.#set({ ...this.draft, isOpen: true });
    else this.#begin();
    this.#draw();
  }
  #draw(): void {
    this.performUpdate();
    showModal(this.dialog);
    this.renderRoot.querySelector('ws-field')?.focus();
  }

  #set(draft: Draft): void {
    this.draft = draft;
    storeDraft(this.#draftId, draft.isBegun ? JSON.stringify(draft) : '');
  }

  /** `kept`: the values that stay from the row before. */
  #begin(kept: Draft['values'] = {}): void {
    const startOf = ({ type, hasTime }: TableField): CellValue | null => {
      if (type === 'date') return localMoment(Date.now()).slice(0, hasTime ? 16 : 10);
      return type === 'person' ? selfOf(this.table.editing.session) : null;
    };
    const prefilled = this.#fields
      .filter(({ isPrefilled }) => isPrefilled)
      .map(one => [one.id, startOf(one)] as const);
    this.#round++;
    this.#set({ values: { ...Object.fromEntries(prefilled), ...kept }, isBegun: false, isOpen: true });
  }

  async #add(then: 'another' | 'close'): Promise<void> {
    if (this.#isAdding) return;
    const pending = [...this.renderRoot.querySelectorAll('ws-field')].flatMap(({ reading }) => reading ?? []);
    if (pending.length > 0) {
      this.#isAdding = true;
      await Promise.all(pending).finally(() => (this.#isAdding = false));
    }
    const values = this.#fields.map(field => [field, this.draft.values[field.id] ?? undefined] as const);
    const card = values.some(([, value]) => value !== undefined)
      ? addRow(this.table.editing, values)
      : undefined;
    this.message = card
      ? strings.added(textOfCell(values[0]?.[1] ?? boardStrings.untitled))
      : strings.isEmpty;
    if (card === undefined) return;
    const choices = values.filter(([{ type }]) => type === 'choice' || type === 'person');
    this.#begin(Object.fromEntries(choices.map(([{ id }, value]) => [id, value ?? null])));
    tell(this, 'row-added', keyOf(card));
    if (then === 'close') this.dialog.close();
    else this.#draw();
  }

  /** Enter goes on to the next field, and from the last one, or with Control, adds the row. */
  #key(event: KeyboardEvent): void {
    const [control] = event.composedPath();
    const isInText = control instanceof HTMLInputElement || control instanceof HTMLTextAreaElement;
    const isCommand = event.ctrlKey || event.metaKey;
    if (event.key !== 'Enter' || event.shiftKey || isInputMethodKey(event) || !(isInText || isCommand))
      return;
    event.preventDefault();
    const next = (event.target as Element).nextElementSibling as HTMLElement | null;
    if (next === null || isCommand) void this.#add('close');
    else next.focus();
  }

  #control(field: TableField): TemplateResult {
    const { editing, directory } = this.table;
    return html`<ws-field
      class=${isNarrow(field) ? 'narrow' : ''}
      .editing=${editing}
      .directory=${directory}
      .field=${field}
      .value=${this.draft.values[field.id] ?? undefined}
      @keydown=${(event: KeyboardEvent) => this.#key(event)}
      @value-entered=${({ detail: { value = null } }: CustomEvent<{ value?: CellValue | null }>) => {
        this.message = '';
        this.#set({ ...this.draft, values: { ...this.draft.values, [field.id]: value }, isBegun: true });
      }}
    ></ws-field>`;
  }

  override render(): TemplateResult {
    const { isOpen, isBegun } = this.draft;
    const clear = (): void => {
      this.#begin();
      this.#draw();
    };
    // The event comes a moment late, and the form may be open again by then.
    const closed = (): void => {
      if (!this.dialog.open) this.#set({ ...this.draft, isOpen: false });
    };
    return html`<dialog aria-labelledby="title" @close=${closed}>
      <div class="head">
        <h2 id="title">${strings.title}</h2>
        <button type="button" class="button quiet" ?hidden=${!isBegun} @click=${clear}>
          ${strings.clear}
        </button>
        <button type="button" class="close" @click=${() => this.dialog.close()}>
          ${icons.close}<span class="sr-only">${boardStrings.opened.close}</span>
        </button>
      </div>
      <div class="fields">
        ${
          isOpen
            ? repeat(
                this.#fields,
                ({ id, type }) => `${String(this.#round)} ${id} ${type}`,
                field => this.#control(field),
              )
            : nothing
        }
      </div>
      <ws-adding .session=${this.table.editing.session}></ws-adding>
      <div class="choices">
        <p role="status">${this.message}</p>
        <button type="button" class="button" @click=${() => void this.#add('another')}>
          ${strings.addAnother}
        </button>
        <button type="button" class="button primary" @click=${() => void this.#add('close')}>
          ${strings.add}
        </button>
      </div>
    </dialog>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-row-form': WsRowForm;
  }
  interface HTMLElementEventMap {
    /** The key of its card. */
    'row-added': CustomEvent<string>;
  }
}
