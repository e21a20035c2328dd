/**
 * The frame of a space: the top bar, the sidebar, the shown document and the side panel. The frame only lays
 * them out. What happens in them bubbles up as an event, and the controller that is responsible listens for
 * it.
 */
import { LitElement, html, nothing, render, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { assertNever } from '../../base/assert.ts';
import type { DocumentId } from '../../base/ids.ts';
import { afterOpening, lineIsFree, load, preload, untilLoaded, whenLoaded } from '../chunks.ts';
import { CommentingController } from './commenting-controller.ts';
import { isReadable, removedLine } from '../documents/absence.ts';
import type { DocumentElement } from '../documents/kind.ts';
import { storedTitleOf, kinds } from '../documents/by-kind.ts';
import { AuthorController } from '../history/author-controller.ts';
import { PastController } from '../history/past-controller.ts';
import { listenForFiles } from '../import/import-listener.ts';
import { lectureIn, listenForLectures } from '../network/lecture/lecture-listener.ts';
import type { WsNetwork } from '../network/ws-network.ts';
import { FollowController } from './follow-controller.ts';
import { listenForPersons } from '../people/person-listener.ts';
import type { WsPanel } from './ws-panel.ts';
import { JoinerController } from '../sharing/joiner-controller.ts';
import type { WsShare } from '../sharing/ws-share.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { notices } from '../status/notices.ts';
import { RemarkController } from '../status/remark-controller.ts';
import { base } from '../../ui/base.styles.ts';
import { LoadingController } from '../../ui/loading-controller.ts';
import type { CommandActions, CommandId } from './commands.ts';
import { DocumentsController, type ListedDocument } from '../documents/documents-controller.ts';
import { ReviewController } from './review-controller.ts';
import { PanelsController } from './panels-controller.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { SessionController, type SessionView } from '../session/session-controller.ts';
import { actionsOf } from './space-actions.ts';
import { loadToolsSoon } from './tools-soon.ts';
import { NavigationController } from './navigation-controller.ts';
import type { WsRail } from './ws-rail.ts';
import { styles } from './ws-space.styles.ts';
import type { WsTools } from './ws-tools.ts';
import type { WsPage } from '../page/ws-page.ts';
import '../page/ws-page.ts';
import type { WsTopbar } from './ws-topbar.ts';
import './ws-topbar.ts';
import { keepOffTypedLine, watchKeyboard } from '../../ui/typing.ts';
import { oneNoticeAtATime } from '../status/urgency.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { foldersAbove } from '../../workspace/model/folder-path.ts';

@customElement('ws-space')
export class WsSpace extends LitElement {
  static override styles = [base, styles, oneNoticeAtATime];

  @property({ attribute: false }) session: SpaceSession | undefined;
  /**
   * The space was opened by an invitation. Until someone is reached, the screen says that it looks
   * for them.
   */
  @property({ type: Boolean }) joining = false;
  /** The document that is drawn. */
  shown: DocumentId | undefined;
  @query('ws-topbar') readonly topbar!: WsTopbar;
  @query('ws-rail') readonly rail!: WsRail;
  @query('ws-panel') readonly panel!: WsPanel;
  @query('ws-share') readonly share!: WsShare;
  @query('ws-network') readonly network!: WsNetwork | null;
  @query('ws-tools') private tools!: WsTools;
  @state() private besideFailed = false;
  /** The document's own title has been scrolled away. */
  @state() private titled = false;
  #documentTitle: string | undefined;
  /** The document, or what is shown in its place. */
  #screenKey: string | undefined;
  readonly #status = new SessionController(this);
  readonly #documents = new DocumentsController(this);
  readonly #panels = new PanelsController(this);
  readonly #remarks = new RemarkController(this);
  readonly #navigation = new NavigationController(this, this.#documents, this.#panels);
  readonly #joiner = new JoinerController(this, this.#documents, this.#remarks);
  readonly #past = new PastController(this);
  readonly #author = new AuthorController(this);
  readonly #follow = new FollowController(this, this.#documents);
  readonly #commenting = new CommentingController(this, this.#panels);
  readonly #review = new ReviewController(this, this.#documents);
  readonly #loading = new LoadingController(this, ask => untilLoaded('a document', ask));

  constructor() {
    super();
    listenForPersons(this);
    listenForLectures(this);
    listenForFiles(this);
    watchKeyboard(this);
    keepOffTypedLine(this, () => this.renderRoot.querySelector('.status:not(:empty)'));
    this.addEventListener('commands-pressed', () => void holdTyping(this.#runCommand('palette')));
    this.addEventListener('export-requested', () => void holdTyping(this.#runCommand('export')));
  }

  /** The editor, when a page is shown. */
  get page(): WsPage | null {
    return this.querySelector('ws-page');
  }
  /** The element that shows the document, if that is not a page. */
  get screen(): DocumentElement | null {
    return this.renderRoot.querySelector<DocumentElement>('.document > *');
  }

  override focus(): void {
    this.page?.focus();
  }

  /**
   * The panels (beside.ts) load once the page is on the screen; the keyboard shortcuts load after that.
   * Someone who wants the palette earlier gets it as soon as it has loaded.
   */
  protected override firstUpdated(): void {
    afterOpening(() => this.#loadBeside());
    loadToolsSoon(this, () => void holdTyping(this.#runCommand('palette')));
  }
  #loadBeside(): void {
    load.beside().then(
      () => (this.besideFailed = false),
      (error: unknown) => {
        this.besideFailed = true;
        void whenLoaded('beside').then(() => (this.besideFailed = false));
        console.error(error);
      },
    );
  }

  async #runCommand(id: CommandId): Promise<void> {
    await load.tools();
    await this.tools.updateComplete;
    this.tools.run(id);
  }
  readonly #actions = (on?: ListedDocument): CommandActions =>
    actionsOf(
      {
        documents: this.#documents,
        panels: this.#panels,
        status: this.#status,
        navigation: this.#navigation,
        rail: () => this.rail,
        page: () => this.page,
        exportShown: () => void holdTyping(this.#runCommand('export')),
      },
      on,
    );

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { session } = this;
    if (session === undefined) return;
    if (changed.has('session')) {
      this.#status.follow(session);
      this.#documents.follow(session);
    }
    const { current, atHome = false, atSettings = false } = this.#documents.view ?? {};
    const documentId = current?.documentId;
    const screenKey = atHome ? 'home' : atSettings ? 'settings' : documentId;
    // Each begins at its top.
    if (screenKey !== this.#screenKey) this.titled = false;
    this.#screenKey = screenKey;
    const kind = current?.kind ?? 'unknown';
    const isCramped = kind !== 'unknown' && kinds[kind].isWide === true && innerWidth < 1200;
    if (documentId !== this.shown) {
      if (isCramped) this.#panels.people = false;
      this.shown = documentId;
      this.#past.leave();
      this.#commenting.enter(documentId);
    }
    // Notes use the editor too.
    if (current?.kind !== 'page') preload(session.isReader ? 'reading' : 'editor');
    if (session.isReader || session.lockState() !== undefined)
      void lineIsFree().then(() => preload('accessScreens'));
    this.#joiner.beforeRender(session, changed);
    if (!isCramped && (this.joining || hasCompany(this.#status.view))) this.#panels.greet();
  }

  /** The bar names the document once its own title has been scrolled away. */
  readonly #scrolled = {
    capture: true,
    passive: true,
    handleEvent: ({ target }: Event): void => {
      // A wide table scrolls too.
      if (target instanceof HTMLElement && target.scrollHeight > target.clientHeight + titlePx)
        this.titled = target.scrollTop > titlePx;
    },
  };

  protected override updated(): void {
    const title = `${this.#title} · Peerloom`;
    // The browser shortens white space in the title, so `document.title` may differ from what was
    // set.
    if (this.#documentTitle !== title) document.title = title;
    this.#documentTitle = title;
    const hadFocus = this.page?.matches(':focus-within') === true;
    this.#renderPage();
    // The caret disappeared with the page.
    if (hadFocus && this.#joiner.isWaiting)
      void this.updateComplete.then(() => this.renderRoot.querySelector('ws-waiting')?.focus());
    this.#navigation.arrive();
  }

  get #isCovered(): boolean {
    return this.#past.past !== undefined || this.#review.isOpen || this.#panels.cover;
  }
  /** A notice would cover a remark, or the controls of History. */
  get #hasNoRoom(): boolean {
    const isUnderPanel = this.#panels.isPhone && this.#panels.people;
    return this.#remarks.message !== undefined || this.#past.past !== undefined || isUnderPanel;
  }

  get #title(): string {
    if (!this.#joiner.isWaiting) return this.#documents.title;
    return this.session?.lockState()?.leftOut === undefined ? frameStrings.waiting : frameStrings.linkEnded;
  }

  /**
   * The page is one of our children, not in our shadow root, for the editor's sake: see ws-page.ts.
   */
  #renderPage(): void {
    const { session } = this;
    const { page } = this.#documents;
    if (session === undefined || this.#documents.view === undefined) return;
    render(
      page === undefined || this.#joiner.isWaiting
        ? nothing
        : html`<ws-page
            ?inert=${this.#isCovered}
            @pointermove=${this.#author.move}
            @pointerleave=${this.#author.leave}
            @keydown=${this.#author.leave}
            .session=${session}
            .documentId=${page}
            .page=${session.pageOf(page)}
            .values=${session.valuesOf(page)}
          ></ws-page>`,
      this,
    );
  }

  /** Everything that is not a page: another kind of document, or a screen without a document. */
  #renderScreen(session: SpaceSession): TemplateResult | typeof nothing {
    const { view, page } = this.#documents;
    if (view === undefined || page !== undefined) return nothing;
    const { kind, documentId, title } = view.current;
    const screen = kind === 'unknown' ? undefined : kinds[kind].screen;
    if (screen === undefined || view.atHome || view.atSettings || !isReadable(view))
      return this.#loading.show(load.emptyScreens, ({ emptyScreen }) =>
        emptyScreen({
          session,
          view,
          status: this.#status.view,
          restore: this.#restore,
        }),
      );
    return this.#loading.show(
      screen,
      loaded =>
        html`<div class="document" ?inert=${this.#panels.cover || this.#review.isOpen}>
          ${keyed(documentId, loaded.screen({ session, documentId, title }))}
        </div>`,
    );
  }

  #renderRemoved(): TemplateResult | typeof nothing {
    const { view } = this.#documents;
    return view === undefined ? nothing : removedLine(view, this.#restore);
  }
  /** Puts the shown document back into the list. */
  get #restore(): (() => void) | undefined {
    const { session, shown } = this;
    return session?.isReader === true ? undefined : shown && (() => this.#documents.restore(shown));
  }

  /** Nothing is written or made here yet, and nobody else's is awaited. */
  #renderWelcome(session: SpaceSession): TemplateResult | typeof nothing {
    const { view, page } = this.#documents;
    if (page !== session.firstPage || session.isReader || this.joining || this.#joiner.isJoiner)
      return nothing;
    if (
      view?.documents.length !== 1 ||
      view.name !== '' ||
      storedTitleOf(view.current) !== kinds.page.storedUntitled
    )
      return nothing;
    return html`<ws-welcome
      .session=${session}
      .actions=${this.#actions}
      .write=${() => this.focus()}
      ?inert=${this.#panels.cover}
    ></ws-welcome>`;
  }

  #renderNetwork(session: SpaceSession, view: SessionView): TemplateResult | typeof nothing {
    switch (this.#panels.network) {
      case 'closed':
      case 'loading':
        return nothing;
      case 'open':
        return html`<ws-network .view=${view} .session=${session}></ws-network>`;
      case 'failed':
        return failed(frameStrings.networkFailed, () => void this.#panels.showNetwork(true));
      default:
        return assertNever(this.#panels.network);
    }
  }

  override render(): TemplateResult | typeof nothing {
    const { session } = this;
    const { view } = this.#status;
    if (session === undefined || view === undefined) return nothing;
    const { page, view: documents } = this.#documents;
    const isWaiting = this.#joiner.isWaiting;
    const isElsewhere = documents?.atHome === true || documents?.atSettings === true;
    return html`
      <ws-topbar
        .session=${session}
        .view=${view}
        .pageTitle=${this.#title}
        ?titled=${this.titled}
        .spaceName=${isElsewhere ? '' : (documents?.name ?? '')}
        .folders=${
          isElsewhere || this.shown === undefined
            ? ''
            : foldersAbove(session.catalogue.document, this.shown)
                .map(({ title }) => title)
                .join(' / ')
        }
        ?joining=${this.joining}
        ?elsewhere=${isWaiting || isElsewhere}
        ?railOpen=${this.#panels.rail}
        ?peopleOpen=${this.#panels.people}
        .following=${this.#follow.replicaId}
      ></ws-topbar>
      <div class="notices">
        ${notices(view, () => session.pageOf(this.shown ?? session.firstPage).text())}
        <ws-locks .session=${session} .view=${view} ?waiting=${isWaiting}></ws-locks>
        ${session.isReader ? html`<ws-unshared .session=${session}></ws-unshared>` : nothing}
      </div>
      <ws-rail
        .review=${this.#review.fromRail}
        .actions=${this.#actions}
        .session=${session}
        .view=${documents}
        ?hidden=${this.#panels.isPhone && !this.#panels.rail}
      ></ws-rail>
      <main @scroll=${this.#scrolled}>
        <ws-unseen
          .session=${session}
          .document=${isElsewhere || isWaiting || documents?.absence ? undefined : documents?.current}
          .page=${() => this.page}
          .screen=${() => this.screen}
          ?inert=${this.#isCovered}
        ></ws-unseen>
        <slot></slot>
        ${this.#renderWelcome(session)}
        ${
          isWaiting
            ? html`<ws-waiting .view=${view} .session=${session} ?inert=${this.#panels.cover}></ws-waiting>`
            : nothing
        }
        ${this.#renderScreen(session)} ${this.#past.render()} ${this.#author.render()}
        ${this.#review.render(session, view.merge, this.#hasNoRoom)} ${this.#follow.render()}
        ${this.#renderRemoved()}
        <p
          class="status ${this.#remarks.message === undefined ? '' : 'remark'}"
          role="status"
          aria-live="polite"
          .textContent=${this.#remarks.message ?? view.announcement}
        ></p>
      </main>
      <div class="bars">
        <ws-keep-open></ws-keep-open>
        <ws-arrival
          .session=${session}
          .view=${this.#joiner.arrival && view}
          .documents=${this.#joiner.arrival && documents}
          ?arrived=${this.#joiner.arrival === 'complete'}
          ?hidden=${isElsewhere || this.#panels.cover}
        ></ws-arrival>
        <ws-name-prompt
          .session=${session}
          ?hidden=${isElsewhere || this.#panels.cover}
          @name-prompt-left=${() => this.focus()}
        ></ws-name-prompt>
        <ws-guest-bar
          .session=${session}
          .document=${isElsewhere ? undefined : documents?.current}
        ></ws-guest-bar>
      </div>
      <ws-panel
        .view=${view}
        .session=${session}
        .documentId=${page}
        .page=${page && session.pageOf(page)}
        .values=${page && session.valuesOf(page)}
        .draft=${this.#commenting.draft}
        .thread=${this.#commenting.thread}
        .following=${this.#follow.replicaId}
        .past=${this.#past.past}
        ?joining=${this.joining}
        ?guest=${this.#joiner.isJoiner}
        ?hidden=${!this.#panels.people || isWaiting || isElsewhere}
      ></ws-panel>
      ${this.besideFailed ? failed(frameStrings.besideFailed, () => this.#loadBeside()) : nothing}
      ${this.#renderNetwork(session, view)}
      <ws-tools
        .session=${session}
        .actions=${this.#actions}
        .view=${documents}
        @search-chosen=${({ detail }: CustomEvent<string>) =>
          void this.#panels.showRail(true).then(() => this.rail.searchFor(detail))}
      ></ws-tools>
      <ws-person .session=${session}></ws-person>
      <ws-intake .session=${session} .view=${documents}></ws-intake>
      ${lectureIn(session, view.people)}
      <ws-share .session=${session} .view=${view} .documents=${documents}></ws-share>
    `;
  }
}

/** How far a document's title reaches below the top bar. */
const titlePx = 64;

function hasCompany(view: SessionView | undefined): boolean {
  return (
    view?.devices.others.some(({ best }) => best?.state === 'connected' || best?.state === 'through') === true
  );
}

const failed = (message: string, again: () => void): TemplateResult =>
  html`<p class="failed" role="alert">
    ${message}
    <button type="button" class="button" @click=${again}>${frameStrings.tryAgain}</button>
  </p>`;

declare global {
  interface HTMLElementTagNameMap {
    'ws-space': WsSpace;
  }
  interface HTMLElementEventMap {
    'commands-pressed': CustomEvent<null>;
    /** Whether the merge now lies over the page. */
    'merge-shown': CustomEvent<boolean>;
    /** Whether Review has something unseen, but shows no notice for it. */
    'review-set-aside': CustomEvent<boolean>;
    /** A query from the palette, to search all documents for. */
    'search-chosen': CustomEvent<string>;
  }
}
