/**
 * A small bar over what is selected: bold, italic, link, comment. Everything in it has a key or a
 * mark in Markdown; it is for people who know neither.
 */
import { html, nothing, render, svg, type TemplateResult } from 'lit';
import { EditorView, ViewPlugin, type Command, type ViewUpdate } from '@codemirror/view';
import { icon } from '../../ui/icons.ts';
import { isApple, keyNames } from '../../ui/keys.ts';
import { commentCommand, commentKey } from './comment-marks.ts';
import { emphasize, isEmphasized, type Emphasis } from './emphasis.ts';
import { linkAt, linkTo } from './link-edits.ts';
import { safeHref } from '../../workspace/export/safe-href.ts';

const icons = {
  bold: icon(svg`<path d="M6 12h9a4 4 0 0 1 0 8H7a1 1 0 0 1-1-1V5a1 1 0 0 1 1-1h7a4 4 0 0 1 0 8"/>`),
  italic: icon(svg`<path d="M19 4h-9"/><path d="M14 20H5"/><path d="M15 4 9 20"/>`),
  link: icon(
    svg`<path d="M10 13a5 5 0 0 0 7.54.54l3-3a5 5 0 0 0-7.07-7.07l-1.72 1.71"/><path d="M14 11a5 5 0 0 0-7.54-.54l-3 3a5 5 0 0 0 7.07 7.07l1.71-1.71"/>`,
  ),
  comment: icon(svg`<path d="M21 15a2 2 0 0 1-2 2H7l-4 4V5a2 2 0 0 1 2-2h14a2 2 0 0 1 2 2z"/>`),
};

const withKey = (name: string, keys: string): string =>
  `${name} (${keyNames(keys)
    .flat()
    .join(isApple ? '' : '+')})`;

/** As people type addresses: without `https://`. */
const hrefOf = (typed: string): string | undefined =>
  safeHref(typed) ?? (/^[^\s/@:]+\.[^\s]+$/.test(typed) ? safeHref(`https://${typed}`) : undefined);

class Bar {
  readonly #view: EditorView;
  readonly #dom = document.createElement('div');
  /** The person types an address. */
  #isLinking = false;
  #isPressed = false;
  #isRefused = false;
  readonly #ended = new AbortController();

  constructor(view: EditorView) {
    this.#view = view;
    Object.assign(this.#dom, { className: 'cm-bar', role: 'toolbar', hidden: true });
    this.#dom.ariaLabel = 'Selected text';
    // Runs before the editor hears of the click, which would remove the selection.
    this.#dom.addEventListener('mousedown', event => {
      if (!(event.target instanceof HTMLInputElement)) event.preventDefault();
    });
    this.#dom.addEventListener('focusout', ({ relatedTarget }) => {
      if (!(relatedTarget instanceof Node && this.#dom.contains(relatedTarget))) this.#endLinking(false);
    });
    view.dom.append(this.#dom);
    const { signal } = this.#ended;
    // While the pointer selects, a bar would be in its way.
    view.contentDOM.addEventListener('pointerdown', () => this.#press(true), { signal });
    for (const type of ['pointerup', 'pointercancel'])
      window.addEventListener(type, () => this.#press(false), { signal });
  }
  update({ selectionSet, focusChanged, docChanged, geometryChanged }: ViewUpdate): void {
    if (selectionSet || focusChanged || docChanged || geometryChanged) this.#draw();
  }
  destroy(): void {
    this.#ended.abort();
    this.#dom.remove();
  }
  scrolled(): void {
    if (!this.#dom.hidden) this.#place();
  }

  #press(isPressed: boolean): void {
    if (isPressed === this.#isPressed) return;
    this.#isPressed = isPressed;
    this.#draw();
  }

  get #isShown(): boolean {
    const { state, hasFocus } = this.#view;
    if (state.selection.main.empty || state.readOnly || this.#isPressed) return false;
    return hasFocus || this.#isLinking;
  }

  #draw(): void {
    const isShown = this.#isShown;
    if (!isShown) this.#isLinking = false;
    if (!isShown && this.#dom.hidden) return;
    render(isShown ? (this.#isLinking ? this.#address() : this.#buttons()) : nothing, this.#dom);
    if (isShown) this.#place();
    else this.#dom.hidden = true;
  }

  #buttons(): TemplateResult {
    const view = this.#view;
    const { state } = view;
    const comment = state.facet(commentCommand);
    const button = (name: string, picture: TemplateResult, run: () => void, isOn?: boolean): TemplateResult =>
      html`<button
        type="button"
        tabindex="-1"
        title=${name}
        aria-label=${name.replace(/ \(.*/, '')}
        aria-pressed=${isOn ?? nothing}
        @click=${run}
      >
        ${picture}
      </button>`;
    const emphasis = (kind: Emphasis, name: string, keys: string): TemplateResult =>
      button(
        withKey(name, keys),
        icons[kind],
        () => emphasize(kind)(view),
        isEmphasized(state, state.selection.main, kind),
      );
    const run = (command: Command) => () => void command(view);
    return html`${emphasis('bold', 'Bold', '$mod+B')} ${emphasis('italic', 'Italic', '$mod+I')}
    ${button('Link', icons.link, () => this.#beginLinking(), linkAt(view) !== undefined)}
    ${comment === undefined ? nothing : button(withKey('Comment', commentKey), icons.comment, run(comment))}`;
  }

  #address(): TemplateResult {
    const view = this.#view;
    const url = linkAt(view)?.getChild('URL');
    return html`<form
      @submit=${(event: SubmitEvent) => {
        event.preventDefault();
        this.#link();
      }}
    >
      <input
        type="text"
        inputmode="url"
        aria-label="Address of the link"
        placeholder="Paste an address"
        autocomplete="off"
        spellcheck="false"
        aria-invalid=${this.#isRefused}
        .defaultValue=${url ? view.state.sliceDoc(url.from, url.to) : ''}
        @keydown=${(event: KeyboardEvent) => {
          if (event.key !== 'Escape') return;
          event.stopPropagation();
          this.#endLinking(true);
        }}
      />
      <button type="submit">Link</button>
    </form>`;
  }
  #beginLinking(): void {
    this.#isLinking = true;
    this.#isRefused = false;
    this.#draw();
    const field = this.#dom.querySelector('input');
    field?.focus();
    field?.select();
  }
  #link(): void {
    const typed = this.#dom.querySelector('input')?.value.trim() ?? '';
    const href = typed === '' ? '' : hrefOf(typed);
    this.#isRefused = href === undefined;
    if (href === undefined) this.#draw();
    else {
      this.#endLinking(true);
      linkTo(this.#view, href);
    }
  }
  #endLinking(goesBack: boolean): void {
    if (!this.#isLinking) return;
    this.#isLinking = false;
    if (goesBack) this.#view.focus();
    // The editor may be drawing just now.
    queueMicrotask(() => this.#draw());
  }

  #place(): void {
    this.#view.requestMeasure({
      key: this,
      read: view => {
        const { from, to } = view.state.selection.main;
        const [start, end] = [view.coordsAtPos(from, 1), view.coordsAtPos(to, -1)];
        const page = view.dom.getBoundingClientRect();
        const { width, height } = this.#measured();
        if ((start ?? end) === null || (end?.bottom ?? 0) < page.top || (start?.top ?? 0) > page.bottom)
          return undefined;
        // On a phone, the system's own menu is above the selection.
        const isFinger = matchMedia('(pointer: coarse)').matches;
        const above = (start?.top ?? page.top) - height - gap;
        const isAbove = above >= page.top && !isFinger;
        const top = isAbove ? above : Math.min((end?.bottom ?? page.top) + gap, page.bottom - height - gap);
        const isOneLine = start !== null && end !== null && end.top < start.bottom;
        const middle = isOneLine ? (start.left + end.left) / 2 : (isAbove ? start : end)?.left;
        const left = (middle ?? page.left) - width / 2;
        return {
          top: top - page.top,
          left: Math.max(gap, Math.min(left - page.left, page.width - width - gap)),
        };
      },
      write: place => {
        this.#dom.hidden = place === undefined;
        if (place === undefined) return;
        this.#dom.style.top = `${String(Math.round(place.top))}px`;
        this.#dom.style.left = `${String(Math.round(place.left))}px`;
      },
    });
  }
  /** Its size, also while it is hidden. */
  #measured(): { readonly width: number; readonly height: number } {
    this.#dom.hidden = false;
    return { width: this.#dom.offsetWidth, height: this.#dom.offsetHeight };
  }
}

/** Between the bar and the selection, and to the edges of the page. */
const gap = 8;

const look = EditorView.theme({
  '.cm-bar': {
    position: 'absolute',
    zIndex: '200',
    display: 'flex',
    gap: '2px',
    padding: '3px',
    border: '1px solid var(--line)',
    borderRadius: 'var(--radius-2)',
    background: 'var(--sheet)',
    color: 'var(--ink-2)',
    font: '400 14px/20px var(--ui)',
  },
  '.cm-bar[hidden]': { display: 'none' },
  '.cm-bar form': { display: 'flex', gap: '2px' },
  '.cm-bar button': {
    display: 'grid',
    placeItems: 'center',
    minWidth: '32px',
    height: '30px',
    padding: '0 7px',
    border: '0',
    borderRadius: 'var(--radius)',
    background: 'none',
    color: 'inherit',
    font: '600 14px/20px var(--ui)',
    cursor: 'pointer',
  },
  '.cm-bar button:hover': { background: 'var(--line-soft)', color: 'var(--ink)' },
  '.cm-bar button[aria-pressed=true]': { background: 'var(--thread-soft)', color: 'var(--thread)' },
  '.cm-bar input': {
    width: '208px',
    height: '30px',
    padding: '0 8px',
    border: '0',
    background: 'none',
    color: 'var(--ink)',
    font: 'inherit',
    outline: '2px solid var(--thread)',
    outlineOffset: '-2px',
    borderRadius: 'var(--radius)',
  },
  '.cm-bar input[aria-invalid=true]': { color: 'var(--broken)' },
  '.cm-bar .icon': {
    width: '17px',
    height: '17px',
    fill: 'none',
    stroke: 'currentColor',
    strokeWidth: '1.8',
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  },
  '@media (pointer: coarse)': { '.cm-bar button': { minWidth: '44px', height: '44px' } },
});

export const selectionBar = [
  ViewPlugin.fromClass(Bar, {
    eventObservers: {
      scroll() {
        this.scrolled();
      },
    },
  }),
  look,
];
