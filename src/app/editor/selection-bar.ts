/**
 * The bar with the formatting buttons and the link form. With a mouse it floats over the selection
 * or a table. On a touch screen it sits above the keyboard for as long as the person writes.
 */
import { nothing, render } from 'lit';
import { EditorView, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { barButtons } from './bar-buttons.ts';
import { linkForm, linkFormAsked } from './link-form.ts';
import { focusCaret } from './preview/cell-editor.ts';
import { caretCell, elementOfCell } from './preview/tables.ts';
import { barStrings } from './strings.ts';

const touchScreen = matchMedia('(pointer: coarse)');

class Bar {
  readonly #view: EditorView;
  readonly #dom = document.createElement('div');
  /** The person types an address. */
  #isLinking = false;
  #isPressed = false;
  readonly #ended = new AbortController();

  constructor(view: EditorView) {
    this.#view = view;
    Object.assign(this.#dom, { className: 'cm-bar', role: 'toolbar', hidden: true });
    // Runs before the editor receives the click, which would remove the selection.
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
    // The focus may be in a cell, of which CodeMirror knows nothing.
    for (const type of ['focusin', 'focusout'])
      view.contentDOM.addEventListener(type, () => queueMicrotask(() => this.#draw()), { signal });
    for (const type of ['resize', 'scroll'])
      visualViewport?.addEventListener(type, () => this.scrolled(), { signal });
    this.#draw();
  }
  update({ selectionSet, focusChanged, docChanged, geometryChanged, transactions }: ViewUpdate): void {
    if (transactions.some(({ effects }) => effects.some(effect => effect.is(linkFormAsked))))
      queueMicrotask(() => this.#beginLinking());
    else if (selectionSet || focusChanged || docChanged || geometryChanged) this.#draw();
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
    const { state, contentDOM, root } = this.#view;
    if (state.readOnly || this.#isLinking) return !state.readOnly;
    const isWanted =
      touchScreen.matches ||
      caretCell(state) !== undefined ||
      (!this.#isPressed && !state.selection.main.empty);
    return isWanted && contentDOM.contains(root.activeElement);
  }

  #draw(): void {
    const isShown = this.#isShown;
    if (!isShown) this.#isLinking = false;
    if (!isShown && this.#dom.hidden) return;
    this.#dom.ariaLabel = this.#view.state.selection.main.empty
      ? barStrings.formatting
      : barStrings.selectedText;
    this.#dom.classList.toggle('cm-docked', touchScreen.matches);
    if (!this.#isLinking) render(isShown ? barButtons(this.#view, touchScreen.matches) : nothing, this.#dom);
    if (isShown) this.#place();
    else this.#dom.hidden = true;
  }

  #beginLinking(): void {
    this.#isLinking = true;
    render(
      linkForm(this.#view, () => this.#endLinking(true)),
      this.#dom,
    );
    this.#dom.hidden = false;
    this.#draw();
    const field = this.#dom.querySelector('input');
    field?.focus({ preventScroll: true });
    field?.select();
  }
  #endLinking(goesBack: boolean): void {
    if (!this.#isLinking) return;
    this.#isLinking = false;
    if (goesBack) focusCaret(this.#view);
    // The editor may be drawing just now.
    queueMicrotask(() => this.#draw());
  }

  #place(): void {
    this.#view.requestMeasure({
      key: this,
      read: view => {
        if (!this.#isShown) return undefined;
        const page = view.dom.getBoundingClientRect();
        const { width, height } = this.#measured();
        if (touchScreen.matches) {
          // Safari lays its keyboard over the page, and shrinks only the visual viewport.
          const visible =
            visualViewport === null ? innerHeight : visualViewport.offsetTop + visualViewport.height;
          return { top: Math.min(page.bottom, visible) - height - page.top, left: 0 };
        }
        const cell = caretCell(view.state);
        const box = cell && elementOfCell(view, cell)?.closest('.md-table-box');
        if (box) {
          // Above the table and at the end of the line, where it covers no cell.
          const { top, right, bottom } = box.getBoundingClientRect();
          const left = right - parseFloat(getComputedStyle(box).paddingRight) - width - page.left;
          if (bottom < page.top || top > page.bottom) return undefined;
          return { top: Math.max(0, top - height - page.top), left: Math.max(0, left) };
        }
        const { from, to } = view.state.selection.main;
        const [start, end] = [view.coordsAtPos(from, 1), view.coordsAtPos(to, -1)];
        if ((start ?? end) === null || (end?.bottom ?? 0) < page.top || (start?.top ?? 0) > page.bottom)
          return undefined;
        const above = (start?.top ?? page.top) - height - gap;
        const isAbove = above >= page.top;
        const top = isAbove ? above : Math.min((end?.bottom ?? page.top) + gap, page.bottom - height - gap);
        const isOneLine = start !== null && end !== null && end.top < start.bottom;
        const middle = isOneLine ? (start.left + end.left) / 2 : (isAbove ? start : end)?.left;
        const left = (middle ?? page.left) - width / 2;
        return {
          top: top - page.top,
          left: Math.max(gap, Math.min(left - page.left, page.width - width - gap)),
        };
      },
      write: position => {
        this.#dom.hidden = position === undefined;
        if (position === undefined) return;
        this.#dom.style.top = `${String(Math.round(position.top))}px`;
        this.#dom.style.left = `${String(Math.round(position.left))}px`;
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

const theme = EditorView.theme({
  '.cm-bar': {
    position: 'absolute',
    zIndex: '200',
    display: 'flex',
    gap: '2px',
    maxWidth: '100%',
    overflowX: 'auto',
    scrollbarWidth: 'none',
    padding: '3px',
    border: '1px solid var(--line)',
    borderRadius: 'var(--radius-2)',
    background: 'var(--sheet)',
    color: 'var(--ink-2)',
    font: '400 14px/20px var(--ui)',
  },
  '.cm-bar[hidden]': { display: 'none' },
  '.cm-bar.cm-docked': { width: '100%', gap: '0', borderWidth: '1px 0 0', borderRadius: '0' },
  '.cm-bar form': { display: 'grid', flex: '1', gap: '6px', padding: '6px' },
  '.cm-bar label': { display: 'grid', gridTemplateColumns: '64px 1fr', alignItems: 'center' },
  '.cm-bar form p': { display: 'flex', justifyContent: 'end', gap: '4px', margin: '0' },
  '.cm-bar [role=alert]': { color: 'var(--broken)' },
  '.cm-bar [role=alert]:empty': { display: 'none' },
  '.cm-bar [type=submit]': { color: 'var(--thread)' },
  '.cm-bar button': {
    display: 'grid',
    placeItems: 'center',
    flex: 'none',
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
    minWidth: '220px',
    height: '30px',
    padding: '0 8px',
    border: '1px solid var(--line-control)',
    background: 'none',
    color: 'var(--ink)',
    font: 'inherit',
    outlineColor: 'var(--thread)',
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
  '@media (pointer: coarse)': {
    '.cm-bar button': { minWidth: '44px', height: '44px' },
    '.cm-bar input': { height: '44px', fontSize: '16px' },
  },
});

export const selectionBar = [
  ViewPlugin.fromClass(Bar, {
    eventObservers: {
      scroll() {
        this.scrolled();
      },
    },
  }),
  theme,
  EditorView.scrollMargins.of(() => (touchScreen.matches ? { bottom: 64 } : null)),
];
