/**
 * Searches all documents of a space, in the sidebar: a field, and under it the results, each with a snippet.
 * A Worker holds the index; it loads with the first search. While a search is shown, its results follow what
 * anybody writes.
 */
import { LitElement, adoptStyles, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { containsWords } from '../../base/text-match.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { icons } from '../../ui/all-icons.ts';
import type { Findings, Found } from '../search/finder.ts';
import type { results, SpaceSearch } from '../search/space-search.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { isApple, keyNames } from '../../ui/keys.ts';
import { strings } from './strings.ts';
import { styles } from './ws-search.styles.ts';
import { listedFiles } from '../attachments/listed-files.ts';
import { openFiles } from './ws-files-item.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

/** A location in a document. */
export interface SearchLocation {
  readonly document: ListedDocument;
  /** The key of a card, an answer or a thread; empty: none. */
  readonly key: string;
  /** The position in the text of a page. */
  readonly from: number;
  readonly to: number;
  /** A card is opened, not only shown. */
  readonly opens?: boolean;
}

/** While results are shown, the search finds what others write this much later. */
const followMs = 700;
/** Results shown at first, and added by each press of the button below them. */
const pageSize = 50;

@customElement('ws-search')
export class WsSearch extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: DocumentsView | undefined;
  @state() private typed = '';
  @state() private findings: Findings | undefined;
  /** The names of the files that match. */
  #files: readonly string[] = [];
  @state() private failed = false;
  @query('input') private input!: HTMLInputElement;
  #search: Promise<SpaceSearch> | undefined;
  #results: typeof results | undefined;
  #limit = pageSize;
  #following: number | undefined;
  /** Counts the searches, so that the answer to an older one is not shown. */
  #asked = 0;
  /** The search for what is typed now. */
  #finding: Promise<void> | undefined;

  override focus(): void {
    this.input.focus();
    this.input.select();
  }
  searchFor(query: string): void {
    this.input.value = query;
    this.focus();
    this.#typed(query);
  }

  constructor() {
    super();
    this.addController({ hostDisconnected: () => this.#close() });
  }
  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('session')) this.#close();
  }
  #close(): void {
    window.clearTimeout(this.#following);
    void this.#search?.then(search => search.close());
    this.#search = undefined;
  }

  #typed(query: string): void {
    this.typed = query.trim();
    this.#limit = pageSize;
    tell(this, 'search-typed', this.typed !== '');
    this.#finding = this.#find();
  }
  #clear(): void {
    this.input.value = '';
    this.#typed('');
    this.input.focus();
  }

  async #find(): Promise<void> {
    const asked = ++this.#asked;
    const { session, typed } = this;
    if (typed === '' || session === undefined) {
      this.findings = undefined;
      this.#files = [];
      return;
    }
    try {
      const { SpaceSearch, results, resultStyles } = await import('../search/space-search.ts');
      if (this.#results === undefined)
        adoptStyles(this.renderRoot as ShadowRoot, [base, styles, resultStyles]);
      this.#results = results;
      if (asked !== this.#asked) return;
      this.#search ??= SpaceSearch.open(session, () => this.#follow());
      const findings = await (await this.#search).find(typed, this.view?.documents ?? [], this.#limit);
      if (asked !== this.#asked) return;
      this.#files = listedFiles(session)
        .map(({ name }) => name)
        .filter(name => containsWords(name, typed));
      this.findings = findings;
      this.failed = false;
    } catch (error) {
      console.error(error);
      this.#search = undefined;
      this.failed = true;
    }
  }
  #follow(): void {
    if (this.typed === '' || this.#following !== undefined) return;
    this.#following = window.setTimeout(() => {
      this.#following = undefined;
      void this.#find();
    }, followMs);
  }

  /**
   * Opens the first result for what is typed. People who are quicker than the search get there too.
   */
  async #openFirst(): Promise<void> {
    const { typed } = this;
    await this.#finding;
    await this.updateComplete;
    if (this.typed === typed) this.renderRoot.querySelector<HTMLElement>('a')?.click();
  }

  #key(event: KeyboardEvent): void {
    if (isInputMethodKey(event)) return;
    const { key } = event;
    const links = [...this.renderRoot.querySelectorAll<HTMLElement>('a')];
    const at = links.findIndex(link => link.matches(':focus'));
    if (key === 'Escape' && this.typed !== '') this.#clear();
    else if (key === 'Enter' && event.target === this.input) void this.#openFirst();
    else if (key === 'ArrowDown') links[at + 1]?.focus();
    else if (key === 'ArrowUp' && at > 0) links[at - 1]?.focus();
    else if (key === 'ArrowUp' && at === 0) this.input.focus();
    else return;
    event.preventDefault();
  }

  override render(): TemplateResult {
    return html`<search @keydown=${(event: KeyboardEvent) => this.#key(event)}>
      <label>
        ${icons.search}
        <input
          type="search"
          aria-label=${strings.search.label}
          placeholder=${strings.search.placeholder}
          autocomplete="off"
          spellcheck="false"
          enterkeyhint="search"
          @input=${(event: Event) => this.#typed((event.currentTarget as HTMLInputElement).value)}
        />
        ${
          this.typed === ''
            ? nothing
            : html`<button type="button" class="clear" @click=${() => this.#clear()}>
                ${icons.close}<span class="sr-only">${strings.search.clear}</span>
              </button>`
        }
      </label>
      ${this.typed === '' ? this.#commands() : nothing}
      <p
        class=${(this.findings?.total === 0 && this.#files.length === 0) || this.failed ? 'said' : 'sr-only'}
        role="status"
      >
        ${this.#statusText()}
      </p>
      ${this.#found()}
      ${
        this.#files.length === 0
          ? nothing
          : html`<ul>
              ${this.#files.map(name => this.#file(name))}
            </ul>`
      }
    </search>`;
  }

  #file(name: string): TemplateResult {
    const open = (event: Event): void => {
      event.preventDefault();
      if (this.session) openFiles(this, this.session, name);
    };
    return html`<li>
      <a href=${this.view?.current.href ?? ''} @click=${open}
        ><span class="title">${icons.disk}<span>${name}</span></span></a
      >
    </li>`;
  }

  #found(): TemplateResult | typeof nothing {
    const { found = [], total = 0 } = this.findings ?? {};
    if (found.length === 0) return nothing;
    return html`${this.#results?.(found, this.view?.documents ?? [], this.#choose)}
    ${
      total > found.length
        ? html`<button type="button" class="button quiet" @click=${() => void this.#showMore()}>
            ${strings.search.more(total - found.length)}
          </button>`
        : nothing
    }`;
  }
  async #showMore(): Promise<void> {
    const shown = this.#limit;
    this.#limit += pageSize;
    await this.#find();
    await this.updateComplete;
    // The button may be gone now.
    this.renderRoot.querySelectorAll<HTMLElement>('a')[shown]?.focus();
  }

  /** Also for people who have no such keys. */
  #commands(): TemplateResult {
    const [keys = []] = keyNames('$mod+K');
    return html`<button
      type="button"
      class="commands"
      title=${strings.search.commands}
      aria-haspopup="dialog"
      @click=${() => tell(this, 'commands-pressed')}
    >
      <span class="sr-only">${strings.search.commands}</span
      ><span class="keys">${keys.join(isApple ? '' : ' ')}</span>${icons.more}
    </button>`;
  }

  #statusText(): string {
    if (this.failed) return strings.search.failed;
    if (this.findings === undefined) return '';
    const total = this.findings.total + this.#files.length;
    return total === 0 ? strings.search.nothing(this.typed) : strings.search.found(total);
  }

  readonly #choose = (event: MouseEvent, { key, from, to }: Found, document: ListedDocument): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    tell(this, 'place-chosen', { document, key, from, to });
  };
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-search': WsSearch;
  }
  interface HTMLElementEventMap {
    /** Whether there is anything to search for now. */
    'search-typed': CustomEvent<boolean>;
  }
}
