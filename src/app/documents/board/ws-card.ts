/** The dialog that shows and edits one card. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import { repeat } from 'lit/directives/repeat.js';
import { live } from 'lit/directives/live.js';
import type { OpId } from '../../../crdt/context.ts';
import { icons } from '../../../ui/all-icons.ts';
import { base } from '../../../ui/base.styles.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { field, type StoredText } from '../../../ui/field.ts';
import { tell } from '../../../ui/tell.ts';
import { cleanTitle, keyOf } from '../../../base/values.ts';
import { chooseFiles, type Attaching } from '../../attachments/entrance.ts';
import type { PageSession } from '../../session/document-session.ts';
import { Directory, type StoredPerson } from '../../../workspace/model/people.ts';
import { selfOf } from '../../people/directory.ts';
import type { Editing } from '../editing.ts';
import { isLive, nodeOf, parentKey } from '../../../workspace/model/edits.ts';
import { Note } from '../../../workspace/model/notes.ts';
import {
  assign,
  boardTree,
  cardReader,
  changeTags,
  isSamePerson,
  moveCard,
  setCardValue,
  tagsLengthMax,
  tagsIn,
  valueIn,
  type Card,
} from '../../../workspace/model/board.ts';
import { askToMove, otherBoards } from './card-extras.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-card.styles.ts';
import { showModal } from '../../../ui/back.ts';
import '../../people/ws-avatar.ts';
import './ws-card-history.ts';
import { withoutMarks } from './card-face.ts';
import { nameOf } from '../../../ui/names.ts';
import {
  isBuiltIn,
  isTable,
  readFields,
  titleFieldId,
  type Field,
} from '../../../workspace/model/board-fields.ts';
import { contextOf } from './items.ts';
import { asStored, peopleToChoose } from './people-to-choose.ts';
import { enterValue, tableFieldOf, type EnteredValue } from './table-field.ts';
import './ws-field.ts';
import { commentsOf } from '../comment-list.ts';
import { commentStyles } from '../comment-list.styles.ts';

const strings = all.opened;

@customElement('ws-card')
export class WsCard extends LitElement {
  static override styles = [base, dialogStyles, commentStyles, styles];

  @property({ attribute: false }) editing!: Editing;
  /** Changes whenever the board does. */
  @property({ attribute: false }) revision = 0;
  @property({ attribute: false }) directory = new Directory();
  @property({ attribute: false }) isReader = false;
  @state() private key: string | undefined;
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('.title') private titleField!: HTMLElement | null;

  /** What the open card has had a value for. Its control stays when the person empties it. */
  readonly #used = new Set<string>();

  async show(key: string): Promise<void> {
    this.key = key;
    this.#used.clear();
    await this.updateComplete;
    showModal(this.dialog);
    this.titleField?.focus();
    tell(this, 'card-opened', key);
  }

  get #card(): Card | undefined {
    const { session, documentId, values } = this.editing;
    const id = nodeOf(this.key);
    if (id === undefined || !isLive(values.document.tree(boardTree), id)) return undefined;
    return cardReader(values.document, contextOf(session, documentId, this.directory))(id);
  }

  #closed(): void {
    const { key } = this;
    // The event comes a moment late, and another card may be open by then.
    if (this.dialog.open) return;
    this.key = undefined;
    if (key !== undefined) tell(this, 'card-closed', key);
  }

  override render(): TemplateResult {
    const card = this.#card;
    return html`<dialog
      aria-label=${strings.label}
      data-attaches
      @files-to-attach=${({ detail }: HTMLElementEventMap['files-to-attach']) => this.#attach(detail.files)}
      @close=${() => this.#closed()}
    >
      ${card === undefined ? this.#gone() : this.#fields(card)}
    </dialog>`;
  }

  #attach(files: readonly File[]): void {
    this.renderRoot.querySelector<HTMLElement & Attaching>('ws-note')?.attach(files);
  }

  /** Someone deleted the card, or its column, while it was open. */
  #gone(): TemplateResult | typeof nothing {
    const card = nodeOf(this.key);
    if (card === undefined) return nothing;
    const restore = (): void => {
      const parent = this.editing.values.document.tree(boardTree).spotOf(card)?.parent;
      this.editing.restore(typeof parent === 'object' ? parent : card);
    };
    const tree = this.editing.values.document.tree(boardTree);
    const isMoved = tree.spotOf(card) !== undefined && typeof tree.get(card, 'movedTo') === 'string';
    return html`<p class="gone">${isMoved ? strings.moved : strings.gone}</p>
      <div class="choices">
        <button type="button" class="button" @click=${() => this.dialog.close()}>${strings.close}</button>
        <button type="button" class="button primary" ?hidden=${this.isReader || isMoved} @click=${restore}>
          ${strings.restore}
        </button>
      </div>`;
  }

  #tags(card: OpId): StoredText {
    const { editing } = this;
    const stored = () => cardReader(editing.values.document)(card).tags;
    return {
      id: `${editing.documentId}/${keyOf(card)}/tags`,
      read: () => stored().join(', '),
      write: (text, typing) =>
        editing.apply(changeTags(card, tagsIn(typing.previous, stored()), tagsIn(text, stored())), typing),
    };
  }

  #note(note: Note<PageSession>, card: Card): TemplateResult {
    const { session } = this.editing;
    if (this.isReader)
      return html`<ws-reading
        class="note"
        .note=${note}
        .page=${note.page}
        .session=${session}
      ></ws-reading>`;
    return html`<ws-note class="note" label=${strings.note} .note=${note} .session=${session}
      ><p>${guard([card.note], () => withoutMarks(card.note))}</p></ws-note
    >`;
  }

  /** Of the built-in fields, a table's card shows those that are used or were asked for. Done is for a due date. */
  #shows(field: Field, card: Card, isPlain: boolean): boolean {
    if (field.id === titleFieldId || field.id === 'archived') return false;
    if (this.#used.has(field.id) || valueIn(card, field) !== undefined) {
      this.#used.add(field.id);
      return true;
    }
    if (this.isReader) return false;
    if (!isBuiltIn(field) || field.nodes.length > 0) return true;
    return field.id === 'due' ? !isPlain : card.due !== undefined && !isPlain;
  }

  #control(stored: Field, card: OpId): TemplateResult {
    const { editing, directory } = this;
    const field = tableFieldOf(editing, stored, directory);
    return html`<ws-field
      beside
      .editing=${editing}
      .directory=${directory}
      .field=${field}
      .value=${field.read(card)}
      .isReadOnly=${this.isReader}
      @value-entered=${({ detail }: CustomEvent<EnteredValue>) => enterValue(editing, field, card, detail)}
    ></ws-field>`;
  }

  #controls(card: Card, fields: readonly Field[]): unknown {
    return repeat(
      fields,
      ({ id, type }) => `${card.key} ${id} ${type}`,
      field => this.#control(field, card.id),
    );
  }

  #fields(card: Card): TemplateResult {
    const { id } = card;
    const { editing, isReader } = this;
    const { document } = editing.values;
    const tree = document.tree(boardTree);
    const columns = tree.children();
    const parent = tree.spotOf(id)?.parent;
    const isPlain = isTable(document);
    const fields = readFields(document).filter(one => this.#shows(one, card, isPlain));
    const isHidden = (name: string, isEmpty: boolean): boolean => {
      if (!isEmpty) this.#used.add(name);
      return (isReader || isPlain) && !this.#used.has(name);
    };
    const note = new Note(editing.session, editing.documentId, boardTree, id);
    return html`<div class="head">
        ${field(editing.title(id), {
          label: strings.title,
          className: 'title',
          placeholder: all.untitled,
          isReadOnly: isReader,
          entered: () => this.dialog.close(),
        })}
        <button type="button" class="close" @click=${() => this.dialog.close()}>
          ${icons.close}<span class="sr-only">${strings.close}</span>
        </button>
      </div>
      <label class="row" ?hidden=${isPlain && columns.length === 1}>
        <span>${strings.column}</span>
        <select
          ?disabled=${isReader}
          @change=${(event: Event) => {
            const to = columns[(event.currentTarget as HTMLSelectElement).selectedIndex];
            if (to !== undefined) editing.apply(moveCard(id, to, Infinity));
          }}
        >
          ${columns.map(
            one =>
              html`<option .selected=${live(parent !== undefined && keyOf(one) === parentKey(parent))}>
                ${cleanTitle(tree.get(one, 'title')) || all.untitled}
              </option>`,
          )}
        </select>
      </label>
      ${this.#controls(
        card,
        fields.filter(({ nodes }) => nodes.length > 0),
      )}
      <div class="row" ?hidden=${isHidden('note', card.note === '')}>
        <span>${strings.note}</span>
        ${keyed(note.id, this.#note(note, card))}
      </div>
      <label class="row" ?hidden=${isHidden('tags', card.tags.length === 0)}>
        <span>${strings.tags}</span>
        ${field(this.#tags(id), { placeholder: strings.tagsLike, lengthMax: tagsLengthMax, isReadOnly: isReader })}
      </label>
      <fieldset ?disabled=${isReader} ?hidden=${isHidden('people', card.people.length === 0)}>
        <legend>${strings.people}</legend>
        <div class="faces">${this.#everyone(card).map(person => this.#face(card, person))}</div>
      </fieldset>
      <ws-adding .session=${editing.session}></ws-adding>
      ${this.#controls(
        card,
        fields.filter(({ nodes }) => nodes.length === 0),
      )}
      ${commentsOf(this, editing, id, this.directory, isReader)}
      ${isReader ? nothing : html`<ws-card-history .session=${editing.session} .boardId=${editing.documentId} key=${card.key}></ws-card-history>`}
      <div class="foot" ?hidden=${isReader}>
        <button type="button" class="button quiet" @click=${() => chooseFiles(files => this.#attach(files))}>
          ${strings.attach}
        </button>
        <button
          type="button"
          class="button quiet"
          @click=${() => {
            this.dialog.close();
            editing.apply(setCardValue(id, 'archived', card.isArchived !== true));
          }}
        >
          ${card.isArchived === true ? strings.unarchive : strings.archive}
        </button>
        <button
          type="button"
          class="button quiet"
          ?hidden=${otherBoards(editing).length === 0}
          @click=${() => {
            this.dialog.close();
            void askToMove(editing, id);
          }}
        >
          ${strings.move}
        </button>
        <button
          type="button"
          class="button quiet removes"
          @click=${() => {
            this.dialog.close();
            void editing.delete(id);
          }}
        >
          ${strings.delete}
        </button>
      </div>`;
  }

  #everyone({ people }: Card): readonly StoredPerson[] {
    return this.isReader ? people : peopleToChoose(this.editing.session, this.directory, people);
  }

  #face({ id, people }: Card, person: StoredPerson): TemplateResult {
    const { name, colour } = person;
    const { editing, directory } = this;
    const isMe = isSamePerson(person, selfOf(editing.session), directory);
    return html`<label class="face">
      <input
        type="checkbox"
        aria-label=${strings.assign(isMe ? undefined : name)}
        .checked=${live(people.some(one => isSamePerson(one, person, directory)))}
        @change=${(event: Event) => {
          const { checked } = event.currentTarget as HTMLInputElement;
          editing.apply(assign(id, asStored(person, directory), checked, directory));
        }}
      />
      <ws-avatar name=${name} colour=${colour}></ws-avatar>${isMe ? strings.me : nameOf(name)}
    </label>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-card': WsCard;
  }
  interface HTMLElementEventMap {
    /** The key of the card. */
    'card-opened': CustomEvent<string>;
    'card-closed': CustomEvent<string>;
  }
}
