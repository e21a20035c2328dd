/**
 * A list under the caret that opens with a few typed letters: `/` for blocks, `[[` for pages, `@`
 * for people. A button can open one without letters. The
 * letters are typed like any text, so others see them and undo removes them. People who meant just
 * them go on writing: the menu filters by what follows, and closes when nothing fits.
 */
import { Facet, Prec, StateEffect, StateField, type EditorState, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin, keymap, type Command, type ViewUpdate } from '@codemirror/view';
import { render, type TemplateResult } from 'lit';
import { cellKeys, focusCaret } from './preview/cell-editor.ts';
import { caretCell } from './preview/tables.ts';
import type { ActionId } from './strings.ts';

export interface Choice {
  /** Absent for a person or a document. */
  readonly id?: ActionId;
  readonly label: string;
  readonly icon?: TemplateResult;
  /** A rule is drawn between neighbours of different groups. */
  readonly group?: string;
  /** Shown after the label, dimmed. */
  readonly hint?: string;
  /** Replaces the typed letters. */
  readonly insert?: string;
  /** Runs after that. */
  readonly run?: (view: EditorView) => void;
  /** What was typed leaves no other choice, so the menu takes this one by itself. */
  readonly isSettled?: boolean;
}

export interface MenuSource {
  /** What opens it, … */
  readonly opening: string;
  /** … if this is what the line has before the caret. */
  readonly opensAfter: (line: string) => boolean;
  /** For screen readers. */
  readonly name: string;
  /** The choices that match what was typed since, in lower case and as `written`. */
  readonly choices: (state: EditorState, typed: string, written: string) => readonly Choice[];
}

export const menuSource = Facet.define<MenuSource>();

type Menu = Omit<MenuSource, 'opensAfter'>;

interface Open {
  readonly source: Menu;
  readonly from: number;
  readonly found: readonly Choice[];
  readonly chosen: number;
}

const choose = StateEffect.define<number>();
const close = StateEffect.define();
const show = StateEffect.define<Menu>();

/** Opens a menu at the caret, or closes it if it is open. */
export function toggleMenu(view: EditorView, source: Omit<Menu, 'opening'>): void {
  const isOpen = view.state.field(menu)?.source.name === source.name;
  focusCaret(view);
  view.dispatch({ effects: isOpen ? close.of(null) : show.of({ ...source, opening: '' }) });
}

/** The menu for the text between its opening, at `from`, and the caret. */
function openFor(state: EditorState, source: Menu, from: number, chosen: number): Open | null {
  const { main } = state.selection;
  const begin = from + source.opening.length;
  if ((!main.empty && source.opening !== '') || main.head < begin || main.head > state.doc.lineAt(from).to)
    return null;
  if (state.sliceDoc(from, begin) !== source.opening) return null;
  const written = state.sliceDoc(begin, main.head);
  const found = source.choices(state, written.toLowerCase(), written);
  return found.length === 0 ? null : { source, from, found, chosen: Math.min(chosen, found.length - 1) };
}

/** The menu that opens because of the letters before the caret. */
function opened(state: EditorState): Open | null {
  const { head } = state.selection.main;
  const { from } = state.doc.lineAt(head);
  const line = state.sliceDoc(from, head);
  const source = state
    .facet(menuSource)
    .find(({ opening, opensAfter }) => line.endsWith(opening) && opensAfter(line));
  return source === undefined ? null : openFor(state, source, head - source.opening.length, 0);
}

const ariaOf = (chosen: number) => ({
  'aria-controls': 'caret-menu',
  'aria-activedescendant': `caret-menu-${String(chosen)}`,
});

const menu = StateField.define<Open | null>({
  // The opening letters may have been typed before this chunk was loaded.
  create: state => (state.doc.length === 0 ? null : opened(state)),
  update(open, transaction) {
    const { state } = transaction;
    for (const effect of transaction.effects) {
      if (effect.is(close)) return null;
      if (effect.is(show)) return openFor(state, effect.value, state.selection.main.head, 0);
      if (effect.is(choose) && open !== null) return { ...open, chosen: effect.value };
    }
    const isTyped = transaction.isUserEvent('input.type');
    if (open === null) return isTyped ? opened(state) : null;
    if (!transaction.docChanged && state.selection.eq(transaction.startState.selection)) return open;
    const hasLetters = open.source.opening !== '';
    if (!hasLetters && !transaction.docChanged) return null;
    const from = transaction.changes.mapPos(open.from, hasLetters ? 1 : -1);
    // Others' typing leaves the choice where it is.
    return openFor(state, open.source, from, transaction.selection === undefined ? open.chosen : 0);
  },
  provide: field =>
    EditorView.contentAttributes.from(field, open => () => (open === null ? null : ariaOf(open.chosen))),
});

/**
 * CodeMirror's own tooltips can follow any number of them through any scrolling, for 3 kB; this
 * list is open only while a word is typed.
 */
const list = ViewPlugin.fromClass(
  class {
    readonly #view: EditorView;
    #dom: HTMLElement | undefined;

    constructor(view: EditorView) {
      this.#view = view;
      this.#show(view.state.field(menu));
      view.dom.addEventListener('focusout', this.#left);
    }
    readonly #left = ({ relatedTarget }: FocusEvent): void => {
      const view = this.#view;
      if (this.#dom === undefined || view.dom.contains(relatedTarget as Node | null)) return;
      queueMicrotask(() => view.dom.matches(':focus-within') || dismiss(view));
    };
    update(update: ViewUpdate): void {
      const open = update.state.field(menu);
      if (open !== update.startState.field(menu, false)) this.#show(open);
      const settled = open?.found.find(({ isSettled }) => isSettled === true);
      // The editor allows no edit during its update.
      if (open && settled)
        queueMicrotask(() => this.#view.state.field(menu) === open && insert(this.#view, open, settled));
    }
    destroy(): void {
      this.#view.dom.removeEventListener('focusout', this.#left);
      this.#dom?.remove();
    }
    #show(open: Open | null): void {
      this.#dom?.remove();
      this.#dom = open === null ? undefined : this.#draw(open);
      const field = this.#view.contentDOM.querySelector('.md-table-box input');
      for (const [name, value] of Object.entries(ariaOf(open?.chosen ?? 0)))
        if (open === null) field?.removeAttribute(name);
        else field?.setAttribute(name, value);
    }

    #draw(open: Open): HTMLElement {
      const view = this.#view;
      const dom = document.createElement('ul');
      dom.className = 'cm-menu';
      dom.id = 'caret-menu';
      dom.role = 'listbox';
      dom.ariaLabel = open.source.name;
      open.found.forEach((choice, index) => {
        const item = document.createElement('li');
        item.id = `caret-menu-${String(index)}`;
        item.role = 'option';
        if (choice.id !== undefined) item.dataset.action = choice.id;
        item.ariaSelected = String(index === open.chosen);
        if (index > 0 && choice.group !== open.found[index - 1]?.group) item.className = 'cm-group-start';
        if (choice.icon !== undefined) render(choice.icon, item);
        item.append(choice.label);
        if (choice.hint !== undefined) {
          const hint = document.createElement('span');
          hint.textContent = choice.hint;
          item.append(hint);
        }
        item.addEventListener('click', () => insert(view, open, choice));
        dom.append(item);
      });
      dom.addEventListener('mousedown', event => event.preventDefault());
      view.dom.append(dom);
      view.requestMeasure({
        read: () => ({
          opening:
            view.contentDOM.querySelector('[data-open]')?.getBoundingClientRect() ??
            // The text may have changed since the menu was drawn.
            view.coordsAtPos(view.state.field(menu)?.from ?? 0),
          page: view.dom.getBoundingClientRect(),
        }),
        write: ({ opening, page }) => {
          if (opening === null) return;
          const bottom =
            view.dom.querySelector('.cm-docked:not([hidden])')?.getBoundingClientRect().top ?? page.bottom;
          const [above, below] = [opening.top - page.top, bottom - opening.bottom];
          const isBelow = below > Math.min(above, dom.offsetHeight + 8);
          // A card's note is less tall than the menu, which then hangs out of it.
          const room = Math.max(140, (isBelow ? below : above) - 12);
          if (room < dom.offsetHeight) dom.style.maxHeight = `${String(room)}px`;
          const top = isBelow ? opening.bottom : opening.top - dom.offsetHeight - 8;
          dom.style.left = `${String(Math.min(opening.left, page.right - dom.offsetWidth) - page.left)}px`;
          dom.style.top = `${String(top - page.top)}px`;
          dom.children[open.chosen]?.scrollIntoView({ block: 'nearest' });
        },
      });
      return dom;
    }
  },
);

function insert(view: EditorView, { from }: Open, { insert = '', run }: Choice): void {
  const { head } = view.state.selection.main;
  const edit = {
    changes: { from, to: head, insert },
    selection: { anchor: from + insert.length },
    scrollIntoView: caretCell(view.state) === undefined,
    userEvent: 'input',
  };
  view.dispatch({ effects: close.of(null) }, from === head && insert === '' ? {} : edit);
  focusCaret(view);
  run?.(view);
}

const step =
  (by: 1 | -1): Command =>
  view => {
    const open = view.state.field(menu);
    if (open === null) return false;
    const { length } = open.found;
    view.dispatch({ effects: choose.of((open.chosen + by + length) % length) });
    return true;
  };

const take: Command = view => {
  const open = view.state.field(menu);
  const choice = open?.found[open.chosen];
  if (open === null || choice === undefined) return false;
  insert(view, open, choice);
  return true;
};

const dismiss: Command = view => {
  if (view.state.field(menu) === null) return false;
  view.dispatch({ effects: close.of(null) });
  return true;
};

const theme = EditorView.theme({
  '.cm-menu': {
    position: 'absolute',
    zIndex: '300',
    width: '248px',
    maxWidth: '100%',
    maxHeight: '490px',
    margin: '4px 0',
    padding: '4px',
    overflowY: 'auto',
    border: '1px solid var(--line)',
    borderRadius: 'var(--radius-2)',
    background: 'var(--sheet)',
    color: 'var(--ink)',
    font: '400 14px/20px var(--ui)',
    listStyle: 'none',
  },
  '.cm-menu li': {
    display: 'flex',
    gap: '10px',
    padding: '6px 10px',
    borderRadius: 'var(--radius)',
    overflowWrap: 'anywhere',
    cursor: 'pointer',
  },
  '.cm-menu .icon': {
    flex: 'none',
    width: '17px',
    height: '20px',
    fill: 'none',
    stroke: 'var(--ink-2)',
    strokeWidth: '1.8',
    strokeLinecap: 'round',
    strokeLinejoin: 'round',
  },
  '@media not (pointer: coarse)': {
    '.cm-group-start': { position: 'relative', marginTop: '9px' },
    '.cm-group-start::before': {
      content: '""',
      position: 'absolute',
      inset: '-5px 0 auto',
      borderTop: '1px solid var(--line)',
    },
  },
  '@media (pointer: coarse)': {
    // Little height is left above a keyboard.
    '.cm-menu': { display: 'grid', gridTemplateColumns: '1fr 1fr', width: '340px' },
    '.cm-menu li': { paddingBlock: '12px' },
  },
  '.cm-menu li[aria-selected=true]': { background: 'var(--thread-soft)' },
  '.cm-menu span': {
    flex: 'none',
    maxWidth: '45%',
    overflow: 'hidden',
    textOverflow: 'ellipsis',
    whiteSpace: 'nowrap',
    marginInlineStart: 'auto',
    color: 'var(--ink-3)',
    fontFamily: 'var(--mono)',
    fontSize: '12px',
  },
});

export const caretMenu: Extension = [
  menu,
  list,
  theme,
  Prec.highest(
    keymap.of(
      [
        { key: 'ArrowDown', run: step(1) },
        { key: 'ArrowUp', run: step(-1) },
        { key: 'Enter', run: take },
        { key: 'Tab', run: take },
        { key: 'Escape', run: dismiss },
      ].map(binding => ({ ...binding, scope: `editor ${cellKeys}` })),
    ),
  ),
];
