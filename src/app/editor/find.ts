/**
 * Find and replace in the whole page: a separate chunk, loaded when somebody first searches. The
 * browser's own search finds only the lines in sight, since the editor draws no others.
 */
import { html, nothing, render, type TemplateResult } from 'lit';
import {
  SearchQuery,
  closeSearchPanel,
  findNext,
  findPrevious,
  getSearchQuery,
  openSearchPanel,
  replaceAll,
  replaceNext,
  search,
  searchKeymap,
  setSearchQuery,
} from '@codemirror/search';
import { StateEffect, type EditorState } from '@codemirror/state';
import { EditorView, keymap, runScopeHandlers, type Command, type Panel } from '@codemirror/view';
import { icons } from '../../ui/all-icons.ts';

/** Nobody counts further, and counting takes time on a long page. */
const countMax = 1000;

/** `3 of 12`; which one is selected, if one is. */
function countIn(state: EditorState, query: SearchQuery): string {
  if (!query.valid) return '';
  const { from, to } = state.selection.main;
  let [count, selected] = [0, 0];
  const matches = query.getCursor(state);
  for (let next = matches.next(); next.done !== true && count <= countMax; next = matches.next()) {
    count++;
    if (next.value.from === from && next.value.to === to) selected = count;
  }
  const all = count > countMax ? `more than ${String(countMax)}` : String(count);
  if (count === 0) return 'None';
  return selected === 0 ? all : `${String(selected)} of ${all}`;
}

class FindPanel implements Panel {
  readonly dom = document.createElement('form');
  readonly top = true;
  readonly #view: EditorView;
  #isReplacing = false;

  constructor(view: EditorView) {
    this.#view = view;
    this.dom.className = 'cm-find';
    this.dom.role = 'search';
    this.dom.ariaLabel = 'Find on this page';
    this.dom.addEventListener('submit', event => event.preventDefault());
    this.dom.addEventListener('keydown', event => this.#key(event));
    this.#draw();
  }
  mount(): void {
    this.#field?.select();
  }
  update({ docChanged, selectionSet, transactions }: Parameters<NonNullable<Panel['update']>>[0]): void {
    const isAsked = transactions.some(({ effects }) => effects.some(effect => effect.is(setSearchQuery)));
    if (docChanged || selectionSet || isAsked) this.#draw();
  }

  get #field(): HTMLInputElement | null {
    return this.dom.querySelector('[main-field]');
  }
  #key(event: KeyboardEvent): void {
    if (runScopeHandlers(this.#view, event, 'search-panel')) event.preventDefault();
    else if (event.key === 'Enter' && event.target === this.#field) {
      event.preventDefault();
      (event.shiftKey ? findPrevious : findNext)(this.#view);
    } else if (event.key === 'Enter' && event.target instanceof HTMLInputElement) {
      event.preventDefault();
      replaceNext(this.#view);
    }
  }
  #ask(change: Partial<Pick<SearchQuery, 'search' | 'replace' | 'caseSensitive'>>): void {
    const { search, replace, caseSensitive } = getSearchQuery(this.#view.state);
    const query = new SearchQuery({ search, replace, caseSensitive, literal: true, ...change });
    this.#view.dispatch({ effects: setSearchQuery.of(query) });
  }

  #draw(): void {
    const view = this.#view;
    const query = getSearchQuery(view.state);
    const valueOf = (event: Event): string => (event.currentTarget as HTMLInputElement).value;
    const button = (name: string, picture: TemplateResult | string, run: Command): TemplateResult =>
      html`<button type="button" title=${name} aria-label=${name} @click=${() => void run(view)}>
        ${picture}
      </button>`;
    render(
      html`<div>
          <input
            type="text"
            main-field
            aria-label="Find"
            placeholder="Find"
            autocomplete="off"
            spellcheck="false"
            .value=${query.search}
            @input=${(event: Event) => this.#ask({ search: valueOf(event) })}
          />
          <span role="status">${countIn(view.state, query)}</span>
          ${button('Previous', '↑', findPrevious)} ${button('Next', '↓', findNext)}
          <button
            type="button"
            title="Match case"
            aria-label="Match case"
            aria-pressed=${query.caseSensitive}
            @click=${() => this.#ask({ caseSensitive: !query.caseSensitive })}
          >
            Aa
          </button>
          ${
            view.state.readOnly
              ? nothing
              : html`<button
                  type="button"
                  aria-expanded=${this.#isReplacing}
                  @click=${() => {
                    this.#isReplacing = !this.#isReplacing;
                    this.#draw();
                  }}
                >
                  Replace
                </button>`
          }
          ${button('Close', icons.close, closeSearchPanel)}
        </div>
        ${
          this.#isReplacing
            ? html`<div>
                <input
                  type="text"
                  aria-label="Replace with"
                  placeholder="Replace with"
                  autocomplete="off"
                  .value=${query.replace}
                  @input=${(event: Event) => this.#ask({ replace: valueOf(event) })}
                />
                ${button('Replace this one', 'Replace', replaceNext)}
                ${button('Replace all', 'All', replaceAll)}
              </div>`
            : nothing
        }`,
      this.dom,
    );
  }
}

const look = EditorView.theme({
  '.cm-panels': { background: 'var(--paper)', color: 'var(--ink)', zIndex: '3' },
  '.cm-panels-top': { borderBottom: '1px solid var(--line)' },
  '.cm-find': { padding: '6px 16px', font: '400 14px/20px var(--ui)' },
  '.cm-find > div': { display: 'flex', flexWrap: 'wrap', alignItems: 'center', gap: '4px' },
  '.cm-find > div + div': { marginTop: '4px' },
  '.cm-find input': {
    flex: '0 1 240px',
    minWidth: '120px',
    height: '32px',
    padding: '0 10px',
    border: '1px solid var(--line-control)',
    borderRadius: 'var(--radius)',
    background: 'var(--sheet)',
    color: 'inherit',
    font: 'inherit',
  },
  '.cm-find :focus-visible': { outline: '2px solid var(--thread)', outlineOffset: '-1px' },
  '.cm-find [role=status]': { minWidth: '64px', padding: '0 6px', color: 'var(--ink-3)' },
  '.cm-find button': {
    display: 'grid',
    placeItems: 'center',
    minWidth: '32px',
    height: '32px',
    padding: '0 8px',
    border: '0',
    borderRadius: 'var(--radius)',
    background: 'none',
    color: 'var(--ink-2)',
    font: 'inherit',
    cursor: 'pointer',
  },
  '.cm-find button:hover': { background: 'var(--line-soft)', color: 'var(--ink)' },
  '.cm-find button:is([aria-pressed=true], [aria-expanded=true])': {
    background: 'var(--thread-soft)',
    color: 'var(--thread)',
  },
  '.cm-find .icon': {
    width: '17px',
    height: '17px',
    fill: 'none',
    stroke: 'currentColor',
    strokeWidth: '1.8',
    strokeLinecap: 'round',
  },
  // The buttons stay together, in a row of their own.
  '@container (max-width: 560px)': { '.cm-find > div:first-child input': { flex: '1 1 calc(100% - 96px)' } },
  '.cm-searchMatch': { background: 'color-mix(in oklch, var(--waiting) 22%, transparent)' },
  '.cm-searchMatch-selected': { background: 'color-mix(in oklch, var(--waiting) 50%, transparent)' },
});

const extended = new WeakSet<EditorView>();

/** Opens the search, with the words that are selected. */
export function openFind(view: EditorView): void {
  if (!extended.has(view)) {
    extended.add(view);
    const find = [search({ top: true, literal: true, createPanel: view => new FindPanel(view) }), look];
    // Its other keys are for programmers.
    const keys = searchKeymap.filter(({ key = '' }) => /^(?:Mod-f|F3|Mod-g|Escape)$/.test(key));
    view.dispatch({ effects: StateEffect.appendConfig.of([find, keymap.of(keys)]) });
  }
  openSearchPanel(view);
}
