/** The rail: the space's name and its documents, in the order that people gave them. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import type { DocumentId } from '../../base/ids.ts';
import { commands, type CommandActions, type CommandId } from './commands.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { RowsController } from './rows-controller.ts';
import { contentOf, iconOf } from '../documents/by-kind.ts';
import { icons } from '../../ui/all-icons.ts';
import { homeHref, settingsHref } from '../session/route.ts';
import { EntranceController } from '../intake/entrance.ts';
import { badge, badgeStyles, NewsController } from '../news/news-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { words } from './words.ts';
import { styles } from './ws-rail.styles.ts';
import '../../ui/ws-menu.ts';
import './ws-search.ts';
import type { MenuItem } from '../../ui/ws-menu.ts';
import type { WsSearch } from './ws-search.ts';
import { field, type StoredText } from '../../ui/field.ts';
import { load } from '../chunks.ts';
import { storedTitle } from '../documents/review.ts';
import { titleOf } from '../documents/titles.ts';

/** The type of a dragged document, so that nothing else is taken for one. */
const dragType = 'application/x-peerloom-document';

/** The browser follows the links; everything else that people do here is a command. */
@customElement('ws-rail')
export class WsRail extends LitElement {
  static override styles = [base, styles, badgeStyles];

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
  /** The title of the document in `renaming`. */
  #title: StoredText | undefined;
  readonly #news = new NewsController(this);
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
    const { session } = this;
    const kind = this.view?.documents.find(one => one.documentId === documentId)?.kind;
    if (session === undefined || kind === undefined) return;
    // A page has no items, so renaming one waits for nothing.
    const content = kind === 'page' ? undefined : await contentOf(kind);
    this.#title = content?.items
      ? (await load.editing()).editingOf(session, documentId, content.items).title()
      : storedTitle(session, { documentId });
    this.renaming = documentId;
    await this.updateComplete;
    this.renameInput?.focus();
    this.renameInput?.select();
  }

  #renameField(document: ListedDocument): unknown {
    const stored = this.#title;
    if (stored === undefined) return nothing;
    // A page without a title shows its first line, and keeps following it if that is not changed.
    const { documentId, kind } = document;
    const start = kind === 'page' ? (this.session?.pageOf(documentId).start(400) ?? '') : '';
    const firstLine = start.trim() === '' ? '' : titleOf(start.split('\n'));
    return field(
      {
        ...stored,
        read: () => stored.read() || firstLine,
        write: (text, typing) => stored.write(text.trim() === firstLine ? '' : text, typing),
      },
      {
        label: words.rail.documentName,
        className: 'rename',
        isRequired: true,
        isCancellable: true,
        left: () => {
          if (this.renaming !== documentId) return;
          this.renaming = undefined;
          if (globalThis.document.activeElement === globalThis.document.body) void this.#focusOn(document);
        },
      },
    );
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
        return guard([document, row, documents.length, this.#newIn(document), ...is], () =>
          this.#item(document, row, documents.length, is[0] === true),
        );
      },
    );
  }

  /** How many entries of What's new are in it; 0: it has only changed. Undefined: nothing is new. */
  #newIn({ documentId }: ListedDocument): number | undefined {
    const { news } = this.#news;
    const count = news?.countIn(documentId) ?? 0;
    return count > 0 || news?.isChanged(documentId) === true ? count : undefined;
  }

  #item(document: ListedDocument, row: number, count: number, current: boolean): TemplateResult {
    const { documentId, kind, shown, href } = document;
    if (this.renaming === documentId)
      return html`<li aria-posinset=${row + 1} aria-setsize=${count}>${this.#renameField(document)}</li>`;
    const unseen = this.#newIn(document);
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
        aria-description=${unseen === undefined ? nothing : words.rail.unseen(unseen)}
        aria-keyshortcuts=${this.#isReader ? nothing : 'F2 Alt+ArrowUp Alt+ArrowDown Delete'}
        @click=${() => tell(this, 'rail-left')}
        @keydown=${(event: KeyboardEvent) => this.#key(event, document)}
        @dragstart=${(event: DragEvent) => this.#dragStart(event, document)}
        @dragend=${() => this.#dragEnd()}
        >${icons[iconOf(kind)]}<span class="title">${shown}</span
        >${unseen === undefined ? nothing : badge(unseen)}</a
      >
      <ws-menu label=${words.rail.more(shown)} .items=${() => this.#menu(document)}>${icons.more}</ws-menu>
    </li>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { view } = this;
    if (view === undefined) return nothing;
    this.#news.follow(this.session);
    const { removed, documents } = view;
    const [first] = documents;
    return html`<nav aria-label=${words.rail.documents}>
        ${
          this.session === undefined || (this.#isReader && view.name === '')
            ? nothing
            : field(storedTitle(this.session, {}), {
                label: words.rail.spaceName,
                className: 'space',
                placeholder:
                  first === undefined || first.shown === words.untitled ? words.rail.nameSpace : first.shown,
                isReadOnly: this.#isReader,
              })
        }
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
        ${this.#news.news && html`<ws-news .session=${this.session} .view=${view}></ws-news>`}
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
