/** All experiments by the handbook's modules, with a search over their whole text. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { icons } from '../../ui/icons.ts';
import { modules } from '../handbook.ts';
import type { Entry, Listing, Story } from '../story.ts';
import { errorMessage } from '../../base/errors.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

type Search = (text: string) => readonly Listing[];

@customElement('lab-list')
export class LabList extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: flex;
        align-items: center;
        min-width: 0;
      }
      .trigger {
        display: flex;
        gap: 6px;
        align-items: center;
        min-height: 32px;
        padding: 0 8px;
        border-radius: var(--radius);
        color: var(--ink-2);
      }
      .trigger:hover {
        background: var(--line-soft);
        color: var(--ink);
      }
      [popover] {
        position: fixed;
        inset: 52px auto auto 16px;
        width: min(1180px, calc(100vw - 32px));
        max-height: calc(100dvh - 68px);
        margin: 0;
        padding: 14px;
        overflow: auto;
        border: 1px solid var(--line);
        border-radius: var(--radius-2);
        background: var(--sheet);
        color: var(--ink);
        font: 400 14.5px/20px var(--ui);
      }
      input {
        width: 100%;
        height: 40px;
        margin-bottom: 10px;
        padding: 0 12px;
        border: 1px solid var(--line-control);
        border-radius: var(--radius);
        background: var(--paper);
        color: var(--ink);
        font: 400 16px/1 var(--ui);
      }
      .modules {
        columns: 260px;
        gap: 14px;
      }
      section {
        padding-bottom: 10px;
        break-inside: avoid;
      }
      h2,
      .more,
      [role='status'] {
        padding: 4px 8px;
        color: var(--ink-3);
        font: 400 13px/18px var(--ui);
      }
      a {
        display: block;
        padding: 4px 8px;
        border-radius: var(--radius);
        color: var(--ink);
        text-decoration: none;
      }
      a:hover,
      [aria-current='page'] {
        background: var(--line-soft);
      }
      a span {
        display: block;
        color: var(--ink-2);
        font-size: 13.5px;
      }
      .more a {
        display: inline-block;
        padding: 4px 16px 4px 0;
        background: none;
        color: var(--thread);
        font-size: 14.5px;
      }
      @media (pointer: coarse) {
        a {
          padding-block: 11px;
        }
      }
    `,
  ];

  @property({ attribute: false }) listings: readonly (Entry | Story)[] = [];
  /** The id of the one that is shown. */
  @property() current = '';
  @state() private text = '';
  @state() private search: Search | undefined;
  @state() private failure: string | undefined;
  #loading: Promise<void> | undefined;
  @query('[popover]') private panel!: HTMLElement;

  readonly #close = (): void => this.panel.hidePopover();
  /** Instead of the button's default action, so that the field has the focus before the next keystroke. */
  readonly #toggle = (event: Event): void => {
    event.preventDefault();
    this.text = '';
    this.panel.togglePopover();
    this.panel.querySelector('input')?.focus();
    this.#loading ??= this.#loadSearch();
  };

  /** The stories and the index are loaded when the list is first opened. */
  async #loadSearch(): Promise<void> {
    this.failure = undefined;
    try {
      const [{ searchIn }, stories] = await Promise.all([
        import('../search.ts'),
        Promise.all(this.listings.map(async one => ('load' in one ? one.load() : one))),
      ]);
      this.search = searchIn(stories);
    } catch (error) {
      this.failure = `The search did not load: ${errorMessage(error)}`;
      this.#loading = undefined;
    }
  }

  async #openFirst(): Promise<void> {
    await this.#loading;
    await this.updateComplete;
    this.panel.querySelector<HTMLElement>(':scope > a')?.click();
  }

  #link({ id, title, subtitle, terms }: Listing, isFound = false): TemplateResult {
    return html`<a
      href="#/${id}"
      @click=${this.#close}
      title=${subtitle}
      aria-current=${id === this.current ? 'page' : 'false'}
      >${title}${isFound ? html`<span>${terms.join(' · ')}</span>` : nothing}</a
    >`;
  }
  #all(): TemplateResult {
    return html`<div class="modules">
      ${modules.map(
        ({ id, name }, at) =>
          html`<section>
            <h2>${at + 1}. ${name}</h2>
            ${this.listings.filter(({ module }) => module === id).map(listing => this.#link(listing))}
          </section>`,
      )}
    </div>`;
  }
  #found(): TemplateResult {
    if (this.search === undefined) return html`<p role="status">${this.failure ?? 'Searching…'}</p>`;
    const found = this.search(this.text);
    return html`<p role="status">
        ${found.length === 0 ? `No experiment matches “${this.text}”.` : `${String(found.length)} found`}
      </p>
      ${found.map(listing => this.#link(listing, true))}`;
  }

  override render(): TemplateResult {
    const open = (event: KeyboardEvent): void => {
      if (event.key === 'Enter' && !isInputMethodKey(event) && this.text.trim() !== '')
        void this.#openFirst();
    };
    return html`<button type="button" class="trigger" popovertarget="list" @click=${this.#toggle}>
        ${icons.search}Experiments
      </button>
      <nav id="list" popover aria-label="Experiments">
        <input
          type="search"
          aria-label="Search experiments"
          placeholder="Search for a term: Raft, quorum, CRDT, CAP…"
          .value=${this.text}
          @input=${(event: Event) => (this.text = (event.currentTarget as HTMLInputElement).value)}
          @keydown=${open}
        />
        ${this.text.trim() === '' ? this.#all() : this.#found()}
        <p class="more">
          <a href="#/bugs" @click=${this.#close}>Plant a bug</a
          ><a href="#/run" @click=${this.#close}>Your own node</a
          ><a href="#/lesson" @click=${this.#close}>For teachers</a>
        </p>
      </nav>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-list': LabList;
  }
}
