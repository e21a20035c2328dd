/** The control for one field, in a card's dialog and in the form for a new row. It reports every change at once. */
import { LitElement, html, noChange, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { fileIdIn } from '../../../space/files/address.ts';
import { icons } from '../../../ui/all-icons.ts';
import { base } from '../../../ui/base.styles.ts';
import type { Typing } from '../../../ui/field.ts';
import { nameOf } from '../../../ui/names.ts';
import { tell } from '../../../ui/tell.ts';
import { inThisCentury, today } from '../../../ui/today.ts';
import { isSamePerson } from '../../../workspace/model/board.ts';
import { titleFieldId } from '../../../workspace/model/board-fields.ts';
import {
  cellAs,
  isFile,
  isPerson,
  readDate,
  textOfCell,
  type CellFile,
  type CellValue,
} from '../../../workspace/model/cells.ts';
import { Directory } from '../../../workspace/model/people.ts';
import { fileElement } from '../../attachments/entrance.ts';
import type { Editing } from '../editing.ts';
import { chooseFile, readCellFile } from './cell-files.ts';
import { cellStrings as strings } from '../cell-strings.ts';
import { cellText, textToEdit, typedNumber } from '../cell-text.ts';
import { asStored, peopleToChoose } from './people-to-choose.ts';
import { Suggestions } from './suggestions.ts';
import { textsInUse, type EnteredValue, type TableField } from './table-field.ts';
import { styles } from './ws-field.styles.ts';
import '../../people/ws-avatar.ts';
import '../../images/ws-photo.ts';

const suggestionsMax = 4;
/** With more, the rest are behind a button. */
const choicesShown = 6;

const valueIn = ({ currentTarget }: Event): string => (currentTarget as HTMLInputElement).value;

@customElement('ws-field')
export class WsField extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) editing!: Editing;
  @property({ attribute: false }) directory = new Directory();
  @property({ attribute: false }) field!: TableField;
  @property({ attribute: false }) value: CellValue | undefined;
  @property({ attribute: false }) isReadOnly = false;
  /** Set until a chosen file is the value. */
  @state() reading: Promise<void> | undefined;
  /** From the first keystroke until the person leaves the control, other values do not replace the text. */
  @state() private typed:
    | { readonly text: string; readonly typing: Typing; readonly seen: CellValue | undefined }
    | undefined;
  @state() private isSuggesting = false;
  @state() private showsAllChoices = false;
  #used: Suggestions | undefined;

  /** Also right after the element was made. */
  override focus(): void {
    this.performUpdate();
    this.renderRoot.querySelector<HTMLElement>('input, textarea, select, button')?.focus();
  }

  #suggestions(): Suggestions {
    return (this.#used ??= new Suggestions(textsInUse(this.editing, this.field)));
  }

  #enter(value: CellValue | undefined): void {
    this.typed = undefined;
    tell(this, 'value-entered', { value, seen: this.value });
  }
  #type(text: string): void {
    const number = this.field.type === 'number' ? typedNumber(text) : undefined;
    const value = number ?? (text.trim() || undefined);
    const { typing = { before: '', previous: '' }, seen } = this.typed ?? { seen: this.value };
    this.typed = { text, typing, seen: value };
    this.isSuggesting = true;
    tell(this, 'value-entered', { value, seen, typing });
  }

  override render(): TemplateResult {
    const { field } = this;
    const cell = cellAs(field.type, this.value);
    const value = cell?.fits === true ? cell.value : undefined;
    const isGroup = field.type === 'choice' || field.type === 'file';
    const misfit =
      cell?.fits === false && this.typed === undefined
        ? strings.misfit(cellText(field.type, cell), field.type)
        : undefined;
    return html`${
        isGroup
          ? html`<span id="label" class="label" dir="auto">${field.name}</span>`
          : html`<label for="control" class="label" dir="auto">${field.name}</label>`
      }
      <div role=${isGroup ? 'group' : nothing} aria-labelledby=${isGroup ? 'label' : nothing}>
        ${this.#control(value)}
        <p id="misfit" class="misfit" ?hidden=${misfit === undefined}>${icons.warning}${misfit}</p>
      </div>`;
  }

  /** `value`: undefined also if it does not fit. */
  #control(value: CellValue | undefined): unknown {
    switch (this.field.type) {
      case 'text':
        return this.#text();
      case 'number':
        return this.#number();
      case 'choice':
        return this.#choice(textOfCell(value ?? ''));
      case 'checkbox':
        return html`<input
          id="control"
          type="checkbox"
          aria-describedby="misfit"
          ?disabled=${this.isReadOnly}
          .checked=${live(value === true)}
          @change=${() => this.#enter(value !== true || undefined)}
        />`;
      case 'date':
        return this.#date(textOfCell(value ?? ''));
      case 'person':
        return this.#person(value);
      case 'file':
        return isFile(value) ? this.#file(value) : this.#fileChooser();
    }
  }

  #chip(text: string, isChosen: boolean, choose: () => void): TemplateResult {
    return html`<button
      type="button"
      class="chip"
      dir="auto"
      aria-pressed=${isChosen ? 'true' : 'false'}
      ?disabled=${this.isReadOnly}
      @click=${choose}
    >
      ${text}
    </button>`;
  }

  #text(): TemplateResult {
    const text = this.typed?.text ?? textToEdit(this.value);
    const offered =
      this.isSuggesting && text !== '' ? this.#suggestions().matching(text, suggestionsMax) : [];
    return html`<textarea
        id="control"
        class="box text-field"
        rows="1"
        dir="auto"
        autocomplete="off"
        aria-describedby="misfit"
        maxlength=${this.field.lengthMax}
        ?readonly=${this.isReadOnly}
        .value=${live(text)}
        @beforeinput=${(event: InputEvent) => {
          // Read before the first keystroke is stored, or that would be suggested.
          this.#suggestions();
          if (event.inputType === 'insertLineBreak' && this.field.id === titleFieldId) event.preventDefault();
        }}
        @input=${(event: Event) => this.#type(valueIn(event))}
        @blur=${() => (this.typed = undefined)}
      ></textarea>
      <div class="chips" role="group" aria-label=${strings.suggestions} ?hidden=${offered.length === 0}>
        ${offered.map(one => this.#chip(one, one === text, () => this.#enter(one)))}
      </div>`;
  }

  #number(): TemplateResult {
    const text = this.typed?.text ?? textToEdit(this.value);
    const negate = (): void => {
      this.focus();
      this.#type(text.startsWith('-') ? text.slice(1) : `-${text}`);
    };
    // An iPhone's number pad has no minus.
    return html`<div class="line">
      <input
        id="control"
        class="box"
        inputmode="decimal"
        autocomplete="off"
        aria-describedby="misfit"
        maxlength=${this.field.lengthMax}
        ?readonly=${this.isReadOnly}
        .value=${live(text)}
        @input=${(event: Event) => this.#type(valueIn(event))}
        @blur=${() => (this.typed = undefined)}
      />
      <button
        type="button"
        class="sign"
        aria-label=${strings.sign(this.field.name)}
        ?hidden=${this.isReadOnly}
        @click=${negate}
      >
        ±
      </button>
    </div>`;
  }

  #choice(chosen: string): TemplateResult {
    const all = this.isReadOnly ? [] : this.#suggestions().all;
    const { typed } = this;
    const isOpen = !this.isReadOnly && (this.showsAllChoices || all.length === 0);
    const listed = isOpen ? this.#suggestions().matching(typed?.text ?? '', 100) : all.slice(0, choicesShown);
    const shown = chosen === '' || listed.includes(chosen) || typed ? listed : [...listed, chosen];
    const showAll = async (): Promise<void> => {
      this.showsAllChoices = true;
      await this.updateComplete;
      this.renderRoot.querySelector('input')?.focus();
    };
    // The text stays when the person leaves it: the chips would move under the finger that is about to choose one.
    return html`<div class="chips">
        ${shown.map(one => this.#chip(one, one === chosen, () => this.#enter(one === chosen && !typed ? undefined : one)))}
        <button type="button" class="chip" ?hidden=${isOpen || this.isReadOnly} @click=${showAll}>
          ${strings.more}
        </button>
      </div>
      <input
        class="box other"
        dir="auto"
        autocomplete="off"
        aria-label=${strings.otherChoice}
        placeholder=${strings.otherChoice}
        maxlength=${this.field.lengthMax}
        ?hidden=${!isOpen}
        .value=${live(typed?.text ?? '')}
        @input=${(event: Event) => this.#type(valueIn(event))}
      />`;
  }

  #date(date: string): TemplateResult {
    const [day = '', time = ''] = date.split(' ');
    const input = (type: string) => this.renderRoot.querySelector<HTMLInputElement>(`[type=${type}]`);
    const changed = ({ target }: Event): void => {
      const [days, times] = [input('date'), input('time')];
      // An incomplete date does not mean that the person wants to clear it.
      if (days?.validity.valid !== true || times?.validity.badInput === true) return;
      // A time that is entered first is today's.
      const entered = inThisCentury(days.value) || (target === times ? today().date : '');
      this.#enter(readDate(`${entered} ${times?.value ?? ''}`.trim()));
    };
    // The year 2 may be the start of 2027, so it is not completed until the person leaves it.
    const typedDay = this.renderRoot.querySelector<HTMLInputElement>('[type=date]:focus')?.value;
    const isTypingYear = typedDay?.startsWith('00') === true && inThisCentury(typedDay) === day;
    return html`<div class="line">
      <input
        id="control"
        class="box"
        type="date"
        max="9999-12-31"
        aria-describedby="misfit"
        ?readonly=${this.isReadOnly}
        .value=${isTypingYear ? noChange : day}
        @blur=${(event: Event) => ((event.currentTarget as HTMLInputElement).value = day)}
        @change=${changed}
      />
      ${
        this.field.hasTime || time !== ''
          ? html`<input
              class="box"
              type="time"
              aria-label=${strings.time(this.field.name)}
              ?readonly=${this.isReadOnly}
              .value=${time}
              @change=${changed}
            />`
          : nothing
      }
    </div>`;
  }

  #person(value: CellValue | undefined): TemplateResult {
    const { directory } = this;
    const chosen = isPerson(value) ? value : undefined;
    const people = peopleToChoose(this.editing.session, directory, chosen ? [chosen] : []);
    const choose = (event: Event): void => {
      const person = people[(event.currentTarget as HTMLSelectElement).selectedIndex - 1];
      this.#enter(person && asStored(person, directory));
    };
    return html`<div class="person">
      ${chosen && html`<ws-avatar name=${chosen.name} colour=${chosen.colour}></ws-avatar>`}
      <select
        id="control"
        class="box"
        aria-describedby="misfit"
        ?disabled=${this.isReadOnly}
        @change=${choose}
      >
        <option .selected=${live(chosen === undefined)}>${strings.nobody}</option>
        ${people.map(
          one =>
            html`<option .selected=${live(chosen !== undefined && isSamePerson(one, chosen, directory))}>
              ${nameOf(one.name)}
            </option>`,
        )}
      </select>
    </div>`;
  }

  #file({ name, address }: CellFile): TemplateResult {
    const id = fileIdIn(address);
    const remove = async (): Promise<void> => {
      this.#enter(undefined);
      await new Promise(requestAnimationFrame);
      this.renderRoot.querySelector<HTMLElement>('.chooser :last-child')?.focus();
    };
    return html`<div class="line file">
      ${
        id === undefined
          ? html`<ws-photo .session=${this.editing.session} .address=${address} name=${name}></ws-photo>`
          : guard([id], () => fileElement(id, name))
      }
      <button
        type="button"
        class="remove"
        aria-label=${strings.remove(name)}
        ?hidden=${this.isReadOnly}
        @click=${remove}
      >
        ${icons.close}
      </button>
    </div>`;
  }

  #fileChooser(): unknown {
    if (this.isReadOnly) return nothing;
    if (this.reading !== undefined) return html`<p class="box chooser" role="status">${strings.reading}</p>`;
    const read = async (file: File): Promise<void> => {
      const value = await readCellFile(this.editing.session, file).finally(() => (this.reading = undefined));
      if (value !== undefined) this.#enter(value);
    };
    const choose = (source: 'camera' | 'any') => () =>
      chooseFile(source, file => {
        this.reading = read(file);
      });
    return html`<div class="box chooser">
      <button type="button" class="camera" aria-label=${strings.takePhoto} @click=${choose('camera')}>
        ${icons.camera}
      </button>
      <button type="button" @click=${choose('any')}>${strings.chooseFile}</button>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-field': WsField;
  }
  interface HTMLElementEventMap {
    'value-entered': CustomEvent<EnteredValue>;
  }
}
