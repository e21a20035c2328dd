/**
 * Edits the cell that holds the editor's selection, in a field that covers it. Each keystroke becomes the
 * smallest change of the page's text, and the field's selection is mirrored into the editor's. So undo,
 * formatting and menus work in a cell as they do elsewhere.
 *
 * The field holds the cell's shown text: its Markdown without the syntax.
 */
import { ChangeSet, Transaction, type Extension } from '@codemirror/state';
import { EditorView, ViewPlugin, runScopeHandlers, type ViewUpdate } from '@codemirror/view';
import { changesBetween } from '../../../replica/documents/changes-between.ts';
import type { TextSpan } from '../../../space/codemirror/composition.ts';
import { shownInline } from '../../../workspace/text/shown-text.ts';
import { cleanText } from '../../documents/markdown-files.ts';
import { hasEmphasis } from '../emphasis.ts';
import { keepTyping } from '../markup/typing-state.ts';
import { ownMarkdown, writeCopy } from '../transfer/copy.ts';
import { isBlankRow, markdownOfCell, rowLine, type Cell } from '../table-cells.ts';
import {
  addRow,
  claimRow,
  clearCells,
  completeRow,
  completeTable,
  fillCells,
  goTo,
  leaveTable,
  moveRow,
  structural,
  type TableEdit,
} from '../table-edits.ts';
import { markdownOfPaste } from '../transfer/paste.ts';
import { drawCellMarks, mirrorField } from './cell-marks.ts';
import { CellSelection, copiedCells } from './cell-selection.ts';
import { changeOfField, CaretText, asCell, contentOfField, inOneCell, typedInCell } from './cell-text.ts';
import { caretCell, elementOfCell, ordersField, redrawAround } from './tables.ts';
import { contentStrings } from '../content-strings.ts';
import { isInputMethodKey } from '../../../ui/input-method.ts';
import { tell } from '../../../ui/tell.ts';

/** The scope of key bindings that also work in a cell. */
export const cellKeys = 'cell';

const difference = (before: string, after: string): ChangeSet =>
  ChangeSet.of(changesBetween(before, after), before.length);

/** Moves by cells in reading order. Past the last one it adds a row if it `grows`, and otherwise leaves. */
const step =
  (by: number, grows = false): TableEdit =>
  (state, cell) => {
    const { rows, columns } = cell.table;
    const next = cell.row * columns + cell.column + by;
    const row = Math.floor(next / columns);
    const column = next % columns;
    if (next >= 0 && row < rows) return goTo(state, { ...cell, row, column });
    return next > 0 && grows ? addRow(1)(state, { ...cell, column }) : leaveTable(next > 0)(state, cell);
  };

class CellEditor {
  readonly #view: EditorView;
  readonly #input = document.createElement('textarea');
  readonly #cells: CellSelection;
  /** The person has changed the open cell since it was opened. */
  #hasWritten = false;
  /** The shown text that the field stands for. */
  #known = '';
  /** During a composition the field must not change, so others' edits of the cell wait here. */
  #held: { readonly changes: ChangeSet; readonly text: string } | undefined;
  /**
   * Spaces that were typed at the end of the field, after which others have written since. The next keystroke
   * writes them.
   */
  #unwrittenSpaces = '';
  #isWriting = false;
  #hadFocus = false;

  constructor(view: EditorView) {
    this.#view = view;
    this.#cells = new CellSelection(view);
    const input = Object.assign(this.#input, { dir: 'auto', enterKeyHint: 'next' });
    input.addEventListener('input', () => this.#write());
    input.addEventListener('keydown', event => this.#key(event));
    input.addEventListener('paste', event => this.#paste(event));
    input.addEventListener('copy', event => this.#copy(event));
    input.addEventListener('cut', event => this.#copy(event));
    for (const type of ['select', 'selectionchange', 'pointerup', 'keyup'])
      input.addEventListener(type, () => this.#select());
    input.addEventListener('beforeinput', event => {
      this.#select();
      if (event.inputType !== 'historyUndo' && event.inputType !== 'historyRedo') return;
      event.preventDefault();
      revert(view, event.inputType);
    });
    input.addEventListener('compositionstart', () => {
      this.#clearSelectedCells();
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
    const isReordered = update.state.field(ordersField) !== update.startState.field(ordersField);
    if (this.#isWriting) return;
    if (!update.docChanged && !update.selectionSet && !isReordered) {
      // CodeMirror draws a table anew when a decoration around it changes, such as the tint of others' text.
      if (this.#hadFocus && !this.#hasFocus) this.open();
      return;
    }
    const isRemote = transactions.every(one => one.annotation(Transaction.remote) === true);
    if (isRemote) this.#cells.follow(update.changes);
    else {
      this.#cells.clear();
      this.#unwrittenSpaces = '';
    }
    if (caretCell(view.state) === undefined) {
      if (this.#hadFocus) view.focus();
    } else if (this.#hadFocus || view.hasFocus || transactions.some(one => one.isUserEvent('input.table'))) {
      if (!isRemote) this.#held = undefined;
      if (this.open(isRemote) && !isRemote)
        this.#input.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    }
  }

  /** Shows the selection in the field. False if it is in no cell. `isRemote`: after others' edits. */
  open(isRemote = false): boolean {
    const [view, input] = [this.#view, this.#input];
    const { doc, selection, readOnly } = view.state;
    const cell = caretCell(view.state);
    const element = cell && elementOfCell(view, cell);
    const content = CaretText.of(view.state);
    if (!cell || !element || !content || readOnly) return false;
    const { text, range, selected } = content;
    if (input.parentElement !== element) {
      // If its table was drawn anew, the field keeps a space that is not in the text yet.
      if (input.isConnected) this.#close();
      this.#held = undefined;
      element.toggleAttribute('data-open', true);
      element.append(input);
    }
    const column = cell.column + 1;
    const heading = shownInline(markdownOfCell(doc, { ...cell, row: 0 })).text;
    if (cell.row === 0) input.ariaLabel = contentStrings.headingCell(column);
    else
      input.ariaLabel = heading
        ? contentStrings.namedCell(heading, cell.row)
        : contentStrings.cell(column, cell.row);
    if (this.#held !== undefined)
      this.#held = { changes: this.#held.changes.compose(difference(this.#held.text, text)), text };
    else {
      // Spaces at the end are padding in Markdown, but the person may be about to type on after them.
      const spaces = this.#unwrittenSpaces || (/(?<! ) *$/.exec(input.value)?.[0] ?? '');
      const wasAfterSpaces =
        spaces !== '' && (this.#unwrittenSpaces !== '' || input.selectionStart === input.value.length);
      const isAfterSpaces = wasAfterSpaces && selected.from === text.length && !text.endsWith(' ');
      const isOvertaken = selected.to < text.length && /\S/.test(text.charAt(selected.from - 1));
      this.#unwrittenSpaces = wasAfterSpaces && isOvertaken ? spaces : '';
      const value =
        text +
        (isAfterSpaces || (!isRemote && selection.main.from > range.to && input.value !== '')
          ? spaces || ' '
          : '');
      if (input.value !== value) input.value = value;
      this.#known = text;
      const offset = (at: number): number => (at === text.length ? value.length : at);
      const { to, head } = selection.main;
      input.setSelectionRange(offset(selected.from), offset(selected.to), head < to ? 'backward' : 'forward');
    }
    input.focus({ preventScroll: true });
    mirrorField(input);
    drawCellMarks(view);
    this.#fit();
    return true;
  }

  /** Widens the column in two steps only, and adds lines as needed, since each change lays out the whole table. */
  #fit(): void {
    this.#style();
    const { parentElement, value } = this.#input;
    const width = value.length > 16 ? 'min(320px, 70vw)' : 'calc(16ch + 24px)';
    if (value.length > 6 && parentElement !== null && parentElement.style.minWidth !== width) {
      parentElement.style.minWidth = width;
      const box = parentElement.closest('.md-table-box');
      const overhang =
        parentElement.getBoundingClientRect().right - (box?.getBoundingClientRect().right ?? Infinity);
      if (overhang > 0) box?.scrollBy(overhang, 0);
    }
    if (value.length <= 16 && !value.includes('\n')) return;
    this.#view.requestMeasure({
      key: this,
      read: () => this.#input.scrollHeight > this.#input.clientHeight + 2,
      write: overflows => {
        if (overflows) mirrorField(this.#input);
      },
    });
  }

  #close(): void {
    const element = this.#input.parentElement;
    this.#held = undefined;
    this.#hasWritten = false;
    this.#unwrittenSpaces = '';
    this.#cells.clear();
    this.#input.remove();
    this.#input.value = '';
    if (element === null) return;
    element.removeAttribute('data-open');
    element.style.minWidth = '';
    redrawAround(this.#view, element);
    drawCellMarks(this.#view);
  }

  /** Maps a range of the field over the remote edits in `#held`, to the cell's present text. */
  #pastHeld({ from, to }: TextSpan): TextSpan {
    const changes = this.#held?.changes;
    if (changes === undefined) return { from, to };
    const end = changes.mapPos(Math.min(to, changes.length), -1);
    return { from: Math.min(end, changes.mapPos(Math.min(from, changes.length), 1)), to: end };
  }

  /** A field has one style, so it takes those that all of its text has. */
  #style(): void {
    const { state } = this.#view;
    const content = CaretText.of(state);
    const textRange = content?.textRange;
    const styles = (['bold', 'italic'] as const).filter(
      kind => textRange !== undefined && hasEmphasis(state, textRange, kind),
    );
    const className = styles.map(kind => `md-${kind}`).join(' ');
    if (this.#input.className !== className) this.#input.className = className;
  }

  #dispatch(spec: Parameters<EditorView['dispatch']>[0]): void {
    this.#isWriting = true;
    this.#unwrittenSpaces = '';
    try {
      this.#view.dispatch(spec);
    } finally {
      this.#isWriting = false;
    }
  }

  #select(): void {
    const content = CaretText.of(this.#view.state);
    const field = contentOfField(this.#input, this.#known);
    // The browser may report a new selection before the new text.
    if (content === undefined || !this.#hasFocus || field.text !== this.#known) return;
    const { from, to } = content.toStored(this.#pastHeld(field));
    const { main } = this.#view.state.selection;
    if (from === main.from && to === main.to) return;
    this.#dispatch({
      selection:
        this.#input.selectionDirection === 'backward'
          ? { anchor: to, head: from }
          : { anchor: from, head: to },
    });
  }

  /** Makes the caret's row ready to be written in: it gets its missing pipes and cells. */
  #prepare(hasText: boolean): CaretText | undefined {
    const view = this.#view;
    if (hasText) this.#claimRow();
    const cell = caretCell(view.state);
    if (cell === undefined) return undefined;
    // Without outer pipes, an emptied cell would vanish.
    const completion = view.state.changes(completeRow(rowLine(view.state.doc, cell.table, cell.row), 0));
    if (!completion.empty) this.#dispatch({ changes: completion });
    return CaretText.of(view.state);
  }

  #write(): void {
    const view = this.#view;
    this.#cells.clear();
    const field = contentOfField(this.#input, this.#known);
    const content = this.#prepare(field.text !== '');
    const held = this.#held?.changes;
    const own =
      content &&
      changeOfField(
        this.#known,
        field,
        held?.empty === false ? undefined : content.selected,
        !this.#hasWritten,
      );
    if (content === undefined || own === undefined) return;
    this.#hasWritten = true;
    const replaced = this.#pastHeld(own);
    const stored = content.toStored(replaced);
    const typed = own.insert && this.#unwrittenSpaces + own.insert;
    const changes = view.state.changes(typedInCell(view.state, content.range.from, stored, typed));
    const text = content.text.slice(0, replaced.from) + own.insert + content.text.slice(replaced.to);
    this.#known = field.text;
    this.#held = held && { changes: held.map(ChangeSet.of(own, held.length)), text };
    this.#dispatch({
      changes,
      selection: { anchor: changes.mapPos(stored.to, 1) },
      userEvent: 'input.type.cell',
    });
    // The key may have completed a shortcut, whose signs then leave the field.
    if (CaretText.of(view.state)?.text === text) this.#select();
    else this.open();
    this.#fit();
    // A table that has grown too large is shown as text.
    if (!this.#input.isConnected) focusCaret(view);
  }

  /**
   * Replaces an empty row by a new one when typing begins, so that two people who fill it at once get a row
   * each. Someone who has just emptied the row by typing is correcting it, and keeps it.
   */
  #claimRow(): void {
    const { state } = this.#view;
    const cell = caretCell(state);
    const spec = cell && !this.#hasWritten && isBlankRow(state.doc, cell) ? claimRow(state, cell) : undefined;
    if (spec === undefined) return;
    this.#dispatch(spec);
    this.#dispatch({ effects: keepTyping(state, this.#view.state.selection.main.head) });
  }

  /** False if no rectangle of cells is selected. */
  #clearSelectedCells(): boolean {
    const cells = this.#cells.selected();
    if (cells !== undefined) editTable(this.#view, clearCells(cells));
    return cells !== undefined;
  }

  #copy(event: ClipboardEvent): void {
    this.#select();
    const { state } = this.#view;
    if (this.#cells.selected()) this.#cells.copy(event);
    else if (state.selection.main.empty || event.clipboardData === null) return;
    else writeCopy(event.clipboardData, state, state.selection.main);
    event.preventDefault();
    if (event.type === 'cut' && !this.#clearSelectedCells()) this.#type('');
  }

  #paste(event: ClipboardEvent): void {
    const view = this.#view;
    const { clipboardData: data } = event;
    const text = cleanText(data?.getData('text/plain') ?? '');
    event.preventDefault();
    if (data !== null && data.files.length > 0 && text === '') {
      tell(view.dom, 'remark-made', contentStrings.onlyTextInCell);
      return;
    }
    if (data === null || text === '') return;
    // A spreadsheet's single column has no tabs, but comes with a table in HTML.
    const isCells =
      ownMarkdown(data) === undefined &&
      (text.includes('\t') || (/\n./.test(text) && /<table/i.test(data.getData('text/html'))));
    this.#select();
    this.#clearSelectedCells();
    this.#prepare(true);
    this.#hasWritten = true;
    if (isCells) editTable(view, fillCells(copiedCells(text)));
    else {
      const markdown = markdownOfPaste(view.state, data).replace(/\n+$/, '');
      // Spaces at the ends of the field are not in the text yet.
      const { value, selectionStart, selectionEnd } = this.#input;
      const before = selectionStart === value.length && /\S $/.test(value) ? ' ' : '';
      const after = selectionEnd === 0 && /^ \S/.test(value) ? ' ' : '';
      this.#input.value = value.trim();
      view.dispatch(
        view.state.replaceSelection(
          before + (ownMarkdown(data) === undefined ? inOneCell(markdown) : asCell(markdown)) + after,
        ),
        { userEvent: 'input.paste' },
      );
    }
  }

  #type(text: string): void {
    const input = this.#input;
    input.setRangeText(text, input.selectionStart, input.selectionEnd, 'end');
    this.#write();
  }

  #key(event: KeyboardEvent): void {
    const view = this.#view;
    const cell = caretCell(view.state);
    if (cell === undefined || isInputMethodKey(event)) return;
    this.#select();
    if (!this.#runKey(event, cell)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** False if the key is left to the field. */
  #runKey(event: KeyboardEvent, cell: Cell): boolean {
    const view = this.#view;
    const { key, shiftKey, altKey, ctrlKey, metaKey } = event;
    const isPlain = !ctrlKey && !metaKey;
    if ((key === 'Backspace' || key === 'Delete') && this.#clearSelectedCells()) return true;
    if (key === 'Backspace' && this.#unwrittenSpaces !== '') {
      this.#unwrittenSpaces = this.#unwrittenSpaces.slice(1);
      return true;
    }
    if (isPlain && key.length === 1) this.#clearSelectedCells();
    if (isPlain && key === 'Enter' && (shiftKey || altKey)) {
      this.#type('\n');
      return true;
    }
    const isEditorKey =
      event.key === 'F2' || ((event.ctrlKey || event.metaKey) && /^[zybi]$/i.test(event.key));

    if (runScopeHandlers(view, event, isEditorKey ? 'editor' : cellKeys)) return true;
    const arrow = isPlain && !altKey ? this.#arrowOut(key) : undefined;
    if (arrow !== undefined && shiftKey) {
      this.#cells.extend(arrow);
      return true;
    }
    const edit = arrow ? step(arrow.rows * cell.table.columns + arrow.columns) : editOf(event, cell);
    if (edit !== undefined) editTable(view, edit);
    return edit !== undefined;
  }

  /** Where an arrow key leads, if that is out of the cell. */
  #arrowOut(key: string): { readonly rows: number; readonly columns: number } | undefined {
    if (!key.startsWith('Arrow')) return undefined;
    const input = this.#input;
    const { value, selectionStart, selectionEnd } = input;
    const by = key === 'ArrowUp' || key === 'ArrowLeft' ? -1 : 1;
    const ahead = (direction: number): string =>
      this.#cells.selected()
        ? ''
        : direction < 0
          ? value.slice(0, selectionEnd)
          : value.slice(selectionStart);
    if (key === 'ArrowUp' || key === 'ArrowDown')
      return ahead(by).includes('\n') ? undefined : { rows: by, columns: 0 };
    const along = (element: Element | null): number => (element?.matches(':dir(rtl)') === true ? -by : by);
    return ahead(along(input)) === '' ? { rows: 0, columns: along(input.closest('table')) } : undefined;
  }
}

function editOf(
  { key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent,
  { table }: Cell,
): TableEdit | undefined {
  if (ctrlKey || metaKey) {
    if (key !== 'Home' && key !== 'End') return key === 'Enter' ? addRow(1) : undefined;
    return ({ doc }) => ({ selection: { anchor: key === 'End' ? doc.length : 0 }, scrollIntoView: true });
  }
  if (key === 'Escape') return leaveTable(true);
  // A phone has no Tab, and labels this key *next*.
  if (key === 'Enter') return step(matchMedia('(pointer: coarse)').matches ? 1 : table.columns, true);
  if (key === 'Tab') return step(shiftKey ? -1 : 1, !shiftKey);
  if (!altKey || shiftKey) return undefined;
  return key === 'ArrowUp' ? moveRow(-1) : key === 'ArrowDown' ? moveRow(1) : undefined;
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
  if (cell === undefined || spec === undefined) return;
  const transaction = view.state.update(spec);
  const completion = transaction.annotation(structural) && view.state.update(completeTable(view.state, cell));
  if (completion?.docChanged !== true) view.dispatch(transaction);
  else {
    view.dispatch(completion);
    const completed = caretCell(view.state);
    view.dispatch((completed && edit(view.state, completed)) ?? {});
  }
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
