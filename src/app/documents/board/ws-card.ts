/** One card, opened. Each field is saved when the focus leaves it. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import {
  deleteNode,
  moveCard,
  noteLengthMax,
  renameNode,
  setNote,
  setOnIt,
  setTags,
  type Board,
  type Card,
  type Column,
} from './board.ts';
import { titleLengthMax } from '../../../ui/values.ts';
import { icons } from '../../../ui/all-icons.ts';
import type { SpaceSession, ValuesSession } from '../../session/space-session.ts';
import type { Profile } from '../../../replica/peers/profile.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { base } from '../../../ui/base.styles.ts';
import { tell } from '../../../ui/tell.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { words as all } from './words.ts';
import { styles } from './ws-card.styles.ts';
import { showModal } from '../../../ui/back.ts';
import '../../people/ws-avatar.ts';

const words = all.opened;

@customElement('ws-card')
export class WsCard extends LitElement {
  static override styles = [base, dialogStyles, styles];

  @property({ attribute: false }) values: ValuesSession | undefined;
  @property({ attribute: false }) board: Board = { columns: [] };
  @property({ attribute: false }) profile: Profile = { name: '', colour: 1 };
  @property({ attribute: false }) session: Pick<SpaceSession, 'people' | 'met'> | undefined;
  @property({ attribute: false }) isReader = false;
  @state() private key: string | undefined;
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('.title') private titleInput!: HTMLInputElement | null;

  async show(key: string): Promise<void> {
    this.key = key;
    await this.updateComplete;
    showModal(this.dialog);
    this.titleInput?.focus();
  }

  get #place(): { card: Card; column: Column } | undefined {
    for (const column of this.board.columns) {
      const card = column.cards.find(({ key }) => key === this.key);
      if (card !== undefined) return { card, column };
    }
    return undefined;
  }

  #edit(edits: (document: Document) => void): void {
    this.values?.transact(edits);
  }

  #closed(): void {
    const { key } = this;
    this.key = undefined;
    if (key !== undefined) tell(this, 'card-closed', key);
  }

  override render(): TemplateResult {
    const place = this.#place;
    return html`<dialog aria-label=${words.label} @close=${() => this.#closed()}>
      ${place === undefined ? this.#gone() : this.#fields(place.card, place.column)}
    </dialog>`;
  }

  /** Someone deleted the card while it was open. */
  #gone(): TemplateResult | typeof nothing {
    if (this.key === undefined) return nothing;
    return html`<p class="gone">${words.gone}</p>
      <button type="button" class="button" @click=${() => this.dialog.close()}>${words.close}</button>`;
  }

  #fields(card: Card, column: Column): TemplateResult {
    const { id } = card;
    const { isReader } = this;
    const valueOf = (event: Event) => (event.currentTarget as HTMLInputElement | HTMLTextAreaElement).value;
    return html`<div class="head">
        <input
          class="title"
          aria-label=${words.title}
          maxlength=${titleLengthMax}
          placeholder=${all.untitled}
          ?readonly=${isReader}
          .value=${card.title}
          @change=${(event: Event) => this.#edit(document => renameNode(document, id, valueOf(event)))}
          @keydown=${(event: KeyboardEvent) => {
            if (event.key !== 'Enter' || event.isComposing) return;
            (event.currentTarget as HTMLInputElement).blur();
            this.dialog.close();
          }}
        />
        <button type="button" class="close" @click=${() => this.dialog.close()}>
          ${icons.close}<span class="sr-only">${words.close}</span>
        </button>
      </div>
      <label>
        <span>${words.column}</span>
        <select
          ?disabled=${isReader}
          @change=${(event: Event) => {
            const to = this.board.columns[(event.currentTarget as HTMLSelectElement).selectedIndex];
            if (to !== undefined) this.#edit(document => moveCard(document, id, to.id, to.cards.length));
          }}
        >
          ${this.board.columns.map(
            one =>
              html`<option .selected=${live(one.key === column.key)}>${one.title || all.untitled}</option>`,
          )}
        </select>
      </label>
      <label ?hidden=${isReader && card.note === ''}>
        <span>${words.note}</span>
        <textarea
          rows="4"
          maxlength=${noteLengthMax}
          ?readonly=${isReader}
          .value=${card.note}
          @change=${(event: Event) => this.#edit(document => setNote(document, id, valueOf(event)))}
        ></textarea>
      </label>
      <label ?hidden=${isReader && card.tags.length === 0}>
        <span>${words.tags}</span>
        <input
          placeholder=${words.tagsLike}
          ?readonly=${isReader}
          .value=${card.tags.join(', ')}
          @change=${(event: Event) =>
            this.#edit(document => setTags(document, id, valueOf(event).split(',')))}
        />
      </label>
      <fieldset ?disabled=${isReader} ?hidden=${isReader && card.people.length === 0}>
        <legend>${words.people}</legend>
        <div class="faces">${this.#everyone(card).map(person => this.#face(card, person))}</div>
      </fieldset>
      <div class="foot" ?hidden=${isReader}>
        <button
          type="button"
          class="button quiet removes"
          @click=${() => {
            this.#edit(document => deleteNode(document, id));
            this.dialog.close();
          }}
        >
          ${words.delete}
        </button>
      </div>`;
  }

  /** Ourselves first, then everybody who was ever here, and who is on the card. */
  #everyone({ people }: Card): readonly Profile[] {
    if (this.isReader) return people;
    const others = [
      ...(this.session?.people() ?? []).map(({ profile }) => profile),
      ...[...(this.session?.met().values() ?? [])].map(({ profile }) => profile),
      ...people,
    ];
    const byName = new Map([this.profile, ...others].map(person => [person.name, person]));
    byName.set(this.profile.name, this.profile);
    return [...byName.values()].filter(({ name }) => name.trim() !== '');
  }

  #face({ id, people }: Card, person: Profile): TemplateResult {
    const { name, colour } = person;
    const isMe = name === this.profile.name;
    return html`<label class="face">
      <input
        type="checkbox"
        aria-label=${words.assign(isMe ? undefined : name)}
        .checked=${live(people.some(one => one.name === name))}
        @change=${(event: Event) => {
          const { checked } = event.currentTarget as HTMLInputElement;
          this.#edit(document => setOnIt(document, id, person, checked));
        }}
      />
      <ws-avatar name=${name} colour=${colour}></ws-avatar>${isMe ? words.me : name}
    </label>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-card': WsCard;
  }
  interface HTMLElementEventMap {
    /** The key of the card. */
    'card-closed': CustomEvent<string>;
  }
}
