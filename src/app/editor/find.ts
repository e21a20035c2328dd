/**
 * Find and replace in the whole page: a separate chunk, loaded when somebody first searches. The browser's
 * own search finds only the visible lines, since the editor draws no others.
 */
import { html, nothing, render, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { StateEffect, StateField, type EditorState } from '@codemirror/state';
import {
  EditorView,
  showPanel,
  keymap,
  runScopeHandlers,
  Decoration,
  type Command,
  type Panel,
  type ViewUpdate,
} from '@codemirror/view';
import { truncate } from '../../base/shorten.ts';
import type { TextSpan } from '../../space/codemirror/composition.ts';
import { icons } from '../../ui/all-icons.ts';
import { wholeListOf } from '../../ui/format.ts';
import { quoted } from '../../ui/quote-strings.ts';
import { shownExcerpt } from '../../workspace/text/shown-text.ts';
import { isReplaceable, matchesIn, replacing, type Match, type Query } from './matches.ts';
import { focusCaret } from './preview/cell-editor.ts';
import { cellMarks } from './preview/cell-marks.ts';
import { shownIn } from './shown.ts';
import { findStrings } from './strings.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

/** Matches are counted only up to here, since counting takes time on a long page. */
const countMax = 1000;
const variantsMax = 8;

/** A longer page is searched again only when the typing pauses. */
const quickUnitsMax = 20_000;
const pauseMs = 250;

interface Search extends Query {
  readonly isOpen: boolean;
  readonly matches: readonly Match[];
}

const setSearch = StateEffect.define<Partial<Omit<Search, 'matches'>>>();

const isSelected = ({ selection: { main } }: EditorState, { from, to }: TextSpan): boolean =>
  from === main.from && to === main.to;
const classOf = (state: EditorState, match: TextSpan): string =>
  `cm-searchMatch${isSelected(state, match) ? ' cm-searchMatch-selected' : ''}`;
const createPanel = (view: EditorView): Panel => new FindPanel(view);

const search: StateField<Search> = StateField.define<Search>({
  create: () => ({ text: '', matchesCase: false, isOpen: false, matches: [] }),
  update(before, transaction) {
    const { effects, changes, docChanged, newDoc } = transaction;
    const asked = effects.find(effect => effect.is(setSearch))?.value;
    if (asked === undefined && !(docChanged && before.isOpen)) return before;
    const next = { ...before, ...asked };
    if (asked !== undefined || newDoc.length <= quickUnitsMax)
      return { ...next, matches: next.isOpen ? matchesIn(transaction.state, next, countMax) : [] };
    return {
      ...next,
      matches: before.matches.map(match => ({
        ...match,
        from: changes.mapPos(match.from),
        to: changes.mapPos(match.to),
      })),
    };
  },
  provide: field => [
    showPanel.from(field, ({ isOpen }) => (isOpen ? createPanel : null)),
    EditorView.decorations.compute([field, 'selection'], state =>
      Decoration.set(
        state
          .field(field)
          .matches.filter(({ from, to }) => from < to)
          .map(match => Decoration.mark({ class: classOf(state, match) }).range(match.from, match.to)),
        true,
      ),
    ),
    cellMarks.compute([field, 'selection'], state =>
      state.field(field).matches.map(match => {
        const key = classOf(state, match);
        return {
          from: match.from,
          to: match.to,
          key,
          draw: (element: HTMLElement) => element.setAttribute('class', key),
        };
      }),
    ),
  ],
});

/** `3 of 12`; which one is selected, if one is. */
function countIn(state: EditorState): string {
  const { text, matches } = state.field(search);
  if (matches.length === 0) return text === '' ? '' : findStrings.none;
  const selected = matches.findIndex(match => isSelected(state, match)) + 1;
  if (matches.length > countMax)
    return selected === 0 ? findStrings.many(countMax) : findStrings.positionOfMany(selected, countMax);
  return selected === 0 ? String(matches.length) : findStrings.position(selected, matches.length);
}

const step =
  (by: 1 | -1): Command =>
  view => {
    const { state } = view;
    const matches = matchesIn(state, state.field(search));
    if (by < 0) matches.reverse();
    const { from, to } = state.selection.main;
    const selected = matches.findLastIndex(match => isSelected(state, match));
    const next =
      (selected < 0
        ? matches.find(match => (by > 0 ? match.from >= from : match.to <= to))
        : matches[selected + 1]) ?? matches[0];
    if (next === undefined) return false;
    const line = truncate(shownExcerpt(state.doc.lineAt(next.from).text), 200);
    view.dispatch({
      selection: { anchor: next.from, head: next.to },
      effects: EditorView.announce.of(line),
      scrollIntoView: true,
      userEvent: 'select.search',
    });
    // CodeMirror scrolls only to the table.
    requestAnimationFrame(() =>
      view.contentDOM
        .querySelector('table .cm-searchMatch-selected')
        ?.scrollIntoView({ block: 'nearest', inline: 'nearest' }),
    );
    return true;
  };
const findNext = step(1);
const findPrevious = step(-1);

const closeFind: Command = view => {
  if (!view.state.field(search).isOpen) return false;
  view.dispatch({ effects: setSearch.of({ isOpen: false }) });
  focusCaret(view);
  return true;
};

class FindPanel implements Panel {
  readonly dom = document.createElement('form');
  readonly top = true;
  readonly #view: EditorView;
  #isReplacing = false;
  #replacement = '';
  #timer: number | undefined;

  constructor(view: EditorView) {
    this.#view = view;
    this.dom.className = 'cm-find';
    this.dom.role = 'search';
    this.dom.ariaLabel = findStrings.title;
    this.dom.addEventListener('submit', event => event.preventDefault());
    this.dom.addEventListener('keydown', event => this.#key(event));
    this.#draw();
  }
  update({ docChanged, selectionSet, state, startState }: ViewUpdate): void {
    if (selectionSet || state.field(search) !== startState.field(search)) this.#draw();
    if (!docChanged || state.doc.length <= quickUnitsMax) return;
    window.clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => this.#ask({}), pauseMs);
  }

  destroy(): void {
    window.clearTimeout(this.#timer);
  }

  readonly #replaceNext: Command = view => {
    const { state } = view;
    const match = matchesIn(state, state.field(search)).find(one => isSelected(state, one));
    if (match !== undefined && isReplaceable(match)) {
      const spec = replacing(state, [match], this.#replacement);
      view.dispatch({ ...spec, selection: { anchor: state.changes(spec.changes).mapPos(match.to, 1) } });
    }
    return findNext(view);
  };

  /** Replaces the matches that are spelled in one of these ways. Undefined stands for the query's own spelling. */
  #replaceAll(variants: readonly (string | undefined)[]): Command {
    return view => {
      const { state } = view;
      const matches = matchesIn(state, state.field(search)).filter(({ variant }) =>
        variants.includes(variant),
      );
      view.dispatch(replacing(state, matches, this.#replacement));
      return true;
    };
  }

  get #field(): HTMLInputElement | null {
    return this.dom.querySelector('[main-field]');
  }
  #key(event: KeyboardEvent): void {
    if (isInputMethodKey(event)) return;
    if (runScopeHandlers(this.#view, event, 'search-panel')) event.preventDefault();
    else if (event.key === 'Enter' && event.target === this.#field) {
      event.preventDefault();
      (event.shiftKey ? findPrevious : findNext)(this.#view);
    } else if (event.key === 'Enter' && event.target instanceof HTMLInputElement) {
      event.preventDefault();
      this.#replaceNext(this.#view);
    }
  }
  #ask(change: Partial<Query>): void {
    this.#view.dispatch({ effects: setSearch.of(change) });
  }

  #draw(): void {
    const view = this.#view;
    const query = view.state.field(search);
    // Only what is listed can be replaced at once. Further spellings are listed after that.
    const variants = [
      ...new Set(query.matches.filter(isReplaceable).flatMap(({ variant }) => variant ?? [])),
    ].slice(0, variantsMax);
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
            aria-label=${findStrings.find}
            placeholder=${findStrings.find}
            autocomplete="off"
            spellcheck="false"
            .value=${live(query.text)}
            @input=${(event: Event) => this.#ask({ text: valueOf(event) })}
          />
          <span role="status">${countIn(view.state)}</span>
          ${button(findStrings.previous, '↑', findPrevious)} ${button(findStrings.next, '↓', findNext)}
          <button
            type="button"
            title=${findStrings.matchCase}
            aria-label=${findStrings.matchCase}
            aria-pressed=${query.matchesCase}
            @click=${() => this.#ask({ matchesCase: !query.matchesCase })}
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
                  ${findStrings.replace}
                </button>`
          }
          ${button(findStrings.close, icons.close, closeFind)}
        </div>
        ${
          this.#isReplacing
            ? html`<div>
                  <input
                    type="text"
                    aria-label=${findStrings.replaceWith}
                    placeholder=${findStrings.replaceWith}
                    autocomplete="off"
                    .value=${this.#replacement}
                    @input=${(event: Event) => (this.#replacement = valueOf(event))}
                  />
                  ${button(findStrings.replaceOne, findStrings.replace, this.#replaceNext)}
                  ${button(findStrings.replaceAll, findStrings.all, this.#replaceAll([undefined]))}
                </div>
                ${
                  variants.length > 0
                    ? html`<div aria-live="polite">
                        ${findStrings.variants(wholeListOf(variants.map(quoted), 'comma'))}
                        ${button(findStrings.replaceVariants, findStrings.replaceVariants, this.#replaceAll(variants))}
                      </div>`
                    : nothing
                }`
            : nothing
        }`,
      this.dom,
    );
  }
}

const theme = EditorView.theme({
  '.cm-panels': { background: 'var(--paper)', color: 'var(--ink)', zIndex: '3' },
  '.cm-panels-top': { borderBottom: '1px solid var(--line)' },
  '.cm-find': { padding: '6px 16px', font: '400 14px/20px var(--ui)' },
  '.cm-find > div': { display: 'flex', flexWrap: 'wrap', alignItems: 'center', gap: '4px' },
  // The page's Read button lies over this corner.
  '.cm-find > div:first-child': { paddingInlineEnd: '64px' },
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

const scope = 'editor search-panel';
const keys = keymap.of([
  ...['F3', 'Mod-g'].map(key => ({ key, run: findNext, shift: findPrevious, scope, preventDefault: true })),
  { key: 'Escape', run: closeFind, scope },
]);

/** Opens the search, with the selected text. */
export function openFind(view: EditorView): void {
  if (view.state.field(search, false) === undefined)
    view.dispatch({ effects: StateEffect.appendConfig.of([search, theme, keys]) });
  const { main } = view.state.selection;
  const { text = '' } = main.empty ? {} : shownIn(view.state, main);
  view.dispatch({ effects: setSearch.of({ isOpen: true, ...(/^[^\n\t]{1,100}$/.test(text) && { text }) }) });
  const field = view.dom.querySelector<HTMLInputElement>('[main-field]');
  field?.focus();
  field?.select();
}
