/** The side panel beside the page, with tabs for the space's people, and the page's comments and history. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { load } from '../chunks.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { icons } from '../../ui/all-icons.ts';
import type { PageSession, ValuesSession } from '../session/document-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { strings } from '../people/strings.ts';
import { styles } from './ws-panel.styles.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { Draft } from '../comments/comment-drafts.ts';
import type { WsComments } from '../comments/ws-comments.ts';
import type { Past } from '../history/named-versions.ts';
import { badge, badgeStyles, NewsController } from '../news/news-controller.ts';
import '../people/ws-people.ts';

const { tabs } = strings;
export type PanelTab = keyof typeof tabs;
const tabNames = Object.keys(tabs) as PanelTab[];

@customElement('ws-panel')
export class WsPanel extends LitElement {
  static override styles = [base, styles, badgeStyles];

  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ type: Boolean }) joining = false;
  @property({ type: Boolean }) guest = false;
  /** The shown document, if that is a page, and its comments. */
  @property({ attribute: false }) documentId: DocumentId | undefined;
  @property({ attribute: false }) page: PageSession | undefined;
  @property({ attribute: false }) values: ValuesSession | undefined;
  @property({ attribute: false }) draft: Draft | undefined;
  @property({ attribute: false }) following: ReplicaId | undefined;
  /** The thread that is read. */
  @property({ attribute: false }) thread: string | undefined;
  /** How many of the page's moments are shown; undefined: all, as they come. */
  @property({ attribute: false }) past: Past | undefined;
  @property({ reflect: true }) tab: PanelTab = 'people';
  @state() private loaded: Partial<Record<PanelTab, 'loading' | 'ready' | 'failed'>> = {};
  @query('[aria-selected=true]') private selected!: HTMLElement;
  @query('.close') private closeButton!: HTMLElement;

  readonly #news = new NewsController(this);

  /** For when it opens over the page. */
  focusFirst(): void {
    this.closeButton.focus();
  }

  /** Focuses the field for writing a comment. */
  async focusComments(): Promise<void> {
    this.show('comments');
    await this.#load('comments');
    await this.updateComplete;
    await this.renderRoot.querySelector<WsComments>('ws-comments')?.focusWriting();
  }

  show(tab: PanelTab): void {
    if (tab === this.tab) return;
    this.tab = tab;
    tell(this, 'tab-changed', tab);
  }

  /** The ARIA pattern for tabs: arrows move and activate, and Tab leaves them. */
  async #key(event: KeyboardEvent): Promise<void> {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const names = this.#tabs;
    const next = (names.indexOf(this.tab) + step + names.length) % names.length;
    this.show(names[next] ?? 'people');
    await this.updateComplete;
    this.selected.focus();
  }

  /** Only a page has comments, and only its writers see its history. */
  get #tabs(): readonly PanelTab[] {
    if (this.page === undefined) return ['people'];
    return this.session?.isReader === true ? ['people', 'comments'] : tabNames;
  }

  get #unread(): number {
    return (this.documentId && this.#news.news?.commentsIn(this.documentId)) ?? 0;
  }
  protected override updated(): void {
    const isRead = this.tab === 'comments' && !this.hidden && !document.hidden;
    if (isRead && this.documentId && this.#unread > 0) this.#news.news?.readIn(this.documentId);
  }

  protected override willUpdate(): void {
    this.#news.follow(this.session);
    if (!this.#tabs.includes(this.tab)) this.show('people');
    if (this.loaded[this.tab] === undefined || this.loaded[this.tab] === 'failed') void this.#load(this.tab);
  }
  async #load(tab: PanelTab): Promise<void> {
    if (tab === 'people' || this.loaded[tab] === 'ready') return;
    this.loaded = { ...this.loaded, [tab]: 'loading' };
    try {
      await (tab === 'history' ? load.history() : load.comments());
      this.loaded = { ...this.loaded, [tab]: 'ready' };
    } catch (error) {
      console.error(error);
      this.loaded = { ...this.loaded, [tab]: 'failed' };
      this.show('people');
    }
  }

  #contents(): TemplateResult | typeof nothing {
    if (this.tab === 'people') {
      return html`<ws-people
        .view=${this.view}
        .session=${this.session}
        ?joining=${this.joining}
        ?guest=${this.guest}
        .following=${this.following}
      ></ws-people>`;
    }
    if (this.loaded[this.tab] !== 'ready') return nothing;
    return this.tab === 'comments'
      ? html`<ws-comments
          .documentId=${this.documentId}
          .page=${this.page}
          .values=${this.values}
          .session=${this.session}
          .draft=${this.draft}
          .thread=${this.thread}
        ></ws-comments>`
      : html`<ws-history
          .documentId=${this.documentId}
          .history=${this.page?.history}
          .values=${this.values}
          .past=${this.past}
        ></ws-history>`;
  }

  override render(): TemplateResult {
    return html`<aside aria-label=${strings.beside}>
      <div class="head">
        <div
          class="tabs"
          role="tablist"
          aria-label=${strings.beside}
          @keydown=${(event: KeyboardEvent) => void this.#key(event)}
        >
          ${this.#tabs.map(
            name =>
              html`<button
                type="button"
                role="tab"
                id=${name}
                aria-selected=${name === this.tab ? 'true' : 'false'}
                aria-controls="contents"
                title=${name === 'comments' && this.#unread > 0 ? strings.unread(this.#unread) : nothing}
                tabindex=${name === this.tab ? 0 : -1}
                @click=${() => this.show(name)}
              >
                ${tabs[name]} ${name === 'comments' && this.#unread > 0 ? badge(this.#unread) : nothing}
              </button>`,
          )}
        </div>
        <button type="button" class="close" @click=${() => tell(this, 'people-closed')}>
          ${icons.close}<span class="sr-only">${strings.close}</span>
        </button>
      </div>
      <div id="contents" role="tabpanel" aria-labelledby=${this.tab}>${this.#contents()}</div>
    </aside>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-panel': WsPanel;
  }
}
