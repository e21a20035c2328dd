/** The rail: the space's name and its documents, in the order that people gave them. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import type { DocumentId } from '../../base/ids.ts';
import { commands, type CommandActions, type CommandId } from './commands.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { RowsController } from './rows-controller.ts';
import { titleLengthMax } from '../../ui/values.ts';
import { iconOf } from '../documents/by-kind.ts';
import { icons } from '../../ui/all-icons.ts';
import { homeHref, settingsHref } from '../session/route.ts';
import { EntranceController } from '../intake/entrance.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { words } from './words.ts';
import { styles } from './ws-rail.styles.ts';
import '../../ui/ws-menu.ts';
import './ws-search.ts';
import type { MenuItem } from '../../ui/ws-menu.ts';
import type { WsSearch } from './ws-search.ts';

/** The type of a dragged document, so that nothing else is taken for one. */
const dragType = 'application/x-peerloom-document';

/** The browser follows the links; everything else that people do here is a command. */
@customElement('ws-rail')
export class WsRail extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: DocumentsView | undefined;
  /** What the commands do to a document, or without one. */
  @property({ attribute: false }) actions: (document?: ListedDocument) => CommandActions = () => ({});
  @state() private renaming: DocumentId | undefined;
  @state() private dropBefore: DocumentId | 'end' | undefined;
  @query('.rename') private renameInput!: HTMLInputElement | null;
  /** Search results are shown in place of the documents. */
  @state() private searching = false;
  @query('ws-search') private search!: WsSearch;
  @query('.file') private fileInput!: HTMLInputElement;
  @query('.folder') private folderInput!: HTMLInputElement;
  /**
   * The document that has the focus, or had it last. Its row is always drawn, even out of sight.
   */
  @state() private reached: DocumentId | undefined;
  #dragged: DocumentId | undefined;
  readonly #rows: RowsController = new RowsController(
    this,
    () => this.renderRoot.querySelector('.documents'),
    () => this.renderRoot.querySelector('nav'),
  );
  readonly #removedRows: RowsController = new RowsController(
    this,
    () => this.renderRoot.querySelector('.removed'),
    () => this.renderRoot.querySelector('nav'),
  );
  @state() private showsRemoved = false;
  readonly #entrance = new EntranceController(this);
  readonly #chosen = ({ currentTarget }: Event): void => {
    const input = currentTarget as HTMLInputElement;
    this.#entrance.bring([...(input.files ?? [])]);
    input.value = '';
  };

  /** Searches all documents for `words`, or for what is typed next. */
  searchFor(words?: string): void {
    if (words === undefined) this.search.focus();
    else this.search.searchFor(words);
  }
  chooseFiles(): void {
    this.fileInput.click();
  }
  chooseFolder(): void {
    this.folderInput.click();
  }

  focusCurrent(): void {
    this.renderRoot.querySelector<HTMLElement>('[aria-current], a')?.focus();
  }
  /** Works even if the document's row is out of sight, or is being moved. */
  async #focusOn({ documentId, href }: ListedDocument): Promise<void> {
    this.reached = documentId;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>(`.documents a[href="${href}"]`)?.focus();
  }

  async rename(documentId: DocumentId): Promise<void> {
    this.renaming = documentId;
    await this.updateComplete;
    this.renameInput?.select();
  }

  #renamed(document: ListedDocument, input: HTMLInputElement, keep: boolean): void {
    if (this.renaming !== document.documentId) return;
    this.renaming = undefined;
    const title = input.value.trim();
    if (keep && title !== document.shown && title !== '')
      tell(this, 'document-renamed', { documentId: document.documentId, title });
    void this.#focusOn(document);
  }

  /** A document that was moved keeps the focus. */
  #run(id: CommandId, document: ListedDocument): void {
    this.actions(document)[id]?.();
    if (id === 'move-up' || id === 'move-down') void this.#focusOn(document);
  }

  #key(event: KeyboardEvent, document: ListedDocument): void {
    const { key, altKey } = event;
    if (key === 'F2') this.#run('rename', document);
    else if (altKey && key === 'ArrowUp') this.#run('move-up', document);
    else if (altKey && key === 'ArrowDown') this.#run('move-down', document);
    else if (key === 'Delete') this.#run('delete', document);
    else if (key === 'ArrowDown' || key === 'ArrowUp') this.#focusBeside(event, key === 'ArrowDown' ? 1 : -1);
    else return;
    event.preventDefault();
  }
  #focusBeside(event: KeyboardEvent, step: -1 | 1): void {
    const links = [...this.renderRoot.querySelectorAll<HTMLElement>('a.item')];
    links[links.indexOf(event.currentTarget as HTMLElement) + step]?.focus();
  }

  /** Without a document: the commands that make something. With one: the commands for it. */
  #menu(document?: ListedDocument): readonly MenuItem[] {
    const actions = this.actions(document);
    const menu = document === undefined ? 'new' : 'document';
    return commands
      .filter(command => command.menu === menu && (!this.#isReader || command.id in actions))
      .map(({ id, label, short, icon }) => ({
        label: short ?? label,
        ...(document === undefined ? { icon: icons[icon] } : {}),
        removes: id === 'delete',
        disabled: actions[id] === undefined,
        run: () => (document === undefined ? actions[id]?.() : this.#run(id, document)),
      }));
  }

  get #isReader(): boolean {
    return this.session?.isReader === true;
  }
  readonly #newItems = (): readonly MenuItem[] => this.#menu();

  // ── Dragging ───────────────────────────────────────────────────────────────────────────────────

  #dragStart(event: DragEvent, { documentId, shown }: ListedDocument): void {
    this.#dragged = documentId;
    event.dataTransfer?.setData(dragType, documentId);
    event.dataTransfer?.setData('text/plain', shown);
  }
  #dragOver(event: DragEvent): void {
    if (this.#dragged === undefined) return;
    event.preventDefault();
    const { documents = [] } = this.view ?? {};
    this.dropBefore = documents[this.#rows.at(event.clientY, documents.length)]?.documentId ?? 'end';
  }
  #drop(event: DragEvent): void {
    const documentId = this.#dragged;
    const { dropBefore } = this;
    this.#dragEnd();
    if (documentId === undefined || dropBefore === undefined) return;
    event.preventDefault();
    const before = dropBefore === 'end' ? undefined : dropBefore;
    if (before !== documentId) tell(this, 'document-moved', { documentId, before });
  }
  #dragEnd(): void {
    this.#dragged = undefined;
    this.dropBefore = undefined;
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  /** Draws the visible rows, the shown document, and those that someone is busy with. */
  #items({ documents, current, atHome, atSettings }: DocumentsView): unknown {
    const busy = [current.documentId, this.reached, this.renaming, this.#dragged];
    const kept = documents.flatMap(({ documentId }, row) => (busy.includes(documentId) ? [row] : []));
    const shown = atHome || atSettings ? undefined : current.documentId;
    return repeat(
      this.#rows.drawn(documents.length, kept),
      row => documents[row]?.documentId,
      row => {
        const document = documents[row];
        if (document === undefined) return nothing;
        const is = [shown, this.renaming, this.dropBefore].map(id => id === document.documentId);
        return guard([document, row, documents.length, ...is], () =>
          this.#item(document, row, documents.length, is[0] === true),
        );
      },
    );
  }

  #item(document: ListedDocument, row: number, count: number, current: boolean): TemplateResult {
    const { documentId, kind, shown, href } = document;
    if (this.renaming === documentId)
      return html`<li aria-posinset=${row + 1} aria-setsize=${count}>
        <input
          class="rename"
          aria-label=${words.rail.documentName}
          maxlength=${titleLengthMax}
          .value=${document.title || (shown === words.untitled ? '' : shown)}
          @blur=${(event: Event) => this.#renamed(document, event.currentTarget as HTMLInputElement, true)}
          @keydown=${(event: KeyboardEvent) => {
            if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
            event.stopPropagation();
            this.#renamed(document, event.currentTarget as HTMLInputElement, event.key === 'Enter');
          }}
        />
      </li>`;
    const before = this.dropBefore === documentId ? 'drop' : '';
    return html`<li
      class=${before}
      aria-posinset=${row + 1}
      aria-setsize=${count}
      @focusin=${() => (this.reached = documentId)}
    >
      <a
        class="item"
        href=${href}
        title=${shown}
        draggable=${this.#isReader ? 'false' : 'true'}
        aria-current=${current ? 'page' : nothing}
        aria-keyshortcuts=${this.#isReader ? nothing : 'F2 Alt+ArrowUp Alt+ArrowDown Delete'}
        @click=${() => tell(this, 'rail-left')}
        @keydown=${(event: KeyboardEvent) => this.#key(event, document)}
        @dragstart=${(event: DragEvent) => this.#dragStart(event, document)}
        @dragend=${() => this.#dragEnd()}
        >${icons[iconOf(kind)]}<span class="title">${shown}</span></a
      >
      <ws-menu label=${words.rail.more(shown)} .items=${() => this.#menu(document)}>${icons.more}</ws-menu>
    </li>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { view } = this;
    if (view === undefined) return nothing;
    const { removed, documents } = view;
    const [first] = documents;
    return html`<nav aria-label=${words.rail.documents}>
        <input
          class="space"
          ?readonly=${this.#isReader}
          ?hidden=${this.#isReader && view.name === ''}
          aria-label=${words.rail.spaceName}
          placeholder=${first === undefined || first.shown === words.untitled ? words.rail.nameSpace : first.shown}
          maxlength=${titleLengthMax}
          spellcheck="false"
          .value=${view.name}
          @change=${(event: Event) => tell(this, 'space-named', (event.currentTarget as HTMLInputElement).value)}
          @keydown=${(event: KeyboardEvent) => {
            if (event.key === 'Enter' && !event.isComposing) (event.currentTarget as HTMLInputElement).blur();
          }}
        />
        <input
          class="file"
          type="file"
          multiple
          hidden
          aria-label=${words.rail.files}
          @change=${this.#chosen}
        />
        <input
          class="folder"
          type="file"
          webkitdirectory
          hidden
          aria-label=${words.rail.folder}
          @change=${this.#chosen}
        />
        <ws-search
          .session=${this.session}
          .view=${view}
          @search-typed=${(event: CustomEvent<boolean>) => (this.searching = event.detail)}
        ></ws-search>
        <div class="head" ?hidden=${this.searching}>
          <h2>${words.rail.documents}</h2>
          <ws-menu class="new" ?hidden=${this.#isReader} label=${words.rail.create} .items=${this.#newItems}
            >${icons.plus}</ws-menu
          >
        </div>
        <ul
          class="documents ${this.dropBefore === 'end' ? 'drop-end' : ''}"
          ?hidden=${this.searching}
          @dragover=${(event: DragEvent) => this.#dragOver(event)}
          @drop=${(event: DragEvent) => this.#drop(event)}
        >
          ${this.#items(view)}
        </ul>
        ${removed.length === 0 || this.searching ? nothing : this.#removed(removed)}
      </nav>
      <div class="foot">
        ${this.#link(homeHref, icons.home, words.rail.spaces, view.atHome)}
        ${this.#link(settingsHref, icons.settings, words.rail.settings, view.atSettings)}
      </div>`;
  }

  #link(href: string, icon: TemplateResult, title: string, isCurrent: boolean): TemplateResult {
    return html`<a
      class="item home"
      href=${href}
      aria-current=${isCurrent ? 'page' : nothing}
      @click=${() => tell(this, 'rail-left')}
      >${icon}<span class="title">${title}</span></a
    >`;
  }

  #removed(removed: readonly ListedDocument[]): TemplateResult {
    const rows = this.showsRemoved ? this.#removedRows.drawn(removed.length) : [];
    return html`<details
      @toggle=${(event: Event) => (this.showsRemoved = (event.currentTarget as HTMLDetailsElement).open)}
    >
      <summary>${words.rail.deleted} <span class="count">${removed.length}</span></summary>
      <ul class="removed">
        ${repeat(
          rows,
          row => removed[row]?.documentId,
          row => this.#removedItem(removed, row),
        )}
      </ul>
    </details>`;
  }
  #removedItem(removed: readonly ListedDocument[], row: number): TemplateResult | typeof nothing {
    const one = removed[row];
    if (one === undefined) return nothing;
    return html`<li aria-posinset=${row + 1} aria-setsize=${removed.length}>
      <span class="item gone">${icons[iconOf(one.kind)]}<span class="title">${one.shown}</span></span>
      <button
        type="button"
        class="restore"
        ?hidden=${this.#isReader}
        aria-label=${words.rail.restoreOne(one.shown)}
        @click=${() => tell(this, 'document-restored', one.documentId)}
      >
        ${words.rail.restore}
      </button>
    </li>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-rail': WsRail;
  }
}
