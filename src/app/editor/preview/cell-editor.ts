/**
 * Edits the cell that holds the editor's selection, in a field that covers it. Each keystroke becomes
 * the smallest change of the page's text, and the field's selection is mirrored into the editor's. So
 * undo, formatting and menus work in a cell as they do elsewhere.
 */
import { ChangeSet, Transaction, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin, runScopeHandlers, type ViewUpdate } from '@codemirror/view';
import { changesBetween } from '../../../replica/documents/changes-between.ts';
import { cleanText } from '../../documents/markdown-files.ts';
import { rowLine, textOfCell, textsIn, type Cell } from '../table-cells.ts';
import { addRow, completeRow, fillCells, goTo, leaveTable, moveRow, type TableEdit } from '../table-edits.ts';
import { caretCell, cellAt, elementOfCell, redrawAround } from './tables.ts';

/** The scope of key bindings that also work in a cell. */
export const cellKeys = 'cell';

const toMarkdown = (value: string): string =>
  value.replace(/\\[^]|\|/g, found => (found === '|' ? '\\|' : found === '\\|' ? '\\\\\\|' : found));
const fromMarkdown = (text: string): string => text.replaceAll('\\|', '|');
const difference = (before: string, after: string): ChangeSet =>
  ChangeSet.of(changesBetween(before, after), before.length);

/** As spreadsheets copy them: tabs between cells, and quotes around a cell that has a line break. */
function copiedCells(text: string): string[][] {
  const rows: string[][] = [[]];
  for (const [, quoted, bare = '', end] of text
    .replace(/\n?$/, '\n')
    .matchAll(/(?:"((?:[^"]|"")*)"|([^\t\n]*))([\t\n])/g)) {
    const value = (quoted?.replaceAll('""', '"') ?? bare).replace(/\s+/g, ' ').trim();
    rows.at(-1)?.push(/^https?:[^\s|\\]+$/.test(value) ? value : value.replace(/[\\`*_~[\]<|]/g, '\\$&'));
    if (end === '\n') rows.push([]);
  }
  return rows.slice(0, -1);
}

/** Moves by cells in reading order. Past the last one it adds a row if it `grows`, and otherwise leaves. */
const step =
  (by: number, grows = false): TableEdit =>
  (state, cell) => {
    const next = cell.row * cell.columns + cell.column + by;
    const [row, column] = [Math.floor(next / cell.columns), next % cell.columns];
    if (next >= 0 && row < cell.rows) return goTo(state, { ...cell, row, column });
    return next > 0 && grows ? addRow(1)(state, { ...cell, column }) : leaveTable(next > 0)(state, cell);
  };

/** Where the caret's cell is after someone else has moved its row or column, which rewrites them. */
function movedCell({ startState, state, changes }: ViewUpdate): Cell | undefined {
  const was = caretCell(startState);
  const text = was && textOfCell(startState.doc, was);
  if (!was || !text || changes.mapPos(Math.max(0, text.start - 1), 1) < changes.mapPos(text.start, -1))
    return undefined;
  const now = cellAt(state, changes.mapPos(was.table.from, 1));
  if (now === undefined) return undefined;
  const line = rowLine(startState.doc, was.table, was.row).text;
  const heading = textsIn(rowLine(startState.doc, was.table, 0).text)[was.column];
  const lines = state.sliceDoc(now.table.from, now.table.to).split('\n').toSpliced(1, 1);
  const find = (all: readonly unknown[], wanted: unknown, at: number): number =>
    all[at] !== wanted && all.includes(wanted) ? all.indexOf(wanted) : Math.min(at, all.length - 1);
  return {
    ...now,
    row: find(lines, line, was.row),
    column: find(textsIn(lines[0] ?? ''), heading, was.column),
  };
}

class CellEditor {
  readonly #view: EditorView;
  readonly #input = document.createElement('input');
  /** The Markdown that the field stands for. */
  #known = '';
  /** During a composition the field must not change, so others' edits of the cell wait here. */
  #held: { readonly changes: ChangeSet; readonly text: string } | undefined;
  #isWriting = false;
  #hadFocus = false;

  constructor(view: EditorView) {
    this.#view = view;
    const input = Object.assign(this.#input, { dir: 'auto', enterKeyHint: 'next' });
    input.addEventListener('input', () => this.#write());
    input.addEventListener('keydown', event => this.#key(event));
    input.addEventListener('paste', event => this.#paste(event));
    for (const type of ['select', 'selectionchange', 'pointerup', 'keyup'])
      input.addEventListener(type, () => this.#select());
    input.addEventListener('beforeinput', event => {
      if (event.inputType !== 'historyUndo' && event.inputType !== 'historyRedo') return;
      event.preventDefault();
      revert(view, event.inputType);
    });
    input.addEventListener('compositionstart', () => {
      this.#held = { changes: ChangeSet.empty(this.#known.length), text: this.#known };
    });
    input.addEventListener('compositionend', () => {
      const isStale = this.#held?.changes.empty === false;
      this.#held = undefined;
      if (isStale) queueMicrotask(() => this.#hasFocus && this.open());
    });
    // The field stays the active element if only the window has lost the focus.
    input.addEventListener('blur', () => queueMicrotask(() => this.#hasFocus || this.#close()));
  }

  get #hasFocus(): boolean {
    return this.#view.root.activeElement === this.#input;
  }

  update(): void {
    this.#hadFocus = this.#hasFocus;
  }

  /** Runs once the update is drawn. */
  updated(update: ViewUpdate): void {
    const { view, transactions } = update;
    if (this.#isWriting || (!update.docChanged && !update.selectionSet)) return;
    const isRemote = transactions.every(one => one.annotation(Transaction.remote) === true);
    const moved = isRemote && this.#hadFocus ? movedCell(update) : undefined;
    const anchor = moved && textOfCell(view.state.doc, moved)?.to;
    if (anchor !== undefined) view.dispatch({ selection: { anchor }, userEvent: 'input.table' });
    else if (caretCell(view.state) === undefined) {
      if (this.#hadFocus) view.focus();
    } else if (this.#hadFocus || view.hasFocus || transactions.some(one => one.isUserEvent('input.table'))) {
      if (!isRemote) this.#held = undefined;
      if (this.open() && !isRemote) this.#input.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    }
  }

  /** Shows the selection in the field. False if it is in no cell. */
  open(): boolean {
    const [view, input] = [this.#view, this.#input];
    const { doc, selection, readOnly } = view.state;
    const cell = caretCell(view.state);
    const [element, range] = [cell && elementOfCell(view, cell), cell && textOfCell(doc, cell)];
    if (!cell || !element || !range || readOnly) return false;
    const text = doc.sliceString(range.from, range.to);
    if (input.parentElement !== element) {
      this.#close();
      element.toggleAttribute('data-open', true);
      element.append(input);
    }
    const column = `column ${String(cell.column + 1)}`;
    const heading = textsIn(rowLine(doc, cell.table, 0).text)[cell.column] ?? '';
    input.ariaLabel =
      cell.row === 0 ? `Heading of ${column}` : `${heading || column}, row ${String(cell.row)}`;
    if (this.#held !== undefined)
      this.#held = { changes: this.#held.changes.compose(difference(this.#held.text, text)), text };
    else {
      // Spaces at the end are padding in Markdown, but the person may be about to type on after them.
      const spaces = input.value.slice(input.value.trimEnd().length);
      const isAfterSpaces =
        selection.main.from >= range.to && spaces !== '' && input.selectionStart === input.value.length;
      const value =
        fromMarkdown(text) +
        (isAfterSpaces || (selection.main.from > range.to && input.value !== '') ? spaces || ' ' : '');
      if (input.value !== value) input.value = value;
      this.#known = text;
      const offset = (at: number): number =>
        at >= range.to ? value.length : fromMarkdown(text.slice(0, Math.max(0, at - range.from))).length;
      const { from, to, head } = selection.main;
      input.setSelectionRange(offset(from), offset(to), head < to ? 'backward' : 'forward');
    }
    input.focus({ preventScroll: true });
    this.#fit();
    return true;
  }

  /** Widens the column in two steps only, since each step lays out the whole table. */
  #fit(): void {
    const { parentElement, value } = this.#input;
    const width = value.length > 16 ? 'min(320px, 70vw)' : 'calc(16ch + 24px)';
    if (value.length > 6) parentElement?.style.setProperty('min-width', width);
  }

  #close(): void {
    const element = this.#input.parentElement;
    this.#held = undefined;
    this.#input.remove();
    this.#input.value = '';
    if (element === null) return;
    element.removeAttribute('data-open');
    element.style.minWidth = '';
    redrawAround(this.#view, element);
  }

  /** The field's selection, for a cell whose text begins at `from`. */
  #selection(from: number): { anchor: number; head: number } {
    const { value, selectionStart, selectionEnd, selectionDirection } = this.#input;
    const [start = 0, end = 0] = [selectionStart, selectionEnd].map(at => {
      const offset = Math.min(toMarkdown(value.slice(0, at ?? 0).trimStart()).length, this.#known.length);
      return from + (this.#held?.changes.mapPos(offset) ?? offset);
    });
    return selectionDirection === 'backward' ? { anchor: end, head: start } : { anchor: start, head: end };
  }

  #dispatch(spec: Parameters<EditorView['dispatch']>[0]): void {
    this.#isWriting = true;
    try {
      this.#view.dispatch(spec);
    } finally {
      this.#isWriting = false;
    }
  }

  #select(): void {
    const { state } = this.#view;
    const cell = caretCell(state);
    const range = cell && textOfCell(state.doc, cell);
    if (range === undefined || !this.#hasFocus) return;
    const [selection, { anchor, head }] = [this.#selection(range.from), state.selection.main];
    if (selection.anchor !== anchor || selection.head !== head) this.#dispatch({ selection });
  }

  #write(): void {
    const view = this.#view;
    const cell = caretCell(view.state);
    if (cell === undefined) return;
    // Without outer pipes, an emptied cell would vanish.
    const completion = view.state.changes(completeRow(rowLine(view.state.doc, cell.table, cell.row), 0));
    if (!completion.empty) this.#dispatch({ changes: completion });
    const range = textOfCell(view.state.doc, cell);
    if (range === undefined) return;
    const text = toMarkdown(this.#input.value.trim());
    const [own, held] = [difference(this.#known, text), this.#held?.changes];
    const mapped = held === undefined ? own : own.map(held, true);
    const changes: { from: number; to?: number; insert: string }[] = [];
    mapped.iterChanges((from, to, _from, _to, insert) =>
      changes.push({ from: range.from + from, to: range.from + to, insert: insert.toString() }),
    );
    if (text.endsWith('\\') && view.state.sliceDoc(range.to, range.to + 1) === '|')
      changes.push({ from: range.to, insert: ' ' });
    this.#known = text;
    this.#held = held && {
      changes: held.map(own),
      text: mapped.apply(view.state.doc.slice(range.from, range.to)).toString(),
    };
    this.#dispatch({ changes, selection: this.#selection(range.from), userEvent: 'input.type.cell' });
    this.#fit();
    // A table that has grown too large is shown as text.
    if (!this.#input.isConnected) focusCaret(view);
  }

  /** A space at the end of the field is not in the text yet. Marks that are typed next belong after it. */
  #writeSpace(): void {
    const { value, selectionStart } = this.#input;
    if (selectionStart === value.length && /\S $/.test(value))
      this.#dispatch(this.#view.state.replaceSelection(' '));
  }

  #paste(event: ClipboardEvent): void {
    const text = cleanText(event.clipboardData?.getData('text/plain') ?? '');
    if (!/\t|\n./.test(text)) return;
    event.preventDefault();
    editTable(this.#view, fillCells(copiedCells(text)));
  }

  #key(event: KeyboardEvent): void {
    const view = this.#view;
    const cell = caretCell(view.state);
    if (cell === undefined || event.isComposing) return;
    this.#select();
    const isEditorKey =
      event.key === 'F2' || ((event.ctrlKey || event.metaKey) && /^[zybi]$/i.test(event.key));
    if (isEditorKey && /[bi]/i.test(event.key)) this.#writeSpace();
    if (!runScopeHandlers(view, event, isEditorKey ? 'editor' : cellKeys)) {
      const edit = this.#editOf(event, cell);
      if (edit === undefined) return;
      editTable(view, edit);
    }
    event.preventDefault();
    event.stopPropagation();
  }

  #editOf(
    { key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent,
    { columns }: Cell,
  ): TableEdit | undefined {
    if (ctrlKey || metaKey) {
      if (key !== 'Home' && key !== 'End') return key === 'Enter' ? addRow(1) : undefined;
      return ({ doc }) => ({ selection: { anchor: key === 'End' ? doc.length : 0 }, scrollIntoView: true });
    }
    if (key === 'Escape') return leaveTable(true);
    if (key === 'Tab' || key === 'Enter')
      return step((key === 'Tab' ? 1 : columns) * (shiftKey ? -1 : 1), !shiftKey);
    if (shiftKey || !key.startsWith('Arrow')) return undefined;
    const by = key === 'ArrowUp' || key === 'ArrowLeft' ? -1 : 1;
    if (key === 'ArrowUp' || key === 'ArrowDown') return altKey ? moveRow(by) : step(by * columns);
    const input = this.#input;
    const along = (element: Element | null): number => (element?.matches(':dir(rtl)') === true ? -by : by);
    const isAtEdge =
      along(input) < 0 ? input.selectionEnd === 0 : input.selectionStart === input.value.length;
    return isAtEdge && !altKey ? step(along(input.closest('table'))) : undefined;
  }
}

const plugin = ViewPlugin.fromClass(CellEditor, {
  eventObservers: {
    focus(_event, view) {
      // A click focuses the editor before it moves the selection.
      if (caretCell(view.state) !== undefined) setTimeout(() => view.hasFocus && this.open());
    },
  },
});

/** Like `view.focus()`, also for a caret in a cell. */
export function focusCaret(view: EditorView): void {
  if (view.plugin(plugin)?.open() !== true) view.focus();
}

export function editTable(view: EditorView, edit: TableEdit): void {
  const cell = caretCell(view.state);
  const spec = cell && edit(view.state, cell);
  if (spec !== undefined) view.dispatch(spec);
}

/** Undoes or redoes, in the way that the browser's own menu asks the editor to. */
export function revert(view: EditorView, inputType: 'historyUndo' | 'historyRedo'): void {
  view.contentDOM.dispatchEvent(new InputEvent('beforeinput', { inputType, cancelable: true }));
}

export const cellEditor: Extension = [
  plugin,
  EditorView.updateListener.of(update => update.view.plugin(plugin)?.updated(update)),
  EditorView.editorAttributes.of(({ state }) => (caretCell(state) ? { class: 'cm-in-cell' } : null)),
];
