/** The sidebar (the "rail"): the space's name and its documents, in the order that people gave them. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import type { DocumentId } from '../../base/ids.ts';
import { commands, type CommandActions, type CommandId } from './commands.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { RailTrash } from './rail-trash.ts';
import { FoldersController, indentOf, type RailRow } from './folders-controller.ts';
import { RowsController } from './rows-controller.ts';
import { storedTitleOf, kinds, iconOf } from '../documents/by-kind.ts';
import { icons } from '../../ui/all-icons.ts';
import { homeHref, settingsHref } from '../session/route.ts';
import { EntranceController } from '../import/entrance.ts';
import { foldersAbove } from '../../workspace/model/folder-path.ts';
import { badge, badgeStyles, NewsController } from '../news/news-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { menuStrings } from '../../ui/menu-strings.ts';
import { strings } from './strings.ts';
import { styles } from './ws-rail.styles.ts';
import type { MenuItem } from '../../ui/ws-menu.ts';
import type { WsSearch } from './ws-search.ts';
import { field, type StoredText } from '../../ui/field.ts';
import { load } from '../chunks.ts';
import { storedTitle } from '../../workspace/model/stored-title.ts';
import { openFiles } from './ws-files-item.ts';
import { duplicate } from './duplicate.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { canHaveGuests, guestLinkStrings, openGuestLink } from '../documents/guest-links.ts';
import { Following } from '../../ui/following.ts';
import { guideHref } from '../session/guide-link.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { RailWidth } from './rail-width.ts';
import { RailDrag } from './rail-drag.ts';
import { RailPins } from './rail-pins.ts';
import { renameField, titleToEdit } from './rail-rename.ts';
import '../../ui/ws-menu.ts';
import './ws-other-spaces.ts';
import './ws-search.ts';

/** The browser follows the links; everything else that people do here is a command. */
function groupOf(id: CommandId): string {
  if (id.startsWith('new-')) return menuStrings.create;
  if (id.startsWith('import')) return menuStrings.import;
  if (id.startsWith('move-')) return menuStrings.arrange;
  return id === 'print' || id === 'export' ? menuStrings.share : menuStrings.change;
}

@customElement('ws-rail')
export class WsRail extends LitElement {
  static override styles = [base, styles, badgeStyles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: DocumentsView | undefined;
  /** Opens the Review panel, if the sidebar is to offer that. */
  @property({ attribute: false }) review: (() => void) | undefined;
  /** What the commands do to a document, or without one. */
  @property({ attribute: false }) actions: (document?: ListedDocument) => CommandActions = () => ({});
  /** On a phone the list is hidden until it is opened. */
  @property({ type: Boolean, reflect: true }) override hidden = false;
  @state() private renaming: DocumentId | undefined;
  @query('.rename') private renameInput!: HTMLInputElement | null;
  /** Search results are shown in place of the documents. */
  @state() private searching = false;
  @query('ws-search') private search!: WsSearch;
  @query('.file') private fileInput!: HTMLInputElement;
  @query('.folder') private folderInput!: HTMLInputElement;
  /** The document that has the focus, or had it last. Its row is always drawn, even when scrolled away. */
  @state() private reached: DocumentId | undefined;
  readonly #rows: RowsController = new RowsController(
    this,
    () => this.renderRoot.querySelector('.documents'),
    () => this.renderRoot.querySelector('nav'),
  );
  readonly #width = new RailWidth(this);
  /** The open document, once its folders have been opened, and whether its row is still to be scrolled to. */
  #revealed: { readonly documentId: DocumentId; isScrolled: boolean } | undefined;
  readonly #folders = new FoldersController(this);
  readonly #drag = new RailDrag(this, this.#folders, this.#rows);
  readonly #pins = new RailPins(this);
  readonly #trash = (['deleted', 'emptied'] as const).map(list => new RailTrash(this, this.#folders, list));
  /** The title of the document in `renaming`. */
  #title: StoredText | undefined;
  readonly #news = new NewsController(this);
  /** As of the last update. */
  #shown: readonly RailRow[] = [];
  /** The ids of the documents that have a guest link, joined. */
  @state() private withGuests = '';
  readonly #guestLinks = new Following<SpaceSession>(this, session => {
    const read = (): void => {
      this.withGuests = session
        .guestLinks()
        .map(({ documentId }) => documentId)
        .join();
    };
    read();
    return session.catalogue.subscribe(read);
  });
  readonly #entrance = new EntranceController(this);
  readonly #chosen = ({ currentTarget }: Event): void => {
    const input = currentTarget as HTMLInputElement;
    this.#entrance.bring([...(input.files ?? [])]);
    input.value = '';
  };

  /** Searches all documents for `query`, or for what is typed next. */
  searchFor(query?: string): void {
    if (query === undefined) this.search.focus();
    else this.search.searchFor(query);
  }
  duplicate(document: ListedDocument): void {
    if (this.session)
      holdTyping(duplicate(this.session, document, this.view?.documents ?? [])).catch(() =>
        tell(this, 'remark-made', frameStrings.unloaded),
      );
  }
  chooseFiles(): void {
    this.fileInput.click();
  }
  chooseFolder(): void {
    this.folderInput.click();
  }

  protected override willUpdate(): void {
    const { session, view } = this;
    if (session === undefined || view === undefined || view.absence !== undefined) return;
    const { documentId } = view.current;
    if (documentId === this.#revealed?.documentId) return;
    this.#revealed = { documentId, isScrolled: false };
    this.#folders.reveal(session, documentId);
  }
  protected override updated(): void {
    if (this.#revealed?.isScrolled !== false || this.hidden) return;
    this.#revealed.isScrolled = true;
    // A pinned document is in sight already.
    this.renderRoot.querySelector('nav [aria-current]')?.scrollIntoView({ block: 'nearest' });
  }

  focusCurrent(): void {
    this.renderRoot.querySelector<HTMLElement>('[aria-current], a')?.focus();
  }
  /** Works even if the document's row is scrolled away, or is being moved. */
  async #focusOn({ documentId, href }: ListedDocument): Promise<void> {
    this.reached = documentId;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLElement>(`.documents a[href="${href}"]`)?.focus();
  }

  rename(documentId: DocumentId): Promise<void> {
    return holdTyping(this.#showRenameField(documentId));
  }
  async #showRenameField(documentId: DocumentId): Promise<void> {
    const { session } = this;
    const kind = this.view?.documents.find(one => one.documentId === documentId)?.kind;
    if (session === undefined || kind === undefined) return;
    this.#title = await titleToEdit(session, documentId, kind);
    this.renaming = documentId;
    await this.updateComplete;
    this.renameInput?.focus();
    this.renameInput?.select();
  }

  #renameField(document: ListedDocument): unknown {
    if (this.session === undefined || this.#title === undefined) return nothing;
    return renameField(this.session, document, this.#title, () => {
      if (this.renaming !== document.documentId) return;
      this.renaming = undefined;
      if (globalThis.document.activeElement === globalThis.document.body) void this.#focusOn(document);
    });
  }

  #actionsOn(document?: ListedDocument): CommandActions {
    const { session } = this;
    return {
      ...this.actions(document),
      print:
        session &&
        document &&
        (() => void holdTyping(load.tools()).then(() => tell(this, 'print-asked', { session, document }))),
    };
  }

  /** A document that was moved keeps the focus. */
  #run(id: CommandId, document: ListedDocument): void {
    const step = id === 'move-up' ? -1 : id === 'move-down' ? 1 : 0;
    if (step !== 0 && this.#folders.hasFolders) this.#moveInFolder(document, step);
    else this.#actionsOn(document)[id]?.();
    if (step !== 0) void this.#focusOn(document);
  }
  /** Its neighbours in the list are not those in the order of all documents. */
  #moveInFolder({ documentId }: ListedDocument, step: number): void {
    const { parent } = this.#folders.rowOf(documentId) ?? {};
    const ids = this.#shown.flatMap(row =>
      row.document && row.parent === parent ? row.document.documentId : [],
    );
    const to = ids.indexOf(documentId) + step;
    if (to in ids && !this.#isReader)
      tell(this, 'document-moved', { documentId, before: ids[step < 0 ? to : to + 1] });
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
    const links = [...this.renderRoot.querySelectorAll<HTMLElement>('.item:not(.gone)')];
    links[links.indexOf(event.currentTarget as HTMLElement) + step]?.focus();
  }

  /** Without a document: the commands that make something. With one: the commands for it. */
  #menu(document?: ListedDocument): readonly MenuItem[] {
    const actions = this.#actionsOn(document);
    const menu = document === undefined ? 'new' : 'document';
    return commands
      .filter(command => command.menu === menu && (!this.#isReader || command.id in actions))
      .map(({ id, label, short, icon }) => ({
        label: short ?? label,
        ...(document === undefined ? { icon: icons[icon] } : {}),
        group: groupOf(id),
        removes: id === 'delete',
        disabled: actions[id] === undefined,
        run: () => (document === undefined ? actions[id]?.() : this.#run(id, document)),
      }));
  }

  get #isReader(): boolean {
    return this.session?.isReader === true;
  }
  readonly #newItems = (): readonly MenuItem[] => [
    ...this.#menu(),
    {
      label: strings.rail.newFolder,
      group: menuStrings.create,
      icon: icons.plus,
      run: () => this.#folders.ask(({ askNewFolder }, catalogue) => askNewFolder(catalogue)),
    },
  ];
  #documentItems(document: ListedDocument): readonly MenuItem[] {
    const { documentId, shown } = document;
    const { session } = this;
    const forGuests =
      session && canHaveGuests(session, document)
        ? [
            {
              label: guestLinkStrings.open,
              group: menuStrings.share,
              run: () => openGuestLink(this, document),
            },
          ]
        : [];
    const items = this.#menu(document).toSpliced(-1, 0, ...forGuests, this.#pins.menuItem(document));
    if (this.#isReader || !this.#folders.hasFolders) return items;
    return items.toSpliced(-1, 0, {
      ...this.#folders.moveItem(documentId, shown, this.#folders.rowOf(documentId)?.parent),
      group: menuStrings.arrange,
    });
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  /** Draws the visible rows, the shown document, and those that someone is busy with. */
  #items({ current, atHome, atSettings }: DocumentsView): unknown {
    const withUnseen = this.#foldersWithUnseen();
    const rows = this.#shown;
    const busy = [current.documentId, this.reached, this.renaming, this.#drag.document];
    const kept = rows.flatMap(({ document }, at) =>
      document && busy.includes(document.documentId) ? [at] : [],
    );
    const shown = atHome || atSettings ? undefined : current.documentId;
    return repeat(
      this.#rows.drawn(rows.length, kept),
      at => rows[at]?.document?.documentId ?? rows[at]?.folder?.key ?? at,
      at => {
        const row = rows[at];
        if (row === undefined) return nothing;
        if ('fileName' in row)
          return html`<li aria-level=${row.depth + 1} aria-posinset=${at + 1} aria-setsize=${rows.length}>
            <button
              type="button"
              class="item"
              .style=${indentOf(row)}
              @click=${() => this.session && openFiles(this, this.session, row.fileName)}
            >
              ${icons.disk}<span class="title">${row.fileName}</span>
            </button>
          </li>`;
        const { document, folder, depth } = row;
        if (folder !== undefined)
          return html`<li
            class=${row === this.#drag.dropAt ? 'drop-in' : ''}
            data-folder=${folder.key}
            aria-level=${depth + 1}
            aria-posinset=${at + 1}
            aria-setsize=${rows.length}
          >
            ${this.#folders.render(row, folder, withUnseen.has(folder.key))}
          </li>`;
        const is = [
          shown === document.documentId,
          this.renaming === document.documentId,
          row === this.#drag.dropAt,
        ];
        return guard([document, at, depth, rows.length, this.#newIn(document), this.withGuests, ...is], () =>
          this.#item(row, document, at, is[0] === true),
        );
      },
    );
  }

  /** The keys of the folders below which something is unseen. */
  #foldersWithUnseen(): Set<string> {
    const catalogue = this.session?.catalogue.document;
    const unseen = (this.view?.documents ?? []).filter(document => this.#newIn(document) !== undefined);
    const folders = unseen.flatMap(({ documentId }) =>
      catalogue ? foldersAbove(catalogue, documentId) : [],
    );
    return new Set(folders.map(({ key }) => key));
  }

  /** How many entries of What's new are in it; 0: it has only changed. Undefined: nothing is new. */
  #newIn({ documentId }: ListedDocument): number | undefined {
    const { news } = this.#news;
    const count = news?.countIn(documentId) ?? 0;
    return count > 0 || news?.isChanged(documentId) === true ? count : undefined;
  }

  #item(railRow: RailRow, document: ListedDocument, row: number, current: boolean): TemplateResult {
    const count = this.#shown.length;
    const { documentId, kind, shown, href } = document;
    if (this.renaming === documentId)
      return html`<li aria-posinset=${row + 1} aria-setsize=${count}>${this.#renameField(document)}</li>`;
    const unseen = this.#newIn(document);
    const before = this.#drag.dropAt === railRow ? 'drop' : '';
    return html`<li
      class=${before}
      aria-level=${railRow.depth + 1}
      aria-posinset=${row + 1}
      aria-setsize=${count}
      @focusin=${() => (this.reached = documentId)}
    >
      <a
        class="item"
        .style=${indentOf(railRow)}
        href=${href}
        title=${shown}
        draggable=${this.#isReader ? 'false' : 'true'}
        aria-current=${current ? 'page' : nothing}
        aria-description=${unseen === undefined ? nothing : strings.rail.unseen(unseen)}
        aria-keyshortcuts=${this.#isReader ? nothing : 'F2 Alt+ArrowUp Alt+ArrowDown Delete'}
        @click=${() => tell(this, 'rail-left')}
        @keydown=${(event: KeyboardEvent) => this.#key(event, document)}
        @dragstart=${(event: DragEvent) => this.#drag.start(event, document)}
        >${icons[iconOf(kind)]}<span class="title">${shown}</span
        >${this.withGuests.includes(documentId) ? html`<span role="img" title=${guestLinkStrings.has} aria-label=${guestLinkStrings.has}>${icons.share}</span>` : nothing}${unseen === undefined ? nothing : badge(unseen)}</a
      >
      <ws-menu label=${strings.rail.more(shown)} .items=${() => this.#documentItems(document)}
        >${icons.more}</ws-menu
      >
    </li>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { view, session } = this;
    if (view === undefined || session === undefined) return nothing;
    this.#news.follow(this.session);
    this.#guestLinks.follow(session);
    const { documents } = view;
    this.#shown = this.#folders.rows(session, documents);
    const [first] = documents;
    return html`<nav aria-label=${strings.rail.documents}>
        ${
          this.#isReader && view.name === ''
            ? nothing
            : field(storedTitle(session, {}), {
                label: strings.rail.spaceName,
                className: 'space',
                placeholder:
                  first === undefined || storedTitleOf(first) === kinds.page.storedUntitled
                    ? strings.rail.nameSpace
                    : first.shown,
                isReadOnly: this.#isReader,
              })
        }
        <input
          class="file"
          type="file"
          multiple
          hidden
          aria-label=${strings.rail.files}
          @change=${this.#chosen}
        />
        <input
          class="folder"
          type="file"
          webkitdirectory
          hidden
          aria-label=${strings.rail.folder}
          @change=${this.#chosen}
        />
        <div class="top ${this.searching ? '' : 'sticky'}">
          <ws-search
            .session=${this.session}
            .view=${view}
            @search-typed=${(event: CustomEvent<boolean>) => (this.searching = event.detail)}
          ></ws-search>
          <ws-menu
            class="new"
            ?hidden=${this.#isReader || this.searching}
            label=${strings.rail.create}
            .items=${this.#newItems}
            >${icons.plus}</ws-menu
          >
        </div>
        <div ?hidden=${this.searching}>
          ${this.#news.news && html`<ws-news .session=${this.session} .view=${view}></ws-news>`}
          ${this.review && this.#reviewButton(this.review)}
        </div>
        ${this.searching ? nothing : this.#pins.render(view, document => this.#newIn(document))}
        <div class="head" ?hidden=${this.searching}>
          <h2>${strings.rail.documents}</h2>
          <button
            type="button"
            ?hidden=${!this.#folders.hasFolders}
            @click=${() => this.#folders.collapseAll()}
          >
            ${strings.rail.collapseAll}
          </button>
        </div>
        <ul
          class="documents ${this.#drag.dropAt === 'end' ? 'drop-end' : ''}"
          ?hidden=${this.searching}
          @dragover=${(event: DragEvent) => this.#drag.over(event, this.#shown)}
          @drop=${(event: DragEvent) => this.#drag.drop(event)}
          @dragend=${() => this.#drag.end()}
        >
          ${this.#items(view)}
        </ul>
        ${this.searching ? nothing : this.#trash.map(list => list.render(session, view))}
      </nav>
      <ws-other-spaces .spaceList=${session.spaceList} ?hidden=${view.atHome}></ws-other-spaces>
      <div class="foot">
        <ws-files-item .session=${this.session}></ws-files-item>
        ${this.#link(homeHref, strings.rail.spaces, view.atHome)}
        ${this.#link(settingsHref, strings.rail.settings, view.atSettings)}
        <a class="item home short" href=${guideHref} target="_blank"
          ><span class="title">${strings.rail.help}</span></a
        >
      </div>
      ${this.#width.render()}`;
  }

  #reviewButton(review: () => void): TemplateResult {
    const open = (): void => {
      tell(this, 'rail-left');
      review();
    };
    return html`<button type="button" class="item home" @click=${open}>
      ${icons.kept}<span class="title">${strings.rail.review}</span>
    </button>`;
  }

  #link(href: string, title: string, isCurrent: boolean): TemplateResult {
    return html`<a
      class="item home short"
      href=${href}
      aria-current=${isCurrent ? 'page' : nothing}
      @click=${() => tell(this, 'rail-left')}
      ><span class="title">${title}</span></a
    >`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-rail': WsRail;
  }
}
