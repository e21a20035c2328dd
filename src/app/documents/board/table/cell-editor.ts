/** The text field in a cell, with its list of choices or earlier values. What is typed survives a reload as a draft. */
import { html, nothing, type ReactiveControllerHost, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { draftOf, storeDraft } from '../../../../ui/drafts.ts';
import { isInputMethodKey } from '../../../../ui/input-method.ts';
import { nameOf } from '../../../../ui/names.ts';
import { tell } from '../../../../ui/tell.ts';
import { isPerson, type CellValue } from '../../../../workspace/model/cells.ts';
import { nodeOf } from '../../../../workspace/model/edits.ts';
import { cellStrings } from '../../cell-strings.ts';
import { textToEdit } from '../../cell-text.ts';
import { asStored, peopleToChoose } from '../people-to-choose.ts';
import { Suggestions } from '../suggestions.ts';
import { accepts, enterValue, textsInUse, type TableField } from '../table-field.ts';
import type { ShownTable } from './shown-table.ts';
import { strings } from './strings.ts';
import { typedValue } from './typed-value.ts';

const optionsMax = 8;

/** A row's key and a field's id. */
export interface CellName {
  readonly row: string;
  readonly field: string;
}

interface Draft extends CellName {
  readonly text: string;
  readonly isTyped: boolean;
  /** What the cell held when the editor opened. */
  readonly seen: CellValue | undefined;
  /** It was opened by typing, so arrow keys leave it. */
  readonly isQuick: boolean;
}

interface Host extends ReactiveControllerHost, HTMLElement {
  readonly table: ShownTable;
  /** The editor was closed, by this key if the cursor is to move on. */
  leaveCell(event: KeyboardEvent | undefined): void;
  /** A row that moves loses the focus, although nobody has left it. */
  readonly isDrawing: boolean;
}

export class CellEditor {
  readonly #host: Host;
  #draft: Draft | undefined;
  /** The highlighted option, or -1. */
  #active = -1;
  /** Reading them takes every card, so they are kept while the person stays in one field. */
  #earlier: { readonly field: TableField; readonly suggestions: Suggestions } | undefined;

  constructor(host: Host) {
    this.#host = host;
  }

  get cell(): CellName | undefined {
    return this.#draft;
  }
  get #draftId(): string {
    return `${this.#host.table.editing.documentId}/cell`;
  }
  get #field(): TableField | undefined {
    return this.#host.table.fields.find(({ id }) => id === this.#draft?.field);
  }

  /** Opens the cell that was being edited before a reload, if any. */
  resume(): void {
    const stored = draftOf(this.#draftId);
    if (stored !== '') this.#draft = JSON.parse(stored) as Draft;
  }

  open(row: string, field: TableField, isQuick: boolean): void {
    const card = nodeOf(row);
    const seen = card && field.read(card);
    this.#set({ row, field: field.id, text: isQuick ? '' : textToEdit(seen), isTyped: false, seen, isQuick });
  }

  #set(draft: Draft | undefined): void {
    if (draft?.isTyped === true || this.#draft?.isTyped === true)
      storeDraft(this.#draftId, draft === undefined ? '' : JSON.stringify(draft));
    this.#draft = draft;
    this.#active = -1;
    this.#host.requestUpdate();
  }

  #people() {
    const { editing, directory } = this.#host.table;
    return peopleToChoose(editing.session, directory);
  }

  #options(field: TableField, { text, isTyped }: Draft): readonly string[] {
    if (field.type === 'person')
      return new Suggestions(this.#people().map(({ name }) => nameOf(name))).matching(
        isTyped ? text : '',
        optionsMax,
      );
    if (field.type !== 'choice' && !(field.type === 'text' && isTyped && text !== '')) return [];
    if (this.#earlier?.field !== field)
      this.#earlier = { field, suggestions: new Suggestions(textsInUse(this.#host.table.editing, field)) };
    return this.#earlier.suggestions.matching(isTyped ? text : '', optionsMax);
  }

  /** Stores what was typed, or `chosen`, and closes. False if the field refuses it; the editor then stays open. */
  commit(chosen?: string): boolean {
    const [draft, field] = [this.#draft, this.#field];
    const card = nodeOf(draft?.row);
    if (
      draft !== undefined &&
      field !== undefined &&
      card !== undefined &&
      (draft.isTyped || chosen !== undefined)
    ) {
      const { editing, directory } = this.#host.table;
      const typed = typedValue(field, chosen ?? draft.text, this.#people());
      const value = isPerson(typed) ? asStored(typed, directory) : typed;
      if (!accepts(field, value)) {
        tell(this.#host, 'remark-made', strings.refused(1));
        return false;
      }
      enterValue(editing, field, card, { value, seen: draft.seen });
      const { all } = this.#earlier?.field === field ? this.#earlier.suggestions : {};
      if (all !== undefined && typeof value === 'string' && !all.includes(value))
        this.#earlier = { field, suggestions: new Suggestions([...all, value]) };
    }
    this.#set(undefined);
    return true;
  }
  cancel(): void {
    this.#set(undefined);
  }

  #key(event: KeyboardEvent, draft: Draft, options: readonly string[]): void {
    const { key, altKey, shiftKey } = event;
    // The table's own keys, and its undo, are not meant.
    if (!(event.ctrlKey || event.metaKey) || /^[zya]$/i.test(key)) event.stopPropagation();
    if (isInputMethodKey(event)) return;
    if (options.length > 0 && (key === 'ArrowDown' || key === 'ArrowUp')) {
      event.preventDefault();
      this.#active = Math.max(
        -1,
        Math.min(options.length - 1, this.#active + (key === 'ArrowDown' ? 1 : -1)),
      );
      this.#host.requestUpdate();
      return;
    }
    const isLineBreak =
      key === 'Enter' && (altKey || shiftKey) && event.target instanceof HTMLTextAreaElement;
    const isLeaving = key === 'Enter' || key === 'Tab' || (draft.isQuick && key.startsWith('Arrow'));
    if (isLineBreak || !(isLeaving || key === 'Escape')) return;
    event.preventDefault();
    if (key === 'Escape') this.cancel();
    else if (!this.commit(options[this.#active])) return;
    this.#host.leaveCell(key === 'Escape' ? undefined : event);
  }

  render(): TemplateResult | typeof nothing {
    const [draft, field] = [this.#draft, this.#field];
    if (draft === undefined || field === undefined) return nothing;
    const options = this.#options(field, draft);
    const typed = ({ currentTarget }: Event): void =>
      this.#set({ ...draft, text: (currentTarget as HTMLInputElement).value, isTyped: true });
    const key = (event: KeyboardEvent): void => this.#key(event, this.#draft ?? draft, options);
    const left = ({ currentTarget }: Event): void => {
      // The element is still the active one if only the window lost the focus.
      const isLeft = this.#host.shadowRoot?.activeElement !== currentTarget && !this.#host.isDrawing;
      if (isLeft && !this.commit()) this.cancel();
    };
    // An input would drop the line breaks.
    if (draft.text.includes('\n'))
      return html`<textarea
        class="editor"
        dir="auto"
        rows="4"
        aria-label=${field.name}
        maxlength=${field.lengthMax}
        .value=${live(draft.text)}
        @input=${typed}
        @keydown=${(event: KeyboardEvent) => this.#key(event, draft, [])}
        @blur=${left}
      ></textarea>`;
    const choose = (event: PointerEvent, option: string): void => {
      event.preventDefault();
      event.stopPropagation();
      if (this.commit(option)) this.#host.leaveCell(undefined);
    };
    return html`<input
        class="editor"
        dir="auto"
        role="combobox"
        autocomplete="off"
        inputmode=${field.type === 'number' ? 'decimal' : 'text'}
        aria-label=${field.name}
        aria-autocomplete="list"
        aria-controls="options"
        aria-expanded=${options.length > 0 ? 'true' : 'false'}
        aria-activedescendant=${this.#active === -1 ? nothing : `option-${String(this.#active)}`}
        maxlength=${field.lengthMax}
        .value=${live(draft.text)}
        @input=${typed}
        @keydown=${key}
        @blur=${left}
      />
      <ul id="options" role="listbox" aria-label=${cellStrings.suggestions} ?hidden=${options.length === 0}>
        ${options.map(
          (option, at) =>
            html`<li
              id="option-${at}"
              role="option"
              dir="auto"
              aria-selected=${at === this.#active ? 'true' : 'false'}
              @pointerdown=${(event: PointerEvent) => choose(event, option)}
            >
              ${option}
            </li>`,
        )}
      </ul>`;
  }
}
