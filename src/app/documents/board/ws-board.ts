/**
 * A board: columns, and cards that people drag or move by keys from one column to another. A card
 * is a node of a tree (board.ts), so if two people move one at once, there is still one card. For a
 * moment, the card names the other person who moved it. It can also be shown as a table (table/).
 */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import type { OpId } from '../../../crdt/context.ts';
import type { DocumentChange } from '../../../crdt/document/messages.ts';
import type { TreeChange } from '../../../crdt/tree/messages.ts';
import type { Profile } from '../../../replica/peers/profile.ts';
import { icons } from '../../../ui/all-icons.ts';
import { base, hues } from '../../../ui/base.styles.ts';
import { bundled } from '../../../ui/bundles.ts';
import { documentStyles } from '../../../ui/document.styles.ts';
import { draftField, field } from '../../../ui/field.ts';
import { Following } from '../../../ui/following.ts';
import { hueClass } from '../../../base/hue-class.ts';
import { CardMotion } from '../../../ui/motion.ts';
import { nameOf } from '../../../ui/names.ts';
import { keyOf } from '../../../base/values.ts';
import type { Directory } from '../../../workspace/model/people.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { DocumentScreen } from '../document-screen.ts';
import { isNoteOf } from '../../../workspace/model/note-ids.ts';
import {
  addCard,
  addColumn,
  boardTree,
  moveCard,
  moveColumn,
  type Board,
  type Card,
  type Column,
} from '../../../workspace/model/board.ts';
import { BoardView, modelShape } from '../../../workspace/model/board-view.ts';
import type { Fact } from '../../../workspace/changes/read-changes.ts';
import { isTable, readFields, type Field } from '../../../workspace/model/board-fields.ts';
import { isLive, nodeOf } from '../../../workspace/model/edits.ts';
import { isEqual } from '../../../base/sharing.ts';
import { LoadingController } from '../../../ui/loading-controller.ts';
import { untilLoaded } from '../../chunks.ts';
import { chooseLayout, chosenLayout, type BoardLayout } from './layout-choice.ts';
import type { WsRecords } from './table/ws-records.ts';
import { takesCards } from './takes-cards.ts';
import { Carrying } from './carrying.ts';
import { dropIndex } from './drop-index.ts';
import { CardFilter, indexAmongAll } from './filter.ts';
import { archivedOf, factsOf, withoutMarks } from './card-face.ts';
import { cardDraftId, items } from './items.ts';
import { strings as changeStrings } from '../change-strings.ts';
import { strings } from './strings.ts';
import { styles } from './ws-board.styles.ts';
import type { WsCard } from './ws-card.ts';
import '../../../ui/ws-menu.ts';
import '../../people/ws-avatar.ts';
import './ws-card.ts';
import { today } from '../../../ui/today.ts';
import { dragByFinger } from './finger-drag.ts';

/** While someone types in a note, the board is read at most this often. */
const notesEveryMs = 250;
/** How long a card shows that someone else moved it. */
const movedMs = 2500;

const loadTable = () => import('./table/ws-records.ts');

@customElement('ws-board')
export class WsBoard extends DocumentScreen {
  static override styles = [base, hues, documentStyles, styles];

  protected readonly items = items;
  /** Where a dragged card would go. */
  @state() private drop: { readonly column: string; readonly index: number } | undefined;
  /** What others have changed since the person last saw it, and the keys of those cards. */
  @state() private facts: readonly Fact[] = [];
  @state() private unseen: ReadonlySet<string | undefined> = new Set();
  @state() private chosenLayout: BoardLayout | undefined;
  @query('ws-records') private records!: WsRecords | null;
  #fields: readonly Field[] = [];
  /** Counts the changes that the card's dialog must show. */
  #revision = 0;
  readonly #loading = new LoadingController(this, ask => untilLoaded('a table', ask));
  @query('ws-card') private cardDialog!: WsCard;
  #view: BoardView<Card, Column> | undefined;
  #all: Board = { columns: [] };
  /** The cards that are shown. */
  #board = this.#all;
  readonly #filter = new CardFilter(this);
  /** The document has changed since `#all` was read. */
  #stale = true;
  #directory: Directory | undefined;
  #dragged: Card | undefined;
  #drawing = false;
  /** By card: the other person who has just moved or changed it. */
  readonly #movers = new Map<string, Profile>();
  readonly #motion = new CardMotion(this);
  readonly #carrying = new Carrying({
    board: () => this.#board,
    move: (card, column, index) => this.#move(card, column, index),
    draw: () => {
      if (this.isUpdatePending) this.performUpdate();
    },
    focus: key => this.#find(key)?.focus(),
    changed: () => this.requestUpdate(),
  });
  readonly #notes = new Following<SpaceSession>(this, session => {
    let timer: number | undefined;
    // No changes were reported meanwhile.
    this.#view = undefined;
    this.#stale = true;
    return session.subscribeDocuments(textId => {
      if (!isNoteOf(textId, this.documentId)) return;
      this.#view?.textsChanged([textId]);
      timer ??= window.setTimeout(() => {
        timer = undefined;
        this.#stale = true;
        this.requestUpdate();
      }, notesEveryMs);
    });
  });

  protected changed(changes: readonly DocumentChange[], author: Profile | undefined): void {
    this.#stale = true;
    if (author !== undefined && this.#layout === 'board') this.#noteMovers(changes, author);
  }

  get #layout(): BoardLayout {
    return this.chosenLayout ?? (isTable(this.editing.values.document) ? 'table' : 'board');
  }

  markUnseen(facts: readonly Fact[]): void {
    if (facts.length === this.facts.length && facts.every((fact, at) => fact === this.facts[at])) return;
    this.facts = facts;
    this.unseen = new Set(facts.map(({ key }) => key));
  }

  /** Scrolls to a card or a column, by its key. An archived card is opened instead. */
  reveal(key: string, opens = false): void {
    this.#filter.set();
    this.performUpdate();
    const [tree, node] = [this.editing.values.document.tree(boardTree), nodeOf(key)];
    const isCard = node !== undefined && isLive(tree, node) && tree.spotOf(node)?.parent !== 'root';
    const isArchived = isCard && tree.get(node, 'archived') === true;
    if (isArchived || (isCard && opens)) void this.#openCard(key);
    if (this.#layout === 'table') {
      if (isCard && !isArchived) this.#revealRow(key);
      return;
    }
    const found = this.#find(key);
    found?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    found?.focus();
  }
  #revealRow(key: string): void {
    const reveal = (): void => {
      this.records?.reveal(key);
      this.records?.focus();
    };
    if (this.records !== null) reveal();
    else
      void customElements
        .whenDefined('ws-records')
        .then(() => new Promise(requestAnimationFrame))
        .then(reveal);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    super.willUpdate(changed);
    this.#notes.follow(this.session);
    if (!this.hasUpdated) this.chosenLayout = chosenLayout(this.session.spaceId, this.documentId);
    if (this.#stale) this.#revision++;
    const { directory } = this.viewer;
    // A table reads only the rows that it draws.
    if (this.#layout === 'table') this.#view = undefined;
    else {
      if (this.#stale || this.#view === undefined || directory !== this.#directory) {
        this.#view ??= new BoardView(this.session, this.documentId, modelShape);
        this.#all = { columns: this.#view.read(directory) };
        const fields = readFields(this.editing.values.document);
        this.#fields = isEqual(fields, this.#fields) ? this.#fields : fields;
      }
      this.#board = this.#filter.apply(this.#all, directory);
    }
    this.toggleAttribute('table', this.#layout === 'table');
    this.#directory = directory;
    this.#stale = false;
  }

  #noteMovers(changes: readonly DocumentChange[], author: Profile): void {
    const keys = new Set<string>();
    for (const { kind, changes: nodeChanges } of changes)
      if (kind === 'tree') for (const { node } of nodeChanges as readonly TreeChange[]) keys.add(keyOf(node));
    for (const key of keys) this.#movers.set(key, author);
    window.setTimeout(() => {
      for (const key of keys) if (this.#movers.get(key) === author) this.#movers.delete(key);
      this.requestUpdate();
    }, movedMs);
  }

  #move(card: OpId, column: OpId, index: number): void {
    this.editing.apply(moveCard(card, column, indexAmongAll(this.#all, this.#board, card, column, index)));
  }

  // ── By keys ────────────────────────────────────────────────────────────────────────────────────

  #key(event: KeyboardEvent, card: Card): void {
    const { key } = event;
    if (key === 'Enter' || (key === ' ' && this.isReader)) void this.#openCard(card.key);
    else if (key === ' ') this.#carrying.pickUpOrDrop(card);
    else if (key === 'Escape' && this.#carrying.key !== undefined) this.#carrying.putBack();
    else if (key.startsWith('Arrow')) this.#carrying.arrow(key, card);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  async #focusCard(key: string): Promise<void> {
    await this.updateComplete;
    (this.records ?? this.#find(key))?.focus();
  }
  #find(key: string): HTMLElement | null {
    return this.renderRoot.querySelector<HTMLElement>(`[data-key="${key}"], .heading[data-field$="/${key}"]`);
  }

  // ── By hand ────────────────────────────────────────────────────────────────────────────────────

  #dragStart(event: DragEvent, card: Card): void {
    this.#dragged = card;
    event.dataTransfer?.setData('text/plain', card.title);
    if (event.dataTransfer) event.dataTransfer.effectAllowed = 'move';
    this.requestUpdate();
  }
  #dragOver(event: DragEvent, column: Column): void {
    if (this.#dragged === undefined) return;
    event.preventDefault();
    this.#hover(event.currentTarget as HTMLElement, event.clientY, column, this.#dragged);
  }
  readonly #touched = {
    passive: false,
    handleEvent: (event: TouchEvent): void =>
      dragByFinger(event, this.renderRoot as ShadowRoot, {
        start: key => {
          if (!this.isReader)
            this.#dragged = this.#board.columns.flatMap(({ cards }) => cards).find(one => one.key === key);
          this.requestUpdate();
          return this.#dragged !== undefined;
        },
        over: (section, clientY) => {
          const column = this.#board.columns.find(({ key }) => key === section.dataset.column);
          if (column && this.#dragged) this.#hover(section, clientY, column, this.#dragged);
        },
        end: isDropped => {
          const { drop } = this;
          const column = this.#board.columns.find(({ key }) => key === drop?.column);
          const card = this.#dragged;
          this.#dragEnd();
          if (isDropped && card && column && drop) this.#move(card.id, column.id, drop.index);
        },
      }),
  };
  #hover(section: HTMLElement, clientY: number, column: Column, dragged: Card): void {
    const index = dropIndex(section, clientY, column, dragged);
    if (this.drop?.column !== column.key || this.drop.index !== index)
      this.drop = { column: column.key, index };
  }
  #dropped(event: DragEvent, column: Column): void {
    const { drop } = this;
    const card = this.#dragged;
    this.#dragEnd();
    if (card === undefined || drop === undefined) return;
    event.preventDefault();
    this.#move(card.id, column.id, drop.index);
  }
  #dragEnd(): void {
    this.#dragged = undefined;
    this.drop = undefined;
    this.requestUpdate();
  }

  // ── Cards and columns ──────────────────────────────────────────────────────────────────────────

  async #openCard(key: string): Promise<void> {
    this.#carrying.letGo();
    await this.cardDialog.show(key);
  }

  #columnMenu(column: Column, at: number) {
    const move = (index: number) => () => this.editing.apply(moveColumn(column.id, index));
    return [
      { label: strings.moveLeft, disabled: at === 0, run: move(at - 1) },
      { label: strings.moveRight, disabled: at === this.#board.columns.length - 1, run: move(at + 1) },
      {
        label: strings.deleteColumn(this.#all.columns[at]?.cards.length ?? 0),
        removes: true,
        run: () => void this.editing.delete(column.id),
      },
    ];
  }

  /** Draws a card again only if its content or its state has changed. */
  #guarded(card: Card, dropHere: boolean): unknown {
    const mover = this.#movers.get(card.key);
    const isHeld = this.#carrying.key === card.key;
    const isDragged = this.#dragged?.key === card.key;
    return guard(
      [
        card,
        mover,
        isHeld,
        dropHere,
        isDragged,
        this.isReader,
        this.unseen.has(card.key),
        today(),
        this.#fields,
      ],
      () => this.#card(card, mover, isHeld, dropHere),
    );
  }

  #card(card: Card, mover: Profile | undefined, isHeld: boolean, dropHere: boolean): TemplateResult {
    const facts = factsOf(this.editing.values.document, card, this.#fields);
    const about = [
      card.title || strings.untitled,
      ...card.tags,
      ...facts.map(({ label: said }) => said),
      ...card.people.map(person => nameOf(person.name)),
    ].join(', ');
    return html`<li class="${dropHere ? 'drop' : ''} ${mover ? 'moved' : ''}">
      <div
        class="card ${isHeld ? 'held' : ''} ${mover ? `moved ${hueClass(mover.colour)}` : ''} ${
          this.#dragged?.key === card.key ? 'dragged' : ''
        }"
        role="button"
        tabindex="0"
        draggable=${this.isReader ? 'false' : 'true'}
        data-key=${card.key}
        ?data-unseen=${this.unseen.has(card.key)}
        aria-label=${about}
        aria-roledescription=${strings.card}
        aria-pressed=${this.isReader ? nothing : isHeld ? 'true' : 'false'}
        aria-describedby=${`${this.unseen.has(card.key) ? 'changed' : ''} ${this.isReader ? '' : 'keys'}`.trim() || nothing}
        @click=${() => void this.#openCard(card.key)}
        @keydown=${(event: KeyboardEvent) => this.#key(event, card)}
        @blur=${() => {
          if (!this.#drawing) this.#carrying.letGo();
        }}
        @dragstart=${(event: DragEvent) => this.#dragStart(event, card)}
        @dragend=${() => this.#dragEnd()}
      >
        <p class="title" dir="auto">
          ${
            mover
              ? html`<span class="mover" dir="auto" title=${strings.movedBy(mover.name)} aria-hidden="true"
                  >${nameOf(mover.name)}</span
                >`
              : nothing
          }${card.title || strings.untitled}
        </p>
        ${card.note === '' ? nothing : html`<p class="note" dir="auto">${withoutMarks(card.note)}</p>`}
        ${
          card.tags.length + card.people.length + facts.length === 0
            ? nothing
            : html`<p class="foot">
                ${card.people.map(
                  ({ name, colour }) => html`<ws-avatar name=${name} colour=${colour}></ws-avatar>`,
                )}
                ${card.tags.map(tag => html`<span class="tag">${tag} </span>`)}
                ${facts.map(({ label: said, tone }) => html`<span class="fact ${tone}">${said} </span>`)}
              </p>`
        }
      </div>
    </li>`;
  }

  /** Skips a column that has not changed and has no held card: a board may have thousands of cards. */
  #guardedColumn(column: Column, at: number): unknown {
    const { cards, key } = column;
    const drop = this.drop?.column === key ? this.drop.index : undefined;
    const dragged = cards.findIndex(card => card.key === this.#dragged?.key);
    const held = cards.find(card => card.key === this.#carrying.key);
    const moved = this.#movers.size === 0 ? [] : cards.map(card => this.#movers.get(card.key));
    const isLast = at === this.#board.columns.length - 1;
    return guard(
      [column, at, isLast, this.isReader, drop, dragged, held, today(), this.unseen, this.#fields, ...moved],
      () => this.#column(column, at, drop, dragged),
    );
  }

  /**
   * `drop`: where the dragged card would land, not counting itself. `dragged`: where it is, or -1.
   */
  #column(column: Column, at: number, drop: number | undefined, dragged: number): TemplateResult {
    const dropAt = drop !== undefined && dragged !== -1 && drop >= dragged ? drop + 1 : drop;
    const dropLast = dropAt === column.cards.length;
    const dropCard = dropAt === undefined ? undefined : column.cards[dropAt];
    return html`<section
      class="column"
      data-column=${column.key}
      aria-label=${column.title || strings.untitledColumn}
      @dragover=${(event: DragEvent) => this.#dragOver(event, column)}
      @drop=${(event: DragEvent) => this.#dropped(event, column)}
    >
      <div class="head">
        ${field(this.editing.title(column.id), {
          label: strings.columnName,
          className: 'heading',
          placeholder: strings.untitled,
          isReadOnly: this.isReader,
        })}
        <span class="count" aria-label=${strings.cards(column.cards.length)}>${column.cards.length}</span>
        <ws-menu
          ?hidden=${this.isReader}
          label=${strings.more(column.title)}
          .items=${this.#columnMenu(column, at)}
          >${icons.more}</ws-menu
        >
      </div>
      <div class="cards ${dropLast ? 'drop-last' : ''}">
        ${bundled(column.cards, 44, card => this.#guarded(card, card === dropCard))}
      </div>
      ${
        this.isReader
          ? nothing
          : draftField(
              cardDraftId(this.documentId, column.id),
              {
                label: strings.addCardTo(column.title),
                className: 'add',
                placeholder: strings.addCard,
                pasted: takesCards(this.editing, column.key),
              },
              title => {
                this.editing.add(document => addCard(document, column.id, title));
                this.#filter.set();
              },
            )
      }
    </section>`;
  }

  #layoutSwitch(): TemplateResult {
    const choose = async (layout: BoardLayout): Promise<void> => {
      if (layout === 'table') await untilLoaded('a table', loadTable);
      this.chosenLayout = layout;
      chooseLayout(this.session.spaceId, this.documentId, layout);
      await new Promise(requestAnimationFrame);
      this.renderRoot.querySelector<HTMLElement>('.layouts [aria-pressed=true]')?.focus();
    };
    return html`<div class="layouts" role="group" aria-label=${strings.layout}>
      ${(['table', 'board'] as const).map(
        layout =>
          html`<button
            type="button"
            aria-pressed=${layout === this.#layout ? 'true' : 'false'}
            @click=${() => void choose(layout)}
          >
            ${strings.layouts[layout]}
          </button>`,
      )}
    </div>`;
  }

  #table(): unknown {
    return this.#loading.show(
      loadTable,
      () =>
        html`<ws-records
          .editing=${this.editing}
          .directory=${this.viewer.directory}
          .isReader=${this.isReader}
          .unseen=${this.facts}
          @row-opened=${({ detail }: CustomEvent<string>) => void this.#openCard(detail)}
          >${this.#layoutSwitch()}</ws-records
        >`,
    );
  }

  #columns(): TemplateResult {
    const { columns } = this.#board;
    return html`<div class="columns ${this.#dragged ? 'dragging' : ''}" @touchstart=${this.#touched}>
      ${repeat(
        columns,
        column => column.key,
        (column, at) => this.#guardedColumn(column, at),
      )}
      <div class="another" title=${strings.addColumn} ?hidden=${this.isReader}>
        ${draftField(
          `${this.documentId}/new`,
          { label: strings.addColumn, className: 'add', placeholder: '+' },
          title => this.editing.add(document => addColumn(document, title)),
        )}
      </div>
    </div>`;
  }

  override render(): TemplateResult {
    const showsTable = this.#layout === 'table';
    const name = isTable(this.editing.values.document)
      ? this.titleField(strings.tableName, strings.tablePlaceholder)
      : this.titleField(strings.boardName, strings.placeholder);
    return html`<div class="sheet">
        ${name}
        ${showsTable ? nothing : html`<div class="bar">${this.#layoutSwitch()}${this.#filter.bar(this.#all, this.viewer.directory)}</div>`}
      </div>
      ${showsTable ? this.#table() : this.#columns()}
      <div class="sheet below">
        ${showsTable ? nothing : archivedOf(this.#all, card => void this.#openCard(card.key))}
        ${this.deletedItems()}
      </div>
      <p id="changed" hidden>${changeStrings.changed}</p>
      <p id="keys" hidden>${strings.keys}</p>
      <p class="sr-only" role="status">${this.#carrying.announcement}</p>
      <ws-card
        .editing=${this.editing}
        .revision=${this.#revision}
        .directory=${this.viewer.directory}
        .isReader=${this.isReader}
        @card-closed=${(event: CustomEvent<string>) => void this.#focusCard(event.detail)}
      ></ws-card>`;
  }

  /** A card that moves in the document loses the focus, although nobody has dropped it. */
  protected override update(changed: PropertyValues<this>): void {
    this.#drawing = true;
    super.update(changed);
    this.#drawing = false;
    const { key } = this.#carrying;
    if (key !== undefined) this.#find(key)?.focus();
  }

  protected override updated(): void {
    this.#motion.play();
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-board': WsBoard;
  }
}
