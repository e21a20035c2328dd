/** The dialog that shows and edits one card. */
import { LitElement, html, noChange, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import { live } from 'lit/directives/live.js';
import type { OpId } from '../../../crdt/context.ts';
import { icons } from '../../../ui/all-icons.ts';
import { base } from '../../../ui/base.styles.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { field, type StoredText } from '../../../ui/field.ts';
import { tell } from '../../../ui/tell.ts';
import { keyOf } from '../../../base/values.ts';
import { chooseFiles, type Attaching } from '../../attachments/entrance.ts';
import type { PageSession } from '../../session/document-session.ts';
import { Directory, type StoredPerson } from '../../../workspace/model/people.ts';
import { selfOf } from '../../people/directory.ts';
import type { Editing } from '../editing.ts';
import { nodeOf } from '../../../workspace/model/edits.ts';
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
  type Board,
  type Card,
  type Column,
} from '../../../workspace/model/board.ts';
import { askToMove, commentsOf, otherBoards } from './card-extras.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-card.styles.ts';
import { showModal } from '../../../ui/back.ts';
import '../../people/ws-avatar.ts';
import './ws-card-history.ts';
import { withoutMarks } from './card-face.ts';
import { nameOf } from '../../../ui/names.ts';
import { inThisCentury } from '../../../ui/today.ts';

const strings = all.opened;

@customElement('ws-card')
export class WsCard extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @property({ attribute: false }) editing!: Editing;
  @property({ attribute: false }) board: Board = { columns: [] };
  @property({ attribute: false }) directory = new Directory();
  @property({ attribute: false }) isReader = false;
  @state() private key: string | undefined;
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('.title') private titleField!: HTMLElement | null;

  async show(key: string): Promise<void> {
    this.key = key;
    await this.updateComplete;
    showModal(this.dialog);
    this.titleField?.focus();
    tell(this, 'card-opened', key);
  }

  get #location(): { card: Card; column: Column } | undefined {
    for (const column of this.board.columns) {
      const card = column.cards.find(({ key }) => key === this.key);
      if (card !== undefined) return { card, column };
    }
    return undefined;
  }

  #closed(): void {
    const { key } = this;
    // The event comes a moment late, and another card may be open by then.
    if (this.dialog.open) return;
    this.key = undefined;
    if (key !== undefined) tell(this, 'card-closed', key);
  }

  override render(): TemplateResult {
    const location = this.#location;
    return html`<dialog
      aria-label=${strings.label}
      data-attaches
      @files-to-attach=${({ detail }: HTMLElementEventMap['files-to-attach']) => this.#attach(detail.files)}
      @close=${() => this.#closed()}
    >
      ${location === undefined ? this.#gone() : this.#fields(location.card, location.column)}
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

  /** The year 2 may be the start of 2027, so the field is not completed until the person leaves it. */
  #isTypingDue({ due }: Card): boolean {
    const typed = this.renderRoot.querySelector<HTMLInputElement>('[type=date]:focus')?.value;
    return typed?.startsWith('00') === true && inThisCentury(typed) === due;
  }

  #tags(card: OpId): StoredText {
    const { editing } = this;
    const stored = () => cardReader(editing.values.document)(card).tags;
    /** An imported tag may have a comma in it. */
    const tagsIn = (text: string): string[] => {
      const whole = stored().filter(tag => tag.includes(',') && text.includes(tag));
      return [...whole, ...whole.reduce((rest, tag) => rest.replace(tag, ''), text).split(',')];
    };
    return {
      id: `${editing.documentId}/${keyOf(card)}/tags`,
      read: () => stored().join(', '),
      write: (text, typing) => editing.apply(changeTags(card, tagsIn(typing.previous), tagsIn(text)), typing),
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

  #fields(card: Card, column: Column): TemplateResult {
    const { id } = card;
    const { editing, isReader } = this;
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
      <label class="row">
        <span>${strings.column}</span>
        <select
          ?disabled=${isReader}
          @change=${(event: Event) => {
            const to = this.board.columns[(event.currentTarget as HTMLSelectElement).selectedIndex];
            if (to !== undefined) editing.apply(moveCard(id, to.id, to.cards.length));
          }}
        >
          ${this.board.columns.map(
            one =>
              html`<option .selected=${live(one.key === column.key)}>${one.title || all.untitled}</option>`,
          )}
        </select>
      </label>
      <div class="row" ?hidden=${isReader && card.note === ''}>
        <span>${strings.note}</span>
        ${keyed(note.id, this.#note(note, card))}
      </div>
      <label class="row" ?hidden=${isReader && card.tags.length === 0}>
        <span>${strings.tags}</span>
        ${field(this.#tags(id), { placeholder: strings.tagsLike, lengthMax: tagsLengthMax, isReadOnly: isReader })}
      </label>
      <fieldset ?disabled=${isReader} ?hidden=${isReader && card.people.length === 0}>
        <legend>${strings.people}</legend>
        <div class="faces">${this.#everyone(card).map(person => this.#face(card, person))}</div>
      </fieldset>
      <ws-adding .session=${editing.session}></ws-adding>
      <label class="row" ?hidden=${isReader && card.due === undefined}>
        <span>${strings.due}</span>
        <input
          type="date"
          max="9999-12-31"
          ?readonly=${isReader}
          .value=${this.#isTypingDue(card) ? noChange : (card.due ?? '')}
          @blur=${(event: Event) => ((event.currentTarget as HTMLInputElement).value = card.due ?? '')}
          @change=${(event: Event) => {
            const { value, validity } = event.currentTarget as HTMLInputElement;
            // An incomplete date does not mean that the user wants to clear it.
            if (validity.valid) editing.apply(setCardValue(id, 'due', inThisCentury(value) || null));
          }}
        />
      </label>
      <label class="row" ?hidden=${card.due === undefined && card.isDone !== true}
        ><span>${strings.done}</span>
        <input
          class="done"
          type="checkbox"
          ?disabled=${isReader}
          .checked=${live(card.isDone === true)}
          @change=${() => editing.apply(setCardValue(id, 'done', card.isDone !== true))}
      /></label>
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

  /** This person first, then everyone else who is known here or is on the card. */
  #everyone({ people }: Card): readonly StoredPerson[] {
    if (this.isReader) return people;
    const { directory } = this;
    return [
      selfOf(this.editing.session),
      ...directory.everyone().map(one => directory.resolve(one)),
      ...people,
    ].filter((one, at, everyone) => everyone.findIndex(other => isSamePerson(one, other, directory)) === at);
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
          // A namesake's label is in this page's language, so the chosen name is stored.
          const stored = directory.everyone().find(one => isSamePerson(one, person, directory));
          editing.apply(assign(id, { ...person, name: stored?.name ?? person.name }, checked, directory));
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
